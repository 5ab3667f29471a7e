"""A schedule as a value: the patching run that it repeats, its next window, and what went wrong in the last one."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta, tzinfo

from clustermgr.maintenance.domain.patching.repetition import Repetition
from clustermgr.maintenance.domain.patching.run import MaintenanceWindow, NodeWork, Run
from clustermgr.maintenance.domain.patching.window import planned_time
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State

KIND = "patching-schedule"
MIN_NODE_MINUTES = 20
MAX_NODE_MINUTES = 720
TIME_TO_START = timedelta(minutes=5)
CLOCK_TOLERANCE = timedelta(days=2)
"""A window that had its run can lie this far ahead, after another time zone was chosen. It is not repeated."""


@dataclass(frozen=True, slots=True)
class PatchingRoutine:
    """What a user has entered. `run` has the nodes and settings of each run; its beginning means nothing."""

    run: Run
    repetition: Repetition
    node_minutes: int
    includes_later_nodes: bool = False

    @property
    def node_time(self) -> timedelta:
        return planned_time(self.node_minutes, self.run.return_minutes)


@dataclass(frozen=True, slots=True)
class Schedule:
    """The recurring patching of a cluster, and the state of its next run."""

    routine: PatchingRoutine
    next_day: str  # local, so that a change of the time zone repeats no window
    is_approved: bool = False
    is_restored: bool = False
    has_ended: bool = False
    obstacle: Message = NOTHING  # why no run starts until an operator confirms the schedule
    delay: Message = NOTHING  # why no run has started in the open window
    open_run: int | None = None
    order: tuple[str, ...] = ()  # of the nodes, after a run that left some out
    shortfall: Message = NOTHING  # of the last window
    # With these two, the windows that were missed last are taken back if the clock turns out to have been ahead.
    missed_since: str = ""
    earlier_shortfall: Message = NOTHING

    @property
    def total(self) -> int:
        return self.routine.run.total

    @property
    def day(self) -> date:
        return date.fromisoformat(self.next_day)

    def window(self, zone: tzinfo) -> tuple[datetime, datetime]:
        """Return the start and the end of the next window."""
        return self.routine.repetition.window_on(self.day, zone)

    def for_next_window(self) -> Schedule:
        return replace(self, next_day=self.routine.repetition.day_after(self.day).isoformat(), delay=NOTHING)


def routine_refusal(routine: PatchingRoutine) -> Message:
    """Return why such runs could not keep to their window, or NOTHING."""
    if not (routine.run.restarts or routine.run.runs_command):
        return say("schedule-needs-method")
    needed = routine.node_time + TIME_TO_START
    if routine.repetition.length < needed:
        return say("schedule-window-too-short", count=needed // timedelta(minutes=1))
    return NOTHING


def at_time(schedule: Schedule, now: datetime, zone: tzinfo) -> Schedule:
    """Return the schedule without the windows that have no time left for a node. They are missed."""
    schedule = _without_wrong_clock(schedule, now, zone)
    if not _has_time_left(schedule, schedule.day, now, zone):
        schedule = replace(schedule, missed_since=schedule.next_day, earlier_shortfall=schedule.shortfall)
    while not _has_time_left(schedule, schedule.day, now, zone):
        why = schedule.obstacle or schedule.delay or _why_missed(schedule, zone)
        missed = say("schedule-window-missed", day=schedule.next_day, why=to_parameter([why]))
        schedule = replace(schedule.for_next_window(), shortfall=missed)
    return schedule


def _without_wrong_clock(schedule: Schedule, now: datetime, zone: tzinfo) -> Schedule:
    """Return the schedule with the windows that it has passed over while the clock was ahead."""
    while (day := _missed_day(schedule)) and _has_time_left(schedule, date.fromisoformat(day), now, zone):
        schedule = replace(
            schedule,
            next_day=schedule.missed_since or day,
            shortfall=schedule.earlier_shortfall,
            missed_since="",
            earlier_shortfall=NOTHING,
        )
    repetition = schedule.routine.repetition
    if schedule.day > repetition.next_day(now + CLOCK_TOLERANCE, zone):  # it was saved, or a run started, meanwhile
        return replace(schedule, next_day=repetition.next_day(now, zone).isoformat())
    return schedule


def _missed_day(schedule: Schedule) -> str:
    return dict(schedule.shortfall.params)["day"] if schedule.shortfall.code == "schedule-window-missed" else ""


def _has_time_left(schedule: Schedule, day: date, now: datetime, zone: tzinfo) -> bool:
    return now + schedule.routine.node_time <= schedule.routine.repetition.window_on(day, zone)[1]


def _why_missed(schedule: Schedule, zone: tzinfo) -> Message:
    opens, closes = schedule.window(zone)
    is_short = closes - opens < schedule.routine.node_time + TIME_TO_START
    return say("schedule-clocks-changed") if is_short else say("schedule-not-controlled")


def nodes_of(schedule: Schedule, state: State) -> list[str]:
    """Return the nodes of the next run, in their order."""
    routine = schedule.routine
    order = schedule.order or [work.node for work in routine.run.nodes]
    servers = (node for node in state.nodes() if routine.includes_later_nodes and not is_guest_node(node))
    added = (node.id for node in servers if node.id not in order)
    return [*(node for node in order if state.find(Node, node)), *added]


def later_nodes_refusal(routine: PatchingRoutine, state: State) -> Message:
    """Otherwise, a node that was left out on purpose would count as added."""
    left_out = {node.id for node in state.nodes()} - {work.node for work in routine.run.nodes}
    return say("schedule-needs-all-nodes") if routine.includes_later_nodes and left_out else NOTHING


def next_run(schedule: Schedule, state: State, now: datetime, zone: tzinfo) -> Run:
    """Return the run for the open window, without nodes that have left the cluster."""
    routine = schedule.routine
    nodes = tuple(map(NodeWork, nodes_of(schedule, state)))
    window = MaintenanceWindow(schedule.window(zone)[1], routine.node_minutes)
    return replace(routine.run, nodes=nodes, begins_at=now, window=window)


def after_run(schedule: Schedule, run: Run) -> Schedule:
    """Return the schedule after its run has ended. Nodes that did not get their turn are the first of the next run."""
    left = sum(not work.was_patched for work in run.nodes)
    if not left:
        return replace(schedule, open_run=None, order=())
    turns = sorted(run.nodes, key=lambda work: work.was_patched or work.has_failed)
    order = tuple(dict.fromkeys(work.node for work in (*turns, *schedule.routine.run.nodes)))
    return replace(schedule, open_run=None, order=order, shortfall=say("schedule-run-incomplete", count=left))


def schedule_problems(schedule: Schedule, number: int, cluster: str) -> Iterator[ObjectProblem]:
    """Return what people must know. Each window has an incident of its own, so that each sends an alert."""
    if reason := schedule.obstacle or schedule.shortfall:
        rule = RULES[RuleCode.PATCHING_MISSED]
        yield ObjectProblem(rule.code.value, Key(KIND, f"{number}-{schedule.next_day}"), cluster, rule.level, reason)

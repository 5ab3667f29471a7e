"""The schedule on the page Patching."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from math import ceil
from zoneinfo import ZoneInfo

from clustermgr.maintenance.domain.patching.impacts import beyond_plan
from clustermgr.maintenance.domain.patching.repetition import Repetition
from clustermgr.maintenance.domain.patching.run import NodeWork
from clustermgr.maintenance.domain.patching.schedule import MAX_NODE_MINUTES, nodes_of
from clustermgr.maintenance.presenters.patching.earlier_runs import earlier_patching
from clustermgr.maintenance.services import schedules
from clustermgr.maintenance.words.run_impact import RunImpact, present_run_impact
from clustermgr.maintenance.words.run_settings import routine_settings
from clustermgr.maintenance.words.schedules import repetition_text
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.words.names import names_of
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence

RESERVE = 1.5


@dataclass(frozen=True, slots=True)
class ScheduleDetails:
    """The content of `maintenance/patching/schedule.html`."""

    number: int
    repetition: str
    next_at: datetime | None  # None: no run can start
    later_at: tuple[datetime, ...]
    owner: str
    reason: str
    nodes: tuple[str, ...]
    other_nodes: tuple[str, ...]
    settings: tuple[str, ...]
    problems: tuple[str, ...]
    can_confirm: bool
    impact: RunImpact
    interrupted: int  # roles
    excess: str  # what its next run would do beyond that


def present_schedule(cluster: Cluster, state: State) -> ScheduleDetails | None:
    row = schedules.current(cluster.pk)
    if row is None:
        return None
    schedule = schedules.schedule_of(row)
    names = names_of(state)
    nodes = nodes_of(schedule, state)
    zone, second = ZoneInfo(cluster.time_zone), schedule.for_next_window()
    run = replace(schedule.routine.run, nodes=tuple(map(NodeWork, nodes)))
    excess = beyond_plan(run, state)
    impact = present_run_impact(run, state)
    return ScheduleDetails(
        number=row.pk,
        repetition=repetition_text(schedule.routine.repetition, cluster.time_zone),
        next_at=None if schedule.obstacle else schedule.window(zone)[0],
        later_at=(second.window(zone)[0], second.for_next_window().window(zone)[0]),
        owner=requester(row),
        reason=row.reason,
        nodes=tuple(names[node] for node in nodes if node in names),
        other_nodes=tuple(node.name for node in state.nodes() if node.id not in nodes),
        settings=tuple(routine_settings(schedule.routine)),
        problems=tuple(sentence(why, names) for why in (schedule.obstacle, schedule.delay, schedule.shortfall) if why),
        can_confirm=bool(schedule.obstacle or schedule.shortfall) and schedule.obstacle != schedules.READ_ONLY,
        impact=impact,
        interrupted=sum(len(group.names) + len(group.further_names) for group in impact.named.groups),
        excess=sentence(say("schedule-does-more", why=dict(excess.params)["why"]), names) if excess else "",
    )


def usual_node_minutes(cluster: Cluster, state: State) -> int:
    """Return the time to propose for each node: more if the last run needed it."""
    measured = (earlier_patching(cluster).usual or timedelta(0)) * RESERVE
    least = 120 if Trait.WINDOWS in state.cluster.traits else 45
    return min(max(ceil(measured / timedelta(minutes=1)), least), MAX_NODE_MINUTES)


def next_windows(repetition: Repetition, now: datetime, zone: ZoneInfo) -> list[datetime]:
    """Return when the next three windows open."""
    first = repetition.next_day(now, zone)
    second = repetition.day_after(first)
    return [repetition.window_on(day, zone)[0] for day in (first, second, repetition.day_after(second))]

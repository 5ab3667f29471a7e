"""A patching run as a value: its nodes with their stages, and what its users decided.

`steps` continues a run. Users' decisions are the functions at the end of this module.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Literal

from clustermgr.maintenance.domain.patching.migration import RunMigration
from clustermgr.maintenance.domain.patching.shutdown import UNDER_WAY, NamedMachine, Shutdown, ShutdownPhase
from clustermgr.maintenance.domain.patching.stages import ENDED, IN_WORK, OUT_OF_SERVICE, PREPARING, PatchingStage
from clustermgr.maintenance.domain.patching.storage_mode import UNUSED, ModePhase, StorageMode
from clustermgr.maintenance.domain.patching.updates import Installation, WindowsUpdate, merged
from clusters.domain.messages import NOTHING, Message, say

RESTORED = say("patching-restored")


@dataclass(frozen=True, slots=True)
class Reached:
    """When a node reached a stage, in cluster time."""

    stage: PatchingStage
    at: datetime


@dataclass(frozen=True, slots=True)
class NodeWork:
    """One node of a run.

    `attempt` numbers the requests of a stage. `has_left`: the node was out of service since it was drained, and
    `left_at` is when this was seen. `message` says what the node waits for, or why it failed; `needs_person`: the run
    waits for a decision about it. `installations`: what its patch commands have reported of their updates.
    `refused_at`: when Windows refused its step for a degraded volume. `settled_at`: since when its repair looks
    complete.
    """

    node: str
    stage: PatchingStage = PatchingStage.WAITING
    reached: tuple[Reached, ...] = ()
    attempt: int = 0
    has_left: bool = False
    left_at: datetime | None = None
    is_patched: bool = False
    needs_person: bool = False
    message: Message = NOTHING
    installations: tuple[Installation, ...] = ()
    storage_mode: StorageMode = UNUSED
    refused_at: datetime | None = None
    settled_at: datetime | None = None
    shutdowns: tuple[Shutdown, ...] = ()
    migrations: tuple[RunMigration, ...] = ()
    failure: Message = NOTHING  # the last one that the run has left behind
    against_failback: Message = NOTHING

    @property
    def remark(self) -> Message:
        """Its message. Once it is back in service: why it is not patched, or why its roles have not returned."""
        if self.message or self.stage is not PatchingStage.DONE:
            return self.message
        return self.against_failback if self.was_patched else self.failure or self.against_failback

    @property
    def waits_for_migrations(self) -> bool:
        return any(one.is_under_way for one in self.migrations)

    @property
    def waits_for_guests(self) -> bool:
        return any(one.phase is ShutdownPhase.STOPPING for one in self.shutdowns)

    @property
    def has_machines_under_way(self) -> bool:
        return any(one.phase in UNDER_WAY for one in self.shutdowns)

    @property
    def updates(self) -> tuple[WindowsUpdate, ...]:
        return merged(*(installation.updates for installation in self.installations))

    @property
    def restarts(self) -> tuple[datetime, ...]:
        """When its patch commands began to restart the node."""
        return tuple(at for installation in self.installations for at in installation.restarts)

    @property
    def installation(self) -> Installation | None:
        """What the patch command of the present stage has reported."""
        return next((found for found in self.installations if found.attempt == len(self.reached)), None)

    @property
    def was_patched(self) -> bool:
        """Return whether the node is back in service after it was patched."""
        # Without the repair, the last two stages of such a node are RETURNING and DONE.
        before_return = [step.stage for step in self.reached if step.stage is not PatchingStage.REPAIRING][-3:-2]
        came_back_late = PatchingStage.FAILED in before_return and self.has_left
        return self.stage is PatchingStage.DONE and (PatchingStage.RESTARTING in before_return or came_back_late)

    @property
    def has_failed(self) -> bool:
        """Return whether the node has failed, also if it is back in service without being patched."""
        return any(step.stage is PatchingStage.FAILED for step in self.reached) and not self.was_patched

    @property
    def waits_for_person(self) -> bool:
        """Return whether a person has to patch the node, or to decide about it."""
        return self.needs_person or self.stage is PatchingStage.DRAINED

    @property
    def since(self) -> datetime | None:
        """When the node reached its present stage."""
        return self.reached[-1].at if self.reached else None

    @property
    def previous_stage(self) -> PatchingStage | None:
        return next((step.stage for step in self.reached[-2:-1]), None)

    @property
    def restarted_at(self) -> datetime | None:
        """When the node restarted, or None if no restart was seen."""
        requested = [step.at for step in self.reached if step.stage is PatchingStage.RESTARTING]
        seen = self.left_at
        if seen is None and requested and self.has_left:
            seen = requested[-1]
        return seen or max(self.restarts, default=None)

    def with_installation(self, installation: Installation) -> NodeWork:
        """Return the node with the latest report of its present patch command."""
        earlier = (found for found in self.installations if found.attempt != len(self.reached))
        return replace(self, installations=(*earlier, replace(installation, attempt=len(self.reached))))

    def with_mode(self, phase: ModePhase) -> NodeWork:
        return replace(self, storage_mode=self.storage_mode.at(phase))

    def observed(self, is_up: bool, now: datetime) -> NodeWork:
        """Return the node after it was seen in or out of service."""
        return self if is_up or self.left_at else replace(self, has_left=True, left_at=now)

    def at(self, stage: PatchingStage, now: datetime) -> NodeWork:
        """Return the node at the beginning of another stage."""
        failure = self.message if self.needs_person or self.stage is PatchingStage.FAILED else self.failure
        return replace(
            self, stage=stage, reached=(*self.reached, Reached(stage, now)), attempt=0, needs_person=False,
            message=NOTHING, failure=failure,
        )  # fmt: skip


@dataclass(frozen=True, slots=True)
class Decided:
    """What a user decided, by its name in `DECISIONS`. `node` is "" for the whole run."""

    decision: str
    node: str
    by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class MaintenanceWindow:
    """The limit of a scheduled run. `left_out` are the nodes for which it was too short."""

    closes_at: datetime
    node_minutes: int
    left_out: tuple[str, ...] = ()


def time_to_finish(node_minutes: int, return_minutes: int) -> timedelta:
    """Return how much of the window a drained node needs."""
    return timedelta(minutes=max(node_minutes / 2, return_minutes))


@dataclass(frozen=True, slots=True)
class Run:
    """A patching run: its options, and the progress of its nodes.

    `restarts`: the console restarts each drained node, instead of waiting for a person. `runs_command`: it runs the
    patch command there. `unattended`: the run continues after a failure until a third of the nodes have failed;
    `accepted_failures` had failed when a user resumed it. `stopping`: no further node begins. `blocked_since`: none of
    the waiting nodes can begin since then, and no other is in work. `is_held`: the run is paused, and requests nothing
    but the end of storage maintenance mode. `active_at`: when it last followed an operation, a restart or a repair, or
    a user decided.
    """

    nodes: tuple[NodeWork, ...]
    begins_at: datetime
    restarts: bool = False
    unattended: bool = False
    fails_back: bool = True
    at_once: int = 1
    return_minutes: int = 15
    paused: bool = False
    stopping: bool = False
    message: Message = NOTHING  # why the run was paused
    accepted_failures: int = 0
    decisions: tuple[Decided, ...] = ()
    runs_command: bool = False
    blocked_since: datetime | None = None
    storage_wait_since: datetime | None = None
    has_warned_of_updating: bool = False  # it was paused once because Cluster-Aware Updating could not be read
    is_held: bool = False
    active_at: datetime | None = None
    window: MaintenanceWindow | None = None
    may_shut_down: tuple[NamedMachine, ...] = ()  # if they cannot leave their node
    sends_report: bool = False
    live_migrates_all: bool = False  # also machines with low priority
    confirmed: str = ""  # as JSON; see `impacts`

    @property
    def latest_restart(self) -> datetime | None:
        """The last moment at which a restart or an installation may begin."""
        window = self.window
        return window.closes_at - time_to_finish(window.node_minutes, self.return_minutes) if window else None

    @property
    def method(self) -> Literal["command", "restart", "wait"]:
        """How each node is patched, in the terms of the API."""
        if self.runs_command:
            return "command"
        return "restart" if self.restarts else "wait"

    @property
    def after_drain(self) -> PatchingStage:
        """The stage that follows when a node is drained."""
        if self.runs_command:
            return PatchingStage.PATCHING
        return PatchingStage.RESTARTING if self.restarts else PatchingStage.DRAINED

    @property
    def total(self) -> int:
        """Return the number of nodes."""
        return len(self.nodes)

    @property
    def in_work(self) -> list[NodeWork]:
        return [work for work in self.nodes if work.stage in IN_WORK]

    @property
    def mode_problem(self) -> Message:
        """Why storage maintenance mode cannot be ended on a node, or NOTHING."""
        return next(filter(None, (work.storage_mode.problem for work in self.nodes)), NOTHING)

    @property
    def has_ended(self) -> bool:
        """Return whether all nodes have ended, or will not begin any more, and no decision about one is open."""
        if any(work.storage_mode.is_open or any(one.is_open for one in work.shutdowns) for work in self.nodes):
            return False
        if self.stopping:
            return all(node.stage in ENDED or node.stage is PatchingStage.WAITING for node in self.nodes)
        return all(node.stage in ENDED and not node.needs_person for node in self.nodes)

    def with_node(self, changed: NodeWork) -> Run:
        """Return the run with this node replaced."""
        return replace(self, nodes=tuple(changed if node.node == changed.node else node for node in self.nodes))

    def with_decision(self, decided: Decided) -> Run:
        """Return the run with one more decision."""
        return replace(self, decisions=(*self.decisions, decided))


def hold(run: Run, why: Message) -> Run:
    """Return the run that does nothing more until a user resumes or stops it."""
    return replace(run, paused=True, is_held=True, message=why)


Decision = Callable[[Run, str, datetime], Run]
"""What a user decides about a node of a run, or about the whole run (then the node is "")."""


def _node(run: Run, node: str) -> NodeWork | None:
    return next((work for work in run.nodes if work.node == node), None)


def confirm(run: Run, node: str, now: datetime) -> Run:
    """The node is patched, and restarts now if that is necessary."""
    work = _node(run, node)
    if work is None:
        return run
    if work.stage is PatchingStage.PATCHING and work.needs_person:  # the result of the patch command was unknown
        return run.with_node(work.at(PatchingStage.RESTARTING, now))
    return run.with_node(replace(work, is_patched=True)) if work.stage is PatchingStage.DRAINED else run


def skip(run: Run, node: str, now: datetime) -> Run:
    """Leave the node out. One that is drained already is put back into service."""
    work = _node(run, node)
    if work is None or work.stage in (*ENDED, PatchingStage.PATCHING, PatchingStage.RETURNING, PatchingStage.REPAIRING):
        return run
    return run.with_node(
        work.at(PatchingStage.SKIPPED if work.stage is PatchingStage.WAITING else PatchingStage.RETURNING, now)
    )


def retry(run: Run, node: str, now: datetime) -> Run:
    """Try the failed step again."""
    work = _node(run, node)
    if work is None or not work.needs_person:
        return run
    if work.stage is PatchingStage.FAILED and work.has_left:  # it did not come back in time: wait again
        return run.with_node(work.at(PatchingStage.RESTARTING, now))
    if work.stage is PatchingStage.FAILED:  # roles may be running on it: begin with the drain
        return run.with_node(replace(work.at(PatchingStage.WAITING, now), is_patched=False))
    if work.stage is PatchingStage.PATCHING:
        return run.with_node(work.at(PatchingStage.PATCHING, now))
    if work.stage is PatchingStage.WAITING:
        return replace(run.with_node(replace(work, needs_person=False)), blocked_since=None)
    return run.with_node(replace(work, attempt=work.attempt + 1, needs_person=False, message=NOTHING))


def go_on(run: Run, node: str, now: datetime) -> Run:
    """Continue with the other nodes, although this one has failed. If only its drain has, it stays in service."""
    work = _node(run, node)
    if work is None or not work.needs_person:
        return run
    if work.stage in PREPARING:
        return run.with_node(work.at(PatchingStage.RETURNING, now))
    failed = work if work.stage is PatchingStage.FAILED else work.at(PatchingStage.FAILED, now)
    return run.with_node(replace(failed, needs_person=False, message=work.message))


def pause(run: Run, node: str, now: datetime) -> Run:
    """Begin no further node for now. Nodes in work finish."""
    return run if run.is_held else replace(run, paused=True, message=NOTHING)


def resume(run: Run, node: str, now: datetime) -> Run:
    """Continue a paused run, also if it was paused because too many nodes have failed."""
    failed = sum(work.stage is PatchingStage.FAILED for work in run.nodes)
    if run.paused:
        run = replace(run, storage_wait_since=None)
    return replace(run, paused=False, is_held=False, message=NOTHING, accepted_failures=failed, blocked_since=None)


def stop(run: Run, node: str, now: datetime) -> Run:
    """Begin no further node, and end the run when the nodes in work are back in service."""
    if run.is_held:  # it was too late for their restart
        for work in run.nodes:
            if work.stage in PREPARING:
                run = skip(run, work.node, now)
    return replace(run, stopping=True, paused=False, is_held=False, message=NOTHING)


def end(run: Run, node: str, now: datetime) -> Run:
    """End the run now. Nodes in work stay paused. The run still ends the storage maintenance mode that it has started
    as a step, unless it has reported that it cannot."""
    return replace(stop(run, node, now), nodes=tuple(_ended_early(work, now) for work in run.nodes))


def _ended_early(work: NodeWork, now: datetime) -> NodeWork:
    shutdowns = (
        one.at(ShutdownPhase.DROPPED, now) if one.phase is ShutdownPhase.NOT_STOPPED else one.given_up()
        for one in work.shutdowns
    )
    work = replace(work, shutdowns=tuple(shutdowns))
    mode = work.storage_mode
    if mode.is_open and (mode.problem or mode.is_by_drain):
        work = work.with_mode(ModePhase.LEFT)
    if work.stage in OUT_OF_SERVICE:
        return replace(work.at(PatchingStage.FAILED, now), message=say("patching-ended-early", node=work.node))
    return work.at(PatchingStage.DONE, now) if work.stage is PatchingStage.REPAIRING else work


def _as_activity(decision: Decision) -> Decision:
    """After a decision, its user expects the run to continue, however long it has waited."""

    def decide(run: Run, node: str, now: datetime) -> Run:
        changed = decision(run, node, now)
        return run if changed == run else replace(changed, active_at=now)

    return decide


_BY_NAME: dict[str, Decision] = {
    "confirm": confirm, "skip": skip, "retry": retry, "go-on": go_on, "pause": pause, "resume": resume, "stop": stop,
    "end": end,
}  # fmt: skip
DECISIONS = {name: _as_activity(decision) for name, decision in _BY_NAME.items()}
"""By the name in URLs."""

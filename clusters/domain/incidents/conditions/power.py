"""Where a cluster is between its shutdown and the end of its start, and which problems that explains."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.commands import CLUSTER, StartCluster
from clusters.domain.incidents.circumstances import Circumstances, Departure, PowerCycle, is_awaited
from clusters.domain.incidents.conditions import plans
from clusters.domain.incidents.conditions.problems import has_failed
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.lost_quorum import (
    LOST,
    SERVICES_STOPPED,
    SHUT_DOWN_OUTSIDE,
    START_FAILED,
    is_shutting_down,
)
from clusters.domain.incidents.maintenance import is_held
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.recovery import by_priority
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.times import pauses
from clusters.domain.values.impact import MORE_THAN_CONFIRMED

START = timedelta(minutes=15)
"""For the roles of a cluster to start, from its first quorum."""

CLUSTER_STOPPING = "incident-cluster-stopping"
CLUSTER_OFF = "incident-cluster-left-off"
CLUSTER_STARTING = "incident-cluster-starting"
FAILED_TO_START = "incident-failed-with-cluster"
NOT_BACK = "incident-not-back"
QUORUM = (RuleCode.QUORUM.value, CLUSTER)
MISSING_ROLES = (RuleCode.NOT_BACK.value, CLUSTER)
NO_PART_OF_A_SHUTDOWN = frozenset({RuleCode.VOLUME_FAILED, RuleCode.RUNNING_TWICE})


class PowerStage(StrEnum):
    STOPPING = "stopping"
    OFF = "off"
    OFF_FROM_OUTSIDE = "off-from-outside"
    STARTING = "starting"
    STARTED = "started"


STOPPED = frozenset({PowerStage.OFF, PowerStage.OFF_FROM_OUTSIDE})
PLANS = {
    PowerStage.STOPPING: CLUSTER_STOPPING,
    PowerStage.OFF: CLUSTER_OFF,
    PowerStage.STARTING: CLUSTER_STARTING,
}
"""The summaries of the stages that are planned work."""


@dataclass(frozen=True, slots=True)
class PowerPhase:
    """After the cluster has formed, `coming` are the roles that may still start, and `lost` those that did not."""

    stage: PowerStage
    cycle: PowerCycle
    coming: tuple[Role, ...] = ()
    lost: tuple[Role, ...] = ()

    @property
    def is_down(self) -> bool:
        """Whether the cluster has stopped, and has not formed again."""
        return self.stage in STOPPED or (self.stage is PowerStage.STARTING and not self.coming)

    @property
    def beginning(self) -> Departure:
        """When the stage began, and its operation."""
        if self.stage is PowerStage.STOPPING or self.stage in STOPPED:
            return self.cycle.stop
        return self.cycle.start or Departure(self.cycle.formed_at or self.cycle.stop.at)


def phase_of(state: State, known: Circumstances, now: datetime) -> PowerPhase | None:
    """Return None if the cluster runs and waits for no role, or if a failure has stopped it."""
    if not state.kinds:  # never observed, so its records need not be read
        return None
    stopping = known.records.stopping
    if stopping and stopping.at <= now and _quorum_incident(known) not in LOST:
        return PowerPhase(PowerStage.STOPPING, PowerCycle(stopping))
    if not state.cluster.has_quorum:
        return _without_quorum(state, known, now)
    if is_shutting_down(state):
        return _while_members_stop(known.records.power, now)
    return _after_forming(state, known, now)


def after_shutdown(state: State, known: Circumstances) -> Circumstances:
    """A cluster that has formed again has ended its shutdown. A small margin does not continue that incident."""
    if _quorum_incident(known) != SHUT_DOWN_OUTSIDE or not state.cluster.has_quorum or is_shutting_down(state):
        return known
    return replace(known, open={identity: one for identity, one in known.open.items() if identity != QUORUM})


def _while_members_stop(cycle: PowerCycle | None, now: datetime) -> PowerPhase:
    """A restarted console evaluates its last changes again, also those of a shutdown whose operation has ended."""
    if cycle and cycle.stopped_at and now <= cycle.stopped_at and (own := _earlier_shutdown(cycle, now)):
        return own
    return PowerPhase(PowerStage.OFF_FROM_OUTSIDE, PowerCycle(Departure(now)))


def _quorum_incident(known: Circumstances) -> str:
    incident = known.open.get(QUORUM)
    return incident.summary.code if incident else ""


def _without_quorum(state: State, known: Circumstances, now: datetime) -> PowerPhase | None:
    """While the servers are off, the quorum is unknown. So it is during an election of Pacemaker."""
    cycle = known.records.power
    if cycle and cycle.formed_at and cycle.formed_at <= now and state.cluster.has_quorum is None:
        return _after_forming(state, known, now)
    if cycle is None or not cycle.is_off_at(now):
        cycle = _other_cycle(state, known)
    if cycle is None or _has_failed_since(cycle, known):
        return None
    if cycle.stop.operation and _quorum_incident(known) in LOST:
        return None
    if cycle.is_starting:
        return PowerPhase(PowerStage.STARTING, cycle)
    return PowerPhase(PowerStage.OFF if cycle.stop.operation else PowerStage.OFF_FROM_OUTSIDE, cycle)


def _has_failed_since(cycle: PowerCycle, known: Circumstances) -> bool:
    """A start that would have done more than was confirmed was never sent, so the cluster is as it was."""
    failure = plans.failure_since(CLUSTER, cycle.stop, known)
    return failure is not None and failure.reason.code != MORE_THAN_CONFIRMED


def with_failed_start(problem: ObjectProblem, state: State, known: Circumstances, now: datetime) -> ObjectProblem:
    """Return the missing quorum as the failure of the start, if the cluster has not formed since its shutdown."""
    if problem.identity != QUORUM or state.cluster.has_quorum is not False:
        return problem
    cycle = known.records.power
    failure = plans.failure_since(CLUSTER, cycle.stop, known) if cycle and cycle.is_off_at(now) else None
    if failure is None or failure.action != StartCluster.name:
        return problem
    why = to_parameter([failure.reason or say("outcome-unknown")])
    return replace(problem, summary=say(START_FAILED, why=why), since=failure.at)


def _other_cycle(state: State, known: Circumstances) -> PowerCycle | None:
    """The state may be earlier than the records, and a shutdown from outside is known before its last evidence."""
    change = known.records.latest([CLUSTER]).get(CLUSTER)
    if change and change.operation and state.cluster.has_quorum is False:
        return PowerCycle(Departure(change.at, change.operation), change.at)
    if change and _quorum_incident(known) == SHUT_DOWN_OUTSIDE:
        return PowerCycle(Departure(change.at), change.at)
    return None


def awaited_roles(state: State, known: Circumstances) -> dict[str, Role]:
    """Return the roles that start with the cluster, and do not run."""
    notable = state.all(Role) if known.notable is None else known.notable
    return {role.id: role for role in notable if is_awaited(role) and not is_held(role)}


def _after_forming(state: State, known: Circumstances, now: datetime) -> PowerPhase | None:
    """Only a cluster with roles that do not run needs its history."""
    awaited = awaited_roles(state, known)
    cycle = known.records.power if awaited else None
    if cycle is None or cycle.stopped_at is None or cycle.formed_at is None:
        return _earlier_shutdown(cycle, now)
    # Events can be older than the moment at which the console saw the cluster form.
    if now <= cycle.stopped_at and now < cycle.formed_at:
        return _earlier_shutdown(cycle, now)
    incident = known.open.get(MISSING_ROLES)
    found = known.records.not_back(awaited.keys())
    # A role that somebody starts days later was off on purpose.
    ids = [role for role, past in found.items() if incident or past.changed_at <= cycle.formed_at + START]
    missing = by_priority(awaited[role] for role in ids)
    if not missing:
        return None
    is_over = pauses.is_over(START, cycle.formed_at, now) or bool(incident and incident.summary.code == NOT_BACK)
    given_up = {role.id for role in missing if is_over or has_failed(role) or found[role.id].has_failed}
    coming = tuple(role for role in missing if role.id not in given_up)
    lost = tuple(role for role in missing if role.id in given_up and role.is_workload)
    if not coming and not lost:
        return None
    return PowerPhase(PowerStage.STARTING if coming else PowerStage.STARTED, cycle, coming, lost)


def _earlier_shutdown(cycle: PowerCycle | None, now: datetime) -> PowerPhase | None:
    """A state that is evaluated late can be that of a shutdown whose operation has ended since."""
    if cycle and cycle.stop.operation and cycle.stop.at <= now:
        return PowerPhase(PowerStage.STOPPING, PowerCycle(cycle.stop))
    return None


def of_phase(phase: PowerPhase, state: State) -> Iterator[ObjectProblem]:
    """Yield the phase as a problem, and the roles that did not come back."""
    beginning = phase.beginning
    if phase.stage is PowerStage.OFF_FROM_OUTSIDE:
        yield problem_of(RuleCode.QUORUM, state.cluster, say(SHUT_DOWN_OUTSIDE))
    elif phase.stage is PowerStage.STARTING:
        formed = replace(beginning, at=phase.cycle.formed_at or beginning.at)
        yield plans.planned(state.cluster, say(CLUSTER_STARTING), formed, START)
    elif phase.stage is PowerStage.STOPPING:
        yield plans.planned(state.cluster, say(CLUSTER_STOPPING), beginning)
    elif phase.stage is PowerStage.OFF:
        yield plans.planned(state.cluster, say(CLUSTER_OFF), beginning)
    if phase.lost and state.cluster.has_quorum:
        summary = say(FAILED_TO_START if phase.coming else NOT_BACK, names=listed(phase.lost), count=len(phase.lost))
        yield problem_of(RuleCode.NOT_BACK, state.cluster, summary)


def despite_phase(
    phase: PowerPhase, problems: Iterable[ObjectProblem], state: State, known: Circumstances
) -> Iterator[ObjectProblem]:
    """Yield the problems that are no consequence of the phase. Nothing excuses one whose incident is open already."""
    if phase.stage in (PowerStage.STOPPING, PowerStage.OFF_FROM_OUTSIDE):
        yield from (problem for problem in problems if _stands_in_shutdown(problem, state, known))
        return
    of_roles = {(RuleCode.ROLE_FAILED.value, key_of(role)) for role in (*phase.coming, *phase.lost)}
    for problem in problems:
        if problem.identity in known.open:
            yield problem
        elif problem.identity not in of_roles:
            yield replace(problem, standing=Standing.USUAL) if phase.coming and _settles(problem) else problem


def _settles(problem: ObjectProblem) -> bool:
    """Return whether a problem that has to last anyway may be a part of the start. A missing node is shown."""
    is_planned_part = problem.standing is Standing.PLANNED and problem.subject.kind != Node.kind
    return is_planned_part or problem.standing is Standing.EARLY


def _stands_in_shutdown(problem: ObjectProblem, state: State, known: Circumstances) -> bool:
    """Return whether the problem is older than the shutdown, or something has failed instead of stopping in order."""
    if problem.identity == QUORUM:
        return False
    if problem.identity in known.open:
        return True
    if problem.standing is not Standing.DUE:
        return False
    item = state.get(problem.subject)
    if isinstance(item, Node):
        return is_node_failure(problem.rule) and item.information.code not in SERVICES_STOPPED
    if isinstance(item, Role) and problem.rule == RuleCode.ROLE_FAILED:
        return has_failed(item)
    return problem.rule in NO_PART_OF_A_SHUTDOWN or problem in known.reported

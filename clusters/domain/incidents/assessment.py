"""The one list of a cluster's problems. Pages, walls, incidents and alerts show it, and search no state themselves."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents import maintenance
from clusters.domain.incidents.circumstances import Circumstances
from clusters.domain.incidents.conditions import lasting, modes, plans, power
from clusters.domain.incidents.conditions.core_resources import core_problems
from clusters.domain.incidents.conditions.degraded_roles import degradation
from clusters.domain.incidents.conditions.networks import while_nodes_join
from clusters.domain.incidents.conditions.problems import Thresholds, find_causes, role_problems
from clusters.domain.incidents.conditions.unknowns import unknown_problems
from clusters.domain.incidents.incident import Identity, ObjectProblem, Standing
from clusters.domain.incidents.rules import OF_CONTACT, RuleCode
from clusters.domain.incidents.trials import is_test_role
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.times import pauses

MEETING: Identity = (RuleCode.ROLES_TOGETHER.value, CLUSTER)


def assess(
    state: State, roles: Iterable[Role], known: Circumstances, thresholds: Thresholds, now: datetime
) -> tuple[ObjectProblem, ...]:
    """Return the problems of the cluster and of these roles at a cluster time, each with its level and its standing.

    Callers pass only the roles that can have a problem, because a cluster can have thousands. The consequences of
    planned work are left out. Of several problems with the same identity, the last one counts.
    """
    known = power.after_shutdown(state, known)
    phase = power.phase_of(state, known, now)
    if phase is None:
        found = _in_operation(state, roles, known, thresholds, now)
    elif phase.is_down and not state.cluster.has_quorum:
        # The servers of a cluster that was shut down may be off.
        found = [*(one for one in known.reported if one.rule not in OF_CONTACT), *power.of_phase(phase, state)]
    else:
        problems = _in_operation(state, roles, known, thresholds, now)
        found = [*power.despite_phase(phase, problems, state, known), *power.of_phase(phase, state)]
    by_identity = {problem.identity: problem for problem in found}
    return tuple(_judged(problem, known, now) for problem in by_identity.values())


def _in_operation(
    state: State, roles: Iterable[Role], known: Circumstances, thresholds: Thresholds, now: datetime
) -> list[ObjectProblem]:
    meeting = known.open[MEETING].summary if MEETING in known.open else NOTHING
    causes = [plans.with_failed_plan(problem, known) for problem in find_causes(state, thresholds, meeting)]
    causes = [power.with_failed_start(problem, state, known, now) for problem in causes]
    causes = [while_nodes_join(problem, state, known, now) for problem in causes]
    failures = maintenance.unexplained((*causes, *known.reported), state, known)
    return [*_conditions(state, known, failures, now), *_of_roles(state, roles, known), *failures]


def _conditions(
    state: State, known: Circumstances, failures: Sequence[ObjectProblem], now: datetime
) -> Iterator[ObjectProblem]:
    """Yield the plans, and the problems that have to last."""
    margin = known.margin if lasting.has_all_nodes(state) else None
    notable = state.all(Role) if known.notable is None else known.notable
    if all(problem.rule != RuleCode.NO_RESPONSE for problem in failures):
        yield from unknown_problems(state, notable, margin)
    if state.cluster.has_quorum:
        yield from lasting.lasting_problems(state, margin)
        yield from plans.of_nodes(state, known, failures, now)
        yield from modes.of_cluster_and_volumes(state, known.records)
        yield from core_problems(state, notable, known.records)


def _of_roles(state: State, roles: Iterable[Role], known: Circumstances) -> Iterator[ObjectProblem]:
    if not state.cluster.has_quorum:
        return
    own = [role for role in roles if role.type not in INTERNAL_ROLES and not is_test_role(role)]
    failures = [problem for role in own for problem in role_problems(role, state)]
    yield from filter(None, (degradation(role, state) for role in own))
    yield from modes.of_roles(state, own, known.records)
    yield from plans.of_stopped_roles(state, own, failures, known)


def _judged(problem: ObjectProblem, known: Circumstances, now: datetime) -> ObjectProblem:
    """Return the problem with the time since which it is seen, and as due if its time is over."""
    if problem.standing is Standing.DUE:
        return problem
    if problem.since is None and problem.wait is not None:
        problem = replace(problem, since=_first_seen(problem, known) or now)
    if _is_over(problem, now) or _continues_incident(problem, known):
        return replace(problem, standing=Standing.DUE)
    return problem


def _first_seen(problem: ObjectProblem, known: Circumstances) -> datetime | None:
    """One rule can have several conditions, which do not inherit each other's time."""
    earlier = known.waiting.get(problem.identity)
    if earlier is None or earlier.wait != problem.wait:
        return None
    return None if problem.restarts_on_progress and earlier.summary != problem.summary else earlier.since


def _is_over(problem: ObjectProblem, now: datetime) -> bool:
    return problem.since is not None and problem.wait is not None and pauses.is_over(problem.wait, problem.since, now)


def _continues_incident(problem: ObjectProblem, known: Circumstances) -> bool:
    """An incident does not wait a second time. Other planned work on its object has its own time."""
    incident = known.open.get(problem.identity)
    if incident is None:
        return False
    return problem.rule != RuleCode.OUT_OF_SERVICE or incident.summary.code == problem.summary.code

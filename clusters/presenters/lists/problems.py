"""The problems that pages show: what `assess` finds in the state that they show, and the roles that are down."""

from collections.abc import Iterable

from clusters.domain.incidents.assessment import assess
from clusters.domain.incidents.conditions.power import PowerPhase, PowerStage
from clusters.domain.incidents.conditions.problems import Thresholds, has_failed, is_down, threshold
from clusters.domain.incidents.conditions.unknowns import STATE_UNKNOWN, is_being_probed
from clusters.domain.incidents.harm import is_unknown
from clusters.domain.incidents.incident import ObjectProblem, Standing
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.placement.recovery import by_priority
from clusters.incidents.thresholds import ChangedThresholds
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.circumstances import assessed_at, circumstances_of, power_phase
from clusters.presenters.lists.role_counts import role_counts

NEVER_FULL = 101  # percent


@cached_until_change
def problems_of(cluster: Cluster) -> tuple[ObjectProblem, ...]:
    """Return the problems, including planned work. Roles that an incident waits for belong to that."""
    affected = {role for cause in open_causes(cluster) for role in cause.roles}
    roles = (role for role in _suspect_roles(cluster) if role.id not in affected)
    found = assess(state_of(cluster), roles, circumstances_of(cluster), _thresholds(cluster), assessed_at(cluster))
    return tuple(problem for problem in found if problem.standing is not Standing.USUAL)


def _suspect_roles(cluster: Cluster) -> Iterable[Role]:
    """Windows shows a role as just offline although it should run. During a phase, that is true of all roles."""
    counts, phase = role_counts(cluster), power_phase(cluster)
    if phase and phase.stage is not PowerStage.STARTED:
        return counts.with_issues.values()
    return (counts.with_issues | counts.awaited).values()


def _thresholds(cluster: Cluster) -> Thresholds:
    """Reading them after each change would cost a query. Beyond the last vote, the incident shows a second later."""
    thresholds = {RuleCode.VOLUME_FULL.value: NEVER_FULL}
    info = state_of(cluster).cluster
    if info.has_quorum and info.survives < 1:
        thresholds[RuleCode.QUORUM] = threshold(RuleCode.QUORUM, ChangedThresholds().of(cluster.pk))
    return thresholds


def is_shut_down(cluster: Cluster) -> bool:
    """Return whether the cluster was shut down, in the console or outside it, and has not formed since."""
    phase = power_phase(cluster)
    return phase is not None and phase.is_down and not state_of(cluster).cluster.has_quorum


@cached_until_change
def down_roles(cluster: Cluster) -> tuple[Role, ...]:
    """Return the roles that should serve and do not, the most important first. Planned work keeps none down.

    A role can be down a moment before its incident is stored, and has no problem of its own without quorum.
    """
    phase = power_phase(cluster)
    if phase and phase.is_down and phase.stage is not PowerStage.OFF_FROM_OUTSIDE:
        return ()
    planned = {problem.identity for problem in problems_of(cluster) if problem.standing is Standing.PLANNED}
    by_state = [
        role
        for role in _outside_phase(_suspect_roles(cluster), phase)
        if is_down(role) and (RuleCode.ROLE_FAILED, Key(Role.kind, role.id)) not in planned
    ]
    by_state += phase.lost if phase else ()
    of_causes = (role for cause in open_causes(cluster) for role in cause.down)
    return tuple(by_priority({role.id: role for role in (*of_causes, *by_state) if role.is_workload}.values()))


def _outside_phase(roles: Iterable[Role], phase: PowerPhase | None) -> list[Role]:
    """Leave out the roles that stop or start with their cluster."""
    if phase is None:
        return list(roles)
    if phase.stage is PowerStage.STOPPING:
        return [role for role in roles if has_failed(role)]
    coming = {role.id for role in phase.coming}
    return [role for role in roles if role.id not in coming]


def count_unknown_roles(cluster: Cluster, is_old: bool) -> int:
    """Return how many roles are not known to run, nor counted as down. In an old state, that is all that should run."""
    if is_shut_down(cluster):
        return 0
    phase = power_phase(cluster)
    roles = _outside_phase(role_counts(cluster).with_issues.values(), phase)
    found = [role for role in roles if is_unknown(role) and role.is_workload]
    if found and all(problem.summary.code != STATE_UNKNOWN for problem in problems_of(cluster)):
        found = [role for role in found if not is_being_probed(role)]
    unknown = {role.id for role in found}
    # A cluster that stops or starts is silent for a moment.
    if is_old and (phase is None or any(problem.rule == RuleCode.NO_RESPONSE for problem in problems_of(cluster))):
        unknown.update(role.id for role in state_of(cluster).all(Role) if role.persistent_online and role.is_workload)
    return len(unknown.difference(role.id for role in down_roles(cluster)))

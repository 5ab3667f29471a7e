"""Turns a stored incident back to what was known of it at an earlier time."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from clusters.domain.incidents.conditions.plans import FAILED_PLANS
from clusters.domain.incidents.conditions.problems import find_causes
from clusters.domain.incidents.failures import former_incidents
from clusters.domain.incidents.incident import NOT_SERVING, AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.interruptions import QUORUM
from clusters.domain.incidents.outcomes import as_in_state, is_running, level_of, outcome_of
from clusters.domain.incidents.rules import STATE_RULES, IncidentLevel, RuleCode, is_node_failure
from clusters.domain.items import Role
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES


def incident_before(incident: Incident, end: datetime, state: State) -> Incident | None:
    """Return the incident as it was just before `end`, when the cluster had this state; None if it began later.

    Only its last summary is stored. Of former failures, the roles are not always known.
    """
    if incident.began_at < end:
        roles = (_role_before(role, incident, end, state) for role in incident.roles)
        then = replace(
            incident,
            roles=tuple(role for role in roles if role),
            cause_ended_at=_if_before(incident.cause_ended_at, end),
            ended_at=_if_before(incident.ended_at, end),
            gap=incident.gap if incident.gap and _if_before(incident.gap.until, end) else None,
        )
        level = then.level if then.ended_at else max([_level_of_cause(then, state), *map(level_of, then.roles)])
        all_roles = (*then.roles, *_unknown_roles(then, state))
        return replace(then, level=level, summary=_summary(then, state), roles=all_roles)
    former = [one for one in former_incidents(incident) if one.began_at < end]
    return incident_before(former[-1], end, state) if former else None


def counts_before_it_opens(incident: Incident) -> bool:
    """Return whether the incident is a failure from its beginning, although that was noticed only later.

    Any other is dated back to a time in which it was planned work, or had not lasted long enough to be a problem.
    """
    if is_node_failure(incident.rule):
        return incident.summary.code not in FAILED_PLANS
    return incident.rule in (RuleCode.QUORUM, RuleCode.VOLUME_FAILED, RuleCode.NO_RESPONSE) or not incident.is_observed


def _summary(incident: Incident, state: State) -> Message:
    """One incident covers a quorum that is at risk and one that is lost, so the state says which it was."""
    if incident.identity != QUORUM or incident.cause_ended_at or incident.ended_at:
        return incident.summary
    # The threshold of that time is not stored. Whatever it was, the margin was below it.
    problems = find_causes(state, {RuleCode.QUORUM: state.cluster.survives + 1})
    return next((problem.summary for problem in problems if problem.identity == QUORUM), incident.summary)


def _level_of_cause(incident: Incident, state: State) -> IncidentLevel:
    """Return how bad the problem itself was. The stored level is the last one, often that of a waiting role."""
    if incident.cause_ended_at:
        return IncidentLevel.WARNING
    if incident.rule == RuleCode.NODE_DOWN:  # also before the cluster noticed it, and while the node started
        return IncidentLevel.CRITICAL
    problems = find_causes(state, {}) if incident.rule in STATE_RULES else ()
    return next((problem.level for problem in problems if problem.identity == incident.identity), incident.level)


def _unknown_roles(incident: Incident, state: State) -> Iterator[AffectedRole]:
    """Yield the roles that the incident dropped later, when it turned out that they had kept running."""
    if incident.cause_ended_at or incident.ended_at:
        return
    if not state.cluster.has_quorum:
        roles = state.all(Role) if incident.identity == QUORUM else ()
    else:
        roles = state.roles_on(incident.subject.id) if is_node_failure(incident.rule) else ()
    listed = {role.id for role in incident.roles}
    for role in roles:
        if role.id not in listed and role.persistent_online and role.type not in INTERNAL_ROLES:
            affected = AffectedRole(role.id, role.name, IncidentOutcome.UNKNOWN, role.owner, incident.began_at)
            if (found := as_in_state(affected, role, incident.began_at)).state is IncidentOutcome.UNKNOWN:
                yield found


def _if_before(at: datetime | None, end: datetime) -> datetime | None:
    return at if at and at < end else None


def _role_before(affected: AffectedRole, incident: Incident, end: datetime, state: State) -> AffectedRole | None:
    role = state.find(Role, affected.id)
    if affected.since < end:
        # Only the last node and reason of an outcome are stored, but a role can fail on one node after another.
        is_followed = not _if_before(incident.ended_at, end) and affected.state in NOT_SERVING
        if role and is_followed and outcome_of(role) is affected.state:
            return as_in_state(affected, role, affected.since)
        return affected
    over = [restart for restart in affected.former if restart.since < end]
    following = next(outcome for outcome in (*affected.former, affected) if outcome.since >= end)
    stopped_at = following.stopped_at or incident.began_at
    # A role that still counts as running has stopped, but the cluster has not noticed that yet.
    if role and stopped_at < end and not is_running(role):
        return as_in_state(following, role, stopped_at)
    return over[-1] if over else None

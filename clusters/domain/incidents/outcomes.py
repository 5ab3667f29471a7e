"""The outcomes for the roles that a problem interrupted."""

from dataclasses import replace
from datetime import datetime

from clusters.domain.incidents.incident import NOT_SERVING, AffectedRole, IncidentOutcome
from clusters.domain.incidents.maintenance import is_held, is_planned
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import Role
from clusters.domain.log import Transition
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import Priority, RoleState
from clusters.domain.values.role_statuses import CRITICAL, RoleStatus, role_severity

ENDED = frozenset({RoleState.OFFLINE, RoleState.FAILED})
SAVED = frozenset({RoleStatus.SAVED, RoleStatus.RESTORING})
NEEDS_OPERATOR = say("incident-needs-operator")


def is_interrupted(before: Role | None, after: Role) -> bool:
    """Return whether the role ran before and was stopped or restarted since, not by a user.

    Without a former state, it returns whether the role should run and does not.
    """
    if before is None:
        return after.persistent_online and not is_running(after)
    had_ended = before.state in ENDED and before.status != RoleStatus.MOVE_BLOCKED
    if not before.persistent_online or had_ended or _is_stopped_by_user(after):
        return False
    if not is_running(after):
        return True
    # Windows does not report the target of a live migration.
    has_migrated = before.status == RoleStatus.LIVE_MIGRATING and before.target in (after.owner, "")
    return after.owner != before.owner and not has_migrated


def follow(affected: AffectedRole, role: Role | None, last: Transition | None, now: datetime) -> AffectedRole | None:
    """Return the role's present outcome, or None if it turns out that the role was never interrupted.

    `last` is the last change of the role's state, if known.
    """
    at = last.at if last else now
    if role and not role.is_workload:
        affected = replace(affected, is_workload=False)
    if role and _keeps_memory(affected, role) != affected.keeps_memory:
        affected = replace(affected, keeps_memory=not affected.keeps_memory)
    if role is None or (role.state is RoleState.OFFLINE and not role.persistent_online and is_planned(last)):
        return _update(affected, IncidentOutcome.STOPPED, affected.node, NOTHING, at)
    outcome = outcome_of(role)
    if outcome is IncidentOutcome.UNKNOWN and affected.state in NOT_SERVING:
        # A role that was down stays down until it is seen running.
        if affected.state is IncidentOutcome.STARTING:
            return _update(affected, IncidentOutcome.WAITING, affected.node, role.information, at)
        return affected
    if (
        outcome is IncidentOutcome.RESTARTED
        and affected.state is IncidentOutcome.UNKNOWN
        and role.owner == affected.node
    ):
        return None
    reason = NOTHING if outcome in (IncidentOutcome.RESTARTED, IncidentOutcome.STOPPED) else _reason(role, outcome)
    return _update(affected, outcome, role.target or role.owner, reason, at)


def as_in_state(affected: AffectedRole, role: Role, since: datetime) -> AffectedRole:
    """Return the outcome that this state of the role means."""
    outcome = outcome_of(role)
    reason = NOTHING if outcome in (IncidentOutcome.RESTARTED, IncidentOutcome.STOPPED) else _reason(role, outcome)
    return replace(affected, state=outcome, node=role.target or role.owner, since=since, reason=reason)


def is_running(role: Role) -> bool:
    """Return whether the role runs and is monitored."""
    return outcome_of(role) is IncidentOutcome.RESTARTED


def level_of(role: AffectedRole) -> IncidentLevel:
    """Return how bad it is that the role does not run."""
    is_stuck = role.state is IncidentOutcome.WAITING and role.reason != NEEDS_OPERATOR
    return IncidentLevel.CRITICAL if is_stuck or role.state is IncidentOutcome.FAILED else IncidentLevel.WARNING


def outcome_of(role: Role) -> IncidentOutcome:
    if role.status == RoleStatus.UNMONITORED:
        return IncidentOutcome.UNKNOWN
    if role_severity(role.status) == CRITICAL:
        return IncidentOutcome.FAILED
    # Some clusters report a machine as pending during a live migration, and as failed after one, but it runs.
    if role.status in (RoleStatus.LIVE_MIGRATING, RoleStatus.MOVE_BLOCKED):
        return IncidentOutcome.RESTARTED
    match role.state:
        case RoleState.ONLINE:
            return IncidentOutcome.RESTARTED
        case RoleState.FAILED:
            return IncidentOutcome.FAILED
        case RoleState.UNKNOWN:
            return IncidentOutcome.UNKNOWN
        case RoleState.OFFLINE:
            return IncidentOutcome.STOPPED if _is_stopped_by_user(role) else IncidentOutcome.WAITING
        case _:
            return IncidentOutcome.STARTING


def _keeps_memory(affected: AffectedRole, role: Role) -> bool:
    """Return whether the machine will continue where it stopped. Pacemaker shows a restore like any start."""
    if role.status in SAVED or role.status == RoleStatus.PAUSED_CRITICAL:
        return True
    if not affected.keeps_memory or role.status in (RoleStatus.OFF, RoleStatus.FAILED):
        return False
    was_paused = affected.state is IncidentOutcome.FAILED
    return not was_paused or (role.owner == affected.node and outcome_of(role) is not IncidentOutcome.STARTING)


def _is_stopped_by_user(role: Role) -> bool:
    # After a failure, a role with the priority No Auto Start is also no longer wanted online.
    return is_held(role) or (not role.persistent_online and role.priority > Priority.NO_AUTO_START)


def _reason(role: Role, outcome: IncidentOutcome) -> Message:
    """Return why the role does not run."""
    if role.information:
        return role.information
    if outcome is IncidentOutcome.WAITING and role.priority == Priority.NO_AUTO_START:
        return NEEDS_OPERATOR
    return role.placement_reasons[0] if role.placement_reasons else NOTHING


def _update(affected: AffectedRole, outcome: IncidentOutcome, node: str, reason: Message, at: datetime) -> AffectedRole:
    has_moved = outcome is IncidentOutcome.RESTARTED and node != affected.node
    since = affected.since if outcome is affected.state and not has_moved else at
    return replace(affected, state=outcome, node=node, since=since, reason=reason)

"""The result of a move, from the role's present node and the failed operations since the request. Pure.

A live migration that ended with a restart has failed.
"""

from collections.abc import Iterator
from datetime import datetime

from clustermgr.backends.pacemaker.acting import waiting
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, ResourceOperation
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import failure_causes
from clustermgr.backends.pacemaker.state.failure_policy import MIGRATION_WITHOUT_RESTART, on_failed_migration
from clustermgr.backends.pacemaker.state.instances import ACTIVE_STATES, MIGRATING
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, parent_key
from clustermgr.backends.pacemaker.state.nodes import node_state
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import SUCCEEDED, Phase, Task
from clusters.domain.states import NodeState

MOVING_TASKS = frozenset({"migrate_to", "migrate_from", "stop", "start"})


def move_task(move: MoveConstraint, view: View, now: datetime) -> Task:
    """Return the task of a move at cluster time `now`."""
    unit = find_unit(view, move.role)
    if unit is None:
        return Task(Phase.FAILED, message=say("role-gone", role=move.role))
    if any(member.role == MIGRATING for member in unit.members):
        return Task(Phase.RUNNING, message=_restart_risk(move, unit, view))
    if move.cancelled and not has_arrived(unit, move.node, move.away, view):
        return _aborted_task(move, unit, view)
    if failure := _failure(move, unit, view):
        return Task(Phase.FAILED, message=failure)
    if has_arrived(unit, move.node, move.away, view):
        return _arrived_task(move, unit, view)
    if move.withdrawn:
        return Task(Phase.CANCELLED)
    if move.expiry and now >= move.expiry and (is_settled(unit) or not waiting.work_in_progress(unit.members, view)):
        return Task(Phase.FAILED, message=say("move-not-performed"))
    if reason := _target_refusal(move, view):
        return Task(Phase.FAILED, message=reason)
    return _stopped_task(move, unit, view) or _pending_task(move, unit, view, now)


def has_started(move: MoveConstraint, view: View) -> bool:
    """Return whether the move has started. For a live migration: whether memory is being copied."""
    unit = find_unit(view, move.role)
    return unit is not None and any(member.role == MIGRATING for member in unit.members)


def is_aborted(move: MoveConstraint, view: View) -> bool:
    """Return whether the hypervisor has aborted a migration. Pacemaker records this as a failure."""
    unit = find_unit(view, move.role)
    blocked = unit is not None and any(member.blocked for member in unit.members)
    return move.cancelled and unit is not None and blocked and bool(_failure(move, unit, view))


def abort_refusal(move: MoveConstraint, view: View) -> Message:
    """Return why a live migration in progress cannot be aborted, or NOTHING."""
    unit = find_unit(view, move.role)
    if unit is None or not move.live:
        return say("move-has-begun", role=move.role)
    return NOTHING if keeps_guest_running(unit, view, "block") else say("cancel-would-reboot", role=move.role)


def cancel_refusal(move: MoveConstraint, view: View) -> Message:
    """Return why a move cannot be cancelled, or NOTHING. A role that was stopped must start on its target."""
    if has_started(move, view):
        return abort_refusal(move, view)
    unit = find_unit(view, move.role)
    is_restarting = unit is not None and any(member.role not in ACTIVE_STATES for member in unit.members)
    return say("move-has-begun", role=move.role) if is_restarting else NOTHING


def is_delayed(move: MoveConstraint, view: View, now: datetime) -> bool:
    """Return whether Pacemaker delays the move."""
    unit = find_unit(view, move.role)
    has_moved = unit is None or not is_settled(unit)
    is_overdue = now - waiting.requested_at(move, now) >= waiting.START_GRACE
    return not has_moved and is_overdue and move_task(move, view, now).phase in (Phase.RUNNING, Phase.WAITING)


def find_unit(view: View, role: str) -> Unit | None:
    return view.monitor.by_id.get(role)


def is_settled(unit: Unit) -> bool:
    """Return whether each member is running on one node."""
    return all(member.role in ACTIVE_STATES and len(member.nodes) == 1 for member in unit.members)


def has_arrived(unit: Unit, node: str, away: bool, view: View) -> bool:
    """Return whether the whole role is running on that node, or with `away` on any other one."""
    target_ids = {member.id for member in view.monitor.nodes if member.name == node}
    works = is_settled(unit) and all(member.failed is False for member in unit.members)
    return works and len(unit.nodes) == 1 and (unit.nodes[0] in target_ids) is not away


def is_restart(ending: Task | None) -> bool:
    """Return whether the task is that of a live migration that ended with a restart."""
    return ending is not None and ending.message.code == "moved-by-restart"


def keeps_guest_running(unit: Unit, view: View, *settings: str) -> bool:
    """Return whether the virtual machine keeps running after a failed live migration. By default Pacemaker restarts it.
    `settings` are the values of `on-fail` that prevent this."""
    members = [member.id for member in unit.members if member.id in view.cib.definitions]
    return all(on_failed_migration(member, view) in (settings or MIGRATION_WITHOUT_RESTART) for member in members)


def _restart_risk(move: MoveConstraint, unit: Unit, view: View) -> Message:
    if not move.live or keeps_guest_running(unit, view):
        return NOTHING
    return say("failed-migration-would-reboot", role=move.role)


def _aborted_task(move: MoveConstraint, unit: Unit, view: View) -> Task:
    """Return the task of a cancelled migration. It ends when the failure is cleaned up and the role is running."""
    failure = _failure(move, unit, view)
    if failure and not is_aborted(move, view):
        return Task(Phase.FAILED, message=failure)
    is_finished = move.withdrawn and is_settled(unit) and not failure
    return Task(Phase.CANCELLED) if is_finished else Task(Phase.RUNNING, message=say("migration-being-cancelled"))


def _recent_operations(move: MoveConstraint, unit: Unit, view: View) -> Iterator[ResourceOperation]:
    """Return the operations on the role since the request."""
    for member in dict.fromkeys(member.id for member in unit.members):
        for done in view.cib.operations.get(member, ()):
            if move.requested_at and done.at and done.at >= move.requested_at:
                yield done


def _arrived_task(move: MoveConstraint, unit: Unit, view: View) -> Task:
    succeeded = [done for done in _recent_operations(move, unit, view) if done.rc == 0]
    live = any(done.task == "migrate_from" for done in succeeded)
    started = [done.node for done in succeeded if done.task == "start"]
    if move.live and started and not live:
        return Task(Phase.FAILED, message=say("moved-by-restart", role=move.role, node=started[0]))
    return SUCCEEDED


def _failure(move: MoveConstraint, unit: Unit, view: View) -> Message:
    recent = _recent_operations(move, unit, view)
    failed = [done for done in recent if done.task in MOVING_TASKS and done.rc not in (0, RC_PENDING)]
    if not failed:
        return NOTHING
    # Each node counts its calls separately. They only decide between failures in the same second.
    first = min(failed, key=lambda done: (done.at.timestamp() if done.at else 0.0, done.call or 0))
    recorded = [failure for failure in view.monitor.failures if failure.resource == first.resource]
    reason = failure_causes.join_output(recorded)
    cause = failure_causes.common_cause(recorded)
    params = {"node": first.node, "task": first.task, "reason": reason, "cause": cause, "role": move.role}
    if not move.live:
        return say("move-failed", **params)
    blocked = any(member.blocked for member in unit.members)
    return say("live-migration-failed-blocked" if blocked else "live-migration-failed-recovered", **params)


def _pending_task(move: MoveConstraint, unit: Unit, view: View, now: datetime) -> Task:
    if reason := waiting.waiting_reason(move, unit, view, now):
        return Task(Phase.WAITING, message=reason)
    return Task(Phase.RUNNING, message=_restart_risk(move, unit, view))


def _stopped_task(move: MoveConstraint, unit: Unit, view: View) -> Task | None:
    """Return a failure if the role stopped, because no other node can run it."""
    stopped = [member for member in unit.members if not member.nodes]
    if not move.away or not stopped or waiting.work_in_progress(stopped, view):
        return None
    return Stalled(Phase.RUNNING, message=say("stopped-instead", role=move.role))


def _target_refusal(move: MoveConstraint, view: View) -> Message:
    """Return why the target no longer accepts roles."""
    if move.away:
        return NOTHING
    target = next((node for node in view.monitor.nodes if node.name == move.node), None)
    state = node_state(target, view)[0] if target else NodeState.UNKNOWN
    # Failbacks are requested before the pause ends.
    is_failback = bool(parent_key(move.key)) and state is NodeState.PAUSED
    return NOTHING if is_failback or state is NodeState.UP else say("target-not-available", node=move.node)

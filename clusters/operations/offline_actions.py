"""Notes which offline action applies when a virtual machine is moved or taken offline, and says so in the result."""

from collections.abc import Sequence
from dataclasses import replace

from clusters.domain.actions.permits import role_of
from clusters.domain.bookings import may_run
from clusters.domain.commands import Command, MoveRole, StopRole, TakeOffline
from clusters.domain.impacts.grades import Treatment, grade_of
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Operation, Status, UsedOfflineAction
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.impact import Down
from clusters.domain.values.role_statuses import RoleStatus
from clusters.operations.decisions import Decision

BY_INTERRUPTION = {
    Down.PAUSED: UsedOfflineAction.SAVE,
    Down.SHUT_DOWN: UsedOfflineAction.SHUT_DOWN,
    Down.FORCED: UsedOfflineAction.SHUT_DOWN_FORCED,
    Down.POWER_CUT: UsedOfflineAction.TURN_OFF,
    Down.UNKNOWN: UsedOfflineAction.UNKNOWN,
}
RESOURCES_OF_MACHINE = ("virtual-machine", "virtual-machine-configuration")


def with_offline_actions(state: State, stored: Sequence[Operation], decision: Decision) -> Decision:
    """Return the decision in which operations that are sent have their offline action, and ended ones their result.

    The setting counts when the command is sent, because it can change while the operation is queued.
    """
    queued = {operation.key for operation in stored if operation.status is Status.QUEUED}
    changed = []
    for operation in decision.changed:
        role = _machine_of(operation.command, state)
        if role and operation.key in queued and operation.status is Status.RUNNING:
            changed.append(replace(operation, offline_action=_applying(state, role)))
        elif role and operation.status is Status.SUCCEEDED and not operation.message:
            changed.append(replace(operation, message=_result(operation, role)))
        else:
            changed.append(operation)
    return replace(decision, changed=tuple(changed))


def _machine_of(command: Command, state: State) -> Role | None:
    """Return the role of the virtual machine that the command takes offline."""
    if not isinstance(command, MoveRole | StopRole | TakeOffline):
        return None
    resource_type = getattr(state.get(command.subject), "type", "")
    if isinstance(command, TakeOffline) and resource_type not in RESOURCES_OF_MACHINE:
        return None
    role = role_of(state, command.subject)
    return role if role and role.type is RoleType.VIRTUAL_MACHINE else None


def _applying(state: State, role: Role) -> UsedOfflineAction:
    grade = grade_of(state, role, Treatment.TAKEN_OFFLINE)
    return BY_INTERRUPTION[grade.down] if grade else UsedOfflineAction.NONE


def _result(operation: Operation, role: Role) -> Message:
    action = operation.offline_action
    is_move = isinstance(operation.command, MoveRole)
    if not action:  # sent by an earlier version
        return NOTHING
    if action is UsedOfflineAction.NONE:
        if not is_move or not role.owner or may_run(role):
            return NOTHING
        return say("moved-while-saved" if role.status == RoleStatus.SAVED else "moved-while-off", node=role.owner)
    if is_move and may_run(role):
        return say("stopped-and-started", action=action.value, node=role.owner)
    return say("stopped-by-offline-action", action=action.value)

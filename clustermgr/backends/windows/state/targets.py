"""Adds to roles what only the console knows of their moves: the target, the method, and the step."""

from collections.abc import Iterable
from dataclasses import dataclass

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.observing.move_steps import general_step
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.role_statuses import RoleStatus, role_severity
from vms.domain.items import VirtualMachine
from vms.domain.offline import move_step


@dataclass(frozen=True, slots=True)
class GroupMove:
    """`status` is that of the role while it goes offline and comes online. "": the cluster reports one itself."""

    role: str
    source: str
    target: str
    status: str = ""


class Moving:
    """All moves at one moment. The state with them is the same object while that without them is."""

    def __init__(self, moves: Iterable[GroupMove] = ()) -> None:
        self._moves = tuple(moves)
        self._last = State(), State()

    def added_to(self, state: State) -> State:
        if state is not self._last[0]:
            self._last = state, with_targets(state, self._moves)
        return self._last[1]


def with_targets(state: State, moves: Iterable[GroupMove]) -> State:
    roles = ((state.find(Role, move.role), move) for move in moves)
    changed = [moving for role, move in roles if role and (moving := _moving(state, role, move)) != role]
    return state.with_changes((Key(Role.kind, role.id), role) for role in changed) if changed else state


def _moving(state: State, role: Role, move: GroupMove) -> Role:
    is_on_its_way = role.state is RoleState.PENDING and role.owner in (move.source, move.target)
    if (
        move.status
        and is_on_its_way
        and role.status not in (RoleStatus.QUEUED, RoleStatus.WAITING, RoleStatus.UNMONITORED)
    ):
        information = role.information or _step(state.find(VirtualMachine, role.id), role.owner == move.target)
        role = updated(role, status=move.status, severity=role_severity(move.status), information=information)
    return updated(role, target=move.target if role.owner == move.source else "")


def _step(machine: VirtualMachine | None, has_arrived: bool) -> Message:
    return move_step(machine.power, machine.offline_action, has_arrived) if machine else general_step(has_arrived)

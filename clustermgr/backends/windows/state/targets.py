"""Adds to roles what only the console knows of their moves: the target, and the method."""

from collections.abc import Iterable
from dataclasses import dataclass

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.observing.lifecycle import role_severity
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.item_copies import updated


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
    changed = [moving for role, move in roles if role and (moving := _moving(role, move)) != role]
    return state.with_changes((Key(Role.kind, role.id), role) for role in changed) if changed else state


def _moving(role: Role, move: GroupMove) -> Role:
    is_on_its_way = role.state is RoleState.PENDING and role.owner in (move.source, move.target)
    if move.status and is_on_its_way and role.status not in ("queued", "waiting", "unmonitored"):
        role = updated(role, status=move.status, severity=role_severity(move.status))
    return updated(role, target=move.target if role.owner == move.source else "")

"""The moves that the console has requested. Windows reports neither their targets nor how a role moves."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from clustermgr.backends.windows.acting.endings import Ended
from clustermgr.backends.windows.observing.interpreter import Interpreter
from clustermgr.backends.windows.state.targets import GroupMove, Moving, with_targets
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.migration_slots import Slots
from clusters.domain.state import State


class OwnMoves:
    """Hundreds of roles may move at the same time, so capacity and slots are counted once for each state."""

    def __init__(self, interpreter: Interpreter) -> None:
        self.cancelled: set[str] = set()  # the roles whose move another operation has cancelled
        self._interpreter = interpreter
        self._moves: dict[str, GroupMove] = {}
        self._capacity: tuple[State, Capacity] | None = None
        self._slots: tuple[State, Slots] | None = None

    def capacity(self, state: State) -> Capacity:
        """Return the free capacity, without what the moving roles will use on their targets."""
        if self._capacity is None or self._capacity[0] is not state:
            self._capacity = state, Capacity(with_targets(state, self._moves.values()))
        return self._capacity[1]

    def slots(self, state: State) -> Slots:
        if self._slots is None or self._slots[0] is not state:
            self._slots = state, Slots(state)
        return self._slots[1]

    @asynccontextmanager
    async def showing(self, move: GroupMove) -> AsyncIterator[None]:
        """Let the state show the move during the block, and no longer after it."""
        self._add(move)
        try:
            try:
                yield
            finally:
                self._remove(move)
        except Ended:
            await self._interpreter.catch_up()
            raise
        await self._interpreter.catch_up()

    def _add(self, move: GroupMove) -> None:
        self._moves[move.role] = move
        self.cancelled.discard(move.role)
        if self._capacity and (role := self._capacity[0].find(Role, move.role)) and role.state not in INACTIVE:
            self._capacity[1].add_role(role, move.target)
        self._interpreter.add(Moving(self._moves.values()))

    def _remove(self, move: GroupMove) -> None:
        if self._moves.get(move.role) is move:
            del self._moves[move.role]
            self.cancelled.discard(move.role)
        self._capacity = None
        self._interpreter.add(Moving(self._moves.values()))

"""What a role needs of a node, apart from memory, its possible owners and the rules that depend on other roles.

A need looks at the nodes once, and then says for each role which nodes lack something. Other apps add theirs.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State


class ArrivalMethod(StrEnum):
    """How a role gets to a node."""

    STARTS = "starts"  # it boots, as after a failure
    SAVED = "saved"  # with its saved memory
    LIVE = "live"


@dataclass(frozen=True, slots=True)
class Lack:
    """Nodes that lack something. If it is not certain, `message` says which fact is missing."""

    nodes: frozenset[str]
    message: Message
    is_certain: bool = True


LacksOf = Callable[[Role], Sequence[Lack]]
Need = Callable[[State], LacksOf | None]
"""Returns None if no node of this state can lack it."""


@dataclass(frozen=True, slots=True, eq=False)
class Lacks:
    """All that nodes lack for one role. Roles with the same lacks share one object."""

    found: tuple[Lack, ...] = ()
    closed: frozenset[str] = frozenset()  # nodes that cannot run the role
    doubtful: frozenset[str] = frozenset()  # nodes of which that is unknown

    def refusal(self, node: str) -> Message:
        """Return the first reason why the node cannot run the role, or NOTHING."""
        if node not in self.closed:
            return NOTHING
        return next(lack.message for lack in self.found if lack.is_certain and node in lack.nodes)

    def doubts(self, node: str) -> tuple[Message, ...]:
        """Return the missing facts about the node."""
        return tuple(lack.message for lack in self.found if not lack.is_certain and node in lack.nodes)


NO_LACKS = Lacks()


class Needs:
    """The needs of the roles of one state. Those of a role are looked up at its first use."""

    def __init__(self, state: State, needs: Iterable[Need]) -> None:
        self._finders = [finder for need in needs if (finder := need(state))]
        self._by_role: dict[str, Lacks] = {}
        self._shared: dict[tuple[Lack, ...], Lacks] = {}

    def lacks(self, role: Role) -> Lacks:
        if not self._finders:
            return NO_LACKS
        if (known := self._by_role.get(role.id)) is None:
            found: list[Lack] = []
            for find in self._finders:
                found += find(role)
            known = self._by_role[role.id] = self._share(tuple(found)) if found else NO_LACKS
        return known

    def _share(self, found: tuple[Lack, ...]) -> Lacks:
        if (shared := self._shared.get(found)) is None:
            closed = frozenset[str]().union(*(lack.nodes for lack in found if lack.is_certain))
            doubtful = frozenset[str]().union(*(lack.nodes for lack in found if not lack.is_certain))
            shared = self._shared[found] = Lacks(found, closed, doubtful - closed)
        return shared

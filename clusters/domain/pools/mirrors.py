"""Mirrors: storage of which several nodes keep a copy, such as DRBD. The backend notes each copy at its node."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE


class CopyState(StrEnum):
    """The values are codes of messages."""

    CURRENT = "mirror-current"
    BEHIND = "mirror-behind"  # it is catching up, or outdated
    DISCONNECTED = "mirror-disconnected"  # from at least one peer, which may be the one that writes
    UNREPORTED = "mirror-unreported"
    DISKLESS = "mirror-diskless"  # on purpose: the node uses the copies of others


CODES = frozenset(CopyState)


@dataclass(frozen=True, slots=True)
class MirrorCopy:
    mirror: str
    node: str
    state: CopyState

    @property
    def remark(self) -> Message:
        return say(self.state.value, name=self.mirror, node=self.node)


@dataclass(frozen=True, slots=True)
class Mirror:
    """`copies` are those of the nodes on which the mirror runs now."""

    name: str
    copies: tuple[MirrorCopy, ...]

    def nodes(self, *states: CopyState) -> frozenset[str]:
        return frozenset(copy.node for copy in self.copies if copy.state in states)

    @property
    def sources(self) -> frozenset[str]:
        """The nodes that have the current data. If none is known to have it, any copy may be the newest."""
        return self.nodes(CopyState.CURRENT) or self.nodes(*(CODES - {CopyState.DISKLESS}))

    @property
    def why_unsettled(self) -> Message:
        """Which copy is not known to be current, or NOTHING."""
        unsettled = (copy for copy in self.copies if copy.state not in (CopyState.CURRENT, CopyState.DISKLESS))
        return next((copy.remark for copy in unsettled), NOTHING)

    def departure_refusal(self, node: str, absent: Collection[str] = ()) -> Message:
        """Return why the node must stay in service, or NOTHING. The copies of `absent` nodes do not count."""
        if node not in self.sources:
            return NOTHING
        if why := self.why_unsettled:
            return say("mirror-needs-node", name=self.name, node=node, why=to_parameter([why]))
        return NOTHING if self.sources.difference(absent, [node]) else self.only_copy(node)

    def only_copy(self, node: str) -> Message:
        return say("mirror-only-copy", name=self.name, node=node)


def group_copies(copies: Iterable[MirrorCopy]) -> tuple[Mirror, ...]:
    by_mirror = defaultdict[str, list[MirrorCopy]](list)
    for copy in copies:
        by_mirror[copy.mirror].append(copy)
    return tuple(Mirror(name, tuple(found)) for name, found in sorted(by_mirror.items()))


def mirrors_of(state: State) -> tuple[Mirror, ...]:
    return group_copies(_copies(state))


def _copies(state: State) -> Iterator[MirrorCopy]:
    for node in state.nodes():
        for remark in node.remarks:
            if remark.code in CODES and node.state in IN_SERVICE:
                yield MirrorCopy(dict(remark.params)["name"], node.id, CopyState(remark.code))


def why_mirrors_need(state: State, node: str) -> Message:
    """Return why a mirror cannot do without the node now, or NOTHING."""
    return next(filter(None, (mirror.departure_refusal(node) for mirror in mirrors_of(state))), NOTHING)

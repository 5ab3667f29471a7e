"""The observed objects of a list in their order, updated from one state to the next.

Successive states differ in few objects, so only these are moved in the list, however long it is. Sorting in memory
gives the same order with every database, and ignores case.
"""

from bisect import bisect_left, insort
from collections import OrderedDict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from operator import attrgetter
from threading import Lock
from typing import Any

from clusters.domain.items import Node
from clusters.domain.observing.changes import ItemChange
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.text.ip_addresses import found_address, is_address_text
from clusters.presenters.lists.definition import STATE
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.moves import NEVER, changes_since
from clusters.presenters.lists.node_order import name_rank
from clusters.presenters.lists.specification import LIMIT, MINE, ListSpec
from clusters.presenters.words.searching import has, state_code, state_place, state_words, words_of

MAX_LISTS = 64

Rank = tuple[Any, ...]
"""The values that an object is sorted by. The id comes last, so that no two are equal."""

Nodes = Mapping[str, str]
"""Names of nodes by their id. Lists show, sort and search the names."""


@dataclass(frozen=True, slots=True)
class SortedObjects:
    """The objects that match, by their `ranks` in order, at the observation with this number. Treat as immutable."""

    spec: ListSpec
    nodes: Nodes
    observation: int
    ranks: list[Rank]
    unknown: int = 0  # how many are at the end in both directions

    def keys(self, spec: ListSpec) -> tuple[str, ...]:
        """Return the ids in the window of the list."""
        first = spec.offset
        last = spec.offset + spec.limit
        if spec.is_reversed and self.unknown:
            ranks = [*reversed(self.ranks[: -self.unknown]), *self.ranks[-self.unknown :]]
            return tuple(rank[-1] for rank in ranks[first:last])
        if spec.is_reversed:
            count = len(self.ranks)
            return tuple(rank[-1] for rank in reversed(self.ranks[max(0, count - last) : max(0, count - first)]))
        return tuple(rank[-1] for rank in self.ranks[first:last])


def matching(spec: ListSpec, state: State) -> list[Any]:
    return list(filter(_filter(spec, _nodes(state)), state.kinds.get(spec.kind, {}).values()))


def sort_objects(spec: ListSpec, state: State, observation: int = NEVER) -> SortedObjects:
    """Filter and sort all objects. Direction and window of the specification do not matter."""
    nodes = _nodes(state)
    found = matching(spec, state)
    # The same as `_ranking`, but field by field, which is faster.
    ranks = zip(*(map(_part(spec.kind, field, nodes), found) for field in spec.order), strict=True)
    return SortedObjects(spec, nodes, observation, sorted(ranks))


def apply_changes(
    sorted_objects: SortedObjects, changes: Iterable[ItemChange], observation: int = NEVER
) -> SortedObjects:
    """Return the sorted objects after these changes."""
    spec = sorted_objects.spec
    nodes = sorted_objects.nodes
    matches = _filter(spec, nodes)
    rank = _ranking(spec, nodes)
    ranks = sorted_objects.ranks.copy()
    for change in changes:
        if change.before is not None and matches(change.before):
            del ranks[bisect_left(ranks, rank(change.before))]
        if change.after is not None and matches(change.after):
            insort(ranks, rank(change.after))
    return replace(sorted_objects, observation=observation, ranks=ranks)


class SortedLists:
    """The sorted lists that were used last. Lists that differ only in window or direction share one."""

    def __init__(self, size: int = MAX_LISTS) -> None:
        self._size = size
        self._lists: OrderedDict[tuple[int, ListSpec], SortedObjects] = OrderedDict()
        self._lock = Lock()  # pages and websocket updates are rendered in different threads

    def of(self, cluster: int, spec: ListSpec, state: State) -> SortedObjects:
        """Return the sorted objects of a list in this state."""
        name = cluster, replace(spec, sort=spec.sort.removeprefix("-"), offset=0, limit=LIMIT)
        with self._lock:
            cached = self._lists.pop(name, None)
            observation, changes = changes_since(cluster, spec.kind, state, cached.observation if cached else NEVER)
            if cached is None or changes is None or cached.nodes != _nodes(state):
                cached = sort_objects(name[1], state, observation)
            elif changes:
                cached = apply_changes(cached, changes, observation)
            self._lists[name] = cached
            if len(self._lists) > self._size:
                self._lists.popitem(last=False)
        return cached


def _nodes(state: State) -> Nodes:
    return {node.id: node.name for node in state.all(Node)}


def _filter(spec: ListSpec, nodes: Nodes) -> Callable[[Any], bool]:
    """Return the function that checks whether an object matches the quick filter and every word of the query."""
    fields = KINDS[spec.kind].search
    chips = spec.quick_filters
    wanted = words_of(spec.query)
    has_addresses = spec.kind == "role" and any(map(is_address_text, wanted))

    def matches(item: Any) -> bool:
        if spec.kind == "role" and item.type in INTERNAL_ROLES:
            return False
        if spec.chip == MINE and not spec.is_own(item):
            return False
        if chips and not any(chip.shows(item) for chip in chips):
            return False
        if not wanted:
            return True
        state = state_words(spec.kind, state_code(spec.kind, item))
        text = "\n".join([state, *(_text(item, field, nodes) for field in fields)])
        if has_addresses:
            return all(word in text or found_address(item.ip_addresses, word) for word in wanted)
        return has(text, wanted)

    return matches


def _ranking(spec: ListSpec, nodes: Nodes) -> Callable[[Any], Rank]:
    """Return the function that makes the rank of an object."""
    parts = tuple(_part(spec.kind, field, nodes) for field in spec.order)
    return lambda item: tuple([part(item) for part in parts])


def _part(kind: str, field: str, nodes: Nodes) -> Callable[[Any], Any]:
    if field == STATE:
        return lambda item: state_place(kind, state_code(kind, item))
    if field.startswith("-"):
        number = attrgetter(field.removeprefix("-"))
        return lambda item: -(number(item) or 0)  # unknown amounts come last
    value = attrgetter(field)
    if field == "id":
        return value
    if field == "owner":
        return lambda item: name_rank(nodes.get(item.owner, item.owner))
    if field == "name" and kind == Node.kind:
        return lambda node: name_rank(node.name)

    def part(item: Any) -> Any:
        found = value(item)
        if isinstance(found, str):
            return found.casefold()
        return _text(item, field, nodes) if isinstance(found, tuple) else found

    return part


def _text(item: Any, field: str, nodes: Nodes) -> str:
    """Return a field for comparison: a node by its name, without case."""
    value: str | tuple[str, ...] = getattr(item, field)
    if isinstance(value, tuple):
        value = "\n".join(value)
    return (nodes.get(value, value) if field == "owner" else value).casefold()


SORTED_LISTS = SortedLists()

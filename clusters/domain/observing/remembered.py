"""Items that no backend reports: the console concludes them from its operations, and stores them with the state."""

from collections.abc import Callable, Iterable, Sequence

from clusters.domain.items import Item
from clusters.domain.observing.changes import ItemChange, between
from clusters.domain.operations import Operation
from clusters.domain.state import State
from clusters.domain.values.registries import Registry

REMEMBERED: Registry[str, Callable[[State, Sequence[ItemChange], Sequence[Operation]], Iterable[Item]]] = Registry()
"""By kind: returns all its items, from the new state, the changes that led to it, and the operations that are open or
end now. `vms` adds its own."""


def with_remembered(observed: State, stored: State) -> State:
    """Return the observed state with the remembered items of the stored one."""
    items = [pair for kind in REMEMBERED for pair in stored.kinds.get(kind, {}).items()]
    return observed.with_changes(items) if items else observed


def concluded(state: State, changes: Sequence[ItemChange], operations: Sequence[Operation]) -> list[ItemChange]:
    """Return how the remembered items change. Of several values of one operation, the last counts."""
    latest = list({operation.key: operation for operation in operations}.values())
    found: list[ItemChange] = []
    for kind, conclude in REMEMBERED.items():
        after = State.of(conclude(state, changes, latest))
        found += between(state.kinds.get(kind, {}), after, kind)
    return found

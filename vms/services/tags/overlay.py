"""Puts kept tags into the states that a backend observes."""

from collections.abc import Iterable, Iterator, Mapping

from clusters.domain.items import Item, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.domain.values.item_copies import updated
from vms.domain.items import VirtualMachine

TagsByMachine = Mapping[str, tuple[str, ...]]
"""By UUID in lower case."""
TAGGED_KINDS = (Role.kind, VirtualMachine.kind)


class TagOverlay:
    """Follows consecutive states, so that the work depends on the number of changes.

    `cluster_has_tags`: machines without kept tags show those of the cluster. Otherwise they have none.
    """

    def __init__(self, kept: TagsByMachine, *, cluster_has_tags: bool) -> None:
        self._kept = kept
        self._cluster_has_tags = cluster_has_tags
        self._observed = self._tagged = State()

    def tagged(self, state: State) -> State:
        """Return the state with the tags: the same object as before if nothing has changed."""
        if not self._kept:
            return state
        if state is not self._observed:
            changes = {change.key: change.after for change in diff(self._observed, state)}
            roles = {key.id for key in changes if key.kind in TAGGED_KINDS}
            self._tagged = self._tagged.with_changes((*changes.items(), *self._with_tags(state, roles)))
            self._observed = state
        return self._tagged

    def _with_tags(self, state: State, roles: Iterable[str]) -> Iterator[tuple[Key, Item]]:
        for role in roles:
            machine = state.find(VirtualMachine, role)
            kept = self._kept.get(machine.uuid.lower()) if machine else None
            stays = kept is None and self._cluster_has_tags
            for item in (machine, state.find(Role, role)):
                if item is not None:
                    yield key_of(item), item if stays else updated(item, tags=kept or ())

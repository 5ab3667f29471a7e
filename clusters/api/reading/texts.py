"""Keeps the JSON of each object until the object changes, or something that its description reads of others."""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, cast

from django.utils.translation import get_language

from clusters.api.reading.fields import Description
from clusters.api.reading.kinds import shown_kinds
from clusters.api.reading.references import Answers, Lookups, References, are_unchanged
from clusters.api.schemas import json_text
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.state import State


@dataclass(frozen=True)
class Described:
    """An object with its fields. `answers` is what these needed of other objects. Do not change them."""

    item: Item
    fields: Description
    answers: Answers
    _derived: dict[object, Any] = field(default_factory=dict)

    @cached_property
    def text(self) -> str:
        return json_text(self.fields)

    def derived[T](self, compute: Callable[[Described], T]) -> T:
        """Return another form of the object. It is kept as long as the text."""
        if compute not in self._derived:
            self._derived[compute] = compute(self)
        return cast(T, self._derived[compute])


Kept = dict[str, dict[str, Described]]
"""By kind and id."""


class Texts:
    """The objects of one state in one language. Those of an earlier state are used again if they still apply.

    Threads need no lock: at worst, two of them describe the same object.
    """

    def __init__(self, state: State, earlier: Texts | None = None) -> None:
        self.state = state
        self.lookups = Lookups(state)
        self._kept: Kept = earlier._kept if earlier else {}  # of any state, and shared with later ones
        self._checked: Kept = {}
        self._ids: dict[str, list[str]] = {}
        for kind, kept in list(self._kept.items()):
            present = state.kinds.get(kind, {})
            if earlier and present is not earlier.state.kinds.get(kind):
                for gone in set(kept) - {key.id for key in present}:
                    kept.pop(gone, None)

    def ids(self, kind: str) -> list[str]:
        """Return the ids of a kind in their order."""
        if kind not in self._ids:
            self._ids[kind] = sorted(key.id for key in self.state.kinds.get(kind, {}))
        return self._ids[kind]

    def described(self, kind: str, identity: str) -> Described:
        """Return an object. Raises KeyError if it does not exist."""
        checked = self._checked.setdefault(kind, {})
        if identity not in checked:
            checked[identity] = self._describe(self.state[Key(kind, identity)])
        return checked[identity]

    def text(self, key: Key) -> str | None:
        """Return the JSON of an object; None if it is gone, or if the API does not show its kind."""
        return self.described(key.kind, key.id).text if self._has(key) else None

    def value(self, key: Key) -> Description | None:
        """Return the same as a dictionary."""
        return self.described(key.kind, key.id).fields if self._has(key) else None

    def _has(self, key: Key) -> bool:
        return key.kind in shown_kinds() and key in self.state

    def _describe(self, item: Item) -> Described:
        kept = self._kept.setdefault(item.kind, {})
        found = kept.get(item.id)
        if found and (found.item is item or found.item == item) and are_unchanged(found.answers, self.lookups):
            return found
        references = References(self.lookups)
        found = kept[item.id] = Described(item, shown_kinds()[item.kind].describe(item, references), references.answers)
        return found


_latest: dict[int, dict[str, Texts]] = {}
"""By cluster and language."""


def texts_of(cluster_id: int, state: State) -> Texts:
    """Return the objects of this state in the active language. This needs no query."""
    by_language = _latest.setdefault(cluster_id, {})
    language = get_language() or ""
    texts = by_language.get(language)
    if texts is None or texts.state is not state:
        texts = by_language[language] = Texts(state, texts)
    return texts


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _latest.pop(cluster_id, None)

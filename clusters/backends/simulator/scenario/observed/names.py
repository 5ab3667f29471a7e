"""How lines refer to objects: by name, or by id if the name is not unique."""

from collections import defaultdict
from collections.abc import Iterable

from clusters.backends.simulator.scenario.observed.texts import UNCHECKED, escaped, unescaped


class Names:
    """The ids and names of the objects of a set-up, by kind."""

    def __init__(self) -> None:
        self._names: dict[str, dict[str, str]] = defaultdict(dict)
        self._ids: dict[str, dict[str, set[str]]] = defaultdict(dict)  # by name and by id, in lower case

    def declare(self, kind: str, objects: Iterable[tuple[str, str]]) -> None:
        """Replace the objects of a kind, each given as id and name."""
        self._names[kind], self._ids[kind] = dict(objects), {}
        for identity, name in self._names[kind].items():
            for text in (identity, name):
                self._ids[kind].setdefault(text.lower(), set()).add(identity)

    def word(self, kind: str, identity: str, separators: str = "") -> str:
        """Return the word that refers to an object."""
        name = self._names[kind].get(identity)
        if name is None:
            return (UNCHECKED if identity else "") + escaped(identity, separators)
        return escaped(name if name and len(self._ids[kind][name.lower()]) == 1 else identity, separators)

    def find(self, kind: str, word: str, may_be_new: bool = False) -> str:
        """Return the id that a word refers to. Raises ValueError."""
        text = unescaped(word.removeprefix(UNCHECKED))
        if not text or text in self._names[kind] or word.startswith(UNCHECKED):
            return text
        ids = self._ids[kind].get(text.lower(), {text} if may_be_new else set())
        if len(ids) != 1:
            raise ValueError(
                f"more than one {kind} has that name; write its id" if ids else f"there is no {kind} {text}"
            )
        return next(iter(ids))

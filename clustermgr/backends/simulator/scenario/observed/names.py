"""How lines refer to objects: by name, or by id if the name is not unique."""

from collections import defaultdict
from collections.abc import Iterable

from clustermgr.backends.simulator.scenario.observed.texts import UNCHECKED, escaped, unescaped


class Names:
    """The ids and names of the objects of a set-up, by kind."""

    def __init__(self) -> None:
        self._names: dict[str, dict[str, str]] = defaultdict(dict)
        self._ids: dict[str, dict[str, set[str]]] = {}

    def declare(self, kind: str, objects: Iterable[tuple[str, str]]) -> None:
        """Replace the objects of a kind, each given as id and name."""
        self._names[kind] = dict(objects)
        self._ids.pop(kind, None)

    def _ids_of(self, kind: str) -> dict[str, set[str]]:
        """Return the ids by name and by id, in lower case. Many set-ups never refer to their thousands of roles."""
        if kind not in self._ids:
            self._ids[kind] = {}
            for identity, name in self._names[kind].items():
                for text in (identity, name):
                    self._ids[kind].setdefault(text.lower(), set()).add(identity)
        return self._ids[kind]

    def word(self, kind: str, identity: str, separators: str = "") -> str:
        """Return the word that refers to an object."""
        name = self._names[kind].get(identity)
        if name is None:
            return (UNCHECKED if identity else "") + escaped(identity, separators)
        return escaped(name if name and len(self._ids_of(kind)[name.lower()]) == 1 else identity, separators)

    def find(self, kind: str, word: str, may_be_new: bool = False) -> str:
        """Return the id that a word refers to. Raises ValueError."""
        text = unescaped(word.removeprefix(UNCHECKED))
        if not text or text in self._names[kind] or word.startswith(UNCHECKED):
            return text
        ids = self._ids_of(kind).get(text.lower(), {text} if may_be_new else set())
        if len(ids) != 1:
            raise ValueError(
                f"more than one {kind} has that name; write its id" if ids else f"there is no {kind} {text}"
            )
        return next(iter(ids))

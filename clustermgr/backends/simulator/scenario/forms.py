"""The words that each verb allows in a line. All others are refused, because a misspelled word would test nothing."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clusters.domain.keys import Key

ANY = 1_000_000
NAMED_KINDS = ("node", "role", "disk", "network", "resource", "set", "guest-service", "pool", "physical-disk")
POSSIBLE_OWNERS = ("possible", "possible_owners")
ANYTHING = ("*",)
"""Allows any name of a value; the verb checks it."""


@dataclass(frozen=True, slots=True)
class Form:
    """`names` of values, `flags`, and how many other words a line has. `objects` says which values name objects, and of
    which kind; lists have commas."""

    names: Collection[str] = ()
    flags: Collection[str] = ()
    min_words: int = 1
    max_words: int = ANY
    objects: Mapping[str, str] = field(default_factory=dict)

    def fit(self, line: ScenarioLine) -> ScenarioLine:
        """Return the line with its names and flags in standard spelling. Raises ScenarioError."""
        spelled = {name.lower(): name for name in self.names}
        for name in line.values if self.names != ANYTHING else ():
            if name.lower() not in spelled:
                hint = f"it has {', '.join(sorted(self.names))}" if self.names else "it has no values"
                raise ScenarioError(line.number, f"{line.verb} has no {name}=; {hint}")
        words = tuple(word.lower() if word.lower() in self.flags else word for word in line.words)
        others = [word for word in words if word not in self.flags]
        if len(others) < self.min_words:
            raise ScenarioError(line.number, f"{line.verb} needs more words")
        if len(others) > self.max_words:
            raise ScenarioError(line.number, f"{line.verb} does not know the word {others[self.max_words]!r}")
        values = {spelled.get(name.lower(), name): text for name, text in line.values.items()}
        return replace(line, words=words, values=values)

    def named(self, engine: Engine, line: ScenarioLine) -> ScenarioLine:
        """Return the line with object names spelled as in the cluster."""
        values = {
            name: ",".join(object_id(engine, part.strip(), self.objects[name]) for part in text.split(","))
            if name in self.objects and not _means_all(name, text)
            else text
            for name, text in line.values.items()
        }
        return replace(line, values=values)

    def missing(self, engine: Engine, line: ScenarioLine) -> str:
        """Return the first object in the line's values that does not exist in the cluster."""
        for name, kind in self.objects.items():
            text = line.values.get(name, "")
            for part in () if _means_all(name, text) else filter(None, text.split(",")):
                if engine.facts.get(Key(kind, part)) is None:
                    return f"there is no {kind} {part}"
        return ""


def _means_all(name: str, text: str) -> bool:
    """Return whether the value makes every node a possible owner."""
    return name in POSSIBLE_OWNERS and text.strip().lower() == "all"


def object_id(engine: Engine, text: str, kind: str = "") -> str:
    """Return the id of the object with that name, in any letter case if that is unique."""
    items = {name: items for name, items in engine.facts.kinds.items() if kind in ("", name)}
    # The quick check first, because a large cluster is described in thousands of lines.
    if any(Key(name, text) in items[name] for name in items):
        return text
    ids = {key.id for keys in items.values() for key in keys if key.id.lower() == text.lower()}
    if len(ids) == 1:
        return ids.pop()
    if ids:
        return text
    return _id_of_name(engine, text, kind)


def _id_of_name(engine: Engine, text: str, kind: str) -> str:
    """Return the id of the only object with that name, or the text. In a copy, objects have the ids of the original."""
    for name in [kind] if kind else NAMED_KINDS:
        ids = [item.id for item in engine.facts.kinds.get(name, {}).values() if item.name.lower() == text.lower()]
        if ids:
            return ids[0] if len(ids) == 1 else text
    if not kind and text.count("@") == 1:  # a link or a path
        return "@".join(object_id(engine, part) for part in text.split("@"))
    return text


OBJECTS = Form()
NOTHING_MORE = Form(max_words=0, min_words=0)
OWNERS = dict.fromkeys(("preferred", "preferred_owners", *POSSIBLE_OWNERS), "node")
"""The values of a role that name nodes."""

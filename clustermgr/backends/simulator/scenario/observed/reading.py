"""Reads the objects of a set-up that describes an observed state."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.scenario.observed.layouts import Scene, Values, VerbLayout
from clustermgr.backends.simulator.scenario.observed.texts import NONE, unescaped
from clusters.domain.items import Item, key_of
from clusters.domain.keys import Key
from clusters.domain.values.legible import legible

SYNONYMS = {"preferred_owners": "preferred", "possible_owners": "possible", "anti_affinity": "apart"}


@dataclass(slots=True)
class Entry:
    """One object: its line, the word after the verb, and the lines that belong to it, by verb."""

    line: ScenarioLine
    title: str
    below: dict[str, list[Entry]] = field(default_factory=dict)


def entries_of(lines: Iterable[ScenarioLine], layouts: Sequence[VerbLayout]) -> Mapping[str, list[Entry]]:
    """Return the objects by verb. Raises ScenarioError."""
    parts = {layout.verb: {part.layout.verb for part in layout.parts} for layout in layouts}
    entries: dict[str, list[Entry]] = defaultdict(list)
    above: list[Entry] = []
    for line in lines:
        if line.verb in parts:
            above = _entries(line)
            entries[line.verb] += above
        elif above and line.verb in parts[above[0].line.verb]:
            for parent in above:
                parent.below.setdefault(line.verb, []).extend(_entries(line))
        elif parents := [verb for verb in parts if line.verb in parts[verb]]:
            raise ScenarioError(line.number, f"{line.verb} belongs below a line {' or '.join(parents)}")
        else:
            raise ScenarioError(
                line.number, f"{line.verb!r} cannot be used in the first block, which creates the cluster"
            )
    return entries


def add_objects(scene: Scene, entries: Mapping[str, list[Entry]], layouts: Sequence[VerbLayout]) -> None:
    """Add the objects to the state of the scene. Raises ScenarioError."""
    named = {layout: list(map(_identity, entries[layout.verb])) for layout in layouts if layout.title == "name"}
    for kind in {kind for layout in layouts for kind in layout.kinds}:
        scene.names.declare(kind, (pair for layout in named if kind in layout.kinds for pair in named[layout]))
    for layout in layouts:
        added: dict[Key, Item] = {}
        for entry in entries[layout.verb]:
            for item in layout.build(values_of(layout, entry, scene), scene):
                key = key_of(item)
                if not key.id:
                    raise ScenarioError(entry.line.number, f"{entry.line.verb} needs a name or id=")
                if key in added or key in scene.state.kinds.get(key.kind, ()):
                    why = f"there is a {key.kind} {legible(key.id)} already; use another name, or another id="
                    raise ScenarioError(entry.line.number, why)
                added[key] = item
        scene.state = scene.state.with_changes(added.items())


def values_of(layout: VerbLayout, entry: Entry, scene: Scene, **known: Any) -> Values:
    """Return the values of a line: those that it has, and the usual ones. Raises ScenarioError."""
    given = _given(layout, entry, scene)
    for word in layout.required:
        if word not in given:
            raise ScenarioError(entry.line.number, f"{layout.verb} needs {word}=")
    values = layout.constants | (known | given)
    for word, find in layout.derived.items():
        if word not in given:
            values[word] = find(values, scene)
    for part in layout.parts:
        if below := entry.below.get(part.layout.verb):
            if part.layout.kinds == ("resource",):
                scene.names.declare("resource", map(_identity, below))
            values[part.word] = tuple([_part(part.layout, child, values, scene) for child in below])
        elif part.word not in given:
            values[part.word] = part.usual(values, scene)
    return values


def _part(layout: VerbLayout, entry: Entry, parent: Values, scene: Scene) -> Any:
    if layout.derived:
        return layout.shape.make(values_of(layout, entry, scene, parent=parent))
    key = layout.verb, entry.title, *entry.line.values.items()
    if key not in scene.repeated:
        scene.repeated[key] = layout.shape.make(values_of(layout, entry, scene))
    return scene.repeated[key]


def _given(layout: VerbLayout, entry: Entry, scene: Scene) -> Values:
    line = entry.line
    given = {}
    for name, text in ((layout.title, entry.title), *line.values.items()):
        word = name if name in layout.notations else SYNONYMS.get(name.lower(), name.lower())
        if word == layout.title and text is not entry.title:
            raise ScenarioError(line.number, f"{line.verb} has no {name}=; write that after the verb")
        if word in layout.notations:
            try:
                given[word] = layout.notations[word].read(text, scene.names)
            except ValueError as error:
                raise ScenarioError(line.number, f"{name}={text}: {error}") from error
        elif any(part.word == word for part in layout.parts) and text.lower() == NONE:
            given[word] = ()
        else:
            words = ", ".join(sorted(layout.notations.keys() - {layout.title}))
            raise ScenarioError(line.number, f"{line.verb} has no {name}=; it has {words}")
    return given


def _entries(line: ScenarioLine) -> list[Entry]:
    line.word(0)
    return [Entry(line, word) for word in line.words]


def _identity(entry: Entry) -> tuple[str, str]:
    """Return the id and the name of an object."""
    identity = next((text for name, text in entry.line.values.items() if name.lower() == "id"), entry.title)
    return unescaped(identity), unescaped(entry.title)

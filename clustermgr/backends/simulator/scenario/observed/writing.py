"""Writes a state as the first block of a scenario. A line has only the words whose values are not the usual ones."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, tzinfo
from itertools import compress
from operator import ne

from clustermgr.backends.simulator.scenario.language import RULE
from clustermgr.backends.simulator.scenario.observed import cluster_line
from clustermgr.backends.simulator.scenario.observed.layouts import Scene, Values, VerbLayout
from clustermgr.backends.simulator.scenario.observed.notations import TEXT, TITLE, time_text
from clustermgr.backends.simulator.scenario.observed.texts import NONE, escaped, quoted
from clusters.domain.state import State
from clusters.domain.verdicts.recorded import remarks_on_recording
from clusters.domain.versions.profiles import PROFILES
from clusters.domain.versions.properties import normalized

INDENT = "  "
INTRODUCTION = (
    "# The state of a cluster at one moment. Times are in UTC. docs/reference/scenarios.md explains the lines.",
    "# An indented line belongs to the line above. Words that are left out have their usual value.",
)


def write(state: State, at: datetime, zone: tzinfo, layouts: Sequence[VerbLayout]) -> str:
    """Return the set-up with its transcript. The state has the version and the witness of a simulated cluster."""
    scene = Scene(state, at, PROFILES[state.cluster.profile])
    scene.state = cluster_line.without_usual_votes(scene)
    for kind in {kind for layout in layouts for kind in layout.kinds}:
        scene.names.declare(kind, ((item.id, item.name) for item in state.kinds.get(kind, {}).values()))
    paragraphs = [[*INTRODUCTION, *_cluster(scene, zone)]]
    for layout in layouts:
        objects = sorted(layout.select(scene), key=lambda values: (values["name"], values["id"]))
        paragraphs.append([line for values in objects for line in _lines(layout, values, scene)])
    return "\n\n".join("\n".join(lines) for lines in paragraphs if lines) + f"\n{RULE}\nok\n"


def _cluster(scene: Scene, zone: tzinfo) -> Iterator[str]:
    layout = cluster_line.CLUSTER
    info = scene.state.cluster
    usual = dict(scene.profile.properties)
    changed = {name: text for name, text in sorted(info.properties) if usual.get(name) != text}
    checked = {name: text for name, text in changed.items() if name in usual and _is_accepted(scene, name, text)}
    values = layout.shape.values(info) | {"properties": tuple((usual | changed).items())}
    values["remarks"] = remarks_on_recording(info)
    name, *others = _words(layout, values, scene)
    yield " ".join([
        layout.verb, cluster_line.OBSERVED, name, f"profile={info.profile}", f"at={time_text(scene.at)}",
        f"zone={quoted(escaped(str(zone)))}", *others, *_pairs(checked.items()),
    ])  # fmt: skip
    for name, text in changed.items():
        if name not in checked:
            yield from _lines(cluster_line.PROPERTY, {"name": name, "value": text}, scene)


def _pairs(properties: Iterable[tuple[str, str]]) -> Iterator[str]:
    return (f"{name}={quoted(escaped(text))}" for name, text in properties)


def _is_accepted(scene: Scene, name: str, text: str) -> bool:
    return normalized(name, text) == text and not cluster_line.property_refusal(scene.state, name, text)


def _lines(layout: VerbLayout, values: Values, scene: Scene, indent: str = "") -> list[str]:
    notation = layout.notations[layout.title]
    title = (TITLE if notation is TEXT else notation).write(values[layout.title], scene.names)
    words = [indent + layout.verb, quoted(title), *_words(layout, values, scene)]
    below = []
    for part in layout.parts:
        objects = values[part.word]
        if objects == part.usual(values, scene):
            continue
        if not objects:
            words.append(f"{part.word}={NONE}")
        if part.layout.kinds == ("resource",):
            scene.names.declare("resource", ((resource.id, resource.name) for resource in objects))
        below += [_part(part.layout, item, values, scene) for item in objects]
    return [" ".join(words), *below]


def _part(layout: VerbLayout, item: object, parent: Values, scene: Scene) -> str:
    if layout.derived:
        return _lines(layout, layout.shape.values(item) | {"parent": parent}, scene, INDENT)[0]
    if item not in scene.repeated:
        scene.repeated[item] = _lines(layout, layout.shape.values(item), scene, INDENT)[0]
    return str(scene.repeated[item])


def _words(layout: VerbLayout, values: Values, scene: Scene) -> list[str]:
    usual = layout.expected.copy()
    for word, find in layout.derived.items():
        usual[word] = find(values, scene)
    first = [word for word in layout.always if values[word] != "" or usual.get(word, layout.constants.get(word)) != ""]
    others = compress(layout.optional, map(ne, map(values.__getitem__, layout.optional), usual.values(), strict=False))
    # The names of resources are declared for each role, so the same value can have another word there.
    known = {} if layout.kinds == ("resource",) else scene.pairs
    pairs = []
    for word in (*first, *others):
        key = layout.verb, word, values[word]
        if (pair := known.get(key)) is None:
            pair = known[key] = f"{word}={quoted(layout.notations[word].write(values[word], scene.names))}"
        pairs.append(pair)
    return pairs

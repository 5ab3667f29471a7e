"""Creates a simulated cluster from a set-up that describes an observed state."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, tzinfo
from zoneinfo import ZoneInfo

from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.quorum import votes
from clustermgr.backends.simulator.scenario.forms import Form
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.scenario.observed import cluster_line
from clustermgr.backends.simulator.scenario.observed.layouts import Scene, VerbLayout
from clustermgr.backends.simulator.scenario.observed.reading import Entry, add_objects, entries_of, values_of
from clustermgr.backends.simulator.scenario.observed.texts import unescaped
from clustermgr.backends.simulator.scenario.transcript import message_text
from clusters.domain.items import ClusterInfo, key_of
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import Profile
from clusters.domain.versions.properties import normalized

OF_SIMULATION = ("profile", "at", "zone", "seed", "jitter")


def is_observed(line: ScenarioLine) -> bool:
    """Return whether the line begins the description of an observed state."""
    return line.verb == "cluster" and cluster_line.OBSERVED in map(str.lower, line.words)


def fitted(line: ScenarioLine, profile: Profile) -> ScenarioLine:
    """Return the line `cluster observed` in standard spelling. Raises ScenarioError."""
    names = (*OF_SIMULATION, *(cluster_line.CLUSTER.notations.keys() - {"id"}), *dict(profile.properties))
    return Form(names, (cluster_line.OBSERVED,), min_words=0, max_words=0).fit(line)


def load(
    lines: Sequence[ScenarioLine], profile: Profile, at: datetime, tables: Tables, layouts: Sequence[VerbLayout]
) -> Engine:
    """Return the cluster that the lines describe; the first is `cluster observed`. Raises ScenarioError."""
    first = lines[0]
    scene = Scene(State(), at, profile)
    entries = entries_of(lines[1:], (cluster_line.PROPERTY, *layouts))
    if not entries["node"]:
        raise ScenarioError(first.number, "an observed cluster needs at least one line node")
    if len(entries["node"]) > profile.max_nodes:
        why = f"a cluster of {profile.label} has {profile.max_nodes} nodes at most"
        raise ScenarioError(entries["node"][profile.max_nodes].line.number, why)
    add_objects(scene, entries, layouts)
    state = _with_cluster(first, entries["property"], scene)
    engine = _engine(first, state, at, tables)
    names = {name for line in lines for name in line.values}
    if cluster_line.STATED_VOTES.isdisjoint(map(str.lower, names)):
        votes.adjust(engine)
    engine.nodes_changed()
    engine.facts.dirty.clear()
    engine.journal.forget(engine.journal.count)
    return engine


def zone_of(line: ScenarioLine) -> tzinfo:
    """Return the time zone of the hours that administrators set. Raises ScenarioError."""
    name = unescaped(line.values.get("zone", "UTC"))
    try:
        return UTC if name.upper() == "UTC" else ZoneInfo(name)
    except (KeyError, OSError, ValueError) as error:
        raise ScenarioError(line.number, f"zone={name} is not a time zone; write zone=Europe/Amsterdam") from error


def _engine(first: ScenarioLine, state: State, at: datetime, tables: Tables) -> Engine:
    zone = zone_of(first)
    try:
        return engine_from_state(state, at, tables, zone)
    except (ArithmeticError, LookupError, StopIteration, ValueError) as error:
        # Anyone can edit the lines, and they can describe a state that no cluster has.
        raise ScenarioError(first.number, f"the simulator cannot continue from this state ({error!r})") from error


def _with_cluster(line: ScenarioLine, unchecked: Sequence[Entry], scene: Scene) -> State:
    layout = cluster_line.CLUSTER
    usual = dict(scene.profile.properties)
    checked: Mapping[str, str] = {name: unescaped(text) for name, text in line.pairs() if name in usual}
    others = (values_of(cluster_line.PROPERTY, entry, scene) for entry in unchecked)
    properties = usual | {values["name"]: values["value"] for values in others}
    properties |= {name: normalized(name, text) for name, text in checked.items()}
    own = replace(line, values={name: text for name, text in line.pairs() if name in layout.notations})
    values = values_of(layout, Entry(own, "self"), scene, properties=tuple(properties.items()))
    info: ClusterInfo = layout.shape.make(values, traits=(Trait.SIMULATED,))
    state = scene.state.with_changes([(key_of(info), info)])
    for name, text in checked.items():
        if refused := cluster_line.property_refusal(state, name, text):
            raise ScenarioError(line.number, message_text(refused))
    return state

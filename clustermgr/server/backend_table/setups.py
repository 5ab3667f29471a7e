"""Writes the state of any cluster as the set-up of a scenario, and creates simulated clusters from set-ups."""

from collections.abc import Mapping
from datetime import datetime, tzinfo

from clustermgr.backends.simulator.copies.differences import CopyDifference, of_cluster
from clustermgr.backends.simulator.copies.from_state import simulated_state
from clustermgr.backends.simulator.copies.replacing import Replacements
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.copies.differences import of_machines
from clustermgr.backends.simulator.machines.copies.from_state import with_all_machines
from clustermgr.backends.simulator.machines.copies.new_names import RULES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario.cluster_verbs import CLUSTER
from clustermgr.backends.simulator.scenario.language import ScenarioError, parse
from clustermgr.backends.simulator.scenario.observed import writing
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.backends.simulator.scenario.runner import set_up
from clusters.domain.items import key_of
from clusters.domain.state import State
from clusters.domain.values.item_copies import updated

NEUTRAL_NAME = "CLUSTER"


def write_setup(state: State, at: datetime, zone: tzinfo, name: str, replace_names: bool = False) -> str:
    """Return the first block of a scenario, with its transcript. Raises ValueError for a state without nodes."""
    if replace_names:
        return replaced_setup(state, at, zone, name)[0]
    return _written(simulated_state(with_all_machines(state)), at, zone, name)


def replaced_setup(
    state: State, at: datetime, zone: tzinfo, name: str, earlier: Mapping[str, int] | None = None
) -> tuple[str, dict[str, int]]:
    """Return the set-up with replaced names, and the numbers in these. Their keys contain real names and ids.

    With the numbers of an `earlier` copy, objects get the same names again. A `name` that contains that of the original
    is replaced, too. Raises ValueError for a state without nodes.
    """
    name = NEUTRAL_NAME if state.cluster.name and state.cluster.name.casefold() in name.casefold() else name
    replacements = Replacements(simulated_state(with_all_machines(state)), RULES, earlier)
    return _written(replacements.replaced_state(), at, zone, name), replacements.numbers


def _written(state: State, at: datetime, zone: tzinfo, name: str) -> str:
    named = state.with_changes([(key_of(state.cluster), updated(state.cluster, name=name))])
    return writing.write(named, at, zone, (*CLUSTER.layouts, *VOCABULARY.layouts))


def replaced_ids(state: State, numbers: Mapping[str, int] | None = None) -> dict[str, str]:
    """Return the id that each object has in a copy with replaced names, by its real id. If objects of several kinds
    have the same id, a node counts before a role, and that before a disk."""
    replacements = Replacements(simulated_state(state), RULES, numbers)
    replacements.replaced_state()  # numbers the objects in the same order as `write_setup`
    kinds = ("rule", "set", "resource", "network", "disk", "role", "node")
    return {item.id: replacements.replaced(item).id for kind in kinds for item in state.kinds.get(kind, {}).values()}


def engine_from_setup(text: str) -> Engine:
    """Return the cluster that the first block of a scenario creates. Raises ScenarioError."""
    blocks = parse(text).blocks
    if not blocks:
        raise ScenarioError(1, "a scenario begins with a cluster")
    return set_up(Progress(VIRTUAL_MACHINES, VOCABULARY), blocks[0].lines)


def differences(state: State) -> tuple[CopyDifference, ...]:
    """Return what a copy of this state cannot have; first what matters in a rehearsal."""
    found = (*of_machines(state), *of_cluster(state, VIRTUAL_MACHINES))
    return tuple(sorted(found, key=lambda difference: not difference.matters))

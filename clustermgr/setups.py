"""Writes the state of any cluster as the set-up of a scenario, and creates simulated clusters from set-ups."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, tzinfo

from clusters.backends.simulator.engine.engine import Engine
from clusters.backends.simulator.scenario.cluster_verbs import CLUSTER
from clusters.backends.simulator.scenario.language import ScenarioError, parse
from clusters.backends.simulator.scenario.observed import writing
from clusters.backends.simulator.scenario.progress import Progress
from clusters.backends.simulator.scenario.runner import set_up
from clusters.domain.changed import updated
from clusters.domain.items import key_of
from clusters.domain.messages import Message
from clusters.domain.state import State
from vms.backends.simulated import VIRTUAL_MACHINES
from vms.backends.simulated.scenario import VOCABULARY


@dataclass(frozen=True, slots=True)
class Difference:
    what: Message
    effect: Message
    matters: bool


def differences(state: State) -> tuple[Difference, ...]:
    return ()


def numbering(state: State) -> dict[str, int]:
    return {}


def write_setup(
    state: State,
    at: datetime,
    zone: tzinfo,
    name: str,
    replace_names: bool = False,
    numbers: Mapping[str, int] | None = None,
) -> str:
    named = state.with_changes([(key_of(state.cluster), updated(state.cluster, name=name))])
    return writing.write(named, at, zone, (*CLUSTER.layouts, *VOCABULARY.layouts))


def engine_from_setup(text: str) -> Engine:
    blocks = parse(text).blocks
    if not blocks:
        raise ScenarioError(1, "a scenario begins with a cluster")
    return set_up(Progress(VIRTUAL_MACHINES, VOCABULARY), blocks[0].lines)

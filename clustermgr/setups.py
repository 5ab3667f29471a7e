"""Writes the state of any cluster as the set-up of a scenario, and creates simulated clusters from set-ups."""

import json
import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, tzinfo

from clusters.backends.simulator.engine.engine import Engine
from clusters.backends.simulator.scenario.language import ScenarioError, parse
from clusters.backends.simulator.scenario.progress import Progress
from clusters.backends.simulator.scenario.runner import set_up
from clusters.domain.changed import updated
from clusters.domain.codec import encode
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
    items = (updated(item, name=name) if key.kind == "cluster" else item for key, item in state.items())
    lines = [f"item {shlex.quote('json=' + json.dumps(encode(item)))}" for item in items]
    return "\n".join([f"cluster observed at={at.isoformat()} zone={zone}", *lines, "----", "ok", ""])


def engine_from_setup(text: str) -> Engine:
    blocks = parse(text).blocks
    if not blocks:
        raise ScenarioError(1, "a scenario begins with a cluster")
    return set_up(Progress(VIRTUAL_MACHINES, VOCABULARY), blocks[0].lines)

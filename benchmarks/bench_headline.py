"""Measures how long the headline of a cluster with 64 nodes and 8,000 virtual machines takes, in processor time.

The peer is the simulator, which tries the failure of a single node.
"""

import os
import sys
import time
from argparse import ArgumentParser
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.support.report import add_json, show
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clustermgr.backends.simulator.machines import samples
from clustermgr.server.garbage_collection import keep_collections_short
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.state import State
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.relevance import may_change_margin

TARGET_MS = 100
TIMES = 7


def milliseconds(function: Callable[[], object]) -> float:
    def once() -> float:
        began = time.process_time()
        function()
        return 1000 * (time.process_time() - began)

    return median(once() for _ in range(TIMES))


def restricted(state: State, count: int) -> State:
    """Return the state in which each machine has so many possible owners, chosen at random."""
    chance = Random(1)
    nodes = [node.id for node in state.nodes()]
    owners = {role.id: role.owner for role in state.all(Role)}
    machines = (resource for resource in state.all(Resource) if resource.type == "virtual-machine")

    def chosen(owner: str) -> tuple[str, ...]:
        return tuple(sorted({owner, *chance.sample([node for node in nodes if node != owner], count - 1)}))

    return state.with_changes((key_of(one), replace(one, possible_owners=chosen(owners[one.role]))) for one in machines)


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    add_json(parser)
    options = parser.parse_args()
    keep_collections_short()
    engine = samples.sized(datetime.now(UTC), "BENCH", "2025", 64, 8000)
    state = engine.state()
    states = {"no restrictions": state} | {f"{count} owners for each": restricted(state, count) for count in (2, 8, 64)}
    figures = {f"{name}, ms": milliseconds(lambda one=one: margin(one)) for name, one in states.items()}  # type: ignore[misc]
    targets = dict.fromkeys(figures, TARGET_MS)
    role = replace(state.all(Role)[0], progress=50)
    later = state.with_changes([(key_of(role), role)])
    figures["after a change that does not matter, ms"] = milliseconds(lambda: may_change_margin(state, later))
    power_cut = InjectFault(Fault(FaultType.POWER, state.nodes()[0].id))
    figures["simulator, one failure, ms"] = milliseconds(lambda: forecast(checkpoint.fork(engine), [power_cut]))
    show("headline", {"this version": figures}, targets, options.json)


if __name__ == "__main__":
    main()

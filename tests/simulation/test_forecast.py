"""A forecast agrees with what happens: for a drain and a power failure after a random hour (seeded).

Durations differ, because the forecast uses other random numbers. The last owner and the method of each role must agree.
"""

from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.forecast import MAX_FORECAST_MS, MAX_TIMERS, forecast
from clusters.domain.commands import Command, InjectFault, PauseNode, StopNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast, compare
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.requests.claims import drained_node
from tests.backends.simulator.random_commands import cluster, plan

SEEDS = [*range(10), *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(10, 60))]
KEY = "asked"


def settled(seed: int) -> Engine:
    """Return the demo cluster after an hour of commands and faults, at rest, without random events."""
    engine = cluster()
    for at, key, command in plan(engine, Random(seed), asks=12):
        engine.run_until(at)
        engine.submit(key, command)
    engine.timeline.stop("life")
    engine.timeline.stop("balance")
    assert rest.settle(engine, MAX_FORECAST_MS, MAX_TIMERS), seed
    return engine


def without_durations(found: Forecast) -> object:
    """Return the forecast without durations."""
    return found.outcomes, found.counts, found.spaces


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_the_forecast_agrees_with_the_result(seed: int) -> None:
    engine = settled(seed)
    node = Random(seed).choice([node.id for node in engine.facts.nodes()])
    for command in (PauseNode(node), StopNode(node), InjectFault(Fault(FaultType.POWER, node))):
        predicted, actual = predict(engine, command), execute(checkpoint.fork(engine), command)
        assert without_durations(predicted) == without_durations(actual), f"seed {seed}: {command}"


def predict(engine: Engine, command: Command) -> Forecast:
    answer = forecast(checkpoint.fork(engine), [command])
    assert answer.state is not None
    return compare(engine.state(), answer.state, methods_of(answer.transitions), {drained_node(command)} - {""})


def execute(engine: Engine, command: Command) -> Forecast:
    before, count = engine.state(), engine.journal.count
    engine.submit(KEY, command)
    assert rest.settle(engine, MAX_FORECAST_MS, MAX_TIMERS)
    return compare(before, engine.state(), methods_of(engine.journal.since(count)[0]), {drained_node(command)} - {""})

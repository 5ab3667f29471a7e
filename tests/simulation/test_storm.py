"""Random commands, faults and repairs in simulated clusters; all rules are checked after every timer.

CI runs a hundred seeds, `make full` thousands, and `--seed N` exactly one.
"""

from random import Random

import pytest

from clustermgr.backends.simulator.engine.world import World
from tests.simulation.random_scenario import create_scenario
from tests.simulation.storm import BrokenRule, replay, run_scenario

QUICK, FEW, MANY, BATCH_SIZE = range(20), range(20, 120), range(1_000, 4_000), 10
EARLIER_FAILURES = (
    range(117, 118),  # more memory for the next start, which the node no longer had
    range(312, 313),  # a failed role that took memory while it was stopped
    range(1_857, 1_858),  # a role that preempted its own provider
    range(2_456, 2_457),  # an inherited drain
    range(3_028, 3_029),  # a queued migration that took the room with which a drain had planned
    range(3_297, 3_298),  # a role that stays on its node, while the drain of another node has stopped
    range(3_696, 3_697),  # a start whose machine is taken offline before it begins
    range(200_567, 200_568),  # a resource that is taken offline while another one of its role has failed
    range(201_069, 201_070),  # a balancer that used memory before it was free
    range(300_741, 300_742),  # a role that fails while the cluster is being shut down
    range(920_193, 920_194),  # freed memory that others took
    range(930_028, 930_029),  # a quarantined node that was shut down
)
REPLAYED = [*range(3), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 6))]


def batches(seeds: range) -> list[range]:
    return [seeds[place : place + BATCH_SIZE] for place in range(0, len(seeds), BATCH_SIZE)]


def breaches(seeds: range) -> list[str]:
    """Return the broken rules of these seeds, each with the scenario that shows it."""
    found = []
    for seed in seeds:
        try:
            run_scenario(create_scenario(seed))
        except BrokenRule as breach:
            found.append(str(breach))
    return found


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if "quick_seeds" in metafunc.fixturenames:
        seed = metafunc.config.getoption("seed")
        found = [*batches(QUICK), *EARLIER_FAILURES] if seed is None else [range(seed, seed + 1)]
        metafunc.parametrize("quick_seeds", found, ids=[f"from-{seeds[0]}" for seeds in found])


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_no_rule_is_broken(quick_seeds: range) -> None:
    assert not breaches(quick_seeds)


def test_a_machine_that_runs_on_two_nodes_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(World, "stop", lambda world, node, resource: None)
    assert any("runs on" in breach for breach in breaches(range(3)))


@pytest.mark.thorough
@pytest.mark.parametrize("seeds", batches(FEW), ids=lambda seeds: f"from-{seeds[0]}")
def test_no_rule_is_broken_in_a_hundred_runs(seeds: range) -> None:
    assert not breaches(seeds)


@pytest.mark.thorough
@pytest.mark.parametrize("seeds", batches(MANY), ids=lambda seeds: f"from-{seeds[0]}")
def test_no_rule_is_broken_in_three_thousand_runs(seeds: range) -> None:
    assert not breaches(seeds)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("seed", REPLAYED)
def test_restarts_of_the_simulator_do_not_change_the_result(seed: int) -> None:
    scenario, chance = create_scenario(seed), Random(seed)
    uninterrupted, restarted = replay(scenario), replay(scenario, 61_000, lambda: chance.random() < 0.2)
    assert restarted.state() == uninterrupted.state()
    assert restarted.tasks == uninterrupted.tasks
    assert restarted.journal == uninterrupted.journal
    assert restarted.world == uninterrupted.world


@pytest.mark.slow
def test_the_same_seed_gives_the_same_run() -> None:
    assert create_scenario(7) == create_scenario(7)
    assert run_scenario(create_scenario(7)).engine.journal == run_scenario(create_scenario(7)).engine.journal

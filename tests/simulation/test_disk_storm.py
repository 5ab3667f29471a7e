"""Disks are added and removed and core resources move during random failures, and the rules of the cluster hold."""

from dataclasses import fields
from random import Random

import pytest

from tests.simulation.random_scenario import MINUTE_MS, RandomScenario, create_scenario
from tests.simulation.storm import BrokenRule, run_scenario

SEEDS, BATCH_SIZE = range(5_000, 5_060), 10


class DiskScenario(RandomScenario):
    """A random scenario in which the repairs also bring the volumes online."""

    @property
    def repairs(self) -> list[str]:
        return [*super().repairs, *(f"bring-online {name}" for name in self.volumes)]


def with_disks(seed: int) -> RandomScenario:
    """Return the random scenario of this seed with changes of disks. They have their own random numbers, so that the
    other lines stay the same."""
    scenario, chance = create_scenario(seed), Random(seed)
    scenario.setup.append("unclustered-disk new size=2000g")
    last = scenario.plan[-1][0] if scenario.plan else MINUTE_MS
    changes = [(chance.randrange(last + 1), _change(scenario, chance)) for _ in range(chance.randint(5, 20))]
    values = {field.name: getattr(scenario, field.name) for field in fields(scenario)}
    return DiskScenario(**values | {"plan": sorted([*scenario.plan, *changes], key=lambda move: move[0])})


def _change(scenario: RandomScenario, chance: Random) -> str:
    disk = chance.choice([*scenario.volumes, *scenario.volumes, "spare", "new"])
    role = chance.choice(scenario.roles)
    return chance.choice((
        f"take-offline {disk}", f"bring-online {disk}", f"bring-online {disk}", "add-cluster-disk new",
        "add-cluster-disk spare", f"remove-cluster-disk {disk}", f"fail volume {disk}", f"repair-disk {disk} by=new",
        f"repair-disk {chance.choice(scenario.disks)} by=new", f"assign-disk {disk} to={role}", f"assign-disk {disk}",
        "move-core", f"move-core to={chance.choice(scenario.nodes)}",
    ))  # fmt: skip


@pytest.mark.thorough
@pytest.mark.parametrize("first", SEEDS[::BATCH_SIZE])
def test_no_rule_is_broken_when_disks_change(first: int) -> None:
    found = []
    for seed in range(first, first + BATCH_SIZE):
        try:
            run_scenario(with_disks(seed))
        except BrokenRule as breach:
            found.append(str(breach))
    assert not found

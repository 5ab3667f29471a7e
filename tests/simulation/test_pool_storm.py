"""Random failures on Storage Spaces Direct: no volume is online without current data, and all become healthy again."""

import re
from collections import defaultdict
from dataclasses import fields
from random import Random

import pytest

from clustermgr.backends.simulator.pools import repairs
from clusters.domain.editing.new_clusters import pool_refusal
from clusters.domain.items import VolumeAccess
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob
from clusters.domain.pools.layouts import LAYOUTS
from clusters.domain.pools.settling import settling
from clusters.domain.states import USABLE_ACCESS
from clusters.domain.versions.profiles import PROFILES
from tests.simulation import rules
from tests.simulation.random_scenario import RandomScenario, create_scenario
from tests.simulation.storm import BrokenRule, replay, run_scenario


class PoolScenario(RandomScenario):
    @property
    def repairs(self):
        ended = (f"storage-maintenance {node} off" for node in self.nodes)
        return [*super().repairs, *ended, *(f"bring-online {name}" for name in self.volumes)]


def with_pool(seed):
    """Return the random scenario of this seed on a pool. No node is evicted, because its drives would stay lost."""
    scenario, chance = create_scenario(seed), Random(seed)
    version = scenario.profile if scenario.profile >= "2016" else chance.choice(("2019", "2025"))
    layouts = [name for name in LAYOUTS if not pool_refusal(name, PROFILES[version], len(scenario.nodes))]
    first, *others = scenario.setup
    drives = ",".join(chance.choice("4446") for _ in scenario.nodes)
    setup = [re.sub(r"profile=\w+", f"profile={version}", first), f"pool S2D drives={drives} cache=1"]
    setup += [f"{line} layout={chance.choice(layouts)}" if line.startswith("csv ") else line for line in others]
    plan = [(at, line) for at, line in scenario.plan if not line.startswith("evict ")]
    plan += [(chance.randrange(plan[-1][0] + 1), _change(scenario, chance)) for _ in range(chance.randint(5, 20))]
    values = {field.name: getattr(scenario, field.name) for field in fields(scenario)}
    return PoolScenario(**values | {"setup": setup, "plan": sorted(plan, key=lambda move: move[0])})


def _change(scenario, chance):
    node, volume = chance.choice(scenario.nodes), chance.choice(scenario.volumes)
    return chance.choice((
        f"fail drive {node}-D1", f"fail drive {node}-D2", f"fail drive {node}-C1", "heal drive", "fail endless-repair",
        f"fail storage-maintenance-fails {node}", f"storage-maintenance {node} on", f"storage-maintenance {node} off",
        f"pause {node} drain", f"resume {node}", f"shut-down-node {node} restart", f"take-offline {volume}",
        f"bring-online {volume}",
    ))  # fmt: skip


class CopyRule:
    """Counts copies without the policy of the console, and remembers which drives have missed writes."""

    def __init__(self):
        self.missed = defaultdict(set)  # by volume: drives for which no repair has run yet

    def __call__(self, engine):
        facts, real = engine.facts, engine.world.drives
        drives = {drive.id: drive.node for drive in facts.all(PhysicalDisk)}
        away = {drive for drive, node in drives.items() if engine.services[node] != "member"}
        absent = (away | real.pulled | real.in_maintenance) - real.retired
        for volume in facts.all(PoolVirtualDisk):
            if volume.is_offline:
                if any(one.disk == volume.disk and one.state in USABLE_ACCESS for one in _of_members(engine)):
                    yield f"{volume.id} is used although it is detached"
                continue
            if any(job.virtual_disk == volume.id and job.state == "running" for job in facts.all(StorageJob)):
                self.missed[volume.id].clear()
            missed = self.missed[volume.id] = self.missed[volume.id] | absent
            if missed and volume.is_healthy:
                yield f"{volume.id} is healthy without a repair of {sorted(missed)}"
            nodes = [drives[drive] for drive in missed]
            affected = {node for node in nodes if nodes.count(node) > volume.is_nested}.union(volume.outdated_on)
            if len(affected) > (1 if volume.is_nested else volume.redundancy):
                yield f"{volume.id} is online without current data on {sorted(affected)}"


def _of_members(engine):
    return (access for access in engine.facts.all(VolumeAccess) if engine.services[access.node] == "member")


def check(seed):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(rules, "AFTER_EVERYTHING", (*rules.AFTER_EVERYTHING, CopyRule()))
        run = run_scenario(with_pool(seed))
    unsettled = settling(run.engine.facts).why
    run.require([f"the storage does not settle: {unsettled}"] if unsettled else [])
    return run.engine.facts


@pytest.mark.parametrize(
    "first",
    [
        *(pytest.param(first, marks=pytest.mark.slow) for first in range(6_000, 6_040, 10)),
        *(pytest.param(first, marks=pytest.mark.thorough) for first in range(6_040, 6_400, 10)),
    ],
)
@pytest.mark.thorough
def test_no_rule_is_broken_on_a_pool(first):
    for seed in range(first, first + 10):
        assert all(drive.is_working for drive in check(seed).all(PhysicalDisk))


@pytest.mark.slow
def test_a_simulator_that_forgets_missed_writes_is_detected(monkeypatch):
    monkeypatch.setattr(repairs, "missing_writes", lambda volume, drives: set())
    with pytest.raises(BrokenRule, match="healthy without a repair"):
        check(6_000)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("seed", [6_000, 6_001])
def test_restarts_of_the_simulator_do_not_change_a_pool(seed):
    scenario, chance = with_pool(seed), Random(seed)
    uninterrupted, restarted = replay(scenario), replay(scenario, 61_000, lambda: chance.random() < 0.2)
    assert restarted.state() == uninterrupted.state()
    assert restarted.world == uninterrupted.world

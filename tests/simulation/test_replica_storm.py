"""Random failures with primaries, replicas and test failovers: no replica runs, or loses its test machine."""

from dataclasses import replace
from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines.lookup import machine_of
from clustermgr.backends.simulator.machines.replicas import states
from clustermgr.backends.simulator.roles.companions import machine_under_test
from clusters.domain.items import Role
from tests.simulation import rules
from tests.simulation.random_scenario import create_scenario
from tests.simulation.storm import replay, run_scenario

REPLICAS = ("copy1", "copy2")


def with_replicas(seed):
    scenario, chance = create_scenario(seed), Random(seed)
    setup = [line.replace("profile=2008R2", "profile=2012R2") for line in scenario.setup]
    setup += [f"vm {name} on={chance.choice(scenario.nodes)} state=off memory=1g" for name in (*REPLICAS, "sent")]
    setup += ["broker BRK on=N1", "replicate copy1 copy2 mode=replica server=FAR", "replicate sent server=FAR"]
    more = [(chance.randrange(scenario.plan[-1][0] + 1), _change(scenario, chance)) for _ in range(20)]
    plan = sorted([(0, "test-failover copy1"), *scenario.plan, *more], key=lambda move: move[0])
    return replace(scenario, setup=setup, plan=plan)


def _change(scenario, chance):
    node, role = chance.choice(scenario.nodes), chance.choice((*REPLICAS, "sent"))
    return chance.choice((
        "fail replication-link", "heal replication-link", f"pause-replication {role}", f"resume-replication {role}",
        f"test-failover {role}", f"stop-test-failover {role}", f"pause {node} drain", f"resume {node} failback",
    ))  # fmt: skip


def replicas_are_right(engine):
    for name in REPLICAS:
        if machine_of(engine, name).power != "off":
            yield f"{name} is not off"
        if machine_under_test(engine.facts, engine.facts.role(name)) != engine.facts.find(Role, f"{name} - Test"):
            yield f"{name} has lost its test machine"
    if not engine.timeline.is_running("replication"):
        fresh = checkpoint.fork(engine)
        states.refresh(fresh)
        if _healthy(fresh) != _healthy(engine):
            yield "a replication has missed a change of the cluster"


def _healthy(engine):
    return [role.id for role in states.replicated(engine) if role.replication_health == "normal"]


@pytest.mark.parametrize(
    "seed",
    [
        *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(7_000, 7_008)),
        *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(7_008, 7_070)),
    ],
)
@pytest.mark.thorough
def test_no_rule_is_broken_with_replicas(seed, monkeypatch):
    monkeypatch.setattr(rules, "AFTER_EVERYTHING", (*rules.AFTER_EVERYTHING, replicas_are_right))
    facts = run_scenario(with_replicas(seed)).engine.facts
    for replica in map(facts.role, REPLICAS):
        assert (machine_under_test(facts, replica) or replica).owner == replica.owner


@pytest.mark.slow
def test_restarts_of_the_simulator_do_not_change_replications():
    scenario, chance = with_replicas(7_000), Random(0)
    uninterrupted, restarted = replay(scenario), replay(scenario, 61_000, lambda: chance.random() < 0.2)
    assert (restarted.state(), restarted.memo) == (uninterrupted.state(), uninterrupted.memo)

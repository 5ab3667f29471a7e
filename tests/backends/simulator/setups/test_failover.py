"""The copy of a simulated cluster fails over as the original does, for seeded clusters and moments."""

from random import Random

import pytest

from clustermgr.backends.simulator.engine import rest
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.items import Disk, Node, Role
from clusters.domain.values.node_states import IN_SERVICE
from tests.backends.simulator.setups.comparing import text_of
from tests.simulation.random_scenario import create_scenario
from tests.simulation.storm import commands, create_cluster

FAST, ALL = 5, 200
SEEDS = [pytest.param(seed, marks=() if seed < FAST else pytest.mark.thorough) for seed in range(ALL)]
FAILOVER_MS = 600_000
NOT_IN_THE_STATE = {
    17: "a quarantined node with a machine can be reached",
    94: "machines wait for the end of a volume's maintenance",
    105: "the balancer will run, because a node has joined",
}
"""Seeds whose copy fails over differently, for a reason that the manual names under "How a copy differs"."""


def send(engine, line):
    for command in commands(engine, line):
        engine.submit(f"op-{len(engine.tasks)}", command)


def at_moment(seed):
    """Return a random cluster after a random part of its commands and faults."""
    scenario, chance = create_scenario(seed), Random(seed)
    engine = create_cluster(scenario)
    engine.jitter = 0
    for at, line in scenario.plan[: chance.randrange(len(scenario.plan))]:
        engine.run_until(at)
        send(engine, line)
    engine.run_until(engine.now + chance.randrange(30_000))
    return engine


def settle(engine):
    """End what a state does not show: the time of the next step of a change. All faults but unstable nodes stay."""
    send(engine, "heal flap")
    for _ in range(3600):
        if rest.at_rest(engine) and not any(timer.startswith("preempted:") for timer in engine.timeline.timers):
            return
        engine.run_until(engine.now + 1000)


def copy_of(engine, **options):
    return engine_from_setup(text_of(engine.state(), engine.moment(), **options))


def outcome(engine):
    facts = engine.facts
    return {
        "quorum": facts.cluster.has_quorum,
        **{("node", node.id): node.state for node in facts.all(Node)},
        **{("role", role.id): (role.owner, role.status) for role in facts.all(Role)},
        **{("disk", disk.id): (disk.owner, disk.state) for disk in facts.all(Disk)},
    }


def after_failure(engine, node):
    send(engine, f"fail power {node}")
    engine.run_until(engine.now + FAILOVER_MS)
    return outcome(engine)


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_the_copy_fails_over_as_the_original(seed, request):
    if seed in NOT_IN_THE_STATE:
        request.applymarker(pytest.mark.xfail(reason=NOT_IN_THE_STATE[seed], raises=AssertionError, strict=True))
    original = at_moment(seed)
    settle(original)
    copy, state = copy_of(original), original.state()
    if state.cluster.has_quorum:
        assert outcome(copy) == outcome(original)
    members = [node.id for node in state.nodes() if node.state in IN_SERVICE] or [state.nodes()[0].id]
    busiest = max(members, key=lambda node: len(state.roles_on(node)))
    assert after_failure(copy, busiest) == after_failure(original, busiest)


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_a_copy_continues_from_any_moment_with_and_without_its_names(seed):
    original = at_moment(seed)
    for copy in (copy_of(original), copy_of(original, replace_names=True)):
        assert len(copy.facts.all(Role)) == len(original.facts.all(Role))
        send(copy, "heal")
        copy.run_until(FAILOVER_MS)
        assert all(len(copy.world.runs_on(resource)) <= 1 for resource in copy.wanted)

"""The verdict in the middle of an incident, and at the limits of a host. Microsoft's documents give the answers."""

from collections import Counter

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clusters.domain.commands import PauseNode, StartRole, StopNode
from clusters.domain.forecast import compare
from clusters.domain.items import Role
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.pools.items import StoragePool
from clusters.domain.requests.judged_forecasts import judged
from clusters.domain.states import Priority, RoleState
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import Manner, failure
from clusters.presenters.words.verdict import forecast_subject, verdict
from tests.simulation.weak_clusters import (
    GB,
    as_windows,
    cluster_in_incident,
    healthy_cluster,
    nodes_in_service,
    run_lines,
    serving,
    settle,
    suffer,
    weakened,
)


def cluster_after(options, setup, *events):
    engine = weakened(f"cluster {options} witness=share AutoBalancerMode=0\ncsv vol1\n{setup}", (), None)
    run_lines(engine, *events)
    return engine


def headline(engine, command):
    state, answer = engine.state(), forecast(checkpoint.fork(engine), [command])
    made = compare(state, answer.state, methods_of(answer.transitions), {command.node}, answer.messages)
    return verdict(judged(made, state, [command]), forecast_subject([command]))[0]


@pytest.mark.parametrize(("host_memory", "nodes"), [("", 1), ("host_memory=2g", 0)])
def test_machines_cannot_have_the_memory_of_the_host(host_memory, nodes):
    engine = cluster_after(f"nodes=2 {host_memory}", "vm a on=N1 memory=32g\nvm b on=N2 memory=32g")
    assert margin(engine.state()).nodes == nodes
    run_lines(engine, "fail power N1", "run 20m")
    assert (engine.facts.role("a").status == "running") is bool(nodes)


@pytest.mark.parametrize(("memory_mb", "answer"), [(32 * GB - 256, "no"), (23 * GB, "unknown"), (22 * GB, "yes")])
def test_a_host_without_a_reading_may_need_15_percent(memory_mb, answer):
    state = as_windows(cluster_after("nodes=2", f"vm a on=N1 memory={memory_mb}\nvm b on=N2 memory=32g").state())
    found = loses(state, failure("N1"))
    of_memory = [one for one in found.missing if one.limit == "memory"]
    assert ("no" if found.reasons else "unknown" if of_memory else "yes") == answer
    assert (margin(state).certain > 0) is (answer == "yes")


def test_the_roles_of_an_isolated_node_take_room():
    machines = "vm a on=N1 memory=20g\nvm b on=N2 memory=20g\nvm c on=N3 memory=40g"
    engine = cluster_after("nodes=3", machines, "fail isolate N3", "run 30s")
    assert margin(engine.state()).nodes == 0
    assert verdict_on(engine.state(), [PauseNode("N1")]).reasons
    assert headline(engine, PauseNode("N1")).startswith("No")


def test_a_failed_role_takes_room():
    machines = "vm a on=N1 memory=20g\nvm big on=N2 memory=40g priority=high restart_action=0\nvm b on=N2 memory=8g"
    state = cluster_after("nodes=2", machines, "simulate-failure big.vm", "run 1m").state()
    assert (margin(state).nodes, tuple(loses(state, failure("N2")).lost_roles)) == (0, ("b",))


def test_a_failed_role_that_finds_no_node_is_no_further_loss():
    machines = "vm a on=N1 memory=40g\nvm big on=N2 memory=40g restart_action=0"
    state = cluster_after("nodes=2", machines, "simulate-failure big.vm", "run 1m").state()
    assert loses(state, failure("N2")).is_yes


def test_the_drain_of_a_node_with_a_failed_role_may_fail():
    engine = cluster_after("nodes=2", "vm b on=N2", "fail resource-fails b.vm", "run 20m")
    owner = engine.facts.role("b").owner
    assert [one.cause.code for one in verdict_on(engine.state(), [PauseNode(owner)]).missing] == [
        "failed-role-may-not-start"
    ]


def test_a_medium_on_a_lost_volume_keeps_its_machine_from_starting():
    setup = "csv iso\nfile win type=iso csv=iso\nvm a on=N1 csv=vol1"
    state = cluster_after("nodes=2", setup, "set vm a dvd=win", "run 1m", "fail volume iso", "run 2m").state()
    assert margin(state).nodes == 0
    assert [one.cause.code for one in verdict_on(state, [PauseNode("N1")]).reasons] == ["volume-not-usable"]


def test_survivors_need_a_common_network():
    setup = "network lan\nnetwork mig use=cluster\nvm a on=N1"
    state = cluster_after("nodes=3", setup, "fail link N1@lan", "fail link N2@mig", "run 1m").state()
    assert [one.cause.code for one in loses(state, failure("N3")).missing] == ["nodes-without-common-network"]
    assert loses(state, failure("N2")).is_yes
    assert margin(state).certain == 0


def test_the_forecast_waits_for_a_preempted_role_that_starts_elsewhere():
    machines = "vm a on=N1 memory=40g priority=high\nvm b on=N2 memory=2g\nvm c on=N2 memory=32g\nvm d on=N3 memory=32g"
    engine = cluster_after("nodes=3 profile=2016", machines)
    assert verdict_on(engine.state(), [StopNode("N1")]).is_yes
    assert headline(engine, StopNode("N1")).startswith("Yes")


def test_the_start_of_a_failed_role_counts_its_memory_once():
    machines = "vm a on=N1 memory=40g\nvm big on=N2 memory=40g restart_action=0"
    state = cluster_after("nodes=2", machines, "simulate-failure big.vm", "run 1m").state()
    assert verdict_on(state, [StartRole("big")]).is_yes


def survives(engine, node, down=()):
    """Return whether every role runs after the failure that would run without it."""
    rested = checkpoint.fork(engine)
    settle(rested)
    stay_off = (role for role in engine.facts.all(Role) if role.priority == Priority.NO_AUTO_START)
    running = serving(rested) - {*down, *(role.id for role in stay_off if role.owner == node)}
    later, _is_lost = suffer(engine, failure(node))
    return later.facts.cluster.has_quorum and running <= serving(later)


def suffer_in_incident(engine, outage):
    """Like `suffer`. It is also a loss if a role stays down that would have started by itself, or after a repair."""
    repaired = checkpoint.fork(engine)
    failed = {role.id for role in engine.facts.all(Role) if role.state is RoleState.FAILED}
    for role in sorted(failed):
        repaired.submit(f"start-{role}", StartRole(role))
        settle(repaired)
    if outage.manner is Manner.FAIL:
        return engine, not all(survives(one, outage.nodes[0], failed) for one in (engine, repaired))
    rested = checkpoint.fork(engine)
    settle(rested)
    later, is_lost = suffer(engine, outage, serving(engine) - serving(rested))
    is_second = engine.facts.all(StoragePool) and any(node.state == "isolated" for node in engine.facts.nodes())
    is_lost = is_lost or bool(is_second) or not serving(rested) - failed <= serving(later)
    if outage.manner is Manner.DRAIN:  # a drain fails if a failed role stays
        is_lost = is_lost or any(later.facts.role(role).owner in outage.nodes for role in failed)
    if failed and not is_lost:
        after_repair, is_lost = suffer(repaired, outage, failed)
        is_lost = is_lost and bool(
            serving(repaired) - failed - serving(after_repair) or _keeps(after_repair, outage, failed)
        )
    return later, is_lost


def _keeps(engine, outage, failed):
    return any(engine.facts.role(role).owner in outage.nodes for role in serving(engine) - failed)


def answers_with_truths(engine):
    """Failed roles may be started before the node fails. The last node in service always stops the cluster."""
    state, repaired = engine.state(), checkpoint.fork(engine)
    failed = [role.id for role in state.all(Role) if role.state is RoleState.FAILED]
    for role in failed:
        repaired.submit(f"start-{role}", StartRole(role))
        settle(repaired)
    nodes = nodes_in_service(engine)
    for node in nodes if state.cluster.has_quorum and len(nodes) > 1 else ():
        yield node, loses(state, failure(node)), all(survives(one, node, failed) for one in (engine, repaired))


@pytest.mark.parametrize("make", [cluster_in_incident, healthy_cluster])
@pytest.mark.parametrize(
    "seeds",
    [
        range(1),
        pytest.param(range(1, 15), marks=pytest.mark.slow),
        pytest.param(range(15, 300), marks=pytest.mark.thorough),
    ],
    ids=["one", "some", "many"],
)
def test_no_answer_about_a_failure_is_false(make, seeds):
    """`-s` prints how many answers were unknown."""
    found = [(seed, *answer) for seed in seeds for answer in answers_with_truths(make(seed))]
    counted = Counter(one.answer.value for _seed, _node, one, _truth in found)
    print(make.__name__, counted)
    wrong = [(seed, node, one) for seed, node, one, truth in found if one.answer == ("no" if truth else "yes")]
    assert wrong == []
    if make is healthy_cluster:
        # With seed 158, a machine of 24 GB fits only if the cluster places it before a smaller one.
        unknown = [(seed, node) for seed, node, one, _truth in found if one.answer == "unknown"]
        assert unknown == ([(158, "N1"), (158, "N2")] if 158 in seeds else [])

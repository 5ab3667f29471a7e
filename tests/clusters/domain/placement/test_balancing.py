"""Which moves are recommended for overloaded nodes: C10 to C12."""

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.affinity import AffinityRule, RuleType
from clusters.domain.items import ClusterInfo, Item, Node, Resource, Role, key_of
from clusters.domain.messages import say
from clusters.domain.placement.balancing import BalancerLevel, Mode, ProcessorUse, level, mode, recommend
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.versions.profiles import PROFILES

GB = 1024
UNKNOWN = ProcessorUse()


def node(name, memory_gb=100, **more):
    return Node(name, name, memory_mb=memory_gb * GB, cpus=10, **more)


def machine(name, owner="N1", memory_gb=10, **more):
    return Role(
        name, name, RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner=owner, memory_mb=memory_gb * GB, **more
    )


def cluster(*items: Item, at=BalancerLevel.LOW, **info):
    return State.of([ClusterInfo("self", "C", properties=(("AutoBalancerLevel", str(int(at))),), **info), *items])


def moves(state, processors=UNKNOWN, can_move=lambda role: True):
    return [
        (recommendation.role, recommendation.source, recommendation.target)
        for recommendation in recommend(state, processors, can_move)
    ]


FULL = (
    node("N1"), node("N2"), machine("large", memory_gb=60), machine("medium", memory_gb=20),
    machine("small", memory_gb=5),
)  # fmt: skip


def test_the_smallest_machine_that_is_enough_leaves_a_node_above_80_percent():
    (found,) = recommend(cluster(*FULL), UNKNOWN, lambda role: True)
    assert (found.role, found.source, found.target) == ("small", "N1", "N2")
    assert found.reason == say("memory-overloaded", source="N1", used=85, limit=80, target="N2", target_used=0)
    assert moves(cluster(*FULL[:4])) == []  # 80 %


def test_the_worst_node_comes_first_and_several_machines_move_if_one_is_not_enough():
    at_90 = [machine(f"a{number}", "N1", 15) for number in range(6)]
    at_99 = [machine(f"b{number}", "N2", 11) for number in range(9)]
    expected = [("b0", "N2", "N3"), ("b1", "N2", "N3"), ("a0", "N1", "N3")]
    assert moves(cluster(node("N1"), node("N2"), node("N3"), *at_90, *at_99)) == expected


def test_memory_of_a_machine_that_leaves_is_not_free_before_its_migration_has_ended():
    nodes = node("N1"), node("N2"), node("N3")
    first = machine("a", "N1", 50), machine("b", "N1", 45)  # b leaves
    second = machine("c", "N2", 80), machine("d", "N2", 6)  # d would fit on N1 after that
    assert moves(cluster(*nodes, *first, *second, machine("e", "N3", 34))) == [("b", "N1", "N3")]


def test_medium_is_70_percent_and_high_is_5_percent_above_the_average():
    at_75 = node("N1"), node("N2"), machine("a", memory_gb=60), machine("b", memory_gb=15), machine("c", "N2", 70)
    assert moves(cluster(*at_75, at=BalancerLevel.MEDIUM)) == []
    assert moves(cluster(*at_75[:4], at=BalancerLevel.MEDIUM)) == [("b", "N1", "N2")]
    assert moves(cluster(*at_75[:4], at=BalancerLevel.LOW)) == []
    above = node("N1"), node("N2"), machine("a", memory_gb=41), machine("b", memory_gb=5), machine("c", "N2", 34)
    assert moves(cluster(*above, at=BalancerLevel.HIGH)) == [("b", "N1", "N2")]  # 46 %, with an average of 40 %
    assert moves(cluster(*above[:3], machine("b", memory_gb=4), machine("c", "N2", 35), at=BalancerLevel.HIGH)) == []


def test_busy_processors_are_relieved_like_memory():
    state = cluster(node("N1"), node("N2"), machine("a"), machine("b"), machine("c", "N2"))
    busy = ProcessorUse({"N1": 0.9, "N2": 0.3}, {"a": 7, "b": 2, "c": 3})
    (found,) = recommend(state, busy, lambda role: True)
    assert found.reason == say("processors-overloaded", source="N1", used=90, limit=80, target="N2", target_used=30)
    assert found.role == "b"
    assert moves(state, replace(busy, nodes={"N1": 0.9, "N2": 0.7})) == []


@pytest.mark.parametrize(
    "obstacle",
    [
        replace(FULL[1], paused=True),
        replace(FULL[1], state=NodeState.DOWN),
        machine("small", memory_gb=5, target="N2"),
        replace(machine("small", memory_gb=5), state=RoleState.PENDING),
        Resource("r", "r", "small", possible_owners=("N1",)),
        ClusterInfo("self", "C", has_quorum=False),
    ],
    ids=lambda item: f"{item.kind}-{item.id}",
)
def test_a_machine_stays_where_a_move_is_not_possible(obstacle):
    only_small = [item for item in FULL if item.id != "medium"]
    more = machine("fixed", memory_gb=20), Resource("f", "f", "fixed", possible_owners=("N1",))
    large = Resource("l", "l", "large", possible_owners=("N1",))
    assert moves(cluster(*only_small, *more, large)) == [("small", "N1", "N2")]
    assert moves(cluster(*only_small, *more, large, obstacle)) == []


def test_a_new_anti_affinity_conflict_is_avoided():  # C12
    apart = [replace(item, anti_affinity=("web",)) if item.id == "small" else item for item in FULL]
    assert moves(cluster(*apart, machine("other", "N2", 1, anti_affinity=("web",)))) == [("medium", "N1", "N2")]


def test_affinity_rules_are_not_broken():  # C12
    apart = AffinityRule("apart", "apart", RuleType.DIFFERENT_NODES, members=("small", "other"))
    assert moves(cluster(*FULL, apart, machine("other", "N2", 1))) == [("medium", "N1", "N2")]
    together = AffinityRule("together", "together", RuleType.SAME_NODE, members=("small", "large"))
    assert moves(cluster(*FULL, together)) == [("medium", "N1", "N2")]


def test_machines_on_a_preferred_owner_and_machines_that_cannot_migrate_are_the_last_choice():
    preferring = [replace(item, preferred_owners=("N1",)) if item.id == "small" else item for item in FULL]
    assert moves(cluster(*preferring)) == [("medium", "N1", "N2")]
    assert moves(cluster(*FULL), can_move=lambda role: role.id != "small") == [("medium", "N1", "N2")]


def test_the_settings_of_a_cluster_are_read_and_real_clusters_only_get_recommendations():
    newest = ClusterInfo("self", "C", properties=PROFILES["2025"].properties)
    assert (mode(newest), level(newest)) == (Mode.ALWAYS, BalancerLevel.LOW)
    real = ClusterInfo("self", "C", properties=(("stonith-enabled", "true"),))
    assert (mode(real), level(real)) == (Mode.NEVER, BalancerLevel.LOW)
    damaged = ClusterInfo("self", "C", properties=(("AutoBalancerMode", "7"), ("AutoBalancerLevel", "x")))
    assert (mode(damaged), level(damaged)) == (Mode.NEVER, BalancerLevel.LOW)


@settings(max_examples=80)
@given(
    st.lists(st.sampled_from([64, 100]), min_size=2, max_size=4),
    st.lists(st.tuples(st.integers(0, 3), st.integers(1, 40)), max_size=14),
    st.sampled_from(BalancerLevel),
)
def test_every_move_lowers_the_fuller_of_its_two_nodes(sizes, machines, at):
    """Therefore, the balancer stops moving roles after some runs."""
    nodes = [node(f"N{place}", size) for place, size in enumerate(sizes)]
    roles = [machine(f"m{n}", f"N{place % len(nodes)}", size) for n, (place, size) in enumerate(machines)]
    state = cluster(*nodes, *roles, at=at)
    for recommendation in recommend(state, UNKNOWN, lambda role: True):
        before = used(state, recommendation.source)
        moved = replace(state.find(Role, recommendation.role), owner=recommendation.target)
        state = state.with_changes([(key_of(moved), moved)])
        assert max(used(state, recommendation.source), used(state, recommendation.target)) < before


def used(state, name):
    return sum(role.memory_mb for role in state.roles_on(name)) / state.find(Node, name).memory_mb

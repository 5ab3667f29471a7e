"""What each node gets if another node fails."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.placement.failover_load import failover_loads
from clusters.domain.states import NodeState

FIGURES = st.lists(st.tuples(st.integers(1, 512), st.integers(0, 512)), max_size=8)


def node(name: str, used_mb: int, memory_mb: int = 100, **more: object) -> Node:
    return Node(name, name, memory_mb=memory_mb, memory_used_mb=used_mb, **more)


def added(*nodes: Node) -> dict[str, tuple[str, int]]:
    return {name: (load.source, load.memory_mb) for name, load in failover_loads(nodes).items()}


def test_the_free_memory_of_the_other_nodes_is_levelled() -> None:
    assert added(node("A", 60), node("B", 10), node("C", 30)) == {"B": ("A", 40), "C": ("A", 20)}


def test_the_fullest_node_gets_the_roles_of_the_second_one() -> None:
    assert added(node("A", 60), node("B", 40)) == {"A": ("B", 40), "B": ("A", 60)}


def test_what_does_not_fit_is_added_as_well() -> None:
    assert added(node("A", 90), node("B", 80))["B"] == ("A", 90)


@pytest.mark.parametrize("out", [{"state": NodeState.DOWN}, {"paused": True}, {"state": NodeState.UNKNOWN}])
def test_a_node_that_accepts_no_roles_gets_nothing(out: dict[str, object]) -> None:
    assert "C" not in added(node("A", 60), node("B", 10), node("C", 0, **out))


def test_a_single_node_gets_nothing() -> None:
    assert added(node("A", 60)) == {}


@given(FIGURES)
def test_the_parts_add_up_to_the_memory_of_the_failed_node(figures: list[tuple[int, int]]) -> None:
    nodes = [node(f"N{place}", used, memory) for place, (memory, used) in enumerate(figures)]
    loads = failover_loads(nodes).values()
    fullest = max(nodes, key=lambda member: member.memory_used_mb, default=None)
    parts = [load for load in loads if fullest and load.source == fullest.id]
    assert not parts or abs(sum(load.memory_mb for load in parts) - fullest.memory_used_mb) <= len(nodes)
    assert all(load.memory_mb >= 0 for load in loads)


def test_a_node_without_its_hypervisor_gets_nothing() -> None:
    assert added(node("A", 60), node("B", 0), node("C", 0, remarks=(say("hypervisor-down"),))) == {"B": ("A", 60)}

"""Which roles would have no node if their node failed."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.items import ClusterInfo, Item, Node, Resource, Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.margin import single_failures
from clusters.domain.verdicts.outage import failure

GB = 1024


def node(name: str, memory_gb: int = 64, **more: object) -> Node:
    return Node(name, name, memory_mb=memory_gb * GB, **more)


def role(name: str, owner: str, memory_gb: int, **more: object) -> Role:
    role = Role(name, name, RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, owner=owner, memory_mb=memory_gb * GB)
    return replace(role, **more)


def stranded(*items: Item) -> dict[str, list[str]]:
    found = single_failures(State.of([ClusterInfo("self", "C"), *items]))
    return {loss.node.id: [role.id for role in loss.stranded] for loss in found if loss.stranded}


def test_a_large_machine_needs_one_node_with_enough_memory() -> None:
    nodes, roles = [node(f"N{n}") for n in (1, 2, 3)], [role(f"WEB-0{n}", f"N{n}", 40) for n in (1, 2, 3)]
    assert stranded(*nodes, *roles) == {"N1": ["WEB-01"], "N2": ["WEB-02"], "N3": ["WEB-03"]}


def test_small_machines_can_be_distributed() -> None:
    nodes = [node(f"N{n}") for n in (1, 2, 3)]
    assert stranded(*nodes, *(role(f"W{n}-{m}", f"N{n}", 8) for n in (1, 2, 3) for m in range(5))) == {}


def test_the_role_with_the_highest_priority_gets_the_free_memory() -> None:
    both = role("low", "N1", 40, priority=1000), role("high", "N1", 40, priority=3000)
    assert stranded(node("N1", 128), node("N2"), *both) == {"N1": ["low"]}


def test_a_paused_node_takes_no_roles() -> None:
    assert stranded(node("N1"), node("N2", paused=True), role("web", "N1", 4)) == {"N1": ["web"]}


@pytest.mark.parametrize("off", [{"priority": 0}, {"persistent_online": False}, {"state": RoleState.OFFLINE}])
def test_roles_that_would_not_start_are_ignored(off: dict[str, object]) -> None:
    assert stranded(node("N1"), node("N2", 1), role("web", "N1", 40, **off)) == {}


def test_a_role_with_one_possible_owner_has_no_other_node() -> None:
    resource = Resource("r", "r", "web", possible_owners=("N1",))
    assert stranded(node("N1"), node("N2"), role("web", "N1", 4), resource) == {"N1": ["web"]}


def test_a_node_where_the_role_has_failed_is_excluded() -> None:
    failed = role("web", "N1", 4, failed_nodes=(say("failed-there", node="N2"),))
    assert stranded(node("N1"), node("N2"), failed) == {"N1": ["web"]}


NODES = st.lists(st.tuples(st.sampled_from([NodeState.UP, NodeState.DOWN]), st.integers(0, 12)), min_size=1, max_size=4)
ROLES = st.lists(st.tuples(st.integers(0, 3), st.integers(0, 6), st.booleans()), max_size=8)


@pytest.mark.slow
@given(NODES, ROLES, st.sampled_from(["", "2025"]))
def test_the_fast_check_finds_every_role_without_a_node(
    nodes: list[tuple[NodeState, int]], roles: list[tuple[int, int, bool]], profile: str
) -> None:
    items: list[Item] = [replace(node(f"N{n}", size), state=state) for n, (state, size) in enumerate(nodes)]
    items += [
        role(f"R{n}", f"N{owner}", size, preferred_owners=("N1",) if has_preference else ())
        for n, (owner, size, has_preference) in enumerate(roles)
    ]
    info = ClusterInfo("self", "C", profile, traits=(Trait.SIMULATED,) if profile else ())
    analysis = OutageAnalysis(State.of([info, *items]), counts_votes=False)
    tried = {one: list(analysis.copy().apply_outage(failure(one)).lost_roles) for one in analysis.storage.serving}
    assert stranded(info, *items) == {one: lost for one, lost in tried.items() if lost}

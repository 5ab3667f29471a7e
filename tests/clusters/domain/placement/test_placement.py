"""Which node a role gets, and why others are excluded: P16-P18, P22, P23."""

from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.items import ClusterInfo, Disk, Item, Node, Resource, Role, VolumeAccess, key_of
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import best, rank, refusal
from clusters.domain.state import State
from clusters.domain.states import AccessState, NodeState, RoleState, RoleType
from clusters.domain.values.traits import Trait
from vms.domain.items import VirtualMachine
from vms.domain.volumes import users_of

GB = 1024
OLD = ClusterInfo("self", "C", "2008R2", traits=(Trait.SIMULATED,))


def node(name: str, memory_gb: int = 64, state: NodeState = NodeState.UP, *, paused: bool = False) -> Node:
    return Node(name, name, state, paused, memory_mb=memory_gb * GB)


def role(name: str, owner: str = "N1", memory_gb: int = 4, state: RoleState = RoleState.ONLINE, **more: Any) -> Role:
    return Role(name, name, owner=owner, memory_mb=memory_gb * GB, state=state, **more)


def cluster(*items: Item, hard: bool = False) -> State:
    info = ClusterInfo("self", "C", properties=(("ClusterEnforcedAntiAffinity", str(int(hard))),))
    return State.of([info, *items])


def order(state: State, name: str, *exclude: str) -> list[str]:
    return [candidate.node for candidate in rank(state, name, exclude).candidates]


def test_the_node_with_the_most_free_memory_comes_first() -> None:
    state = cluster(node("N1"), node("N2", 32), node("N3", 48), role("web"))
    assert order(state, "web", "N1") == ["N3", "N2"]


def test_with_equal_memory_the_number_of_roles_decides_then_the_name() -> None:
    state = cluster(node("N1"), node("N3"), node("N2"), node("N4"), role("web"), role("idle", "N2", 0))
    assert order(state, "web", "N1") == ["N3", "N4", "N2"]


def test_preferred_owners_come_first() -> None:
    state = cluster(node("N1"), node("N2", 8), node("N3", 99), role("web", preferred_owners=("N2",)))
    assert order(state, "web", "N1") == ["N2", "N3"]


def test_a_node_that_is_no_preferred_owner_can_be_chosen() -> None:  # P16
    state = cluster(node("N1", state=NodeState.DOWN), node("N2"), role("web", preferred_owners=("N1",)))
    assert rank(state, "web").best == "N2"


def test_only_possible_owners_are_chosen() -> None:  # P17
    state = cluster(node("N1"), node("N2"), role("web"), Resource("r1", "r1", "web", possible_owners=("N1",)))
    ranking = rank(state, "web", {"N1"})
    assert ranking.best == ""
    assert ranking.refusal("N2") == say("not-possible-owner")
    assert ranking.reason == say("no-possible-owner")


def test_the_possible_owners_of_all_resources_apply() -> None:
    resources = [
        Resource("r1", "r1", "web", possible_owners=("N1", "N2")),
        Resource("r2", "r2", "web", possible_owners=("N2", "N3")),
        Resource("r3", "r3", "web"),
    ]
    assert order(cluster(node("N1"), node("N2"), node("N3"), role("web"), *resources), "web") == ["N2"]


CLOSED = [state for state in NodeState if state is not NodeState.UP]


@pytest.mark.parametrize("state", CLOSED)
def test_a_node_that_is_not_up_is_excluded_with_a_reason(state: NodeState) -> None:
    found = cluster(node("N1"), node("N2", state=state), role("web"))
    assert rank(found, "web").refusal("N2") == say(f"node-{state}")


def test_a_paused_node_is_excluded_although_it_is_up() -> None:
    state = cluster(node("N1"), node("N2", paused=True), role("web"))
    assert rank(state, "web").refusal("N2") == say("node-paused")


def test_used_memory_is_not_available() -> None:
    state = cluster(node("N1"), node("N2", 8), role("big", "N2", 6), role("web"))
    assert rank(state, "web").refusal("N2") == say("not-enough-memory", needed_mb=4 * GB, free_mb=2 * GB)


def test_a_stopped_role_uses_no_memory() -> None:
    state = cluster(node("N1"), node("N2", 8), role("big", "N2", 6, RoleState.OFFLINE), role("web"))
    assert not rank(state, "web").refusal("N2")


def test_a_moving_role_uses_memory_on_both_nodes() -> None:
    state = cluster(node("N1"), node("N2", 8), role("big", "N1", 6, target="N2"), role("web"))
    assert rank(state, "web").refusal("N2").code == "not-enough-memory"


def test_the_number_of_machines_per_node_is_limited() -> None:
    machines = [role(f"vm{n}", "N1", 0, type=RoleType.VIRTUAL_MACHINE) for n in range(384)]
    more = role("more", "N2", 0, type=RoleType.VIRTUAL_MACHINE)
    state = State.of([OLD, node("N1"), node("N2"), *machines, more, role("files", "N2")])
    assert rank(state, "more").refusal("N1") == say("node-full", most=384)
    assert not rank(state, "vm0").refusal("N1")
    assert not rank(state, "files").refusal("N1")


def test_the_number_of_machines_per_cluster_is_limited() -> None:
    machines = [role(f"vm{n}", f"N{n % 3}", 0, type=RoleType.VIRTUAL_MACHINE) for n in range(1000)]
    more = role("more", "N1", 0, RoleState.OFFLINE, type=RoleType.VIRTUAL_MACHINE)
    state = State.of([OLD, *(node(f"N{n}") for n in range(4)), *machines, more])
    assert rank(state, "more").reason == say("cluster-full", most=1000)
    assert rank(state, "vm0").refusal("N3") == NOTHING
    capacity = Capacity(state.with_changes([(key_of(machines[0]), None)]))
    assert best(more, capacity) == "N3"
    capacity.add_role(more, "N3")
    assert not best(more, capacity)


def test_the_memory_of_a_role_counts_as_free_for_itself() -> None:
    state = cluster(node("N1", 4), role("web", "N1", 4))
    assert rank(state, "web").best == "N1"


def test_anti_affinity_is_ignored_if_there_is_no_other_node() -> None:  # P22
    pair = [role("dc1", "N1", anti_affinity=("dc",)), role("dc2", "N2", anti_affinity=("dc",))]
    state = cluster(node("N1"), node("N2"), node("N3", 8), *pair)
    assert order(state, "dc2", "N2") == ["N3", "N1"]
    assert order(state, "dc2", "N2", "N3") == ["N1"]


def test_enforced_anti_affinity_is_never_ignored() -> None:  # P23
    pair = [role("dc1", "N1", anti_affinity=("dc",)), role("dc2", "N2", anti_affinity=("dc",))]
    state = cluster(node("N1"), node("N2", state=NodeState.DOWN), *pair, hard=True)
    ranking = rank(state, "dc2")
    assert ranking.refusal("N1") == say("anti-affinity-conflict")
    assert rank(state, "dc2", {"N2"}).best == ""


def test_a_conflict_on_the_current_node_is_tolerated() -> None:  # P24
    pair = [role("dc1", "N1", anti_affinity=("dc",)), role("dc2", "N1", anti_affinity=("dc",))]
    assert not rank(cluster(node("N1"), *pair, hard=True), "dc2").refusal("N1")


def test_the_role_itself_does_not_count_on_its_node() -> None:
    assert order(cluster(node("N1"), node("N2"), role("web", "N1")), "web") == ["N1", "N2"]


def test_a_possible_node_shows_its_advantages() -> None:
    state = cluster(node("N1"), node("N2"), role("web", preferred_owners=("N1", "N2")))
    assert rank(state, "web", {"N1"}).candidates[0].notes == (say("preferred-owner", rank=2),)


def test_the_current_node_is_excluded_as_the_owner() -> None:
    assert rank(cluster(node("N1"), role("web")), "web", {"N1"}).refusal("N1") == say("already-owner")


def test_a_missing_role_has_no_node() -> None:
    assert rank(cluster(node("N1")), "ghost").best == ""


def test_a_missing_node_is_excluded() -> None:
    state = cluster(node("N1"), role("web"))
    assert refusal(role("web"), "N9", Capacity(state)) == say("no-such-node", node="N9")


def test_placing_several_roles_counts_the_earlier_ones() -> None:
    state = cluster(node("N1", state=NodeState.DOWN), node("N2", 8), node("N3", 8), role("a", memory_gb=6), role("b"))
    capacity, found = Capacity(state), state.find(Role, "a")
    assert found is not None
    capacity.add_role(found, best(found, capacity))
    assert best(role("b"), capacity) == "N3"
    capacity.remove_role(found, "N2")
    assert best(role("b"), capacity) == "N2"


# --- comparison with a slow and simple calculation ---

NODES = st.lists(
    st.builds(
        Node, st.just(""), st.just(""), st.sampled_from(NodeState), st.booleans(), memory_mb=st.integers(0, 4)
    ),
    min_size=1, max_size=5,
).map(lambda found: [replace(item, id=f"N{n}", name=f"N{n}") for n, item in enumerate(found)])  # fmt: skip
IDS = st.sampled_from([f"N{n}" for n in range(5)])
OWNERS = st.lists(IDS, max_size=3, unique=True).map(tuple)
ROLES = st.lists(
    st.builds(
        Role, st.just(""), st.just(""), state=st.sampled_from(RoleState), owner=IDS, memory_mb=st.integers(0, 3),
        preferred_owners=OWNERS, anti_affinity=st.lists(st.sampled_from("ab"), max_size=1).map(tuple),
    ),
    min_size=1, max_size=6,
).map(lambda found: [replace(item, id=f"R{n}", name=f"R{n}") for n, item in enumerate(found)])  # fmt: skip
RESOURCES = st.lists(
    st.builds(Resource, st.just(""), st.just(""), st.just("R0"), possible_owners=st.none() | OWNERS), max_size=3
).map(lambda found: [replace(item, id=f"r{n}") for n, item in enumerate(found)])


def slow_best(state: State, subject: Role, hard: bool) -> str:
    """Check every condition for every node, then sort."""
    inactive = (RoleState.OFFLINE, RoleState.FAILED, RoleState.UNKNOWN)
    others = [other for other in state.all(Role) if other.id != subject.id and other.state not in inactive]
    possible = []
    for node in state.nodes():
        on_node = [other for other in others if other.owner == node.id]
        free = node.memory_mb - sum(other.memory_mb for other in on_node)
        conflicts = any(set(other.anti_affinity) & set(subject.anti_affinity) for other in on_node)
        is_owner = subject.owner == node.id and subject.state not in inactive
        allowed = all(r.possible_owners is None or node.id in r.possible_owners for r in state.resources_of(subject.id))
        if node.state is NodeState.UP and not node.paused and allowed and subject.memory_mb <= free:
            if hard and conflicts and not is_owner:
                continue
            preference = subject.preferred_owners.index(node.id) if node.id in subject.preferred_owners else 9
            possible.append((min(preference, len(subject.preferred_owners)), conflicts, -free, len(on_node), node.name))
    return min(possible)[-1] if possible else ""


@pytest.mark.slow
@given(NODES, ROLES, RESOURCES, st.booleans())
def test_the_best_node_agrees_with_a_complete_comparison(
    nodes: list[Node], roles: list[Role], more: list[Resource], hard: bool
) -> None:
    state = cluster(*nodes, *roles, *more, hard=hard)
    assert rank(state, "R0").best == best(roles[0], Capacity(state)) == slow_best(state, roles[0], hard)


@pytest.mark.slow
@given(NODES, ROLES, RESOURCES, st.booleans())
def test_every_node_is_possible_or_excluded(
    nodes: list[Node], roles: list[Role], more: list[Resource], hard: bool
) -> None:
    ranking = rank(cluster(*nodes, *roles, *more, hard=hard), "R0")
    named = [candidate.node for candidate in ranking.candidates] + [refusal.node for refusal in ranking.refusals]
    assert sorted(named) == sorted(member.id for member in nodes)
    assert bool(ranking.reason) == (not ranking.candidates)


@pytest.mark.parametrize(("dvd", "files", "traits", "expected"), [
    ("C:\\CSV\\Media\\debian.iso", (), (), ["N3"]),
    ("", ("/srv/media/vmlinuz",), (Trait.MACHINE_FILES,), ["N3"]),
    ("/srv/media/debian.iso", (), (Trait.MACHINE_FILES,), ["N3", "N2"]),  # libvirt starts without it
    ("", (), (), ["N3", "N2"]),
])  # fmt: skip
def test_a_node_must_reach_every_file_that_a_machine_needs(
    dvd: str, files: tuple[str, ...], traits: tuple[Trait, ...], expected: list[str]
) -> None:
    path = "/srv/media" if traits else "c:\\csv\\media"
    accesses = {"N1": AccessState.DIRECT, "N2": AccessState.UNAVAILABLE, "N3": AccessState.BLOCK_REDIRECTED}
    state = State.of([
        ClusterInfo("self", "C", traits=traits), node("N1"), node("N2", 32), node("N3"), role("web"),
        VirtualMachine("web", "web", "web", dvd=dvd, files=files), Disk("media", "Media", path=path),
        *(VolumeAccess(f"media@{name}", "", "media", name, access) for name, access in accesses.items()),
    ])  # fmt: skip
    assert order(state, "web", "N1") == expected
    used = [user.name for user in users_of(state, "media")]
    assert used == (["web"] if dvd or files else [])

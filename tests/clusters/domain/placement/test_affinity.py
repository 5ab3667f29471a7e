"""Affinity rules: where roles may start and move, and whether a rule is kept now."""

import pytest

from clusters.domain.affinity import AffinityRule, RuleType, Strength, anti_affinity_rules, is_kept, places_of
from clusters.domain.commands import AddAffinityRule, Command, RemoveAffinityRule, SetAffinityRule
from clusters.domain.editing.affinity_changes import refusal, rule_of
from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import best, rank
from clusters.domain.requests.undo import undo_command
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.traits import Trait

NODES = [Node(f"N{n}", f"N{n}", memory_mb=1000, site="A" if n < 3 else "B") for n in range(1, 5)]


def role(name: str, node: str, state: RoleState = RoleState.ONLINE, **facts: object) -> Role:
    return Role(name, name, state=state, owner=node, memory_mb=100, **facts)  # type: ignore[arg-type]


def rule(kind: str, strength: str = "preferred", members: tuple[str, ...] = ("a", "b")) -> AffinityRule:
    return AffinityRule("R", "R", RuleType(kind), Strength(strength), members)


def cluster(*items: Item) -> State:
    return State.of([*NODES, *items])


def targets(state: State, name: str = "b") -> str:
    return " ".join(found.node for found in rank(state, name).candidates)


OFF = role("b", "N1", RoleState.OFFLINE)


@pytest.mark.parametrize(
    ("kind", "nodes"),
    [("same-node", "N1"), ("different-nodes", "N2 N3 N4"), ("same-site", "N2 N1"), ("different-sites", "N3 N4")],
)
def test_an_enforced_rule_decides_where_a_role_starts(kind: str, nodes: str) -> None:
    state = cluster(role("a", "N1"), OFF, rule(kind, "enforced"))
    assert targets(state) == nodes
    assert best(OFF, Capacity(state)) == nodes[:2]


@pytest.mark.parametrize(
    ("kind", "nodes"),
    [("same-node", "N1 N2 N3 N4"), ("different-nodes", "N2 N3 N4 N1"), ("different-sites", "N3 N4 N2 N1")],
)
def test_a_preferred_rule_only_changes_the_order(kind: str, nodes: str) -> None:
    assert targets(cluster(role("a", "N1"), OFF, rule(kind))) == nodes


def test_preferred_owners_come_before_preferred_rules_and_after_enforced_ones() -> None:
    preferring = role("b", "N1", RoleState.OFFLINE, preferred_owners=("N1",))
    assert targets(cluster(role("a", "N1"), preferring, rule("different-nodes")))[:2] == "N1"
    assert targets(cluster(role("a", "N1"), preferring, rule("different-nodes", "enforced")))[:2] == "N2"


def test_roles_that_must_stay_together_can_leave_a_node_one_after_the_other() -> None:
    leaving = Node("N1", "N1", NodeState.PAUSED, paused=True, memory_mb=1000)
    both = role("a", "N1"), role("b", "N1")
    state = State.of([leaving, *NODES[1:], *both, rule("same-node", "enforced")])
    capacity = Capacity(state)
    target = best(both[0], capacity, {"N1"})
    capacity.add_role(both[0], target)
    capacity.remove_role(both[0], "N1")
    assert best(both[1], capacity, {"N1"}) == target


def test_a_role_without_an_allowed_node_says_which_rule_is_the_reason() -> None:
    others = [role(f"x{n}", f"N{n}") for n in range(1, 5)]
    members = ("b", "x1", "x2", "x3", "x4")
    found = rank(cluster(OFF, *others, rule("different-nodes", "enforced", members)), "b")
    assert (found.candidates, found.reason.code) == ((), "affinity-rule-conflict-anywhere")


@pytest.mark.parametrize(
    ("kind", "second", "kept"),
    [("same-node", "N1", True), ("same-node", "N2", False), ("different-nodes", "N1", False),
     ("different-nodes", "N2", True), ("same-site", "N2", True), ("same-site", "N3", False),
     ("different-sites", "N2", False), ("different-sites", "N3", True)],
)  # fmt: skip
def test_whether_a_rule_is_kept_now(kind: str, second: str, kept: bool) -> None:
    state = cluster(role("a", "N1"), role("b", second), role("c", "N1", RoleState.OFFLINE))
    found = rule(kind, members=("a", "b", "c", "gone"))
    assert is_kept(found, places_of(found, state)) is kept


def test_anti_affinity_names_are_shown_as_rules() -> None:
    state = cluster(role("a", "N1", anti_affinity=("dc",)), role("b", "N1", anti_affinity=("dc", "alone")))
    assert anti_affinity_rules(state) == (AffinityRule("dc", "dc", RuleType.DIFFERENT_NODES, members=("a", "b")),)


ADD = AddAffinityRule("apart", (("rule_type", "different-nodes"), ("members", "WEB*; db"), ("strength", "enforced")))
ROLES = cluster(*(Role(name, name.upper()) for name in ("web1", "web2", "db")))


def test_roles_are_found_by_names_and_patterns() -> None:
    found = AffinityRule("apart", "apart", RuleType.DIFFERENT_NODES, Strength.ENFORCED, ("web1", "web2", "db"))
    assert not refusal(ROLES, ADD)
    assert rule_of(ADD, ROLES) == found


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (AddAffinityRule("x", (("members", "web1, web9"),)), "no-role-named"),
        (AddAffinityRule("x", (("members", "web1, WEB1"),)), "affinity-rule-needs-roles"),
        (AddAffinityRule("R", (("members", "web1, db"),)), "rule-name-in-use"),
        (SetAffinityRule("gone", (("strength", "enforced"),)), "no-such-object"),
    ],
)
def test_impossible_rules_are_refused(command: Command, code: str) -> None:
    assert refusal(State.of([*ROLES.values(), rule("same-node")]), command).code == code


def test_changes_of_rules_can_be_undone() -> None:
    existing = rule("same-node", members=("web1", "db"))
    state = State.of([*ROLES.values(), existing])
    assert undo_command(ADD, ROLES) == RemoveAffinityRule("apart")
    for command in (SetAffinityRule("R", (("strength", "enforced"),)), RemoveAffinityRule("R")):
        undone = undo_command(command, state)
        assert isinstance(undone, AddAffinityRule | SetAffinityRule)
        assert rule_of(undone, state) == existing


def test_simulated_clusters_keep_a_role_at_its_site_if_they_can() -> None:
    info = ClusterInfo("self", "c", "2025", traits=(Trait.SIMULATED,))
    moving = role("b", "N1", preferred_owners=("N4",))
    assert targets(cluster(info, role("b", "N1"))) == "N1 N2 N3 N4"
    assert rank(cluster(info, role("b", "N3")), "b", {"N3"}).best == "N4"
    assert rank(cluster(info, moving), "b", {"N1"}).best == "N4"
    assert best(role("b", "N3"), Capacity(cluster(info, role("b", "N3"))), {"N3"}) == "N4"

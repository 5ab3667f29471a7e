"""The history of changes: pages learn what they missed, or that they must load everything again."""

import pytest

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus
from clusters.presenters.board import tiles
from clusters.presenters.details.node_roles import roles_url
from clusters.presenters.lists import role_counts
from clusters.presenters.lists.moves import MANY, MAX_OBSERVATIONS, ChangeHistory, changes_since

FIRST = State.of(Role(f"r{number}", "vm") for number in range(10 * MANY))


def test_an_unchanged_state_has_the_same_number() -> None:
    moves = ChangeHistory("role")
    assert moves.observe(FIRST) == moves.observe(FIRST)


@pytest.mark.parametrize(
    ("identity", "names"),
    [("r1", ["a", "b"]), ("r1", ["a", "vm"]), ("r1", ["a", None]), ("r1", [None, "a"]), ("new", ["a", None])],
    ids=["changed twice", "changed back", "changed and deleted", "deleted and created", "created and deleted"],
)
def test_missed_changes_of_an_object_become_one_net_change(identity, names) -> None:
    moves, state = ChangeHistory("role"), FIRST
    first = moves.observe(state)
    for name in names:
        state = state.with_changes([(Key("role", identity), name and Role(identity, name))])
        last = moves.observe(state)
    assert moves.since(first) == diff(FIRST, state)
    assert moves.since(last) == ()


def test_tiles_and_counts_keep_no_state_that_nobody_looked_at() -> None:
    """Meanwhile, another page keeps the history going: one role moves twice, and one fails and is deleted."""
    cluster, state = -1, FIRST
    tiles.tiles_by_node(cluster, state)
    role_counts.count_roles(cluster, state)
    for identity, role in (
        ("r1", Role("r1", "vm", owner="n1")),
        ("r1", Role("r1", "vm", owner="n2")),
        ("r2", Role("r2", "vm", status="failed", severity=4)),
        ("r2", None),
    ):
        state = state.with_changes([(Key("role", identity), role)])
        changes_since(cluster, "role", state)
    assert tiles.tiles_by_node(cluster, state) == tiles.tiles_by_node(None, state)
    assert role_counts.count_roles(cluster, state) == role_counts.count(state)


def test_the_url_of_the_roles_of_a_node_is_the_same_for_an_observed_and_a_stored_state():
    observed, stored = (
        State.of([Role("r", "vm", owner="n", status=one)]) for one in (RoleStatus.QUEUED, str(RoleStatus.QUEUED))
    )
    assert roles_url("lab", observed, "n") == roles_url("lab", stored, "n")


def test_an_unknown_number_needs_a_complete_load() -> None:
    moves = ChangeHistory("role")
    moves.observe(FIRST)
    assert moves.since(-1) is None
    assert moves.since(7) is None


def test_too_many_missed_observations_need_a_complete_load() -> None:
    moves, state = ChangeHistory("role"), FIRST
    look = moves.observe(state)
    for number in range(MAX_OBSERVATIONS + 1):
        state = _renamed(state, "r1", str(number))
        moves.observe(state)
    assert moves.since(look) is None


def test_too_many_changes_need_a_complete_load() -> None:
    moves = ChangeHistory("role")
    look = moves.observe(FIRST)
    moves.observe(State.of(Role(f"r{number}", "other") for number in range(10 * MANY)))
    assert moves.since(look) is None


def _renamed(state: State, identity: str, name: str) -> State:
    return state.with_changes([(Key("role", identity), Role(identity, name))])

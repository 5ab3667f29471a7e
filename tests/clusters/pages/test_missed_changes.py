"""The history of changes: pages learn what they missed, or that they must load everything again."""

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.presenters.lists.moves import MANY, MAX_OBSERVATIONS, ChangeHistory

FIRST = State.of(Role(f"r{number}", "vm") for number in range(10 * MANY))


def test_an_unchanged_state_has_the_same_number() -> None:
    moves = ChangeHistory("role")
    assert moves.observe(FIRST) == moves.observe(FIRST)


def test_missed_changes_are_returned_in_order() -> None:
    moves, states = (
        ChangeHistory("role"),
        [FIRST, _renamed(FIRST, "r1", "a"), _renamed(_renamed(FIRST, "r1", "a"), "r1", "b")],
    )
    looks = [moves.observe(state) for state in states]
    assert moves.since(looks[0]) == diff(states[0], states[1]) + diff(states[1], states[2])
    assert moves.since(looks[2]) == ()


def test_an_unknown_number_needs_a_complete_load() -> None:
    moves = ChangeHistory("role")
    moves.observe(FIRST)
    assert moves.since(-1) is None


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

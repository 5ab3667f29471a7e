"""Comparing two states, and applying the differences."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.items import Node, Resource, Role, key_of
from clusters.domain.observing.changes import apply, diff
from clusters.domain.state import State
from tests.support.random_values import any_state


@pytest.mark.slow
@settings(max_examples=200)
@given(any_state(), any_state())
def test_applying_the_differences_gives_the_new_state(old: State, new: State) -> None:
    assert apply(old, diff(old, new)) == new


@pytest.mark.slow
@given(any_state(), any_state(), st.data())
def test_a_missed_observation_is_corrected_by_the_next_one(old: State, new: State, data: st.DataObject) -> None:
    missed = data.draw(any_state())
    assert apply(apply(old, diff(old, missed)), diff(missed, new)) == apply(old, diff(old, new))


@pytest.mark.slow
@given(any_state())
def test_equal_states_have_no_differences(state: State) -> None:
    assert diff(state, state) == ()
    assert diff(state, State.of(state.values())) == ()


@pytest.mark.slow
@given(any_state(), any_state())
def test_a_derived_state_has_the_same_differences_as_a_new_one(old: State, new: State) -> None:
    derived = apply(old, diff(old, new))
    assert set(diff(old, derived)) == set(diff(old, State.of(derived.values())))
    assert all(
        derived.touched(kind, items) is not None for kind, items in old.kinds.items() if derived.kinds[kind] != items
    )


def test_a_change_contains_the_old_and_the_new_item() -> None:
    old, new = Node("n", "n"), Node("n", "renamed")
    (change,) = diff(State.of([old]), State.of([new]))
    assert (change.key, change.before, change.after) == (key_of(old), old, new)


def test_a_renamed_object_is_changed_and_not_removed() -> None:
    changes = diff(State.of([Role("r", "old")]), State.of([Role("r", "new")]))
    assert [(change.before is None, change.after is None) for change in changes] == [(False, False)]


def test_a_state_finds_related_objects() -> None:
    state = State.of(
        [Role("web", "web", owner="N1"), Resource("b", "b", "web"), Resource("a", "a", "web"), Node("N1", "x")]
    )
    assert [resource.id for resource in state.resources_of("web")] == ["a", "b"]
    assert [role.id for role in state.roles_on("N1")] == ["web"]
    assert state.find(Node, "web") is None


def test_the_quorum_of_an_empty_state_is_unknown() -> None:
    assert State().cluster.has_quorum is None

"""The tables of states: complete, and in agreement with the states that Failover Cluster Manager shows."""

from enum import StrEnum
from itertools import product
from typing import Any

import pytest

from clusters.domain.observing import lifecycle
from clusters.domain.observing.lifecycle import role_state
from clusters.domain.states import DrainState, NodeState, ResourceState, RoleState
from clusters.domain.values.role_statuses import (
    CHANGING,
    CRITICAL,
    MEANINGS,
    NORMAL,
    UNKNOWN,
    WARNING,
    RoleStatus,
    role_severity,
)

TABLES: list[tuple[type[StrEnum], dict[Any, frozenset[Any]]]] = [
    (NodeState, lifecycle.NODE),
    (DrainState, lifecycle.DRAIN),
    (ResourceState, lifecycle.RESOURCE),
    (RoleState, lifecycle.ROLE),
]


@pytest.mark.parametrize(("states", "table"), TABLES)
def test_every_state_has_its_transitions(states: type[StrEnum], table: dict[Any, frozenset[Any]]) -> None:
    assert set(table) == set(states)
    assert all(state not in after for state, after in table.items())


@pytest.mark.parametrize(("states", "table"), TABLES)
def test_from_every_state_every_other_can_be_reached(states: type[StrEnum], table: dict[Any, frozenset[Any]]) -> None:
    for start in states:
        found, fresh = {start}, [start]
        while fresh:
            more = table[fresh.pop()] - found
            found |= more
            fresh += more
        assert found | {"unknown"} == set(states) | {"unknown"}


def test_a_resource_is_pending_before_it_is_online() -> None:
    came_from = {before for before, after in lifecycle.RESOURCE.items() if ResourceState.ONLINE in after}
    assert came_from == {ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING, ResourceState.UNKNOWN}


def test_a_role_with_one_resource_has_the_transitions_of_the_resource() -> None:
    for before, after in lifecycle.RESOURCE.items():
        for state in after:
            old_state, new_state = role_state([before]), role_state([state])
            assert new_state is old_state or new_state in lifecycle.ROLE[old_state]


@pytest.mark.parametrize(
    ("resources", "state"),
    [
        ("", RoleState.OFFLINE), ("online online", RoleState.ONLINE), ("offline offline", RoleState.OFFLINE),
        ("online offline", RoleState.PARTIAL), ("online online-pending", RoleState.PENDING),
        ("offline-pending failed online", RoleState.FAILED), ("unknown online", RoleState.UNKNOWN),
    ],
)  # fmt: skip
def test_the_state_of_a_role_follows_from_its_resources(resources: str, state: RoleState) -> None:
    assert role_state(ResourceState(name) for name in resources.split()) is state


def test_a_role_with_a_failed_resource_has_failed() -> None:
    for others in product(ResourceState, repeat=2):
        assert role_state([*others, ResourceState.FAILED]) is RoleState.FAILED


def test_every_state_of_a_role_has_a_status() -> None:
    assert set(lifecycle.ROLE_STATUSES) == set(RoleState)
    assert set(lifecycle.ROLE_STATUSES.values()) <= set(MEANINGS) == set(RoleStatus)


def test_statuses_are_ordered_by_severity() -> None:
    statuses = ["running", "live-migrating", "unmonitored", "unknown", "failed"]
    assert [role_severity(status) for status in statuses] == [NORMAL, CHANGING, WARNING, UNKNOWN, CRITICAL]


def test_an_unrecognized_status_is_unknown() -> None:
    assert role_severity("levitating") == UNKNOWN

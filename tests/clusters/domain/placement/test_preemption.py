"""When memory is short, a role with a higher priority may stop others (C08, event 1251)."""

from dataclasses import replace
from typing import Any

from clusters.domain.items import Node, Role
from clusters.domain.placement.capacity import Capacity, Reservation
from clusters.domain.placement.choice import best
from clusters.domain.placement.preemption import preempt
from clusters.domain.state import State
from clusters.domain.states import NodeState, Priority, RoleState

HIGH = Role("sql", "sql", owner="N9", priority=Priority.HIGH, memory_mb=8, state=RoleState.OFFLINE)


def low(name: str, owner: str, memory_mb: int, priority: int = Priority.LOW, **more: Any) -> Role:
    return Role(
        name, name, owner=owner, memory_mb=memory_mb, priority=priority, state=RoleState.ONLINE, **more
    )  # fmt: skip


def victims(
    role: Role, *others: Role, nodes: tuple[Node, ...] = (Node("N1", "N1", memory_mb=10),), **thresholds: int
) -> list[str]:
    found = preempt(role, others, Capacity(State.of([role, *others, *nodes])), **thresholds)
    return [found.node, *(victim.id for victim in found.victims)] if found else []


def test_a_role_of_low_priority_is_stopped_for_one_of_high_priority() -> None:
    assert victims(HIGH, low("dev", "N1", 6)) == ["N1", "dev"]


def test_no_more_roles_are_stopped_than_necessary() -> None:
    assert victims(HIGH, low("a", "N1", 4), low("b", "N1", 6)) == ["N1", "b", "a"]
    assert victims(HIGH, low("a", "N1", 2), low("b", "N1", 6)) == ["N1", "b"]


def test_the_role_with_the_lowest_priority_is_stopped_first() -> None:
    assert victims(HIGH, low("mid", "N1", 5, Priority.MEDIUM), low("dev", "N1", 5)) == ["N1", "dev", "mid"]


def test_the_node_with_the_least_important_roles_is_chosen() -> None:
    nodes = (Node("N1", "N1", memory_mb=8), Node("N2", "N2", memory_mb=8))
    assert victims(HIGH, low("mid", "N1", 8, Priority.MEDIUM), low("dev", "N2", 8), nodes=nodes) == ["N2", "dev"]


def test_roles_of_a_protected_priority_are_never_stopped() -> None:
    medium, dev = low("web", "N1", 9, Priority.MEDIUM), low("dev", "N1", 9)
    assert victims(HIGH, medium, never_from=Priority.MEDIUM) == []
    assert victims(HIGH, medium, never_from=Priority.MEDIUM + 1) == ["N1", "web"]
    assert victims(HIGH, dev, never_from=Priority.MEDIUM) == ["N1", "dev"]


def test_roles_of_equal_priority_are_not_stopped() -> None:
    assert victims(HIGH, low("other", "N1", 9, Priority.HIGH)) == []


def test_a_role_of_medium_priority_stops_only_those_of_low_priority() -> None:
    medium = low("web", "N9", 8, Priority.MEDIUM)
    assert victims(medium, low("dev", "N1", 9)) == ["N1", "dev"]
    assert victims(medium, low("app", "N1", 9, Priority.MEDIUM)) == []


def test_no_role_is_stopped_if_the_memory_would_not_suffice() -> None:
    assert victims(HIGH, low("dev", "N1", 4), nodes=(Node("N1", "N1", memory_mb=7),)) == []


def test_no_role_is_stopped_on_a_node_that_is_excluded_anyway() -> None:
    closed = Node("N1", "N1", NodeState.PAUSED, memory_mb=10)
    assert victims(HIGH, low("dev", "N1", 9), nodes=(closed,)) == []


def test_a_role_without_automatic_start_stops_no_others() -> None:
    assert victims(low("test", "N9", 8, Priority.NO_AUTO_START), low("dev", "N1", 9)) == []


def test_freed_memory_is_reserved_for_the_role() -> None:
    node = Node("N1", "N1", memory_mb=10)
    medium, equal = low("web", "N9", 4, Priority.MEDIUM), low("erp", "N9", 4, Priority.HIGH)
    first, state = HIGH, State.of([HIGH, node])
    capacity = Capacity(state, reserved=[Reservation(first.id, Priority.HIGH, "N1", 8)])
    waiting = [replace(role, state=RoleState.OFFLINE) for role in (medium, equal)]
    assert [best(role, capacity) for role in (*waiting, first)] == ["", "", "N1"]
    capacity.add_role(first, "N1")
    assert not capacity.reserved

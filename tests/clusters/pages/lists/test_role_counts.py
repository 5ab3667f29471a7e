"""The counts of roles by state are updated with each change, and agree with a complete count."""

import random
from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.observing.changes import diff
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.presenters.lists.role_counts import apply_changes, count

WORDS = (("running", 0), ("saving", 1), ("failed", 4), ("unknown", 3))


@pytest.mark.parametrize("seed", range(20))
def test_updated_counts_agree_with_a_complete_count(seed: int) -> None:
    chance = random.Random(seed)
    state = State.of(_role(chance, number) for number in range(30))
    counted = count(state)
    for _ in range(40):
        after = state.with_changes(_happens(chance, state))
        counted, state = apply_changes(counted, diff(state, after)), after
        assert counted == count(state), f"seed {seed}"


def test_core_resources_are_not_counted() -> None:
    assert count(State.of([Role("core", "core", RoleType.CORE)])).total == 0


def _role(chance: random.Random, number: int) -> Role:
    status, severity = chance.choice(WORDS)
    kind = chance.choice((RoleType.VIRTUAL_MACHINE, RoleType.CORE))
    home, owner = chance.choice(("", "A")), chance.choice("ABC")
    return Role(f"r{number}", f"r{number}", kind, status=status, severity=severity, owner=owner, home=home)


def _happens(chance: random.Random, state: State) -> list[tuple[Key, Role | None]]:
    some = chance.sample(state.all(Role), k=min(3, len(state.all(Role))))
    changed: list[tuple[Key, Role | None]] = [
        (Key("role", role.id), replace(_role(chance, 0), id=role.id, name=role.name)) for role in some
    ]
    if chance.random() < 0.2:
        changed.append((Key("role", some[0].id), None))
    if chance.random() < 0.2:
        new = _role(chance, chance.randrange(1000, 10**6))
        changed.append((Key("role", new.id), new))
    return changed

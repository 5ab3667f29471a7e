"""Objects that are read from columns, one by one or all together, equal those that were stored."""

import json
from dataclasses import FrozenInstanceError, replace

import pytest

from clusters.domain import codec
from clusters.domain.bookings import Bookings
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.ledger import mapping
from clusters.ledger.database import columns
from clusters.ledger.database.columns import StoredItems

MISLEADING = '"role":[["other"],null]'  # looks like the beginning of a column
STORED = [Resource(f"r{number}", MISLEADING, f"role{number % 3}") for number in range(12)]
CHANGED = [replace(STORED[4], possible_owners=("één",)), Resource("new", "New", "role1", depends_on=("r1",))]
EXPECTED = {one.id: one for one in [*STORED[1:], *CHANGED]}


def texts(resources: list[Resource]) -> dict[str, str | None]:
    return {one.id: json.dumps(codec.encode(one)) for one in resources}


@pytest.fixture
def state() -> State:
    body = columns.pack(columns.unpack("resource", b"", texts(STORED)))
    return State.of_kinds({"resource": StoredItems("resource", body, texts(CHANGED) | {"r0": None})})


def test_single_objects_equal_the_stored_ones(state: State) -> None:
    assert {name: state[key_of(one)] for name, one in EXPECTED.items()} == EXPECTED
    assert state.find(Resource, "r0") is None


def test_all_objects_equal_the_stored_ones_and_are_frozen(state: State) -> None:
    assert {one.id: one for one in state.all(Resource)} == EXPECTED
    with pytest.raises(FrozenInstanceError):
        state.all(Resource)[0].name = "other"


def test_searches_find_the_same_as_in_the_present(state: State) -> None:
    present = State.of(EXPECTED.values())
    assert [one.id for one in state.resources_of("role1")] == ["new", "r1", "r10", "r4", "r7"]
    assert set(state.where("resource", "role", "role0")) == set(present.where("resource", "role", "role0"))
    assert list(state.limited_resources()) == list(present.limited_resources()) == CHANGED[:1]


def test_objects_of_every_kind_can_be_made_without_their_constructor() -> None:
    for item in (table.item for table in mapping.mappings() if table.has_history):
        made = object.__new__(columns._unfrozen(item))
        made.__class__ = item
        assert "__post_init__" not in vars(item)  # it would not be called


def test_counting_all_roles_equals_adding_each() -> None:
    roles = [
        Role(
            f"{state}{kind}{target}{classes}",
            "",
            kind,
            state,
            owner="a",
            target=target,
            anti_affinity=classes,
            memory_mb=5,
        )
        for state in RoleState
        for kind in RoleType
        for target in ("", "b")
        for classes in ((), ("web",))
    ]
    added = Bookings()
    for role in roles:
        added.add(role)
    assert vars(Bookings.of(State.of(roles))) == vars(added)

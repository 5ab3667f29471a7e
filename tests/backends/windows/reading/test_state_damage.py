"""Tables with wrong and hostile values raise nothing but Malformed, and give a state that can be stored and shown."""

import json
from random import Random

import pytest
from django.db import models

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.tables import Malformed
from clusters.contract.backend import Observation
from clusters.domain.items import Disk, Interface, Node, Resource, Role, VolumeAccess
from clusters.domain.observing.changes import diff
from clusters.ledger import mapping
from clusters.operations import services
from tests.backends.windows.recorded_replies import NOW, WEB_1_UUID, Observed, Recording, guid
from tests.fixtures.ledger import LedgerWriter
from vms.domain.items import VirtualMachine

VALUES = (
    None, True, False, 0, 1, 2, 3, 4, 111, -1, 2**31, 2**32 - 1, 2**70, 1.5, float("nan"), float("inf"), "", " ", "-5",
    "²", "9" * 5000, "18446744073709551615", "a\0b", "\ud800", "\u202e" * 300, "x" * 20_000, "[" * 3000, "\\" * 3000,
    "N1", "n2.contoso.com", "web 1", "Virtual Machine", "Physical Disk", guid("11"), guid("64"), WEB_1_UUID, [], [None],
    [["N1"]], ["a\0b", "a\0b", 3], ["x" * 20_000], {"a": 1}, "0001-01-01T00:00:00+14:00", "9999-12-31T23:59:59Z",
    "2026-12-21T12:00:00", "1970-01-01T00:00:00Z",
)  # fmt: skip
OF_WEB = {"node": "N1", "machine": WEB_1_UUID}
READS = (
    *((part, "snapshot-small", {}) for part in (Part.CLUSTER, Part.CLUSTER, Part.STORAGE, Part.MACHINES)),
    (Part.CLUSTER, "snapshot-2012r2", {}), (Part.LOCAL_MACHINES, "snapshot-small", {"node": "N2"}),
    (Part.GROUPS, "groups", {"groups": ("web 1", "old")}), (Part.ROLES, "roles", {}), (Part.MOVES, "moves", {}),
    (Part.MOVES, "moves-of-roles", {"groups": ("web 1",)}), (Part.JOBS, "jobs", {"node": "N1"}),
    (Part.LOAD, "load", {"node": "N1"}), (Part.HOST, "machines-of-node", {"node": "N1"}),
    (Part.MACHINE, "machine", OF_WEB), (Part.MACHINE_FILES, "machine-files", OF_WEB),
)  # fmt: skip
BITS = {models.SmallIntegerField: 15, models.IntegerField: 31, models.BigIntegerField: 63}
REFERENCES = (
    (Resource, "role", Role), (VirtualMachine, "role", Role), (Role, "owner", Node), (Disk, "owner", Node),
    (Interface, "node", Node), (VolumeAccess, "disk", Disk), (VolumeAccess, "node", Node),
)  # fmt: skip


def damaged(name, random):
    recording, share = Recording(name), random.choice((0, 0.01, 0.05, 0.3))
    for table, rows in recording.rows.items():
        if rows and random.random() < share:
            rows.append(dict(random.choice(rows)))
        if rows and random.random() < share:
            rows.pop(random.randrange(len(rows)))
        for row in rows or ():
            row.update({column: random.choice(VALUES) for column in row if random.random() < share})
        if random.random() < share / 10:
            recording.rows[table] = None
    return recording


def damaged_states(seed, count=30):
    random, observed = Random(seed), Observed()
    for number in range(count):
        part, name, read = random.choice(READS)
        before, luck = observed.state, random.random()
        try:
            observed.take(part, damaged(name, random), order=number + random.randint(1, 5), seconds=number, **read)
        except Malformed:
            assert observed.state is before
        if luck < 0.02:
            observed.mirror.stop()
        elif luck < 0.07:
            observed = Observed(observed.state)
        elif luck < 0.15:
            observed.miss(part, **read)
        assert all(
            reading.cpu is None or reading.cpu <= 100 for reading in observed.mirror.snapshot().readings.values()
        )
        yield before, observed.state


def assert_fits_its_table(item):
    """Check the limits of PostgreSQL, which SQLite does not have."""
    stored = mapping.of(item.kind)
    for column, value in zip(stored.columns, next(stored.rows([item])), strict=True):
        field = stored.model._meta.get_field(column)
        if value is None:
            assert field.null, (item, column)
        elif isinstance(field, models.JSONField):
            assert "\\u0000" not in value
            json.dumps(json.loads(value), ensure_ascii=False, allow_nan=False).encode()
        elif isinstance(value, str):
            assert b"\0" not in value.encode()
            assert len(value) <= (field.max_length or len(value)), (item, column)
        elif type(field) in BITS:
            assert isinstance(value, int)
            assert 0 <= value < 2 ** BITS[type(field)], (item, column)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "seed", [*range(10), *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(10, 100))]
)
def test_damaged_tables_give_a_state_that_fits_the_database(seed):
    for before, state in damaged_states(seed):
        for change in diff(before, state):
            if change.after:
                assert_fits_its_table(change.after)
        for kind, field, other in REFERENCES:
            assert all(state.find(other, getattr(item, field)) for item in state.all(kind) if getattr(item, field))


@pytest.mark.django_db
def test_the_ledger_returns_the_state_that_it_was_given():
    books = LedgerWriter(services.add_cluster("c1", "C1", "windows"))
    states = [Observed().take_everything().state, *[state for _before, state in damaged_states(1)][9::10]]
    for state in states:
        books.commit(Observation(NOW, state), now=NOW)
        rows = (stored.items(stored.model.objects.filter(gone=False)) for stored in mapping.mappings())
        assert {item for items in rows for item in items} == set(state.values())

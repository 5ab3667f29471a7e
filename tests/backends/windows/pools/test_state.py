"""What the console makes of the tables about pools. Bad, missing or old data is never healthy."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.windows.reads import OF_POOLS, Part, Read
from clustermgr.backends.windows.recorder.replay import state_after
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.tables import parse_tables
from clusters.domain import codec
from clusters.domain.incidents.conditions.pools import pool_problems
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.layouts import LAYOUTS, layout_name
from clusters.domain.pools.settling import settling
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.disagreeing.distortions import rows_changed
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab

POOLS, DISKS = map(Read, OF_POOLS)
CLUSTER = Read(Part.CLUSTER)


def reading(layout="three-way-mirror", nodes=4):
    reader = LabReader(Lab.sized("2019", nodes=nodes, machines=1, pool=layout))
    reader.read(CLUSTER)
    assert settling(reader.state).is_settled
    return reader


def changed(reply, name, **cells):
    table = reply.tables[name]
    values = [[*(row | cells).values()] for row in table.rows()]
    return replace(reply, tables={**reply.tables, name: replace(table, values=values)})


def test_the_output_of_the_real_module_is_understood():
    reader = reading()
    for read, name in (POOLS, "pools"), (DISKS, "pool-disks"):
        parts = json.loads((Path(__file__).parents[1] / f"rows/{name}.json").read_text())
        reader.mirror.take(replace(reader.reply_to(read), tables=parse_tables(map(json.dumps, parts))))
    state = reader.state
    tiered, mirror = sorted(state.all(PoolVirtualDisk), key=lambda one: one.name)
    assert (layout_name(mirror), mirror.status, mirror.size_mb) == (
        "three-way-mirror",
        ("degraded", "incomplete"),
        2**20,
    )
    assert (tiered.redundancy, tiered.is_detached_on_purpose) == (1, True)
    assert [(job.virtual_disk, job.state, job.bytes_left) for job in state.all(StorageJob)] == [
        (mirror.id, "suspended", 2**33)
    ]
    drives = sorted(state.all(PhysicalDisk), key=lambda one: one.name)
    assert [(one.node, one.is_in_maintenance) for one in drives] == [
        ("1", False),
        ("2", True),
        ("2", True),
        ("", False),
    ]
    assert dict(state.all(StoragePool)[0].faults[0].params) == {"text": "Contoso 4 Slot 3: The disk is lost. Check it."}


def test_a_failed_pool_is_noticed_although_its_group_is_not_listed():
    lab = Lab.sized("2025", nodes=4, machines=1, pool="three-way-mirror")
    listed = LabReader(lab)
    listed.read(CLUSTER)
    (expected,) = listed.state.all(StoragePool)
    disagree(lab, "pool-groups")
    reader = LabReader(lab)
    reader.read(CLUSTER)
    assert reader.state.all(StoragePool) == (expected,)

    failure = rows_changed("resources", lambda _node, row: {"State": 4} if row["Type"] == "Storage Pool" else {})
    for node in lab.nodes.values():
        node.distortions = [*node.distortions, failure]
    group = reader.mirror.facts.groups.holder_of(expected.id)
    reader.read(Read(Part.GROUPS, groups=(group.name,)))  # as after a notification
    assert [problem.rule for problem in pool_problems(reader.state)] == ["pool-failed"]
    assert settling(reader.state).why.code == "pool-stopped"


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_layout_is_recognized_also_in_an_anonymised_recording(layout):
    reader, anonymiser = reading(layout, LAYOUTS[layout].min_nodes), Anonymiser([])
    hidden = state_after(
        replace(reply, tables={name: anonymiser.table(table) for name, table in reply.tables.items()})
        for reply in reader.replies
    )
    for state in reader.state, hidden:
        assert {layout_name(one) for one in state.all(PoolVirtualDisk) if one.disk} == {layout}
        assert settling(state).is_settled
        assert all(one.node for one in state.all(PhysicalDisk))
    assert not {one.serial for one in hidden.all(PhysicalDisk)} & {one.serial for one in reader.state.all(PhysicalDisk)}


def test_words_and_names_give_the_same_as_numbers_and_ids():
    reader = reading()
    before = reader.state
    words = {"HealthStatus": "Healthy", "OperationalStatus": "OK", "FaultDomainAwareness": "StorageScaleUnit"}
    reader.mirror.take(changed(changed(reader.reply_to(POOLS), "spaces", **words), "pooled", Id=None))
    assert reader.state is before


def test_a_lost_drive_keeps_its_node_also_after_a_restart_of_the_console():
    reader = reading()
    reader.lab.run("fail drive N2-D1")
    reader.read(POOLS)
    restarted, new = LabReader(reader.lab, reader.state), LabReader(reader.lab)
    for one, node in (reader, "2"), (restarted, "2"), (new, ""):
        one.read(CLUSTER)
        assert [drive.node for drive in one.state.all(PhysicalDisk) if drive.is_lost] == [node]


def test_stored_health_proves_nothing():
    reader = reading()
    restarted = LabReader(reader.lab, reader.state)
    restarted.mirror.take(restarted.reply_to(CLUSTER))
    assert settling(restarted.state).is_unknown


def test_health_from_before_a_node_left_or_returned_proves_nothing():
    reader = reading()
    old = reader.reply_to(POOLS)
    for line in "fail power N2\nrun 5m", "heal power N2\nsettle":
        reader.lab.run(line)
        reader.mirror.take(reader.reply_to(CLUSTER))
        assert settling(reader.state).is_unknown
        reader.mirror.take(old)
        assert settling(reader.state).is_unknown
    reader.lab.advance(1800)
    reader.read(POOLS)
    assert settling(reader.state).is_settled
    assert reader.state.all(StoragePool)[0].drives_unread


def test_health_for_other_states_of_the_nodes_proves_nothing():
    reader = reading()
    planned = reader.mirror.take(changed(reader.reply_to(POOLS), "members", State=2))
    assert settling(reader.state).is_unknown
    assert {plan.read for plan in planned} == {CLUSTER, POOLS}


@pytest.mark.parametrize(
    ("fault", "table"),
    [("empty", "pools"), ("empty", "spaces"), ("failing", "spaces"), ("failing", "repairs"), ("failing", "members")],
)
def test_missing_rows_are_unknown_until_they_return(fault, table):
    reader = reading()
    volumes = reader.state.all(PoolVirtualDisk)
    reader.lab.set(**{fault: [table]})
    reader.read(POOLS)
    assert settling(reader.state).is_unknown
    assert reader.state.all(PoolVirtualDisk) == volumes
    reader.lab.set(**{fault: []})
    reader.read(POOLS)
    assert settling(reader.state).is_settled


def test_storage_spaces_direct_without_a_pool_is_unknown():
    reader = LabReader(Lab.sized(machines=1))
    reply = reader.reply_to(CLUSTER)
    reply.tables["cluster"].values.append(["S2DEnabled", 1, False])
    assert POOLS in {plan.read for plan in reader.mirror.take(reply)}
    reader.read(POOLS)
    assert settling(reader.state).is_unknown


@pytest.mark.parametrize("value", [None, "", "\0\ud800" * 300, -1, 2**70, False, [[]], {}], ids=range(8))
def test_damaged_rows_are_not_healthy_and_can_be_stored(value):
    reader = reading("mirror-accelerated-parity")
    for read, table in (DISKS, "physical"), (POOLS, "tiers"), (POOLS, "pooled"), (POOLS, "pools"), (POOLS, "spaces"):
        reply = reader.reply_to(read)
        reader.mirror.take(changed(reply, table, **dict.fromkeys(reply.tables[table].columns, value)))
    assert settling(reader.state).is_unknown
    assert not any(drive.is_working for drive in reader.state.all(PhysicalDisk))
    assert all(codec.decode(codec.encode(item)) == item for item in reader.state.values())

"""Lists and single objects: their fields, their parts, and finding an object by its name."""

from dataclasses import replace
from urllib.parse import quote

import pytest

from clusters.api.reading.kinds import shown_kinds
from clusters.domain.actions import registry
from clusters.domain.affinity import AffinityRule
from clusters.domain.items import ActiveFault, Disk, GroupSet, Node, Role
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.values.file_shares import FileShare
from tests.support import sample_cluster
from tests.support.api_client import schema
from tests.support.sample_cluster import NOON, machine
from vms.domain.hardware import Checkpoint, NetworkAdapter, VirtualDisk
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine

CHECKPOINTS = (Checkpoint("a", "Before", created_at=NOON), Checkpoint("b", "After", "a", has_memory=None))
EQUIPPED = machine(
    "WEB/1", "ams-hv01", checkpoints=CHECKPOINTS, checkpoint="b", ip_addresses=("192.0.2.7",), tags=("web",),
    disks=(VirtualDisk("d", "System", "csv-01"),), adapters=(NetworkAdapter("n", "LAN"),),
)  # fmt: skip
RARE = (
    AffinityRule("dc", "dc", members=("dc-01", "dc-02")),
    GroupSet("first", "First", ("dc-01",)),
    StoragePool("pool", "Pool", owner="ams-hv01"),
    PoolVirtualDisk("v", "Volume", "pool", "csv-01"),
    PhysicalDisk("d", "Drive", "pool", "ams-hv01"),
    StorageJob("j", "Repair", "pool", "v"),
    UnclusteredDisk("spare", "Spare", unreachable_from=("ams-hv02",)),
    ActiveFault("power:ams-hv01", "Power", "power", "ams-hv01", since=NOON),
    StoredFile("/srv/a.iso", "a.iso", FileType.ISO, "csv-01"),
    UnclusteredMachine("u", "U", "/srv/u.xml", VirtualMachine("u", "U", ""), "ams-hv01"),
    Role("files", "Files", shares=(FileShare("Home", "csv-01", "/home"),)),
)


def part(found, *names):
    return tuple(found[name] for name in names)


@pytest.mark.thorough
def test_every_kind_has_a_list_and_single_objects_that_fit_the_schema(reader, cluster):
    sample_cluster.store(cluster, instead=(*EQUIPPED, *RARE))
    schema()
    assert {kind for action in registry.ACTIONS.values() for kind in action.kinds} <= {*shown_kinds(), "cluster"}
    for kind in shown_kinds().values():
        listed = reader.get(f"clusters/ams/{kind.endpoint}").json()
        last = listed["items"][-1]
        one = reader.get(f"clusters/ams/{kind.endpoint}/{quote(last['id'], safe='')}").json()
        assert one == last | {name: listed[name] for name in ("position", "observed_at", "stale")}


def test_a_machine_has_the_state_of_its_role_and_the_names_of_its_nodes(reader):
    found = reader.get("clusters/ams/machines/exch-02").json()
    assert part(found, "state", "status", "power", "progress") == ("online", "live-migrating", "running", 81)
    assert part(found, "owner", "owner_name", "target_name") == ("ams-hv03", "AMS-HV03", "AMS-HV06")
    assert part(found, "memory_mb", "started_at") == (16384, "2026-10-12T12:00:00Z")


def test_a_resource_is_on_the_node_of_its_role(reader):
    found = reader.get("clusters/ams/resources/exch-02-vm").json()
    assert part(found, "role_name", "owner_name") == ("EXCH-02", "AMS-HV03")
    assert found["depends_on_names"] == ["Virtual Machine Configuration EXCH-02"]


def test_a_message_has_ids_for_programs_and_names_for_people(reader):
    english, dutch = (
        reader.get("clusters/ams/roles/app-prod-04", {"Accept-Language": language}).json()["information"]
        for language in ("en", "nl")
    )
    assert (english["code"], english["params"]["node"]) == ("migration-limit", "ams-hv03")
    assert "AMS-HV03" in english["detail"]
    assert dutch["detail"] != english["detail"]


def test_unknown_values_are_null(reader, cluster):
    unread = VirtualMachine("x", "X", "x", memory_mb=None, cpus=None, is_hardware_known=False)
    sample_cluster.store(cluster, instead=(Node("n", "N"), Disk("d", "D"), unread))
    assert part(reader.get("clusters/ams/nodes/n").json(), "cpus", "memory_mb", "memory_used_mb") == (None,) * 3
    assert part(reader.get("clusters/ams/disks/d").json(), "capacity_mb", "used_mb", "owner") == (None,) * 3
    found = reader.get("clusters/ams/machines/x").json()
    assert part(found, "memory_mb", "cpus", "disks", "checkpoint_count", "state") == (*[None] * 4, "unknown")
    assert reader.get("clusters/ams/machines/x/checkpoints").json()["code"] == "machine-not-read"


@pytest.mark.parametrize("name", ["Cluster Group", " cluster group ", "CORE"])
def test_an_object_is_found_by_its_name_in_any_case(reader, name):
    assert reader.get(f"clusters/ams/roles/{quote(name)}").json()["id"] == "core"


def test_a_name_must_exist_and_be_unique_but_an_id_always_works(reader, cluster):
    sample_cluster.store(cluster, instead=(Role("1", "Twin"), Role("2", "TWIN"), Role("3", "core")))
    twins, missing = reader.get("clusters/ams/roles/twin"), reader.get("clusters/ams/nodes/twin")
    assert (twins.status_code, twins.json()["params"]["ids"]) == (409, "1, 2")
    assert (missing.status_code, missing.json()["code"]) == (404, "object-not-found")
    assert reader.get("clusters/ams/roles/core").json()["name"] == "Cluster Group"


def test_nothing_is_skipped_when_the_last_object_of_a_part_is_removed(reader, cluster):
    first = reader.get("clusters/ams/nodes", limit=2).json()
    sample_cluster.store(cluster, without=(first["next"],))
    rest = reader.get("clusters/ams/nodes", limit=4, after=first["next"]).json()
    assert tuple(node["id"] for node in first["items"] + rest["items"]) == sample_cluster.NODES
    assert rest["next"] is None


def test_the_checkpoints_of_a_machine_with_a_slash_in_its_id(reader, cluster):
    sample_cluster.store(cluster, instead=tuple(EQUIPPED))
    first = reader.get("clusters/ams/machines/WEB%2F1/checkpoints", limit=1).json()
    [second] = reader.get("clusters/ams/machines/web/1/checkpoints", after=first["next"]).json()["items"]
    assert part(first["items"][0], "name", "current", "created_at") == ("Before", False, "2026-11-22T12:00:00Z")
    assert part(second, "parent_name", "current", "has_memory") == ("Before", True, None)


def test_a_renamed_node_is_renamed_in_its_machines(reader, cluster):
    assert reader.get("clusters/ams/machines/exch-02").json()["owner_name"] == "AMS-HV03"
    node = next(item for item in sample_cluster.items() if item.id == "ams-hv03")
    sample_cluster.store(cluster, instead=(replace(node, name="Third"),))
    assert reader.get("clusters/ams/machines/exch-02").json()["owner_name"] == "Third"

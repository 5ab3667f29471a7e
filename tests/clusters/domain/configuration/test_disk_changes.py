"""Which disks can join and leave the cluster, be replaced, or change their role."""

from dataclasses import replace

import pytest

from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.commands import AddDisk, AssignDisk, RemoveDisk, RepairDisk
from clusters.domain.editing.disk_changes import replacements
from clusters.domain.editing.quorum_settings import witness_disk
from clusters.domain.items import Disk, Resource
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.requests.undo import undo_command
from clusters.domain.states import DiskState, DiskUse
from clusters.domain.unclustered_disks import UnclusteredDisk
from tests.support.small_cluster import FILES, VM, cluster, refusal
from vms.domain.items import UnclusteredMachine

FREE = Disk("free", "Free", capacity_mb=100)
VOLUME = Disk("csv", "CSV", use=DiskUse.SHARED_VOLUME, capacity_mb=100)
WITNESS = Disk("q", "Q", use=DiskUse.WITNESS)
OF_ROLE = Disk("shares", "Shares", use=DiskUse.ROLE, role="fs")
RESOURCES = Resource("shares", "Shares", "fs"), Resource("fs.server", "Server", "fs", depends_on=("shares",))
SPARE = UnclusteredDisk("spare", "Spare", capacity_mb=100)
SMALL = UnclusteredDisk("small", "Small", capacity_mb=99)
CUT = UnclusteredDisk("cut", "Cut", capacity_mb=100, unreachable_from=("N2",))
STATE = cluster(FREE, VOLUME, WITNESS, OF_ROLE, *RESOURCES, SPARE, SMALL, CUT, replace(VM, disk="csv"))


@pytest.mark.parametrize(
    ("action", "disk", "code"),
    [
        ("take-disk-offline", "free", ""), ("take-disk-offline", "csv", ""),
        ("take-disk-offline", "q", "witness-disk-stays"), ("take-disk-offline", "shares", "disk-follows-role"),
        ("bring-disk-online", "free", "already-online"),
        ("remove-disk", "free", ""), ("remove-disk", "csv", "unshare-disk-first"),
        ("remove-disk", "q", "witness-disk-stays"), ("remove-disk", "shares", "disk-belongs-to-role"),
        ("assign-disk", "free", ""), ("assign-disk", "csv", "unshare-disk-first"),
        ("assign-disk", "shares", "resource-is-needed"),
        ("repair-disk", "csv", "disk-has-not-failed"),
    ],
)  # fmt: skip
def test_the_menu_says_why_a_disk_stays_as_it_is(action: str, disk: str, code: str) -> None:
    assert refusal(action, STATE, "disk", disk).code == code


def test_a_disk_with_files_of_machines_is_not_removed() -> None:
    state = cluster(FREE, replace(VM, disk="free"))
    refused = refusal("remove-disk", state, "disk", "free")
    assert (refused.code, dict(refused.params)) == ("disk-has-machines", {"machines": "WEB-01"})


def test_a_disk_with_files_of_a_machine_does_not_become_the_witness() -> None:
    outside = UnclusteredMachine("old", "OLD-01", "old", replace(VM, name="OLD-01", disk="free"), "N1")
    state = cluster(FREE, outside)
    assert witness_disk(cluster(FREE), "free") == NOTHING
    refused = witness_disk(state, "free")
    assert (refused.code, dict(refused.params)) == ("disk-has-machines", {"machines": "OLD-01"})
    # A disk that was a shared volume before can become one again with the machines on it.
    assert refusal("share-disk", state, "disk", "free") == NOTHING


def test_the_dialog_names_the_roles_that_stop() -> None:
    effects = {
        consequence.code: dict(consequence.params)
        for consequence in consequences(ACTIONS["take-disk-offline"], STATE, [Key("disk", "csv")])
    }
    assert effects["disk-roles-stop"] == {"count": "1", "roles": "WEB-01"}
    assert "disk-roles-stop" not in {
        consequence.code for consequence in consequences(ACTIONS["take-disk-offline"], STATE, [Key("disk", "free")])
    }


def test_a_failed_disk_is_replaced_by_one_of_at_least_its_size() -> None:
    failed = replace(VOLUME, state=DiskState.FAILED)
    state = cluster(failed, SPARE, SMALL, CUT)
    assert refusal("repair-disk", state, "disk", "csv") == NOTHING
    assert [disk.id for disk in replacements(state, failed)] == ["spare"]
    context = ActionContext(state)
    codes = {name: admission.refusal(RepairDisk("csv", name), context).code for name in ("spare", "small", "cut", "x")}
    assert codes == {
        "spare": "", "small": "replacement-too-small", "cut": "disk-not-on-all-nodes", "x": "no-such-object",
    }  # fmt: skip
    assert refusal("repair-disk", cluster(failed, SMALL), "disk", "csv").code == "no-replacement"


def test_only_a_disk_that_all_nodes_reach_is_added() -> None:
    context = ActionContext(STATE)
    assert admission.refusal(AddDisk("spare"), context) == NOTHING
    refused = admission.refusal(AddDisk("cut"), context)
    assert (refused.code, dict(refused.params)) == ("disk-not-on-all-nodes", {"nodes": "HV02"})


def test_a_disk_is_assigned_to_roles_that_take_disks() -> None:
    context = ActionContext(STATE)
    codes = {role: admission.refusal(AssignDisk("free", role), context).code for role in ("fs", "web", "x", "")}
    assert codes == {"fs": "", "web": "role-disks-in-settings", "x": "no-such-object", "": "disk-already-there"}
    assert refusal("assign-disk", cluster(FREE, replace(FILES, id="core", type="core")), "disk", "free") == NOTHING


def test_additions_and_removals_undo_each_other() -> None:
    assert undo_command(AddDisk("spare"), STATE) == RemoveDisk("spare")
    assert undo_command(RemoveDisk("free"), STATE) == AddDisk("free")
    assert undo_command(AssignDisk("free", "fs"), STATE) == AssignDisk("free", "")

"""Settings of virtual machines: valid values, and when a running machine gets them."""

from dataclasses import replace
from typing import Any

import pytest

from clusters.domain.items import Disk
from clusters.domain.messages import NOTHING
from clusters.domain.states import DiskUse
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import VM, cluster
from vms.domain.commands import SetMachine
from vms.domain.hardware import Firmware, NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import FileType, HostOffer, Power, StoredFile, VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.new_devices import disk_name_refusal, names_refusal
from vms.domain.setting_specs import READERS
from vms.domain.settings import immediate_values, pending_after, refusal

VOLUME = Disk("vol1", "vol1", use=DiskUse.SHARED_VOLUME, capacity_mb=100_000, used_mb=40_000)
MACHINE = replace(
    VM, disk="vol1", memory_mb=4096, cpus=2, adapters=(NetworkAdapter("n1", "lan"),),
    disks=(VirtualDisk("d1", "System", "vol1", 20_000), VirtualDisk("d2", "Data", "vol1", 1000)),
)  # fmt: skip
OFF = replace(MACHINE, power=Power.OFF)
OFFER = HostOffer("N1", "N1", switches=("lan", "dmz"))
FREE_DISK = StoredFile("old.vhdx", "old.vhdx", FileType.DISK, "vol1", 5000)
DETACHED = StoredFile("C:\\vol1\\web\\Detached.vhdx", "Detached.vhdx", FileType.DISK, "vol1", 5000)
STATE = cluster(MACHINE, VOLUME, OFFER, FREE_DISK, DETACHED, profile="2025", traits=(Trait.SIMULATED,))


def refusal_code(machine: VirtualMachine = MACHINE, **changes: Any) -> str:
    values = tuple(changes.pop("values", {}).items())
    return refusal(STATE.with_changes([(key, machine) for key in STATE if key.kind == "vm"]),
                   SetMachine("web", values, **changes)).code  # fmt: skip


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({"values": {"cpus": "0"}}, "not-a-value"),
        ({"values": {"memory_mb": "much"}}, "not-a-value"),
        ({"values": {"colour": "red"}}, "no-such-property"),
        ({"values": {"firmware": "coreboot"}}, "not-a-value"),
        ({"values": {"boot_order": "DVD, disk"}}, ""),
        ({"values": {"tags": "x" * 51}}, "not-a-value"),
        ({"values": {"name": " "}}, "name-missing"),
        ({"values": {"name": "files"}}, "name-in-use"),
        ({"values": {"name": "WEB-01"}}, ""),
        ({"values": {"memory_max_mb": "2048"}}, "memory-outside-limits"),
        ({"values": {"memory_max_mb": "8192", "memory_min_mb": "5000"}}, "memory-outside-limits"),
        ({"values": {"memory_max_mb": "8192", "memory_min_mb": "1024"}}, ""),
        ({"new_disks": (NewDisk("Logs"),)}, "disk-needs-size"),
        ({"new_disks": (NewDisk("Logs", 60_000),)}, ""),
        ({"new_disks": (NewDisk("Logs", 60_000), NewDisk("More", 1))}, "volume-too-small"),
        ({"new_disks": (NewDisk("DATA", 1000),)}, "disk-name-in-use"),
        ({"new_disks": (NewDisk("Data", 1000),), "detached_disks": ("d2",)}, "disk-name-in-use"),
        ({"new_disks": (NewDisk("Logs", 1), NewDisk("logs", 2))}, "disk-name-in-use"),
        ({"new_disks": (NewDisk("Data", path="old.vhdx"),)}, ""),
        ({"new_disks": (NewDisk("detached", 1),)}, "file-exists"),
        ({"new_disks": (NewDisk("old", 1),)}, ""),  # that file is in another folder
        ({"new_adapters": (NetworkAdapter("n1", "dmz"),)}, "adapter-name-in-use"),
        ({"new_disks": (NewDisk("Old", path="old.vhdx"),)}, ""),
        ({"new_disks": (NewDisk("Old", path="gone.vhdx"),)}, "no-such-file"),
        ({"sizes_mb": (("d2", "999"),)}, "disk-cannot-shrink"),
        ({"sizes_mb": (("d2", "61000"),)}, ""),
        ({"sizes_mb": (("d2", "61001"),)}, "volume-too-small"),
        ({"sizes_mb": (("d9", "2000"),)}, "no-such-disk"),
        ({"detached_disks": ("d1",)}, "machine-runs-from-disk"),
        ({"detached_disks": ("d1",), "machine": OFF}, ""),
        ({"new_adapters": (NetworkAdapter("n2", "dmz"),)}, ""),
        ({"new_adapters": (NetworkAdapter("n2", "moon"),)}, "no-such-switch"),
        ({"switches": (("n1", ""),)}, ""),
        ({"removed_adapters": ("n9",)}, "no-such-adapter"),
        ({"vlans": (("n1", "20"),)}, ""),
        ({"vlans": (("n1", "4095"),)}, "no-such-vlan"),
        ({"vlans": (("n9", "20"),)}, "no-such-adapter"),
        ({"values": {"secure_boot": "windows"}}, ""),
        (
            {"values": {"secure_boot": "windows"}, "machine": replace(OFF, firmware=Firmware.BIOS)},
            "secure-boot-needs-uefi",
        ),
        ({"values": {"stop_action": "hibernate"}}, "not-a-value"),
    ],
)
def test_wrong_settings_are_refused_with_their_cause(changes: dict[str, Any], code: str) -> None:
    assert refusal_code(**changes) == code


def test_tags_differ_in_more_than_letter_case() -> None:
    assert READERS["tags"](" SQL, sql ,production,") == ("SQL", "production")


@pytest.mark.parametrize(
    ("name", "text", "dynamic", "versions"),
    [
        ("memory_mb", "8192", False, {"2008R2", "2012R2"}),
        ("memory_mb", "5000", True, {"2008R2", "2012R2", "2025"}),
        ("memory_max_mb", "9000", True, {"2008R2"}),
        ("memory_max_mb", "6000", True, {"2008R2", "2012R2", "2025"}),
        ("memory_min_mb", "1000", True, {"2008R2"}),
        ("memory_min_mb", "3000", True, {"2008R2", "2012R2", "2025"}),
        ("memory_max_mb", "0", True, {"2008R2", "2012R2", "2025"}),
        ("memory_max_mb", "8192", False, {"2008R2", "2012R2", "2025"}),
        ("cpus", "4", False, {"2008R2", "2012R2", "2025"}),
        ("firmware", "uefi", False, {"2008R2", "2012R2", "2025"}),
        ("notes", "Hello", False, set()),
    ],
)
def test_these_versions_change_a_running_machine_only_at_its_next_start(
    name: str, text: str, dynamic: bool, versions: set[str]
) -> None:
    range_mb = {"memory_min_mb": 2048, "memory_max_mb": 8192} if dynamic else {}
    for version in ("2008R2", "2012R2", "2025"):
        state = cluster(profile=version, traits=(Trait.SIMULATED,))
        assert waits_for_start(state, replace(MACHINE, **range_mb), name, text) is (version in versions)
        assert not waits_for_start(state, replace(OFF, **range_mb), name, text)


def test_libvirt_changes_static_memory_at_the_next_start() -> None:
    assert waits_for_start(cluster(traits=(Trait.MACHINE_FILES,)), MACHINE, "memory_mb", "8192")


@pytest.mark.parametrize("trait", [Trait.SIMULATED, Trait.WINDOWS, Trait.MACHINE_FILES])
def test_a_saved_machine_keeps_its_memory_until_the_next_start(trait: Trait) -> None:
    saved = replace(MACHINE, power=Power.SAVED)
    assert waits_for_start(cluster(profile="2025", traits=(trait,)), saved, "memory_mb", "2048")


@pytest.mark.parametrize(("trait", "waits"), [(Trait.WINDOWS, True), (Trait.MACHINE_FILES, False)])
def test_the_memory_limits_of_a_saved_machine_wait_only_on_windows(trait: Trait, waits: bool) -> None:
    saved = replace(MACHINE, power=Power.SAVED)
    assert waits_for_start(cluster(profile="2025", traits=(trait,)), saved, "memory_max_mb", "16384") is waits


def test_a_stored_value_is_replaced_and_can_be_cancelled() -> None:
    stored = pending_after(STATE, MACHINE, (("cpus", "8"), ("notes", "Hello")))
    assert stored == (("cpus", "8"),)
    waiting = replace(MACHINE, pending=stored)
    assert pending_after(STATE, waiting, (("cpus", "4"),)) == (("cpus", "4"),)
    assert pending_after(STATE, waiting, (("cpus", "2"),)) == ()


@pytest.mark.parametrize(("name", "text"), [("memory_mb", "5120"), ("memory_mb", "4096"), ("cpus", "3"), ("cpus", "2")])
def test_a_value_that_is_applied_immediately_replaces_a_stored_one(name, text):
    stored = {"memory_mb": "8192", "cpus": "8"}
    left = pending_after(STATE, replace(OFF, pending=tuple(stored.items())), ((name, text),))
    assert dict(left) == {other: value for other, value in stored.items() if other != name}


def test_a_machine_that_is_off_gets_its_stored_limits_with_new_memory():
    waiting = replace(OFF, memory_min_mb=1024, memory_max_mb=4096, pending=(("memory_max_mb", "8192"),))
    assert refusal_code(waiting, values={"memory_mb": "6144"}) == ""
    assert immediate_values(STATE, waiting, (("memory_mb", "6144"),)) == {"memory_mb": 6144, "memory_max_mb": 8192}


def test_a_limit_that_waits_is_compared_with_the_memory_of_the_next_start():
    waiting = replace(MACHINE, memory_min_mb=1024, memory_max_mb=16384, pending=(("memory_mb", "8192"),))
    assert refusal_code(waiting, values={"memory_min_mb": "6144"}) == ""
    assert refusal_code(waiting, values={"memory_max_mb": "6144"}) == "memory-outside-limits"


@pytest.mark.parametrize("changes", [{"values": (("dvd", ""),)}, {"switches": (("n1", "dmz"),)}])
def test_libvirt_refuses_to_change_the_devices_of_a_saved_machine(changes):
    for power, code in ((Power.SAVED, "devices-of-saved-machine"), (Power.OFF, "")):
        state = cluster(replace(MACHINE, power=power), traits=(Trait.MACHINE_FILES,))
        assert refusal(state, SetMachine("web", **changes)).code == code
        assert not refusal(state, SetMachine("web", (("cpus", "4"),)))


def test_undo_returns_to_a_stored_value():
    before = cluster(replace(MACHINE, pending=(("cpus", "4"),)))
    assert SetMachine("web", (("cpus", "8"),)).undo(before) == SetMachine("web", (("cpus", "4"),))


def test_a_command_for_another_subject_is_not_checked() -> None:
    assert refusal(STATE, SetMachine("gone", (("cpus", "0"),))) == NOTHING


@pytest.mark.parametrize(
    ("stored", "volume", "code"),
    [
        (StoredFile("/vol1/other/Logs.qcow2", "Logs.qcow2", FileType.DISK, "vol1"), "", "file-exists"),
        (StoredFile("/vol1/other/Logs.iso", "Logs.iso", FileType.ISO, "vol1"), "", ""),
        (StoredFile("/vol2/other/Logs.qcow2", "Logs.qcow2", FileType.DISK, "vol2"), "", ""),
        (StoredFile("/vol2/other/Logs.qcow2", "Logs.qcow2", FileType.DISK, "vol2"), "vol2", "file-exists"),
    ],
)
def test_only_a_disk_in_the_same_folder_and_volume_takes_the_name_of_a_new_one(stored, volume, code):
    machine = replace(MACHINE, disks=(VirtualDisk("d1", "System", "vol1", 1, path="/vol1/other/System.qcow2"),))
    assert disk_name_refusal(cluster(machine, stored), machine, NewDisk("logs", 1, volume)).code == code


def test_two_existing_files_with_one_name_can_be_attached():
    disks = (NewDisk("Logs", path="/vol1/a/Logs.qcow2"), NewDisk("Logs", path="/vol1/b/Logs.qcow2"))
    assert names_refusal(STATE, MACHINE, SetMachine("web", new_disks=disks)) == NOTHING

from dataclasses import replace
from functools import partial

from clusters.domain.items import Disk, Node, Role
from clusters.domain.states import NodeState
from tests.backends.windows.acting.case import Case
from tests.backends.windows.acting.lab_with_files import (
    DB_DISK,
    DISK,
    FOLDER,
    SECOND_VOLUME,
    TEMPLATE,
    all_files,
    lab_with,
    offered,
)
from vms.domain.commands import CloneMachine
from vms.domain.hardware import Firmware, NetworkAdapter, SecureBoot
from vms.domain.items import FileType, OfflineAction, Power, VirtualMachine

SECOND_DISK = f"{FOLDER}\\shop-2.vhdx"
DATA = [("db1", f"{SECOND_VOLUME}\\db1\\data.vhdx")]
ADAPTERS = (NetworkAdapter("a", "LAN", "00155D000001"), NetworkAdapter("b", "DMZ", "00155D000002", 20))
SETTINGS = {
    "cpus": 4, "memory_min_mb": 512, "memory_max_mb": 4096, "secure_boot": SecureBoot.UEFI_AUTHORITY, "has_tpm": True,
    "processor_compatibility": True, "guest_shutdown": False, "offline_action": OfflineAction.TURN_OFF,
}  # fmt: skip


def lab_with_original(*files, version="2025", data_disks=(), parent="", used_mb=1500, **settings):
    """The original is db1, on N1. Its first disk is copied in two pieces."""
    lab = lab_with(*files, version=version, data_disks=data_disks)
    machine = lab.engine.facts.find(VirtualMachine, "db1")
    first, *others = machine.disks
    lab.engine.put(replace(machine, disks=(replace(first, used_mb=used_mb), *others), **settings))
    lab.view.parents |= {DB_DISK: parent} if parent else {}
    lab.publish()
    return lab


def cloning(console, original="db1", machine="shop", node="N2", **fields):
    places = console.id(Disk, "CSV1"), node and console.id(Node, node)
    return CloneMachine(console.id(Role, original), machine, *places, **fields)


def files_of_clone(facts):
    return {path for path in all_files(facts) if path.startswith(FOLDER)}


def clone_case(name, wanted, lab=lab_with_original, **fields):
    def is_cloned(facts):
        clone = facts.find(VirtualMachine, "shop")
        return (
            clone and clone.power is power and wanted(clone) and files_of_clone(facts) == {d.path for d in clone.disks}
        )

    def is_shown(console):
        clone = console.find(VirtualMachine, "shop")
        # The key of a new TPM is only on its node, so the clone cannot fail over if that node loses power.
        is_stranded = clone.has_tpm and console.state.find(Node, clone.owner).state is NodeState.DOWN
        return (clone.power is power or is_stranded) and not offered(console, FileType.INCOMPLETE)

    power = Power.RUNNING if fields.get("start") else Power.OFF
    return Case(name, partial(cloning, **fields), is_cloned, is_shown, lab)


def has_everything(clone):
    return (
        {name: getattr(clone, name) for name in SETTINGS} == SETTINGS
        and [(disk.path, disk.used_mb) for disk in clone.disks] == [(DISK, 1500), (SECOND_DISK, 512)]
        and [(adapter.switch, adapter.vlan) for adapter in clone.adapters] == [("LAN", 0), ("DMZ", 20)]
        and len({adapter.mac for adapter in (*ADAPTERS, *clone.adapters) if adapter.mac}) == 4
    )


CASES = [
    clone_case(
        "clone a machine",
        lambda vm: (vm.disks[0].used_mb, vm.adapters[0].switch, vm.secure_boot) == (1500, "", SecureBoot.OFF),
        node="",
    ),
    clone_case(
        "clone a machine with all devices",
        has_everything,
        partial(lab_with_original, data_disks=DATA, parent=TEMPLATE, adapters=ADAPTERS, **SETTINGS),
        connect=True,
        start=True,
    ),
    clone_case(
        "clone a machine of generation 1",
        lambda vm: (vm.firmware, vm.adapters) == (Firmware.BIOS, ()),
        partial(lab_with_original, version="2012R2", firmware=Firmware.BIOS, adapters=(), used_mb=4),
    ),
]

"""What a clone gets from its original, and where it is created."""

from dataclasses import replace

from clusters.domain.items import Disk, Role, key_of
from clusters.domain.state import State
from clusters.domain.states import RoleType
from vms.domain import sizing
from vms.domain.commands import CloneMachine, CreateMachine
from vms.domain.hardware import CLOUD_INIT_MEDIUM, NetworkAdapter, VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.setting_specs import SPECS

INHERITED = ("guest_os", *(spec.name for spec in SPECS if spec.inherited))


def original_of(state: State, command: CloneMachine) -> VirtualMachine:
    """Return the machine to copy. It exists if the command is not refused."""
    original = state.find(VirtualMachine, command.role)
    assert original is not None
    return original


def offers_new_identity(state: State, role: str) -> bool:
    """Return whether the guest reads cloud-init data from a medium that the console can replace in a clone."""
    original = state.find(VirtualMachine, role)
    return original is not None and any(path.endswith(f"/{CLOUD_INIT_MEDIUM}") for path in original.files)


def copied_mb(disk: VirtualDisk) -> int:
    """Return the size of the disk's file, or else the most that it can be."""
    return disk.size_mb if disk.used_mb is None else disk.used_mb


def needed_mb(original: VirtualMachine) -> int:
    """Return the space that one clone needs. With checkpoints, the size of a file is only a part of its disk."""
    if original.checkpoints:
        return sum(max(disk.size_mb, copied_mb(disk)) for disk in original.disks)
    return sum(map(copied_mb, original.disks))


def volume_for(state: State, command: CloneMachine) -> Disk | None:
    """Return the volume for all files of the clone: the requested one, or the one with most free space."""
    return state.find(Disk, command.volume) if command.volume else next(iter(sizing.shared_volumes(state)), None)


def clone_of(original: VirtualMachine, command: CloneMachine) -> VirtualMachine:
    """Return the clone without what the cluster gives it: disks, id, MAC addresses and owner."""
    name = command.machine
    adapters = tuple(
        NetworkAdapter(old.id, old.switch if command.connect else "", "", old.vlan, old.port, old.vlan_mode)
        for old in original.adapters
    )
    clone = VirtualMachine(name, name, name, memory_mb=original.startup_mb or original.memory_mb, adapters=adapters)
    return replace(clone, **{setting: getattr(original, setting) for setting in INHERITED})


def as_creation(state: State, command: CloneMachine) -> CreateMachine:
    """Return the command for a new machine like the clone, without disks, for the steps that both have in common."""
    clone = clone_of(original_of(state, command), command)
    return CreateMachine(
        command.machine,
        clone.known_memory_mb,
        clone.cpus or 1,
        volume=command.volume,
        switch=next((adapter.switch for adapter in clone.adapters), ""),
        node=command.node,
        offline_action=clone.offline_action,
        start=command.start,
        memory_min_mb=clone.memory_min_mb,
        memory_max_mb=clone.memory_max_mb,
        firmware=clone.firmware,
    )


def role_of(clone: VirtualMachine) -> Role:
    """Return the role of the clone, as far as placement needs it."""
    return Role(clone.id, clone.name, RoleType.VIRTUAL_MACHINE, memory_mb=clone.memory_mb)


def fit(state: State, command: CloneMachine) -> sizing.Fit:
    """Return where the clone could run now."""
    clone = clone_of(original_of(state, command), command)
    return sizing.fit(state.with_changes([(key_of(clone), clone)]), role_of(clone), command.node, with_failures=False)

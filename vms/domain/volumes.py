"""Which volumes contain the files of virtual machines, and how much space those take there."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace

from clusters.domain.items import Disk, Item, Role
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.hardware import VirtualDisk
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine


def volumes_of_role(state: State, role: str) -> list[str]:
    """Return the volumes that contain a disk of the role's machine, beginning with that of its first disk."""
    machine = state.find(VirtualMachine, role)
    return list(volumes_in_order(machine)) if machine else []


def volumes_in_order(machine: VirtualMachine) -> tuple[str, ...]:
    return tuple(sorted(volumes_of(machine), key=lambda volume: (volume != machine.disk, volume)))


def volumes_of(machine: VirtualMachine) -> set[str]:
    """Return the ids of the volumes that contain a disk of the machine."""
    volumes = {disk.volume for disk in machine.disks}
    volumes.add(machine.disk)
    volumes.discard("")
    return volumes


def cluster_disks(state: State, machine: VirtualMachine) -> list[Disk]:
    """Return those of `volumes_of` that the cluster has, beginning with that of the machine's first disk."""
    found = (disk for volume in volumes_of(machine) if (disk := state.find(Disk, volume)))
    return sorted(found, key=lambda disk: (disk.id != machine.disk, disk.name))


def working_volumes(state: State, machine: VirtualMachine) -> set[str]:
    """Return the volumes with the machine's disks, their parents, and its other files apart from the DVD."""
    volumes = volumes_of(machine)
    if machine.files or machine.parent_disks:
        volumes.update(_places(state, (*machine.files, *machine.parent_disks)))
    return volumes


def used_volumes(state: State, machine: VirtualMachine) -> set[str]:
    """Return the volumes with any file of the machine. A DVD counts."""
    return working_volumes(state, machine).union(_places(state, (machine.dvd,)))


def needed_volumes(state: State, role: str) -> Collection[str]:
    """Return the volumes without which the role's machine cannot run. On libvirt, `unmet_needs` covers the DVD."""
    machine = state.find(VirtualMachine, role)
    if machine is None:
        return ()
    media = () if Trait.MACHINE_FILES in state.cluster.traits else (machine.dvd,)
    return working_volumes(state, machine).union(_places(state, media))


def machines_on(state: State, volume: str) -> tuple[VirtualMachine, ...]:
    """Return the machines with disks on a volume, by name."""
    machines = (machine for machine in state.all(VirtualMachine) if volume in volumes_of(machine))
    return tuple(sorted(machines, key=lambda machine: machine.name))


def outside_machines_on(state: State, volume: str) -> list[UnclusteredMachine]:
    """Return the machines outside the cluster that are known to have a file on a volume, by name."""
    found = (
        outside
        for outside in state.all(UnclusteredMachine)
        if has_files_on(state, outside.machine, volume) or volume in _places(state, (outside.config,))
    )
    return sorted(found, key=lambda outside: outside.name)


def holds_machines(state: State, volume: str) -> bool:
    """Return whether a machine has a disk on the volume. Those of a machine may be unknown while it is offline."""
    machines = (*state.all(VirtualMachine), *(outside.machine for outside in state.all(UnclusteredMachine)))
    return any(not machine.is_hardware_known or volume in volumes_of(machine) for machine in machines)


def users_of(state: State, volume: str) -> tuple[Item, ...]:
    """Return the roles, and the machines outside the cluster, that may have any file on a volume."""
    machines = sorted(state.all(VirtualMachine), key=lambda machine: machine.name)
    roles = (state.find(Role, machine.role) for machine in machines if may_have_files_on(state, machine, volume))
    outside = (other for other in state.all(UnclusteredMachine) if may_have_files_on(state, other.machine, volume))
    return (*(role for role in roles if role), *outside)


def unread_machines(state: State) -> list[VirtualMachine]:
    """Return the machines whose disks are unknown, by name. Each of them may have files on every volume."""
    unread = (machine for machine in state.all(VirtualMachine) if not machine.is_hardware_known)
    return sorted(unread, key=lambda machine: machine.name)


def unread_running_machines(state: State) -> list[VirtualMachine]:
    """Return the running machines whose disks are unknown, also those outside the cluster."""
    outside = (other.machine for other in state.all(UnclusteredMachine) if not other.machine.is_hardware_known)
    return [machine for machine in (*unread_machines(state), *outside) if machine.power not in (Power.OFF, Power.SAVED)]


def has_files_on(state: State, machine: VirtualMachine, volume: str) -> bool:
    """Return whether the machine is known to have a file on the volume. A DVD counts."""
    return volume in used_volumes(state, machine)


def has_other_files_on(state: State, machine: VirtualMachine, volume: str) -> bool:
    """Return whether the volume has a file of the machine that does not move with its disks."""
    return volume in _places(state, (machine.dvd, *machine.parent_disks, *machine.files))


def may_have_files_on(state: State, machine: VirtualMachine, volume: str) -> bool:
    """Return whether the machine has a file on the volume, or its files are unknown. A DVD counts."""
    return not machine.is_hardware_known or has_files_on(state, machine, volume)


def may_own_files_on(state: State, machine: VirtualMachine, volume: str) -> bool:
    """Return the same without the DVD, which is not deleted with the machine."""
    return not machine.is_hardware_known or volume in volumes_of(machine) or volume in _places(state, machine.files)


def _places(state: State, paths: Collection[str | None]) -> Iterator[str]:
    """Return the volumes that contain these files. Windows ignores the case of letters."""
    for path in filter(None, paths):
        for disk in state.all(Disk):
            folder = disk.path.casefold().rstrip("/\\")
            if folder and path.casefold().startswith((f"{folder}/", f"{folder}\\")):
                yield disk.id


@dataclass(frozen=True, slots=True)
class MachineUse:
    """None is unknown. With `is_least`, the machine also has files here whose sizes the cluster does not report."""

    machine: VirtualMachine
    disks: tuple[VirtualDisk, ...]
    used_mb: int | None
    growth_mb: int | None
    is_least: bool = False
    is_role: bool = True


@dataclass(frozen=True, slots=True)
class VolumeUse:
    """The largest machine comes first. `unread` is the number of other machines whose disks may be here."""

    machines: tuple[MachineUse, ...]
    unread: int
    other_mb: int | None

    @property
    def used_mb(self) -> int:
        return sum(use.used_mb or 0 for use in self.machines)

    @property
    def growth_mb(self) -> int:
        return sum(use.growth_mb or 0 for use in self.machines)

    @property
    def unknown(self) -> list[VirtualMachine]:
        return [use.machine for use in self.machines if use.used_mb is None]

    @property
    def unknown_roles(self) -> list[str]:
        return [use.machine.role for use in self.machines if use.used_mb is None and use.is_role]

    @property
    def is_complete(self) -> bool:
        return not (self.unread or self.unknown or any(use.is_least for use in self.machines))


def volume_use(state: State, volume: Disk) -> VolumeUse:
    """A file that several machines share counts for the first of them."""
    counted: set[str] = set()
    uses, unread = [], 0
    for machine in sorted(state.all(VirtualMachine), key=lambda machine: machine.name):
        if volume.id in working_volumes(state, machine):
            uses.append(_use_of(state, machine, volume.id, counted))
        elif not machine.is_hardware_known:
            unread += 1
    here = {outside.id for outside in outside_machines_on(state, volume.id)}
    for outside in sorted(state.all(UnclusteredMachine), key=lambda outside: outside.name):
        if outside.id in here:
            uses.append(replace(_use_of(state, outside.machine, volume.id, counted), is_role=False))
        elif not outside.machine.is_hardware_known:
            unread += 1
    uses.sort(key=lambda use: (use.used_mb is None, -(use.used_mb or 0)))
    is_known = not unread and all(use.used_mb is not None for use in uses)
    rest = volume.space.used_mb - sum(use.used_mb or 0 for use in uses) if volume.space and is_known else 0
    return VolumeUse(tuple(uses), unread, rest if rest > 0 else None)


def _use_of(state: State, machine: VirtualMachine, volume: str, counted: set[str]) -> MachineUse:
    here = tuple(disk for disk in machine.disks if (disk.volume or machine.disk) == volume and not disk.source)
    if not machine.disks or any(disk.used_mb is None for disk in here):
        return MachineUse(machine, here, None, None)
    is_windows = Trait.WINDOWS in state.cluster.traits
    paths = {disk.id: disk.path.casefold() if is_windows else disk.path for disk in here}
    own = [disk for disk in here if paths[disk.id] not in counted]
    counted.update(filter(None, paths.values()))
    used_mb = sum(disk.used_mb or 0 for disk in own)
    if is_windows and (machine.checkpoints or machine.parent_disks):  # only the newest file of a chain is reported
        return MachineUse(machine, here, used_mb, None, is_least=True)
    if not all(disk.size_mb for disk in own):
        return MachineUse(machine, here, used_mb, None)
    return MachineUse(machine, here, used_mb, sum(max(0, disk.size_mb - (disk.used_mb or 0)) for disk in own))

"""What fills a volume: the disks of each machine on it, and the rest."""

from dataclasses import dataclass

from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.volumes import working_volumes


@dataclass(frozen=True, slots=True)
class MachineUse:
    """None is unknown. With `is_least`, the machine also has files here whose sizes the cluster does not report."""

    machine: VirtualMachine
    disks: tuple[VirtualDisk, ...]
    used_mb: int | None
    growth_mb: int | None
    is_least: bool = False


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

"""The files of virtual machines on the volumes of a simulated cluster, and the space that they use."""

from functools import lru_cache

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.state import State
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.windows import windows_paths
from vms.domain.windows.simulated_details import disk_path, volume_folder


@lru_cache(maxsize=1000)
def one_disk(volume: str, size_mb: int, used_mb: int = 0) -> tuple[VirtualDisk, ...]:
    """Return the disks of a machine with a single one. Thousands of machines share these values."""
    return (VirtualDisk("disk-1", "System", volume, size_mb, used_mb),)


@lru_cache(maxsize=100)
def one_adapter(switch: str, vlan: int = 0) -> tuple[NetworkAdapter, ...]:
    """Return the adapters of a machine with a single one."""
    return (NetworkAdapter("adapter-1", switch, vlan=vlan),)


def path_of(engine: Engine, machine: str, disk: VirtualDisk) -> str:
    """Return the path of a disk's file: its own, or the usual one in the folder of the machine."""
    return disk_path(engine.facts, machine, disk)


def folder(engine: Engine, volume: str) -> str:
    """Return the folder in which a volume is mounted."""
    return volume_folder(engine.facts, volume)


def named_path(state: State, text: str) -> str:
    """Return the path of the file that a scenario names, in any letter case. Another text is a path itself."""
    return next((file.id for file in state.all(StoredFile) if text and file.name.lower() == text.lower()), text)


def other_user(engine: Engine, machine: str, disk: VirtualDisk) -> VirtualMachine | None:
    """Return another machine that has the file of this machine's disk, also one outside the cluster."""
    facts = engine.facts
    path = windows_paths.compared(path_of(engine, machine, disk))
    for other in (*facts.all(VirtualMachine), *(outside.machine for outside in facts.all(UnclusteredMachine))):
        # Two files in the folders of their machines are never the same.
        paths = (path_of(engine, other.id, its) for its in other.disks if its.path or disk.path)
        if other.id != machine and path in map(windows_paths.compared, paths):
            return other
    return None


def take_space(engine: Engine, volume: str, size_mb: int) -> None:
    """Use space on a volume; a negative size releases it."""
    disk = engine.facts.find(Disk, volume)
    if disk is not None and size_mb:
        used_mb = (disk.used_mb or 0) + size_mb
        engine.change(disk, used_mb=min(max(used_mb, 0), disk.capacity_mb or used_mb))


def keep_file(engine: Engine, machine: str, disk: VirtualDisk) -> None:
    """Offer the file of a disk that no machine uses any more."""
    path = path_of(engine, machine, disk)
    engine.put(StoredFile(path, path.rpartition("\\")[2], FileType.DISK, disk.volume, disk.size_mb))


def forget_file(engine: Engine, path: str) -> None:
    """Offer a file no longer, because a machine uses it or it was deleted."""
    if engine.facts.find(StoredFile, path):
        engine.remove(Key(StoredFile.kind, path))


def space_of(machine: VirtualMachine) -> dict[str, int]:
    """Return the space that a machine uses on each volume, with its checkpoints."""
    used = {machine.disk: sum(checkpoint.size_mb or 0 for checkpoint in machine.checkpoints)}
    for disk in machine.disks:
        volume = disk.volume or machine.disk
        used[volume] = used.get(volume, 0) + (disk.used_mb or 0)
    return used

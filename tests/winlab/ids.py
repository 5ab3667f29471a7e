"""The ids and paths that Windows has for the items of the simulator. They stay the same for an item's whole life.

All are GUIDs in small letters without braces, unless said otherwise; the tables spell them as Windows does.
"""

from functools import lru_cache
from hashlib import blake2s
from uuid import UUID

from clusters.domain.items import Disk
from clusters.domain.state import State
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine

# Groups and resources that the simulator has no items for. Names of roles cannot contain this character.
CORE_GROUP, AVAILABLE_STORAGE = "\0core", "\0available"
CLUSTER_NAME, CLUSTER_ADDRESS, WITNESS = "\0name", "\0address", "\0witness"
DRIVE_LETTERS = "EFGHIJKLMNOPQRSTUVWXYZ"


@lru_cache(maxsize=100_000)
def guid(*parts: str) -> str:
    digest = blake2s("\n".join(parts).encode(errors="surrogatepass"), digest_size=16).digest()
    return str(UUID(bytes=digest, version=4))


def group_id(role: str) -> str:
    return guid("group", role)


def volume_group(disk: str) -> str:
    """Return what stands for the hidden group of a shared volume, where others have the id of their role."""
    return f"\0volume {disk}"


def resource_id(resource: str) -> str:
    """Also for disks and shared volumes, which are resources in Windows."""
    return guid("resource", resource)


def network_id(network: str) -> str:
    return guid("network", network)


def available_disk_id(disk: str) -> str:
    return guid("available", disk)


def machine_id(machine: VirtualMachine) -> str:
    return machine.uuid or guid("machine", machine.id)


def checkpoint_id(machine: VirtualMachine, checkpoint: str) -> str:
    return guid("checkpoint", machine.id, checkpoint)


def device_id(machine: VirtualMachine, device: str) -> str:
    """Return the whole id of an adapter: `Microsoft:<machine>\\<device>`."""
    return f"Microsoft:{machine_id(machine).upper()}\\{guid('device', machine.id, device).upper()}"


def drive_id(machine: VirtualMachine, disk: str = "") -> str:
    """Return the whole id of the drive of a disk; without a disk, that of the DVD drive."""
    return f"{device_id(machine, f'drive {disk}')}\\0\\0\\D"


def folder_of(state: State, volume: str) -> str:
    """Return where a disk of the cluster is mounted. One without a path has a drive letter, while there are any."""
    disk = state.find(Disk, volume)
    if disk and (disk.path or 0 < disk.number <= len(DRIVE_LETTERS)):
        return disk.path or f"{DRIVE_LETTERS[disk.number - 1]}:"
    return f"\\\\?\\Volume{{{guid('volume', volume)}}}"


def disk_path(state: State, machine: VirtualMachine, disk: VirtualDisk) -> str:
    return disk.path or f"{folder_of(state, disk.volume or machine.disk)}\\{machine.id}\\{disk.name}.vhdx"


def plain(text: str) -> str:
    """Return a GUID in the form of this module."""
    return text.strip("{}").lower()

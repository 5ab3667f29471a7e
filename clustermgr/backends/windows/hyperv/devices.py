"""The disks, network adapters and checkpoints of a machine."""

import re
from ipaddress import ip_address

from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.records import MB, Record
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import Checkpoint, CheckpointType, DiskType, NetworkAdapter, VirtualDisk, VlanMode
from vms.domain.items import VirtualMachine
from vms.domain.vlans import MAX_VLAN

ACCESS_VLAN = 1
VLAN_MODES = {2: VlanMode.TRUNK, 3: VlanMode.PRIVATE}
SNAPSHOT_TYPES = {
    0: CheckpointType.STANDARD,
    1: CheckpointType.RECOVERY,
    **dict.fromkeys((6, 7, 8), CheckpointType.REPLICA),
}
DISK_TYPES = {2: DiskType.FIXED, 3: DiskType.DYNAMIC, 4: DiskType.DIFFERENCING}
MAX_ADDRESSES = 32
WITH_MEMORY = 16 * MB  # the files of a checkpoint without memory are smaller
MAC = re.compile(r"[0-9a-f]{12}")
# While a machine has checkpoints, it writes to a file with the id of one in its name.
FILE_ENDING = re.compile(r"(_[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\.avhdx?|\.a?vhd[xs]?)$", re.IGNORECASE)


def disks_of(
    drives: list[Record], files: list[Record], machine: VirtualMachine, folders: Folders
) -> tuple[VirtualDisk, ...]:
    """Return the disks in the order of their controllers. Sizes stay as they were seen until the files are read."""
    sizes = {row.lookup("Path"): row for row in files}
    seen = {(disk.id, disk.name): disk for disk in machine.disks}
    disks = {}
    for row in sorted(drives, key=_place):
        path = row.text("Path", MAX_PATH)
        kind, controller, location = _place(row)
        place = f"{'SCSI' if kind else 'IDE'} {controller}:{location}"
        identity = row.text("Id") or place
        name = FILE_ENDING.sub("", path.rpartition("\\")[2]) or place
        disk = seen.get((identity, name)) or VirtualDisk(identity, name)
        disk_type = disk.type if disk.path == path else DiskType.UNKNOWN  # a checkpoint changes both
        disk = updated(disk, volume=folders.split(path)[0], path=path, type=disk_type)
        if path and (file := sizes.get(row.lookup("Path"))):
            size_mb = file.megabytes("Size", MAX_DISK_MB)
            used_mb = file.megabytes("FileSize", MAX_DISK_MB)
            disk_type = DISK_TYPES.get(file.code("VhdType"), disk_type)
            disk = updated(disk, size_mb=size_mb or disk.size_mb, used_mb=used_mb, type=disk_type)
        disks[identity] = disk
    return tuple(disks.values())


def with_adapters(machine: VirtualMachine, rows: list[Record]) -> VirtualMachine:
    adapters = {identity: _adapter(identity, row, machine) for row in rows if (identity := row.text("Id"))}
    protected = (row.text("SwitchName") for row in rows if row.is_on("ClusterMonitored"))
    return updated(machine, adapters=tuple(adapters.values()), protected_network=next(filter(None, protected), ""))


def with_checkpoints(machine: VirtualMachine, rows: list[Record], current: str) -> VirtualMachine:
    """Return the machine with its checkpoints, the oldest first. Only a read of this one machine has their sizes."""
    by_id = {identity: row for row in rows if (identity := row.guid("Id"))}
    seen = {checkpoint.id: checkpoint for checkpoint in machine.checkpoints}
    checkpoints = []
    for identity, row in by_id.items():
        old = seen.get(identity) or Checkpoint("", "", has_memory=None)
        size = row.number("SizeOfSystemFiles", MAX_DISK_MB * MB)
        checkpoints.append(Checkpoint(
            identity, row.text("Name") or identity, _parent(identity, by_id), row.time("CreationTime"),
            old.has_memory if size is None else size >= WITH_MEMORY, old.size_mb if size is None else size // MB,
            _type(row),
        ))  # fmt: skip
    checkpoints.sort(key=lambda checkpoint: checkpoint.created_at.timestamp() if checkpoint.created_at else 0)
    return updated(machine, checkpoints=tuple(checkpoints), checkpoint=current if current in by_id else "")


def _type(row: Record) -> CheckpointType:
    number = row.number("SnapshotType")
    return CheckpointType.UNKNOWN if number is None else SNAPSHOT_TYPES.get(number, CheckpointType.OTHER)


def _parent(identity: str, rows: dict[str, Record]) -> str:
    """Return the checkpoint that this one continues; "" if it is unknown, or if the parents form a circle."""
    ancestors = {identity}
    parent = ancestor = rows[identity].guid("ParentSnapshotId")
    while ancestor in rows and ancestor not in ancestors:
        ancestors.add(ancestor)
        ancestor = rows[ancestor].guid("ParentSnapshotId")
    return parent if parent in rows and ancestor != identity else ""


def _place(drive: Record) -> tuple[int, int, int]:
    return (
        drive.number_or("ControllerType", 0),
        drive.number_or("ControllerNumber", 0),
        drive.number_or("ControllerLocation", 0),
    )


def _adapter(identity: str, row: Record, machine: VirtualMachine) -> NetworkAdapter:
    mode = row.code("VlanMode")
    return NetworkAdapter(
        identity, row.text("SwitchName"), _mac(row), row.number_or("VlanId", 0, MAX_VLAN) if mode == ACCESS_VLAN else 0,
        vlan_mode=VLAN_MODES.get(mode, VlanMode.ACCESS),
        addresses=() if machine.power in STOPPED else reported_addresses(row),
    )  # fmt: skip


def _mac(row: Record) -> str:
    """Return the address with colons. A dynamic one is all zeros until the first start."""
    digits = row.lookup("MacAddress")
    return ":".join(re.findall("..", digits)) if MAC.fullmatch(digits) and digits.strip("0") else ""


def reported_addresses(row: Record) -> tuple[str, ...]:
    """Return the IP addresses. The guest reports them, and can report anything."""
    addresses = []
    for text in row.texts("IPAddresses")[:MAX_ADDRESSES]:
        try:
            addresses.append(str(ip_address(text.partition("%")[0])))
        except ValueError:
            continue
    return tuple(dict.fromkeys(addresses))

"""What ties a machine to its node: its media, its processor, and devices of the node."""

from clustermgr.backends.windows.hyperv.settings import Tables
from clustermgr.backends.windows.state.records import Record
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import HostTie
from vms.domain.items import VirtualMachine
from vms.domain.windows.windows_paths import is_on_share

DVD = "VMDvdDrive"
MEDIA = (DVD, "VMFloppyDiskDrive")
COMPATIBLE = "VMProcessor"
NOT_LIVE = ("VMAssignableDevice",)
"""Microsoft excludes live migration with Discrete Device Assignment."""


def with_host_parts(machine: VirtualMachine, tables: Tables, folders: Folders) -> VirtualMachine:
    """Return the machine with its parts, named as in the cmdlets that show them."""
    parts = tables.get("parts")
    if parts is None:
        return updated(machine, host_parts=machine.host_parts or None)
    if "dvds" not in tables or tables["dvds"].order < parts.order:
        dvds = (row.text("Path", MAX_PATH) for row in parts.records if row.text("Kind") == DVD)
        machine = updated(machine, dvd=next(dvds, ""))
    if "options" not in tables or tables["options"].order < parts.order:
        machine = updated(machine, processor_compatibility=any(row.text("Kind") == COMPATIBLE for row in parts.records))
    kinds = sorted({row.text("Kind") for row in parts.records if _ties(row, machine, folders)})
    ties = ((kind, HostTie.NOT_LIVE if kind in NOT_LIVE else HostTie.DOUBTFUL) for kind in kinds)
    return updated(machine, host_parts=tuple((kind, tie.value) for kind, tie in ties))


def _ties(row: Record, machine: VirtualMachine, folders: Folders) -> bool:
    """The verdict judges the file `dvd` by itself."""
    if row.text("Kind") not in MEDIA:
        return row.text("Kind") != COMPATIBLE
    path = row.text("Path", MAX_PATH)
    return not (path == machine.dvd or folders.split(path)[0] or is_on_share(path))

"""Shared folders that hold disks of machines, and that the nodes mount without Pacemaker. They are volumes, too."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from hashlib import sha256

from clustermgr.backends.pacemaker.libvirt.readings.need_reports import NeedsReport
from clusters.domain.items import Disk, Node, VolumeAccess
from clusters.domain.states import AccessState, DiskState, DiskUse


def folders_with_disks(disks: Collection[str], reports: Collection[NeedsReport]) -> dict[str, str]:
    """Return the type of each shared file system that contains one of these files, by its folder."""
    shared = {mount.folder: mount.type for report in reports for mount in report.mounts.values() if mount.is_shared}
    return {
        folder: kind for folder, kind in shared.items() if folder and any(one.startswith(f"{folder}/") for one in disks)
    }


def volume_items(folder: str, kind: str, reports: Mapping[Node, NeedsReport]) -> Iterator[Disk | VolumeAccess]:
    """Yield the volume, and the access of each node that has reported it or its absence."""
    identity = f"mount-{sha256(folder.encode()).hexdigest()[:8]}"
    mounts = {node: report.mounts.get(folder) for node, report in reports.items() if report.sightings}
    sources = Counter(mount.identity for mount in mounts.values() if mount and mount.is_shared)
    usual = max(sorted(sources), key=sources.__getitem__, default="")
    if usual:
        state = DiskState.ONLINE
    elif mounts:
        state = DiskState.OFFLINE
    else:
        state = DiskState.UNKNOWN
    yield Disk(identity, folder, state, DiskUse.SHARED_VOLUME, path=folder, file_system=kind)
    for node, mount in mounts.items():
        if mount and mount.is_shared and mount.identity != usual:
            continue  # perhaps another name for the same server
        access = AccessState.DIRECT if mount and mount.is_shared else AccessState.UNAVAILABLE
        yield VolumeAccess(f"{identity}@{node.id}", f"{folder} @ {node.name}", identity, node.id, access)

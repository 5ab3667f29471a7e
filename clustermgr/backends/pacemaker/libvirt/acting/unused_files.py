"""Says which files no machine needs, with the check that comes before each deletion. Nothing is changed."""

from collections.abc import Collection, Iterable
from datetime import UTC, datetime
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.acting.file_users import FileUsers
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offer_parsing import LISTED_LEVELS, FoundFile
from clusters.contract.backend import Answer
from clusters.domain.messages import say
from clusters.domain.values.unused_files import UnusedFile
from vms.domain.items import FileType


async def unused_files(paths: Collection[str], cluster: ManagedCluster) -> Answer:
    """Raises Refused or Unreachable."""
    cluster.view()
    volumes = cluster.offers.volumes
    doubts = [say("volume-not-listed", disk=disk) for disk in cluster.volumes if disk not in volumes]
    listed = {file.path: file for volume in volumes.values() for file in volume.files if file.path in paths}
    users = FileUsers(cluster)
    await users.search(lambda other: False)
    kept = await users.kept(listed.keys())
    if names := kept.nodes or (kept.machines if kept.doubtful else ()):
        doubts.append(say("file-users-unread", names=", ".join(names)))
    doubts += [gap for gap in kept.gaps if gap not in doubts]
    found = {file.path for volume in volumes.values() for file in volume.files}
    unlisted = (path for path in users.unnamed_images() if path not in found)
    if deep := sorted(path for path in unlisted if _is_deep_disk(path, cluster.volumes.values())):
        doubts.append(say("disks-too-deep", count=len(deep), file=deep[0]))
    images = (path for path in users.unnamed_images() if PurePosixPath(path).parent.name.lower() == "images")
    if templates := sorted(images):
        doubts.append(say("disks-taken-for-templates", count=len(templates), file=templates[0]))
    # No node knows which other computers mount a shared file system.
    unused = (
        UnusedFile(path, listed[path].used_mb, _written_at(listed[path]), True) for path in listed.keys() - kept.files
    )
    return Answer(tuple(doubts), unused=tuple(unused))


def _is_deep_disk(path: str, volumes: Iterable[str]) -> bool:
    """Return whether this is a disk below the folders whose files the console lists."""
    is_listed = any(PurePosixPath(volume) in PurePosixPath(path).parents[:LISTED_LEVELS] for volume in volumes)
    return not is_listed and FoundFile(path, 0, 0, "").type is FileType.DISK


def _written_at(file: FoundFile) -> datetime | None:
    try:
        return datetime.fromtimestamp(float(file.changed), UTC)
    except ValueError, OverflowError, OSError:
        return None

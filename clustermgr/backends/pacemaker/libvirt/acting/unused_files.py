"""Says which files no machine needs, with the check that comes before each deletion. Nothing is changed."""

from collections.abc import Collection
from datetime import UTC, datetime

from clustermgr.backends.pacemaker.libvirt.acting.file_deletion import find_users
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offer_parsing import FoundFile
from clusters.contract.backend import Answer
from clusters.domain.messages import say
from clusters.domain.values.unused_files import UnusedFile


async def unused_files(paths: Collection[str], cluster: ManagedCluster) -> Answer:
    """Raises Refused or Unreachable."""
    cluster.view()
    volumes = cluster.offers.volumes
    doubts = [say("volume-not-listed", disk=disk) for disk in cluster.volumes if disk not in volumes]
    listed = {file.path: file for volume in volumes.values() for file in volume.files if file.path in paths}
    kept = await find_users(listed.keys(), cluster, lambda other: False)
    if kept.doubtful:
        doubts.append(say("file-users-unread", names=", ".join(kept.nodes or kept.machines)))
    # No node knows which other computers mount a shared file system.
    unused = (
        UnusedFile(path, listed[path].used_mb, _written_at(listed[path]), True) for path in listed.keys() - kept.files
    )
    return Answer(tuple(doubts), unused=tuple(unused))


def _written_at(file: FoundFile) -> datetime | None:
    try:
        return datetime.fromtimestamp(float(file.changed), UTC)
    except (ValueError, OverflowError, OSError):
        return None

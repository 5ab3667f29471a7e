"""Looks for files and deletes them where their shared volume is mounted.

On other nodes, its folder exists and is empty: every file would seem to be deleted already.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offered_items import volume_of
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import say

NOT_MOUNTED = 72
IF_MOUNTED = f"""
mountpoint --quiet -- "$1" || exit {NOT_MOUNTED}
shift
exec "$@"
"""


async def exists(path: str, cluster: ManagedCluster) -> bool:
    """Return whether the file exists. Raises Unreachable while its volume is not mounted, and Refused if its folder
    cannot be read."""
    return bool(await kind_of(path, cluster))


async def kind_of(path: str, cluster: ManagedCluster) -> str:
    """Return what `stat` calls the file, such as "symbolic link", or "" if there is none. Raises like `exists`."""
    argv = ("stat", "--format=%F", "--", path)
    finished = await _run(argv, volume_of(path, cluster.volumes), cluster)
    return finished.out.strip() if hosts.is_found(cluster.host(path), argv, finished) else ""


async def text_of(path: str, cluster: ManagedCluster) -> str | None:
    """Return the content of a file, or None if there is no such file. Raises like `exists`."""
    argv = ("cat", "--", path)
    finished = await _run(argv, volume_of(path, cluster.volumes), cluster)
    return finished.out if hosts.is_found(cluster.host(path), argv, finished) else None


async def delete_files(paths: Iterable[str], cluster: ManagedCluster) -> None:
    """Delete files, also from several volumes. Raises Refused, or Unreachable while a volume is not mounted."""
    by_volume = defaultdict(list)
    for path in paths:
        by_volume[volume_of(path, cluster.volumes)].append(path)
    for volume, files in by_volume.items():
        argv = ("rm", "-f", "--", *files)
        finished = await _run(argv, volume, cluster)
        hosts.require_success(cluster.host(*files), argv, finished)


async def _run(argv: Sequence[str], volume: str, cluster: ManagedCluster) -> Finished:
    """Run a program on a node that has the volume mounted. Files elsewhere have "" as their volume."""
    if not volume:
        return await hosts.run(cluster.host(), argv)
    folder = cluster.volumes[volume]
    host = cluster.host(f"{folder}/")
    finished = await hosts.run(host, ("sh", "-c", IF_MOUNTED, "if-mounted", folder, *argv))
    if finished.code == NOT_MOUNTED:
        raise Unreachable(say("volume-not-mounted", disk=volume))
    return finished

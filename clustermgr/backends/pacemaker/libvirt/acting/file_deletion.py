"""Deletes files of virtual machines, unless another machine needs them or the console cannot tell.

Every step that deletes or overwrites a disk or saved memory asks here. All nodes are queried each time, and `harm_gate`
decides.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import Described
from clustermgr.backends.pacemaker.libvirt.acting.file_users import FileUsers, IsOwn, Kept
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, kind_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.pools import pools_of
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say, to_parameter


def as_result(messages: Iterable[Message]) -> Message:
    """Return remarks as the one message of an operation."""
    remarks = [*dict.fromkeys(filter(None, messages))]
    return say("remarks", why=to_parameter(remarks)) if len(remarks) > 1 else next(iter(remarks), NOTHING)


def is_machine(name: str, uuid: str, other: Described) -> bool:
    """Return whether an unused definition outside the cluster is one more of this machine, such as a backup."""
    identity = other.top.findtext("uuid", "").strip().lower()
    is_same = other.name == name and identity == uuid and bool(uuid)
    return is_same and not other.role and not other.is_running


async def delete_unneeded(paths: Iterable[str], cluster: ManagedCluster, is_own: IsOwn = lambda other: False) -> Kept:
    """Delete the files that no machine needs, and return the others. Raises Refused or Unreachable."""
    unneeded, kept = await find_unneeded(paths, cluster, is_own)
    await delete_files(unneeded, cluster)
    return kept


async def find_unneeded(paths: Iterable[str], cluster: ManagedCluster, is_own: IsOwn) -> tuple[list[str], Kept]:
    """Return the files that may be deleted now, and those that stay. Raises Refused or Unreachable."""
    kinds = {path: await kind_of(path, cluster) for path in paths}
    files = [path for path, kind in kinds.items() if kind.startswith("regular")]
    kept = await find_users(files, cluster, is_own)
    foreign = tuple(path for path, kind in kinds.items() if kind and path not in files)
    return [path for path in files if path not in kept.files], replace(kept, foreign=foreign)


async def remove_folders(files: Iterable[str], cluster: ManagedCluster) -> None:
    """Delete the folders of deleted files, unless they contain others, or are volumes or may be storage pools."""
    reported = await pools_of(cluster.transports.values())
    if len(reported) < len(cluster.transports):
        return
    pools = {folder for pools in reported for folder in pools.values()}
    for folder in {str(PurePosixPath(file).parent) for file in files} - pools - {*cluster.volumes.values()}:
        await hosts.run(cluster.host(folder), ("rmdir", "--", folder))


async def proven_users(paths: Collection[str], cluster: ManagedCluster, is_own: IsOwn) -> dict[str, str]:
    """Return the names of the other machines that need a file, by file. Raises Refused if the console cannot tell.

    This is for steps that cannot leave a file for later. They must be possible while a node is down, for example after
    a failover. Such a node need not answer: it runs no role, and the definitions of the roles are read on the others.
    """
    kept = await find_users(paths, cluster, is_own, cluster.nodes_down)
    if kept.users:
        return {file: ", ".join(users) for file, users in kept.users.items()}
    if kept.doubtful and kept.nodes:
        raise Refused(say("unchanged-for-nodes", files=", ".join(kept.doubtful), hosts=", ".join(kept.nodes)))
    if kept.doubtful and kept.machines:
        raise Refused(say("unchanged-for-machines", files=", ".join(kept.doubtful), names=", ".join(kept.machines)))
    if kept.doubtful:
        raise Refused(say("unchanged-for-search", files=", ".join(kept.doubtful), why=to_parameter(kept.gaps)))
    return {}


async def find_users(
    paths: Collection[str], cluster: ManagedCluster, is_own: IsOwn, down: Collection[str] = ()
) -> Kept:
    """Return those of the files that must not be deleted or replaced. Raises Refused or Unreachable.

    The nodes that are `down` need not answer, unless a volume is read there. An answer that they give counts.
    """
    if not paths:
        return Kept()
    kept = await _search(paths, cluster, is_own, down)
    # One lost answer must not leave files behind for good.
    may_pass = kept.gaps or kept.machines or {*kept.nodes} - cluster.nodes_down
    return await _search(paths, cluster, is_own, down) if kept.doubtful and may_pass else kept


async def _search(paths: Collection[str], cluster: ManagedCluster, is_own: IsOwn, down: Collection[str]) -> Kept:
    users = FileUsers(cluster)
    await users.search(is_own, paths)
    return await users.kept(paths, down)

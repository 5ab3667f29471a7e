"""Deletes files of virtual machines, unless another machine needs them or the console cannot tell.

Every step that deletes or overwrites a disk or saved memory asks here. All nodes are queried each time, and `harm_gate`
decides.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from itertools import groupby
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import AllDefinitions, Described
from clustermgr.backends.pacemaker.libvirt.acting.needed_files import Need, NeededFiles
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, kind_of
from clustermgr.backends.pacemaker.libvirt.file_queries import examine
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.pools import pools_of
from clustermgr.backends.pacemaker.libvirt.xml.named_files import FileFacts, NamedFile
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.requests import harm_gate

IsOwn = Callable[[Described], bool]
"""Returns whether a definition does not count, because it is of the machine that gives the files up."""


@dataclass(frozen=True, slots=True)
class Kept:
    """Files that stay. `users` has the machines that need a file. None is known to need the `doubtful` ones, but the
    console could not ask some `nodes`, or read the disks of some `machines`. `foreign` ones are never deleted."""

    users: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    doubtful: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    machines: tuple[str, ...] = ()
    foreign: tuple[str, ...] = ()

    @property
    def files(self) -> set[str]:
        return {*self.users, *self.doubtful, *self.foreign}

    def messages(self) -> list[Message]:
        """Return why the files stay."""
        told = [say("file-is-needed", file=file, machines=", ".join(users)) for file, users in self.users.items()]
        if self.doubtful and self.nodes:
            told.append(say("files-kept-for-nodes", files=", ".join(self.doubtful), hosts=", ".join(self.nodes)))
        elif self.doubtful:
            told.append(say("files-kept-for-machines", files=", ".join(self.doubtful), names=", ".join(self.machines)))
        return [*told, say("disks-kept", files=", ".join(self.foreign))] if self.foreign else told


def as_result(messages: Iterable[Message]) -> Message:
    """Return remarks as the one message of an operation."""
    remarks = [*dict.fromkeys(filter(None, messages))]
    return say("remarks", why=to_parameter(remarks)) if len(remarks) > 1 else next(iter(remarks), NOTHING)


def is_machine(name: str, uuid: str, other: Described) -> bool:
    """Return whether a definition that is no role and does not run is one more of this machine, such as a backup."""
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
    """Delete the folders of deleted files, unless they contain others, or are volumes or storage pools."""
    pools = {folder for pools in await pools_of(cluster.transports.values()) for folder in pools.values()}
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
    if kept.doubtful:
        raise Refused(say("unchanged-for-machines", files=", ".join(kept.doubtful), names=", ".join(kept.machines)))
    return {}


async def find_users(paths: Collection[str], cluster: ManagedCluster, is_own: IsOwn, down: Iterable[str] = ()) -> Kept:
    """Return those of the files that must not be deleted or replaced. Raises Refused or Unreachable.

    The nodes that are `down` need not answer, unless a volume is read there. An answer that they give counts.
    """
    if not paths:
        return Kept()
    asked_at = datetime.now(UTC)
    definitions = AllDefinitions(cluster)
    await definitions.read()
    others = [other for other in definitions.machines if not is_own(other) and (other.role or other.file not in paths)]
    needed = NeededFiles(definitions)
    await needed.follow(others, _unused_images(cluster, paths))
    facts = await _facts(paths, cluster)
    for volume, node in definitions.holders.items():  # otherwise all its files have seemed to be missing
        with definitions.asking(node) as host:
            await hosts.output_of(host, ("mountpoint", "--quiet", "--", cluster.volumes[volume]))
    silent = definitions.unanswered - ({*down} - {*definitions.holders.values()})
    users = {}
    doubtful = []
    unanswered = set[str]()
    for path, file in facts.items():
        by_node = {node: needed.users(node, path, file) for node in definitions.nodes}
        answers = {node: by_node[node] | definitions.unread for node in definitions.nodes - silent}
        proofs = (harm_gate.Proof(node, answers.get(node), asked_at) for node in definitions.nodes)
        closed = harm_gate.check(definitions.nodes, proofs, datetime.now(UTC))
        if closed and (known := frozenset[str]().union(*by_node.values())):
            users[path] = tuple(sorted(known))
        elif closed:
            doubtful.append(path)
            unanswered.update(closed.unanswered)
    return Kept(users, tuple(doubtful), tuple(sorted(unanswered)), tuple(sorted(definitions.unread)))


def _unused_images(cluster: ManagedCluster, without: Collection[str]) -> list[Need]:
    """Return the images on the shared volumes that had a base when they were last read. They need it without a
    machine, too."""
    images = {path: image for path, image in cluster.offers.images.items() if image.backing and path not in without}
    return [Need(path, NamedFile(path, format=image.format), is_certain=False) for path, image in images.items()]


async def _facts(paths: Collection[str], cluster: ManagedCluster) -> dict[str, FileFacts]:
    """Return the facts of the files. Raises Refused if one cannot be examined."""
    facts: dict[str, FileFacts] = {}
    for host, files in groupby(paths, cluster.host):
        try:
            facts |= (await examine(host, [*files])).found
        except UnreadableOutput as unreadable:
            raise Refused(unreadable.message) from unreadable
    if lost := next((path for path in paths if path not in facts), ""):
        raise Refused(say("no-such-file", file=lost))
    return facts

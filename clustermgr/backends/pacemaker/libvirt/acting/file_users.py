"""Asks all nodes which files are needed now, and says for each file whether it must stay. `harm_gate` decides."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import groupby

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import AllDefinitions, Described
from clustermgr.backends.pacemaker.libvirt.acting.needed_files import Need, NeededFiles
from clustermgr.backends.pacemaker.libvirt.file_queries import examine
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offer_parsing import named_format
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware
from clustermgr.backends.pacemaker.libvirt.xml.named_files import FileFacts, NamedFile
from clustermgr.backends.pacemaker.libvirt.xml.resource_files import files_of_resources
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.requests import harm_gate

MAX_GAPS = 5  # in one message

IsOwn = Callable[[Described], bool]
"""Returns whether a definition does not count, because it is of the machine that gives the files up."""


@dataclass(frozen=True, slots=True)
class Kept:
    """Files that stay. `users` has the machines and other resources that need a file. None is known to need the
    `doubtful` ones, but the console could not ask some `nodes` or read the disks of some `machines`, or its search of
    the volumes has `gaps`. `foreign` ones are never deleted."""

    users: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    doubtful: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    machines: tuple[str, ...] = ()
    gaps: tuple[Message, ...] = ()
    foreign: tuple[str, ...] = ()

    @property
    def files(self) -> set[str]:
        return {*self.users, *self.doubtful, *self.foreign}

    def messages(self) -> list[Message]:
        """Return why the files stay."""
        told = [say("file-is-needed", file=file, machines=", ".join(users)) for file, users in self.users.items()]
        files = ", ".join(self.doubtful)
        if self.doubtful and self.nodes:
            told.append(say("files-kept-for-nodes", files=files, hosts=", ".join(self.nodes)))
        elif self.doubtful and self.machines:
            told.append(say("files-kept-for-machines", files=files, names=", ".join(self.machines)))
        elif self.doubtful:
            told.append(say("files-kept-for-search", files=files, why=to_parameter(self.gaps)))
        return [*told, say("disks-kept", files=", ".join(self.foreign))] if self.foreign else told


class FileUsers:
    """One search for the users of files."""

    def __init__(self, cluster: ManagedCluster) -> None:
        self._cluster = cluster
        self._asked_at = datetime.now(UTC)
        self._definitions = AllDefinitions(cluster)
        self._needed = NeededFiles(self._definitions)

    async def search(self, is_own: IsOwn, given_up: Collection[str] = ()) -> None:
        """Find what is needed. The files that are `given_up` need no others."""
        definitions = self._definitions
        await definitions.read()
        others = [one for one in definitions.machines if not is_own(one) and (one.role or one.file not in given_up)]
        await self._needed.follow(others, (*self._of_resources(), *self._of_images(others, given_up)))

    async def kept(self, paths: Collection[str], down: Iterable[str] = ()) -> Kept:
        """Return those of the files that must stay. Raises Refused or Unreachable.

        The nodes that are `down` need not answer, unless a volume is read there. An answer that they give counts.
        """
        definitions = self._definitions
        facts = await _facts(paths, self._cluster)
        for volume, node in definitions.holders.items():  # otherwise all its files have seemed to be missing
            with definitions.asking(node) as host:
                await hosts.output_of(host, ("mountpoint", "--quiet", "--", self._cluster.volumes[volume]))
        silent = definitions.unanswered - ({*down} - {*definitions.holders.values()})
        users = {}
        doubtful = []
        unanswered = set[str]()
        for path, file in facts.items():
            by_node = {node: self._needed.users(node, path, file) for node in definitions.nodes}
            answers = {node: by_node[node] | definitions.unread for node in definitions.nodes - silent}
            proofs = (harm_gate.Proof(node, answers.get(node), self._asked_at) for node in definitions.nodes)
            closed = harm_gate.check(definitions.nodes, proofs, datetime.now(UTC))
            if closed and (known := frozenset[str]().union(*by_node.values())):
                users[path] = tuple(sorted(known))
            elif closed or definitions.gaps:
                doubtful.append(path)
                unanswered.update(closed.unanswered if closed else ())
        gaps = tuple(dict.fromkeys(definitions.gaps))[:MAX_GAPS]
        return Kept(users, tuple(doubtful), tuple(sorted(unanswered)), tuple(sorted(definitions.unread)), gaps)

    def unnamed_images(self) -> set[str]:
        """Return the disk images on the volumes whose paths no machine, resource or other image names."""
        return self._definitions.images - self._needed.paths()

    def _of_resources(self) -> Iterator[Need]:
        resources = self._cluster.view().cib.definitions.values()
        for resource, file in files_of_resources(resources, self._cluster.volumes.values()):
            yield Need(resource, file, is_certain=False)

    def _of_images(self, others: Iterable[Described], given_up: Collection[str]) -> Iterator[Need]:
        """Yield the images on the volumes that none of these machines has. They need their bases, too."""
        formats = self._formats(self._definitions.machines)
        for path in self._definitions.images.difference(given_up, self._formats(others)):
            if (kind := formats.get(path) or named_format(path) or "?") != "raw":
                yield Need(path, NamedFile(path, format=kind, is_disk=True), is_certain=False)

    def _formats(self, machines: Iterable[Described]) -> dict[str, str]:
        """Return the formats of the disks of these machines, by path."""
        pools = self._cluster.offers.pools
        return {disk.path: disk.format for one in machines for disk in read_hardware(one.top).with_pools(pools).disks}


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

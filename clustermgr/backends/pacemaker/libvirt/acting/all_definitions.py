"""Reads the definitions of all machines now: those of the roles, those that libvirt runs or defines on each node, and
those in other files on the shared volumes."""

import asyncio
import contextlib
import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from functools import partial
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.volume_search import search_volume
from clustermgr.backends.pacemaker.libvirt.definitions import machines_of
from clustermgr.backends.pacemaker.libvirt.file_queries import for_each, read_texts
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offered_items import volume_of
from clustermgr.backends.pacemaker.libvirt.offline import state_file
from clustermgr.backends.pacemaker.libvirt.pools import Pools, read_pools
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.messages import Message, say

COMMENT = re.compile(r"<!--.*?(?:-->|\Z)", re.DOTALL)
FIRST_TAG = re.compile(r"<(\w[\w.:-]*)")


@dataclass(frozen=True, slots=True)
class Described:
    """One definition of a machine. It comes from libvirt on a `node`, or from a `file`, which may be of a `role`.

    `saved` is the file in which the agent of the role saves the memory.
    """

    name: str
    top: Element
    node: str = ""
    is_running: bool = False
    file: str = ""
    role: str = ""
    saved: str = ""


class AllDefinitions:
    """The result of `read`. The `unanswered` nodes and the `unread` machines could not be read completely.

    `holders` has the node on which each shared volume is read, unless none has it mounted. `images` are the disk
    images on the volumes, and `gaps` say what could not be read there.
    """

    def __init__(self, cluster: ManagedCluster) -> None:
        self._cluster = cluster
        self._volumes = cluster.volumes
        members = {node.name for node in cluster.view().monitor.nodes if node.type == "member"}
        self.nodes = members | cluster.transports.keys()
        self.unanswered = members - cluster.transports.keys()
        self.unread: set[str] = set()
        self.machines: list[Described] = []
        self.images: set[str] = set()
        self.gaps: list[Message] = []
        self.pools: dict[str, Pools] = {}  # by node
        self.holders: dict[str, str] = {}
        for volume, folder in self._volumes.items():
            with contextlib.suppress(Unreachable):
                self.holders[volume] = cluster.host(f"{folder}/").node

    async def read(self) -> None:
        await asyncio.gather(*map(self._read_node, self._cluster.transports.values()))
        await self._read_roles()
        await asyncio.gather(*map(self._read_volume, self._volumes))

    def nodes_for(self, path: str, node: str = "") -> Collection[str]:
        """Return where a file is examined. Outside the shared volumes, each node may have its own, or only `node`."""
        if volume := volume_of(path, self._volumes):
            return [self.holders[volume]] if volume in self.holders else []
        return [node] if node else [node for node in self._cluster.transports if node not in self.unanswered]

    @contextlib.contextmanager
    def asking(self, node: str) -> Iterator[Transport]:
        """Yield the connection to a node, which counts as unanswered after an error."""
        try:
            yield self._cluster.transports[node]
        except Refused, Unreachable, UnreadableOutput:
            self.unanswered.add(node)

    async def _read_node(self, host: Transport) -> None:
        with self.asking(host.node):
            for options in ((), ("--all", "--persistent")):
                listed = await hosts.output_of(host, (*hosts.VIRSH_READ, "list", *options, "--name"))
                await for_each([*filter(None, listed.splitlines())], partial(self._read_machine, host, not options))
        with contextlib.suppress(Refused, Unreachable):  # a machine in a pool of this node then counts as unread
            self.pools[host.node] = {} if host.node in self.unanswered else await read_pools(host)

    async def _read_machine(self, host: Transport, is_running: bool, name: str) -> None:
        argv = (*hosts.VIRSH_READ, "dumpxml", *(() if is_running else ("--inactive",)), "--domain", name)
        finished = await hosts.run(host, query(*argv))
        if (top := _parsed(finished.out)) is not None:
            self.machines.append(Described(name, top, host.node, is_running))
        elif not hosts.NO_SUCH_MACHINE.search(finished.err):
            self.unread.add(name)

    async def _read_roles(self) -> None:
        """Read the file of each role. Outside the shared volumes, a missing file may be on an unmounted disk."""
        roles = {role.id: role for role in machines_of(self._cluster.view())}
        files = {role.id: role.params.get("config", "") for role in roles.values()}
        texts: dict[str, list[str | None]] = {path: [] for path in files.values()}
        for node in self._cluster.transports:
            with self.asking(node) as host:
                paths = [path for path in texts if path and node in self.nodes_for(path)]
                found = await read_texts(host, paths)
                for path in paths:
                    texts[path].append(found.get(path, ""))
        for role, path in files.items():
            tops = [_parsed(text) for text in dict.fromkeys(texts[path]) if text is not None]
            for top in (top for top in tops if top is not None):
                saved = state_file(roles[role], top.findtext("name", "").strip())
                self.machines.append(Described(role, top, file=path, role=role, saved=saved))
            is_gone = bool(texts[path] and volume_of(path, self._volumes))
            if None in tops or not (tops or is_gone):
                self.unread.add(role)

    async def _read_volume(self, volume: str) -> None:
        """Find the disk images on a volume, and read the definitions that no role has."""
        if volume not in self.holders:
            self.gaps.append(say("volume-not-listed", disk=volume))
            return
        with self.asking(self.holders[volume]) as host:
            found = await search_volume(host, volume, self._volumes[volume])
            self.gaps += found.gaps
            self.images.update(found.images)
            paths = {*found.definitions} - {machine.file for machine in self.machines}
            texts = await read_texts(host, paths)
            self.gaps += [say("path-unreadable", path=path) for path in sorted(paths - texts.keys())]
            for path, text in texts.items():
                if (top := _parsed(text or "")) is not None:
                    self.machines.append(Described(top.findtext("name", "").strip() or path, top, file=path))
                elif _begins_like_definition(text or ""):
                    self.gaps.append(say("definition-damaged", file=path))


def _begins_like_definition(text: str) -> bool:
    first = FIRST_TAG.search(COMMENT.sub("", text))
    return first is not None and first[1] == "domain"


def _parsed(text: str) -> Element | None:
    try:
        return parse_xml(text, "domain")
    except UnreadableOutput:
        return None

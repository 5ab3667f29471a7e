"""Finds out which files machines need now: those that their definitions name, and the bases of their disks."""

import asyncio
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.all_definitions import AllDefinitions, Described
from clustermgr.backends.pacemaker.libvirt.disk_formats import info_command
from clustermgr.backends.pacemaker.libvirt.file_queries import examine, for_each
from clustermgr.backends.pacemaker.libvirt.offered_items import place_name
from clustermgr.backends.pacemaker.libvirt.xml.named_files import (
    FileFacts,
    NamedFile,
    files_in_definition,
    files_in_image,
)
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say

NO_IMAGE = re.compile(r"Image is not in \w+ format")


@dataclass(frozen=True, slots=True)
class Need:
    """A machine names a file. `node` has the machine, or is "" for any node. What only a file on a volume describes is
    no machine yet: it `is_certain` to exist only if a role or libvirt has it."""

    machine: str
    file: NamedFile
    node: str = ""
    is_certain: bool = True

    @property
    def is_own_image(self) -> bool:
        """Whether this is an image without a machine. It needs its base, but nothing needs the image itself."""
        return self.machine == self.file.path


class NeededFiles:
    """Follows what machines name to the files themselves. What it cannot follow is added to `definitions`."""

    def __init__(self, definitions: AllDefinitions) -> None:
        self._definitions = definitions
        self._found: list[tuple[str, Need, FileFacts]] = []  # with the node that has examined the file
        self._not_found: list[tuple[str, Need]] = []
        self._in_unknown_pools: list[Need] = []
        self._no_images: set[str] = set()  # files that only have the name of an image
        self._images: dict[tuple[str, str], set[NamedFile] | None] = {}  # by node and path; None: unreadable
        self._open: set[str] = set()  # files of running machines, whose bases libvirt names

    async def follow(self, machines: Iterable[Described], others: Iterable[Need]) -> None:
        """Examine the files of these machines, then the bases of their disks, and so on. `others` are of no machine."""
        due = set(others)
        for machine in machines:
            needs = [need for file in _files(machine) for need in self._needs(machine, file)]
            due.update(needs)
            if machine.is_running:
                self._open |= {need.file.path for need in needs if need.file.is_disk and not need.file.format}
        done: set[Need] = set()
        while due:
            done |= due
            by_node = defaultdict(list)
            for need in due:
                nodes = self._definitions.nodes_for(need.file.path, need.node)
                for node in nodes:
                    by_node[node].append(need)
                if not nodes:
                    self._doubt(need)
            further = await asyncio.gather(*(self._examine(node, needs) for node, needs in by_node.items()))
            due = set[Need]().union(*further) - done

    def users(self, node: str, path: str, facts: FileFacts) -> frozenset[str]:
        """Return the machines that need this file, as far as that node has examined theirs."""
        found = ((need, other) for place, need, other in self._found if place == node and not need.is_own_image)
        users = {need.machine for need, other in found if facts.is_same(other) or _is_in(facts, need, other)}
        # A path that leads nowhere may be of a mount that is missing at the moment.
        lost = (need for place, need in self._not_found if place == node and not need.is_own_image)
        users |= {need.machine for need in lost if place_name(need.file.path) == place_name(path)}
        name = PurePosixPath(path).name
        return frozenset(users | {need.machine for need in self._in_unknown_pools if need.file.path == name})

    def paths(self) -> set[str]:
        """Return the files that are needed, by the paths that name them and by those that links lead to."""
        found = ((need.file.path, facts.path) for _, need, facts in self._found if not need.is_own_image)
        return {path for paths in found for path in paths}

    def _needs(self, machine: Described, file: NamedFile) -> Iterator[Need]:
        need = Need(machine.name, file, machine.node, bool(machine.node or machine.role))
        if not file.pool:
            yield need
            return
        pools = self._definitions.pools
        nodes = [node for node in pools if file.pool in pools[node] and machine.node in ("", node)]
        if not nodes and need.is_certain:
            self._doubt(need)
        elif not nodes:  # a backup may name a pool that was removed long ago
            self._in_unknown_pools.append(need)
        for node in [node for node in nodes if pools[node][file.pool]]:
            yield replace(need, file=replace(file, path=f"{pools[node][file.pool]}/{file.path}", pool=""), node=node)

    async def _examine(self, node: str, needs: list[Need]) -> set[Need]:
        """Examine files on a node, and return what follows from them."""
        further: set[Need] = set()
        with self._definitions.asking(node) as host:
            examined = await examine(host, {need.file.path for need in needs})
            images = []
            for need in needs:
                path = need.file.path
                if facts := examined.found.get(path):
                    self._found.append((node, need, facts))
                    images += [need] if need.file.format and path not in self._open else []
                    continue
                self._not_found.append((node, need))
                further.add(replace(need, file=replace(need.file, path=examined.real[path])))  # on another volume?
                if path not in examined.missing:
                    self._doubt(need)
            unread = {need.file.path: need.file for need in images if (node, need.file.path) not in self._images}
            await for_each([*unread.values()], partial(self._read_image, host))
            for need in images:
                bases = self._images[node, need.file.path]
                further |= {replace(need, file=base) for base in bases or ()}
                if bases is None and (need.is_certain or need.file.path not in self._no_images):
                    self._doubt(need)
        return further

    async def _read_image(self, host: Transport, image: NamedFile) -> None:
        finished = await hosts.run(host, info_command(image.path, image.format.strip("?")))
        try:
            self._images[host.node, image.path] = files_in_image(image.path, finished.out)
        except UnreadableOutput:
            self._images[host.node, image.path] = None
            if NO_IMAGE.search(finished.err) or hosts.NO_SUCH_FILE.search(finished.err):
                self._no_images.add(image.path)

    def _doubt(self, need: Need) -> None:
        if need.is_certain and need.file.is_disk:
            self._definitions.unread.add(need.machine)
        elif need.file.is_disk:
            self._definitions.gaps.append(say("image-unread", file=need.file.path))


def _files(machine: Described) -> set[NamedFile]:
    of_role = {NamedFile(path) for path in (machine.file, machine.saved) if path and machine.role}
    return files_in_definition(machine.top) | of_role


def _is_in(file: FileFacts, need: Need, folder: FileFacts) -> bool:
    return need.file.is_folder and PurePosixPath(file.path).is_relative_to(folder.path)

"""Reads in the background what the hosts and the shared volumes offer to new machines.

Observations never wait for it: they use what was read last. A host or volume that does not respond keeps its values.
"""

import asyncio
import contextlib
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.checks.migration_check import MigrationChecks
from clustermgr.backends.pacemaker.libvirt.disk_formats import configured_formats, info_command
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH, VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.obstacles import SHARED_FILE_SYSTEMS
from clustermgr.backends.pacemaker.libvirt.offer_parsing import (
    CONTAINER_BRIDGE,
    FILES,
    Capabilities,
    FoundFile,
    Image,
    NetworkKind,
    levels_to_list,
    named_format,
    read_bridges,
    read_capabilities,
    read_files,
    read_image,
    read_network,
    read_space,
)
from clustermgr.backends.pacemaker.libvirt.pools import Pools, common_pools, read_pools
from clustermgr.backends.pacemaker.libvirt.readings.definition_queries import (
    domain_in,
    read_definition,
    read_definitions,
)
from clustermgr.backends.pacemaker.libvirt.readings.need_survey import Survey
from clustermgr.backends.pacemaker.libvirt.readings.unit_order import stops_pacemaker_first
from clustermgr.backends.pacemaker.libvirt.storage import LONG_AGO
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import TPM_FOLDER, Domain
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import DESCRIPTIONS
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import ProgramMissing, TransportError
from clusters.contract.ssh.transport import Transport, query
from vms.domain.items import FileType

DEADLINE_SECONDS = 20.0
MAX_AGE = timedelta(minutes=5)
MAX_AGE_WITH_NEW_OBJECTS = timedelta(seconds=15)
"""While a machine is new, or a shared volume has not been read yet: it is new, or it was not mounted. A volume that
stays unread after its last change counts as new only for MAX_AGE."""
Formats = Mapping[str, str] | None
"""The formats of the disks of all roles by path, or None while a definition is unknown."""
MAX_IMAGES = 5000  # that are read at once, one after the other
MAX_CHANGED_IMAGES = 20  # of a volume at once. They take turns, because the disks of running machines always change
MAX_MACHINES = 200


@dataclass(frozen=True, slots=True)
class NodeOffer:
    """What one node offers. `machines` are those that libvirt defines there, by name."""

    capabilities: Capabilities = field(default_factory=Capabilities)
    networks: tuple[str, ...] = ()
    bridges: tuple[str, ...] = ()
    machines: Mapping[str, Domain] = field(default_factory=dict)
    pools: Pools = field(default_factory=dict)
    network_kinds: Mapping[str, NetworkKind] = field(default_factory=dict)
    migrates_at_shutdown: bool | None = None

    @property
    def local_switches(self) -> tuple[str, ...]:
        networks = (name for name, kind in self.network_kinds.items() if kind.is_local)
        return *networks, *filter(CONTAINER_BRIDGE.fullmatch, self.bridges)

    @property
    def vlan_switches(self) -> tuple[str, ...]:
        return tuple(name for name, kind in self.network_kinds.items() if kind.is_open_vswitch)


@dataclass(frozen=True, slots=True)
class VolumeContent:
    """A shared volume: its size, use and files. `definitions` are the machines that its XML files describe, by path."""

    path: str
    size_mb: int = 0
    used_mb: int = 0
    files: tuple[FoundFile, ...] = ()
    incomplete: frozenset[str] = frozenset()  # machines whose creation has not ended
    definitions: Mapping[str, Domain] = field(default_factory=dict)


class Offers:
    """The last known offers: `nodes` by name, `volumes` by the id of the disk, and `images` by path."""

    def __init__(self, transports: Mapping[str, Transport], now: Callable[[], datetime]) -> None:
        self.nodes: dict[str, NodeOffer] = {}
        self.volumes: dict[str, VolumeContent] = {}
        self.images: dict[str, Image] = {}
        self.used_mb: dict[str, int] = {}  # by path
        self.migrations = MigrationChecks(transports, now)
        self.survey = Survey(transports, now)
        self.version = 0  # changes when the files may have changed
        self._formats: Formats = None
        self._changed: dict[str, str] = {}  # the last change of each definition file that was read
        self._image_reads: dict[str, tuple[int, str]] = {}  # by path: `version`, and the last change of the file then
        self._known = frozenset[str]()  # the definition files of roles at the last reading
        self._outside: dict[str, set[str]] = {}  # by node: the names of its machines that are no roles
        self._responding: frozenset[str] | None = None
        self._mounts: object = None
        self._mounts_changed_at = now()
        self._transports = transports
        self._now = now
        self._read_at = LONG_AGO
        self._task: asyncio.Task[None] | None = None

    @property
    def pools(self) -> Pools:
        """The storage pools that are the same on all nodes that have them."""
        return common_pools(node.pools for node in self.nodes.values())

    def expire(self, *images: str) -> None:
        """Read everything again at the next observation, because an operation has changed it."""
        self._read_at = LONG_AGO
        for path in images:
            self.images.pop(path, None)

    def notice_hosts(self, responding: Collection[str]) -> None:
        """Read everything again if a host responds again. An upgrade may have changed its machine types."""
        if self._responding is not None and not self._responding.issuperset(responding):
            self.expire()
        self._responding = frozenset(responding)

    def notice_mounts(self, mounts: Mapping[str, Collection[str]]) -> None:
        """Take the nodes that have each shared volume mounted. After a change, an unread volume may be readable."""
        if mounts != self._mounts:
            self._mounts = mounts
            self._mounts_changed_at = self._now()

    def notice_machines(self, node: str, outside: set[str]) -> None:
        """Read everything again if the node reports other machines outside the cluster than before."""
        if self._outside.get(node, outside) != outside:
            self.expire()
        self._outside[node] = outside

    def begin(
        self, volumes: Mapping[str, str], readers: Sequence[str], known: Collection[str], formats: Formats = None
    ) -> None:
        """Read the offers in the background if they are old. `volumes` are the folders of shared volumes by disk.

        The first of the `readers` that has a volume mounted reads it. `known` are the definition files of roles, which
        are not read again.
        """
        if self._task and self._task.done():
            self._task.result()  # raises unexpected errors
            self._task = None
        self._formats = formats
        has_new_volume = bool(volumes.keys() - self.volumes.keys()) and self._now() - self._mounts_changed_at < MAX_AGE
        max_age = MAX_AGE_WITH_NEW_OBJECTS if has_new_volume or not self._known.issuperset(known) else MAX_AGE
        if self._task is None and self._now() - self._read_at > max_age:
            self._read_at, self._known = self._now(), frozenset(known)
            self._task = asyncio.create_task(self._read(dict(volumes), tuple(readers), self._known))

    async def finish(self) -> None:
        """Wait until the present reading has ended."""
        if self._task:
            await self._task
        await self.migrations.finish()

    async def close(self) -> None:
        await self.migrations.close()
        await self.survey.close()
        if self._task:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)

    async def _read(self, volumes: Mapping[str, str], readers: Sequence[str], known: Collection[str]) -> None:
        await asyncio.gather(
            *(self._read_node(self._transports[node]) for node in readers), self._read_volumes(volumes, readers, known)
        )
        self.version += 1
        for gone in self.nodes.keys() - self._transports.keys():
            del self.nodes[gone]

    async def _read_node(self, host: Transport) -> None:
        with contextlib.suppress(TransportError, UnreadableOutput):
            supported = await _output(host, (*VIRSH_READ, "capabilities"))
            # Only accounts with write access may query this. Without a machine type, libvirt describes i440fx, which
            # may have other firmware.
            domain = await _output(host, (*VIRSH, "domcapabilities", "--machine", "q35"))
            domain = domain or await _output(host, (*VIRSH, "domcapabilities"))
            firmware = await _output(host, DESCRIPTIONS)
            tpm_folder = await _output(host, ("df", "--output=fstype", "--", TPM_FOLDER))
            networks = await self._read_networks(host)
            bridges = ""
            with contextlib.suppress(ProgramMissing):
                bridges = await _output(host, ("ip", "-json", "link", "show", "type", "bridge"))
            machines = await self._read_machines(host)
            self.nodes[host.node] = NodeOffer(
                read_capabilities(supported, domain, firmware, not SHARED_FILE_SYSTEMS.isdisjoint(tpm_folder.split())),
                tuple(networks),
                read_bridges(bridges),
                machines,
                await self._read_pools(host),
                networks,
                await stops_pacemaker_first(host),
            )

    async def _read_networks(self, host: Transport) -> dict[str, NetworkKind]:
        """Return the active networks of libvirt. One that cannot be read keeps its last kind."""
        before = self.nodes.get(host.node, NodeOffer()).network_kinds
        listed = await _output(host, (*VIRSH_READ, "net-list", "--name"))
        kinds = {name: before.get(name, NetworkKind()) for name in listed.split("\n") if name}
        for name in kinds:
            with contextlib.suppress(UnreadableOutput):
                kinds[name] = read_network(await _output(host, (*VIRSH_READ, "net-dumpxml", "--network", name)))
        return kinds

    async def _read_pools(self, host: Transport) -> Pools:
        try:
            return await read_pools(host)
        except Refused, Unreachable:
            return self.nodes.get(host.node, NodeOffer()).pools

    async def _read_machines(self, host: Transport) -> Mapping[str, Domain]:
        """Return the machines that libvirt defines on the host. One that cannot be read keeps its last definition."""
        before = self.nodes.get(host.node, NodeOffer()).machines
        listed = await host.run(query(*VIRSH_READ, "list", "--all", "--persistent", "--name"), DEADLINE_SECONDS)
        if listed.code != 0:
            return before
        names = [name for name in listed.out.split("\n") if name][:MAX_MACHINES]
        read = await read_definitions(host, names, "--inactive")
        machines = {}
        for name in names:
            if found := read.get(name) or await read_definition(host, name, "--inactive") or before.get(name):
                machines[name] = found
        return machines

    async def _read_volumes(self, volumes: Mapping[str, str], readers: Sequence[str], known: Collection[str]) -> None:
        for disk in self.volumes.keys() - volumes.keys():
            del self.volumes[disk]
        for disk, path in volumes.items():
            for node in readers:
                with contextlib.suppress(TransportError):
                    if await self._read_volume(self._transports[node], disk, path, known):
                        break

    async def _read_volume(self, host: Transport, disk: str, path: str, known: Collection[str]) -> bool:
        """Read a volume, and return whether the host could. Where it is not mounted, its folder is just empty."""
        if not await _is_mounted(host, path):
            return False
        size_mb, used_mb = read_space(await _output(host, ("df", "--block-size=1M", "--output=size,used", "--", path)))
        # Also fails if only one folder cannot be read.
        levels = levels_to_list(path, self._formats or ())
        found = await host.run(query("find", path, "-maxdepth", str(levels), *FILES), DEADLINE_SECONDS)
        if not size_mb or (found.code != 0 and not found.out) or not await _is_mounted(host, path):
            return False
        files = tuple(read_files(found.out))
        before = self.volumes[disk].definitions if disk in self.volumes else {}
        definitions = await self._read_definitions(host, [file for file in files if file.path not in known], before)
        incomplete = frozenset(filter(None, (file.incomplete_machine for file in files)))
        self.volumes[disk] = VolumeContent(path, size_mb, used_mb, files, incomplete, definitions)
        self.used_mb |= {file.path: file.used_mb for file in files}
        await self._read_images(host, files)
        self.version += 1
        return True

    async def _read_definitions(
        self, host: Transport, files: Iterable[FoundFile], before: Mapping[str, Domain]
    ) -> dict[str, Domain]:
        machines = {}
        for file in [file for file in files if file.is_definition][:MAX_MACHINES]:
            domain = before.get(file.path)
            if self._changed.get(file.path) != file.changed:
                finished = await host.run(query("cat", "--", file.path), DEADLINE_SECONDS)
                if finished.code == 0:
                    domain = domain_in(finished.out)
                    self._changed[file.path] = file.changed
            if domain and domain.name:
                machines[file.path] = domain
        return machines

    async def _read_images(self, host: Transport, files: Iterable[FoundFile]) -> None:
        outside = [machine for node in self.nodes.values() for machine in node.machines.values()]
        described = [definition for volume in self.volumes.values() for definition in volume.definitions.values()]
        formats = {**configured_formats((*outside, *described)), **(self._formats or {})}
        due = []
        changed = []
        for file in [file for file in files if file.type and file.type is not FileType.ISO]:
            # The content shows the format of a template: cloud images have all kinds of names.
            named = "" if file.type is FileType.TEMPLATE else named_format(file.path)
            kind = formats.get(file.path) or formats.get(PurePosixPath(file.path).name, named)
            former = self.images.get(file.path)
            if not kind and file.type is FileType.DISK and self._formats is None:
                continue  # perhaps a machine uses it, and has written its content
            if former is None or kind not in ("", former.format):
                due.append((file, kind))
            elif self._image_reads[file.path][1] != file.changed:
                # A guest can write the header of another format into a raw disk.
                changed.append((file, kind if file.type is FileType.TEMPLATE else former.format))
        changed.sort(key=lambda pair: (pair[0].type is not FileType.TEMPLATE, self._image_reads[pair[0].path]))
        for file, kind in (*due[:MAX_IMAGES], *changed[:MAX_CHANGED_IMAGES]):
            finished = await host.run(info_command(file.path, kind), DEADLINE_SECONDS)
            image = read_image(finished.out) if finished.code == 0 else None
            self._image_reads[file.path] = self.version, file.changed if image else ""
            if image:
                self.images[file.path] = image


async def _is_mounted(host: Transport, folder: str) -> bool:
    return (await host.run(query("mountpoint", "--quiet", "--", folder), DEADLINE_SECONDS)).code == 0


async def _output(host: Transport, argv: Sequence[str]) -> str:
    """Return the output of a program, or "" if it fails. Raises TransportError."""
    finished = await host.run(query(*argv), DEADLINE_SECONDS)
    return finished.out if finished.code == 0 else ""

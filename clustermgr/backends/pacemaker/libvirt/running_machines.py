"""Asks a node which virtual machines run there now, and which of them need a folder. Nothing is remembered."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.hosts import DEADLINE_SECONDS, VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.stop_pace import stop_pace
from clustermgr.backends.pacemaker.parsing.document import Element, UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.whole_cluster.hold import StopPace
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command
from clusters.domain.placement import hypervisors
from clusters.domain.state import State
from clusters.domain.verdicts import steering

RUNNING = (*VIRSH_READ, "list", "--name")
PROCESSES = ("ps", "-e", "-o", "pid=,comm=")
EMULATORS = ("qemu-system", "qemu-kvm", "kvm")


class RunningMachines:
    """The `Hypervisor` of a Pacemaker cluster. `roles` returns the role of each name in libvirt."""

    def __init__(self, roles: Callable[[], Mapping[str, str]], state: Callable[[], State] = State) -> None:
        self._roles = roles
        self._state = state

    def drain_targets(self, commands: Sequence[Command]) -> Mapping[str, str]:
        nodes = steering.emptied_nodes(commands)
        return steering.drain_targets(self._state(), nodes) if nodes else {}

    def down_nodes(self) -> frozenset[str]:
        return frozenset(node.id for node in self._state().nodes() if hypervisors.is_down(node))

    def stop_pace(self, view: View) -> StopPace:
        return stop_pace(self._state(), view)

    async def running(self, node: Transport) -> frozenset[str] | None:
        machines = await self._machines(node)
        return None if machines is None else frozenset(machines.values())

    async def using(self, node: Transport, folders: Collection[str], ignored: Collection[str]) -> frozenset[str] | None:
        machines = await self._machines(node)
        if machines is None:
            return None
        examined = {name: machine for name, machine in machines.items() if machine not in ignored}
        return frozenset([machine for name, machine in examined.items() if await _may_use(node, name, folders)])

    async def _machines(self, node: Transport) -> dict[str, str] | None:
        """Return the role of each name in libvirt; outside the cluster, the name itself."""
        listed = await _output(node, RUNNING)
        if listed is None:
            return {} if await _has_no_emulator(node) else None
        roles = self._roles()
        return {name: roles.get(name, name) for name in listed.splitlines() if name}


async def _has_no_emulator(node: Transport) -> bool:
    """Return whether the list of all processes has no QEMU. libvirt may be stopped, or not installed."""
    processes = [line.split(maxsplit=1) for line in (await _output(node, PROCESSES) or "").splitlines()]
    is_complete = any(process[:1] == ["1"] for process in processes)  # with `hidepid`, accounts see only their own
    return is_complete and not any(_is_emulator(process[-1]) for process in processes if process)


def _is_emulator(program: str) -> bool:
    return program in EMULATORS or program.startswith(EMULATORS[0])


async def _may_use(node: Transport, name: str, folders: Collection[str]) -> bool:
    """Return False only if every file of the machine is known, and lies outside the folders."""
    try:
        definition = parse_xml(await _output(node, (*VIRSH_READ, "dumpxml", "--domain", name)) or "", "domain")
    except UnreadableOutput:
        return True
    if definition.find(".//source[@pool]") is not None:
        return True
    paths = sorted({*_paths(definition)})
    resolved = await _output(node, ("realpath", "--canonicalize-missing", "--zero", "--", *folders, *paths))
    real = (resolved or "").split("\0")[:-1]
    if len(real) != len(folders) + len(paths):
        return True
    places = (*folders, *real[: len(folders)])
    return any(
        PurePosixPath(path).is_relative_to(place) for path in (*paths, *real[len(folders) :]) for place in places
    )


def _paths(definition: Element) -> Iterator[str]:
    """Return the disks with their bases, media, logs and firmware. Each host has its own terminals and random data."""
    for element in definition.iter():
        values = (*element.attrib.values(), (element.text or "").strip())
        yield from (path for path in values if path.startswith("/") and not _is_character_device(path))


def _is_character_device(path: str) -> bool:
    return path.startswith("/dev/pts/") or path in ("/dev/null", "/dev/random", "/dev/urandom", "/dev/net/tun")


async def _output(node: Transport, argv: tuple[str, ...]) -> str | None:
    try:
        finished = await node.run(argv, DEADLINE_SECONDS)
    except TransportError:
        return None
    return finished.out if finished.code == 0 else None

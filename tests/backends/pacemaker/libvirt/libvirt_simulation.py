"""Runs jobs for virtual machines in a real folder. libvirt and Pacemaker are simulated."""

import asyncio
import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from xml.etree.ElementTree import tostring

from clustermgr.backends.pacemaker.hypervisor import NoHypervisor
from clustermgr.backends.pacemaker.libvirt.acting.definition_check import TEST_DRIVER
from clustermgr.backends.pacemaker.libvirt.acting.job_table import WORK
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.definitions import machines_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Capabilities, named_format
from clustermgr.backends.pacemaker.libvirt.offered_items import with_hardware
from clustermgr.backends.pacemaker.libvirt.offers import NodeOffer, Offers, VolumeContent
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import Platform, disk_element, new_definition
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished, Local
from clusters.domain.commands import Command, StartRole
from clusters.domain.items import Disk, Item, VolumeAccess
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskUse
from clusters.domain.values.migration_transport import MigrationTransport
from tests.backends.pacemaker.recordings import recorded_view, separately
from vms.domain.commands import CreateMachine
from vms.domain.items import VirtualMachine

MAX_WAIT_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer
DONE = Task(Phase.SUCCEEDED, 1.0)
QEMU_IMG = """#!/bin/sh
# Images are text files: their size in MiB, then the content.
case $1 in
    create) for last; do image=$size; size=$last; done; echo "${size%M}" >"$image" ;;
    info) for last; do image=$last; done
        for file in "$image".at-*; do
            [ ! -e "$file" ] || snapshots="$snapshots${snapshots:+,}{\\"name\\": \\"${file##*.at-}\\"}"
        done
        kind=qcow2
        [ ! -e "$image.is-raw" ] || kind=raw
        [ "$4" != -f ] || kind=$5
        printf '{"format": "%s", "virtual-size": %s, "snapshots": [%s], "backing-filename": "%s"}' \
            "$kind" "$(($(head -n 1 "$image") * 1048576))" "$snapshots" "$(cat "$image.needs" 2>/dev/null)" ;;
    snapshot) case $2 in
        -c) cp "$4" "$4.at-$3" ;; -a) cp "$4.at-$3" "$4" ;; -d) rm "$4.at-$3" ;;
    esac ;;
    convert) for last; do source=$image; image=$last; done
        while [ -e "$source.slow" ]; do sleep 0.05; done
        [ ! -e "$source.broken" ] || { echo "qemu-img: error while reading" >&2; exit 1; }
        cp "$source" "$image"; printf '    (100.00/100%%)\\r\\n' ;;
    resize) [ "$4" != raw ] || [ -e "$5.is-raw" ] || exit 1
        for last; do image=$size; size=$last; done; sed -i "1s/.*/${size%M}/" "$image" ;;
esac
"""


async def until(reached: Callable[[], bool]) -> None:
    """Wait for what happens in other programs, which cannot signal it."""
    while not reached():  # noqa: ASYNC110
        await asyncio.sleep(0.002)


def remove(path: str) -> None:
    Path(path).unlink()


def read(path: Path) -> str:
    return path.read_text()


class Host(Local):
    """Runs programs in this computer's folder; `virsh` answers from a function."""

    def __init__(self, node: str, simulation: LibvirtSimulation) -> None:
        super().__init__(node)
        self._bench = simulation

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self._bench.ran.append((self.node, tuple(argv)))
        if self.node in self._bench.silent:
            raise TimedOut(self.node)
        if tuple(argv) == TEST_DRIVER:
            return await super().run(argv, deadline_s, stdin) if self._bench.has_test_driver else Finished(0, "", "")
        if argv[0] == "virsh":
            return self._bench.virsh(self.node, tuple(argv), stdin)
        if self.node in self._bench.unmounted:
            argv = [argument.replace(str(self._bench.volumes["one"].parent), "/nonexistent") for argument in argv]
        path = f"PATH={self._bench.programs}:{os.environ['PATH']}"
        return await super().run(("env", path, *argv), deadline_s, stdin)


class LibvirtSimulation:
    """A cluster of two nodes with two shared volumes, `one` and `two`. Stands for the backend for Pacemaker, too."""

    def __init__(self, folder: Path) -> None:
        self.programs = folder / "bin"
        self.volumes = {name: folder / name for name in ("one", "two")}
        for path in (self.programs, *self.volumes.values()):
            path.mkdir()
        (self.programs / "qemu-img").write_text(QEMU_IMG)
        (self.programs / "qemu-img").chmod(0o755)
        (self.programs / "mountpoint").write_text('#!/bin/sh\nfor last; do :; done; [ -d "$last" ]\n')
        (self.programs / "mountpoint").chmod(0o755)
        # Called by scripts. Calls from Python are answered by the method `virsh`.
        (self.programs / "virsh").write_text(f'#!/bin/sh\necho "$*" >>{self.programs}/virsh.log\n')
        (self.programs / "virsh").chmod(0o755)
        self.view: View = recorded_view("healthy")
        self.harm_checks = SimpleNamespace(hypervisor=NoHypervisor())
        self.ran: list[tuple[str, tuple[str, ...]]] = []
        self.changes: list[str] = []
        self.commands: list[Command] = []
        self.arrivals = []
        self.refused: dict[type, Message] = {}
        self.failing: type | None = None
        self.tasks: dict[str, Task] = {}
        self.answers: dict[str, Finished] = {}
        self.migration_transport: MigrationTransport | None = None  # the setting of the cluster
        self.unmounted: set[str] = set()  # the nodes without the volumes
        self.silent: set[str] = set()  # the nodes that do not respond
        self.releases_devices = True  # whether guests release removed devices
        self.has_test_driver = False  # whether the real `virsh` judges definitions
        self.items: list[Item] = []
        self.transports: Mapping[str, Host] = {node: Host(node, self) for node in ("node1", "node2")}
        nodes = [node for node in self.view.monitor.nodes if node.name in self.transports]
        self.view = replace(self.view, monitor=replace(self.view.monitor, nodes=tuple(nodes)))
        for role in machines_of(self.view):  # those of the recording
            (folder / f"{role.id}.xml").write_text(f"<domain><name>{role.id}</name></domain>")
            self._set_parameter(role.id, "config", str(folder / f"{role.id}.xml"))
        offers = Offers(self.transports, lambda: datetime.now(UTC))
        offers.nodes = {node: NodeOffer(Capabilities(("pc-q35-7.2",)), ("default",)) for node in self.transports}
        offers.volumes = {
            "one": VolumeContent(str(self.volumes["one"]), 1000, 900),
            "two": VolumeContent(str(self.volumes["two"]), 1000, 100),
        }
        self.owners = {}
        self.cluster = ManagedCluster(self, offers, self.state, self, lambda name: None)
        self.jobs = Jobs()

    def state(self) -> State:
        disks = [
            Disk(name, name, use=DiskUse.SHARED_VOLUME, capacity_mb=9000, path=str(path))
            for name, path in self.volumes.items()
        ]
        accesses = [
            VolumeAccess(f"{name}@{node}", "", name, node.id, AccessState.DIRECT)
            for node in self.view.monitor.nodes
            for name in self.volumes
            if node.name not in self.unmounted
        ]
        return State.of([*disks, *accesses, *self.items])

    def files(self) -> list[str]:
        """Return the files on both volumes."""
        found = (file for path in self.volumes.values() for file in path.rglob("*") if file.is_file())
        return sorted(str(volume.relative_to(self.volumes["one"].parent)) for volume in found)

    def touch(self, path: str) -> str:
        Path(path).touch()
        return path

    def virsh(self, node: str, argv: tuple[str, ...], stdin: str) -> Finished:
        """Return the answer whose words the call contains."""
        if "detach-device" in argv and self.releases_devices:
            self._release(stdin)
        line = f"{node} {' '.join(argv[argv.index('qemu:///system') + 1 :])}"
        return next((answer for words, answer in self.answers.items() if words in line), Finished(0, "", ""))

    def _release(self, device: str) -> None:
        """Remove a device from the definition of the present run."""
        removed_tag = device[1:].partition(" ")[0]
        answer, removed = self.answers["dumpxml"], parse_xml(device, removed_tag)
        present = parse_xml(answer.out, "domain")
        names = [removed.find(tag) for tag in ("target", "alias")]
        for present_device in present.findall(f"devices/{removed.tag}"):
            own = [present_device.find(tag) for tag in ("target", "alias")]
            if [dict(name.attrib) for name in own if name is not None] == [
                dict(name.attrib) for name in names if name is not None
            ]:
                present.find("devices").remove(present_device)
        self.answers["dumpxml"] = replace(answer, out=tostring(present, encoding="unicode"))

    async def do(self, command: Command, key: str = "op-1") -> Task:
        """Carry out a command as the console does, and return its result."""
        self.jobs.begin(key, lambda job: WORK[type(command)](command, self.cluster, job))
        async with asyncio.timeout(MAX_WAIT_SECONDS):
            await until(lambda: self.jobs.with_tasks(self.tasks)[key].phase is not Phase.RUNNING)
        return self.jobs.with_tasks(self.tasks)[key]

    def add_machine(self, name: str, *disks: str, **fields: object) -> VirtualMachine:
        """Add a machine to the cluster, with definition and disks in its folder on the volume `one`."""
        folder = self.volumes["one"] / name
        folder.mkdir(exist_ok=True)
        paths = [disk if disk.startswith("/") else f"{folder}/{disk}" for disk in disks or (f"{name}.qcow2",)]
        for path in paths:
            Path(path).write_text("100\n")
        kind = named_format(paths[0])
        text = new_definition(
            CreateMachine(name, memory_mb=1024), f"uuid-{name}", datetime(2026, 11, 22, tzinfo=UTC),
            (paths[0], kind), "", Platform("pc-q35-7.2", False, switch="default"),
        )  # fmt: skip
        more = "".join(
            tostring(disk_element(path, "qcow2", f"vd{letter}"), encoding="unicode")
            for letter, path in zip("bcd", paths[1:], strict=False)
        )
        (folder / f"{name}.xml").write_text(text.replace("</devices>", f"{more}</devices>"))
        self.add_role(name, f'name="config" value="{folder}/{name}.xml"')
        self.items.append(VirtualMachine(name, name, name, uuid=f"uuid-{name}"))
        return self.update(name, **fields)

    def update(self, name: str, **fields: object) -> VirtualMachine:
        """Observe the machine again, in another state if `fields` say so."""
        vm = next(item for item in self.items if item.id == name)
        volumes = {volume: str(path) for volume, path in self.volumes.items()}
        domain = self.configuration(str(self.volumes["one"] / name / f"{name}.xml"))
        seen = with_hardware(replace(vm, **fields), domain, self.cluster.offers, volumes)
        self.items[self.items.index(vm)] = seen
        return seen

    def message(self, key: str) -> str:
        """Return the code of the message that users see now."""
        tasks = self.jobs.with_tasks(self.tasks)
        return tasks[key].message.code if key in tasks else ""

    # What the jobs use of the storage

    def configuration(self, path: str) -> Domain | None:
        return read_domain(Path(path).read_text()) if Path(path).exists() else None

    def forget(self, path: str, text: str = "") -> None:
        pass

    # What the jobs use of the backend for Pacemaker

    def why_untrusted(self) -> Message:
        return NOTHING

    def refusal(self, command: type, key: Key) -> Message:
        return self.refused.get(command, NOTHING)

    async def submit(self, key: str, command: Command) -> None:
        self.commands.append(command)
        self.tasks[key] = Task(Phase.FAILED, message=say("no-node")) if type(command) is self.failing else DONE

    async def start_role(self, key, arrival):
        self.arrivals.append(arrival)
        await self.submit(key, StartRole(arrival.role))

    async def start_operation(
        self, key: str, programs: Iterable[tuple[str, ...]], goal: Callable[[View], Task], *rest: object
    ) -> None:
        for argv in (argv for program in programs for argv in separately(program)):
            self.changes.append(" ".join(argv))
            if argv[:2] == ("cibadmin", "--create"):
                self.add_role(argv[-1].partition('id="')[2].partition('"')[0], argv[-1])
            if "maintenance" in argv[-1]:
                self._unmanage()
            if parameter := re.search("--resource=(.*) --set-parameter=(.*) --parameter-value=(.*)", " ".join(argv)):
                self._set_parameter(*parameter.groups())
            if parameter := re.search('id="([^"]*)-transport-[^"]*" name="(.*?)" value="(.*?)"', argv[-1]):
                self._set_parameter(*parameter.groups())
            temporary = {*self.view.cib.temporary, *re.findall(r'id="(console-(?:keep|off)-at-[^"]*)"', argv[-1])}
            self.view = replace(self.view, cib=replace(self.view.cib, temporary=frozenset(temporary)))
            if argv[:2] == ("cibadmin", "--delete-all") and "//primitive" in argv[-1]:
                self.remove_role(argv[-1].partition("@id='")[2].partition("'")[0])
        self.tasks[key] = DONE

    def add_role(self, name: str, xml: str) -> None:
        path = xml.partition('name="config" value="')[2].partition('"')[0]
        agent = "ocf:heartbeat:VirtualDomain"
        definition = Definition(
            name, agent, {"config": path, "migration_transport": "ssh"}, {"allow-migrate": "true"}, {}, None
        )
        stopped = Instance(name, agent, "Stopped", "", True, False, False, False, "", ())
        unit = Unit(name, "resource", None, (stopped,))
        self._change({**self.view.cib.definitions, name: definition}, (*self.view.monitor.units, unit))

    def _unmanage(self) -> None:
        """Let the cluster ignore all machines."""
        units = self.view.monitor.units
        ignored = [replace(u, members=tuple(replace(member, managed=False) for member in u.members)) for u in units]
        self._change(self.view.cib.definitions, tuple(ignored))

    def _set_parameter(self, role: str, name: str, value: str) -> None:
        definition = self.view.cib.definitions[role]
        changed = replace(definition, params={**definition.params, name: value})
        self._change({**self.view.cib.definitions, role: changed}, self.view.monitor.units)

    def remove_role(self, name: str) -> None:
        definitions = {key: definition for key, definition in self.view.cib.definitions.items() if key != name}
        self._change(definitions, tuple(unit for unit in self.view.monitor.units if unit.id != name))

    def _change(self, definitions: Mapping[str, Definition], units: tuple[Unit, ...]) -> None:
        cib, monitor = replace(self.view.cib, definitions=definitions), replace(self.view.monitor, units=units)
        self.view = replace(self.view, cib=cib, monitor=monitor)

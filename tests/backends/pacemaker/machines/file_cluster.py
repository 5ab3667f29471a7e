"""A cluster whose configuration is a file that Pacemaker's own programs read and change. Its guests are simulated."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from xml.etree.ElementTree import Element, fromstring, tostring

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.forecasting.drafts import PROGRAM
from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.running_machines import RUNNING
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, STAMP, STATUS
from clusters.contract.backend import Observation, Refused, Unreachable
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished, Local
from clusters.domain.commands import Command
from clusters.domain.operations import ENDINGS, Phase, Task
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.pacemaker_programs import NODES, operation_record
from tests.backends.pacemaker.recordings import RecordedNode, separately

MAX_SECONDS = 120
CONFIG = "/srv/first/web/web.xml"
UUID = "0b3c1e9a-5d3f-4a53-9b57-6f8f9b1b7a11"
AGENT = 'class="ocf" provider="heartbeat" type="VirtualDomain"'
DONE, FAILED = Finished(0, "", ""), Finished(1, "", "")


def volume(name: str) -> str:
    """Return a shared volume that is mounted in /srv."""
    return (
        f'<clone id="{name}-clone"><primitive id="{name}" class="ocf" provider="heartbeat" type="Filesystem">'
        f'<instance_attributes id="{name}-values"><nvpair id="{name}-folder" name="directory" value="/srv/{name}"/>'
        "</instance_attributes></primitive></clone>"
    )


def domain(*disks: str, dvd: str = "") -> str:
    """Return the definition of the machine `web`."""
    place = "<address type='drive' controller='0' bus='0' target='0' unit='0'/>"
    devices = [f"<disk><source file='{path}'/><target dev='sda' bus='sata'/>{place}</disk>" for path in disks]
    devices += [f"<disk device='cdrom'><source file='{dvd}' startupPolicy='optional'/></disk>"] if dvd else []
    return f"<domain><name>web</name><uuid>{UUID}</uuid><devices>{''.join(devices)}</devices></domain>"


class FileCluster:
    """The guest `web` runs on `host`. After each change, the nodes look for new resources, and `planned` gets what the
    scheduler would then do to the guest. The answer to the change with the number `lost_answer` does not arrive."""

    def __init__(self, cib: str, folder: Path, definition: str, host: str = "node1") -> None:
        self.file = folder / "live-cib.xml"
        self.file.write_text(cib)
        self.definition = definition
        self.host = host
        self.defining_nodes = {host}
        self.has_scheduler = True
        self.planned: set[str] = set()
        self.changes = 0
        self.lost_answer = 0
        self._reports: dict[tuple[str, ...], Finished] = {}
        self._lock = asyncio.Lock()
        self._probe(forget=True)

    def find(self, path: str) -> list[Element]:
        return fromstring(self.file.read_text()).findall(path)  # noqa: S314 the test's own file

    def connect(self) -> Libvirt:
        return Libvirt(Pacemaker([_Node(node, self) for node in NODES]))

    async def observe(self) -> Observation:
        backend = self.connect()
        try:
            return await backend.observe("")
        finally:
            await backend.close()

    async def do(self, command: Command, until_lost_answer: bool = False) -> Task:
        """Carry out a command with a new console. That may stop at the lost answer."""
        backend = self.connect()
        try:
            await backend.observe("")
            await backend.submit("op", command)
            async with asyncio.timeout(MAX_SECONDS):
                while (task := (await backend.observe("")).tasks["op"]).phase not in ENDINGS:
                    if until_lost_answer and self.changes >= self.lost_answer:
                        break
                    async with self._lock:  # until a change in progress has ended
                        await asyncio.sleep(0)
        except (Refused, Unreachable) as error:
            return Task(Phase.FAILED, message=error.message)
        finally:
            await backend.close()
        return task

    async def answer(self, node: str, argv: tuple[str, ...], stdin: str) -> Finished:
        if argv[0] == "crm_simulate":
            return await self._run(argv, stdin) if self.has_scheduler else FAILED
        if argv in (CIB, MONITOR, STAMP, STATUS):
            async with self._lock:
                self._reports[argv] = self._reports.get(argv) or await self._run(argv)
                return self._reports[argv]
        if argv[0] in ("cibadmin", "crm_resource", "crm_attribute") or "undefine" in argv:
            async with self._lock:
                return await self._change(node, argv, stdin)
        if "together" in argv:
            return [await self.answer(node, program, "") for program in separately(argv)][-1]
        if argv[0] == "virsh":
            return self._virsh(node, argv)
        return Finished(0, self.definition, "") if argv == ("cat", "--", CONFIG) else FAILED

    def _virsh(self, node: str, argv: tuple[str, ...]) -> Finished:
        if "--persistent" in argv:
            return Finished(0, "web\n" if node in self.defining_nodes else "", "")
        if argv == RUNNING:
            return Finished(0, "web\n" if node == self.host else "", "")
        if "domstats" in argv:
            return Finished(0, machine_statistics("web") if node == self.host else "", "")
        answers = {"domuuid": UUID, "dumpxml": self.definition}
        return Finished(0, next((text for verb, text in answers.items() if verb in argv), ""), "")

    async def _change(self, node: str, argv: tuple[str, ...], stdin: str) -> Finished:
        if "undefine" in argv:
            self.defining_nodes.discard(node)
        finished = DONE if {"undefine", "--refresh"} & {*argv} else await self._run(argv, stdin)
        self._probe(forget="--refresh" in argv)
        self._reports.clear()
        plan = read_plan((await self._run(PROGRAM, self.file.read_text())).out)
        self.planned |= {task for resource, task in plan.operations if resource == "web"}
        self.changes += 1
        if self.changes == self.lost_answer:
            raise TimedOut(node)
        return finished

    def _probe(self, forget: bool) -> None:
        top = fromstring(self.file.read_text())  # noqa: S314 the test's own file
        for state in top.iterfind("status/node_state[@crmd='online']"):
            (records,) = state.findall("lrm/lrm_resources")
            records[:] = [record for record in records if not forget or record.get("id") != "web"]
            if top.find(".//primitive[@id='web']") is not None and records.find("*[@id='web']") is None:
                record = operation_record("web", AGENT, state.get("uname") == self.host)
                # Without a digest of the parameters, the scheduler plans a restart, unless the check is recurring.
                record = record.replace("start_0", "monitor_10000").replace('"start"', '"monitor"')
                record = record.replace('interval="0"', 'interval="10000"') if "10000" in record else record
                records.append(fromstring(record))  # noqa: S314 generated here
        self.file.write_bytes(tostring(top))

    async def _run(self, argv: Sequence[str], stdin: str = "") -> Finished:
        return await Local("node1").run(("env", f"CIB_file={self.file}", *argv), MAX_SECONDS, stdin)


class _Node(RecordedNode):
    def __init__(self, node: str, cluster: FileCluster) -> None:
        super().__init__(node)
        self._cluster = cluster

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        return await self._cluster.answer(self.node, tuple(argv), stdin)

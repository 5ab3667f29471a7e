"""A cluster that loses the answer to one command of a job, after the command has taken effect.

Files, disk images and Pacemaker's configuration are real. Commands run one after the other, so each has its number.
"""

import asyncio
import json
import os
import re
import subprocess
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from xml.etree.ElementTree import canonicalize

from clustermgr.backends.pacemaker.forecasting.confirmations import Confirmations
from clustermgr.backends.pacemaker.hypervisor import NoHypervisor
from clustermgr.backends.pacemaker.libvirt.acting import adding, copying
from clustermgr.backends.pacemaker.libvirt.acting.job_table import WORK
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.stopping import guest_shutdown
from clustermgr.backends.pacemaker.libvirt.acting.stopping.guest_ending import GuestEnding
from clustermgr.backends.pacemaker.libvirt.definitions import machines_of
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Image
from clustermgr.backends.pacemaker.libvirt.offered_items import with_hardware
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.state import overrides
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.errors import TimedOut, TransportError
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.messages import NOTHING
from tests.backends.pacemaker.libvirt.libvirt_simulation import DONE, MAX_WAIT_SECONDS
from tests.backends.pacemaker.libvirt.real_tools import RealTools
from tests.backends.pacemaker.libvirt.repeating.changing_libvirt import ChangingLibvirt, text_of
from vms.domain.commands import AddMachine, ShutDownMachine, TurnOffMachine
from vms.domain.items import Power, VirtualMachine

MAX_OBSERVATIONS = 30
MAX_UNANSWERED = 30
MAIN_KEY = "op-1"  # other jobs only prepare the cluster
CIB = """<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>{}</resources><constraints/>
</configuration><status/></cib>"""
VOLUME = """<clone id="{0}-clone"><primitive id="{0}" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="{0}-values"><nvpair id="{0}-folder" name="directory" value="{1}"/></instance_attributes>
</primitive></clone>"""
PROGRAMS = {
    "sleep": "exec /bin/sleep 0.005",
    "df": "echo Avail 5000",
    # Only a running cluster can forget the history of a resource.
    "crm_resource": 'case "$*" in *--refresh*|*--cleanup*) echo "$*" >>"$CIB_file.forgotten" ;; '
    '*) exec /usr/sbin/crm_resource "$@" ;; esac',
}
TIME = re.compile(r"\d{4}-\d\d-\d\d[T ][\d:.+Z]+")


class Host:
    def __init__(self, node, cluster):
        self.node = node
        self.libvirt = ChangingLibvirt()
        self._cluster = cluster

    async def run(self, argv, deadline_s, stdin=""):
        return self._cluster.carry_out(argv, lambda: self._run(argv, stdin))

    def _run(self, argv, stdin):
        if "snapshot-revert" in argv and self._cluster.is_watched("web"):
            self._cluster.harm.append("Pacemaker has seen the machine fail")
        if argv[0] == "virsh":
            return Finished(0, "", "") if "test:///default" in argv else self.libvirt.answer(argv, stdin)
        finished = self._cluster.execute(argv, stdin)
        if copying.START in argv:  # a copy that has ended takes the same number of commands each time
            self._cluster.execute(("flock", f"{argv[4]}.lock", "true"))
        if (log := self._cluster.programs / "virsh.log").exists():  # of a script
            for line in log.read_text().splitlines():
                assert self.libvirt.answer(("virsh", *line.split()), "").code == 0
            log.unlink()
        return finished


class InterruptedCluster(RealTools):
    """Machines run on node2. `harm` lists what would have stopped one."""

    def __init__(self, folder):
        folder.mkdir()
        super().__init__(folder)
        self.folder = folder
        self.transports = {node: Host(node, self) for node in self.transports}
        self.libvirt = self.transports["node2"].libvirt
        self.harm_checks = SimpleNamespace(
            programs_refusal=_no_objection, confirmations=Confirmations(), hypervisor=NoHypervisor()
        )
        self.harm = []
        self.ending = GuestEnding("web")
        self.history = []  # the commands of the job, each with whether it has changed something
        self._lost, self._is_killed = 0, False
        self._parameters = {}  # by role: those with which Pacemaker has found or started its machine
        self._prepared = {}
        self._seen = None
        self._cib = folder / "cib.xml"
        self._cib.write_text(CIB.format("".join(VOLUME.format(*volume) for volume in self.volumes.items())))
        self._environment = {"PATH": f"{self.programs}:{os.environ['PATH']}:/usr/sbin", "CIB_file": str(self._cib)}
        for name, text in PROGRAMS.items():
            (self.programs / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.programs / name).chmod(0o755)
        self.observe()

    def add_web(self, text, is_running, values=(("migration_transport", "ssh"),)):
        """Add the role `web` with this definition."""
        file = self.volumes["one"] / "web/web.xml"
        file.write_text(text)
        pairs = "".join(f'<nvpair id="web-{n}" name="{n}" value="{v}"/>' for n, v in (("config", file), *values))
        role = (
            '<primitive id="web" class="ocf" provider="console" type="VirtualMachine">'
            f'<instance_attributes id="web-values">{pairs}</instance_attributes></primitive>'
        )
        self._cib.write_text(self._cib.read_text().replace("</resources>", f"{role}</resources>"))
        if is_running:
            self.libvirt.start(text)
        self.observe()

    # A job and its interruption

    async def complete(self, command, key=MAIN_KEY, lost=0, is_killed=False):
        """Carry out a job, and lose the answer to its command with the number `lost`. Raises Refused.

        The same console then repeats the job if it asks for that. If the console `is_killed`, no further command
        reaches the cluster, and a new console repeats the job.
        """
        self.history, self._lost, self._is_killed = [], lost, is_killed
        self._unanswered = 0
        self._seen = self._fingerprint() if key == MAIN_KEY and not lost else None
        job = Job(key, self._follow, self._next_observation)
        try:
            await self._attempt(command, job)
            must_repeat = False
        except Unreachable, TransportError:
            must_repeat = True
        except Exception:
            if not is_killed:
                raise
        assert len(self.history) >= lost
        self._lost, self._is_killed = 0, False
        if is_killed:
            self.tasks, job = {}, Job(key, self._follow, self._next_observation)
        if is_killed or must_repeat:
            await self._attempt(command, job)
        for label in overrides.labels(self.view.cib):  # as the backend does after some observations
            self._change_cib(overrides.delete(label))
        self.observe()

    async def _attempt(self, command, job):
        self.observe()
        self._observations = 0
        if isinstance(command, AddMachine):  # the backend prepares it once for each job
            self._prepared[job] = self._prepared.get(job) or await adding.prepare(command, self.cluster)
            await self._prepared[job](job)
        elif isinstance(command, ShutDownMachine | TurnOffMachine):
            await guest_shutdown.stop(command, self.ending, self.cluster, job)
        else:
            await WORK[type(command)](command, self.cluster, job)

    def carry_out(self, command, effect):
        if self._is_killed and len(self.history) >= self._lost:
            self._unanswered += 1
            assert self._unanswered < MAX_UNANSWERED, "ends a job that keeps asking, as the kill would"
            raise TimedOut("node1")
        answer = effect()
        before, self._seen = self._seen, self._seen and self._fingerprint()
        self.history.append((" ".join(map(str, command)), before != self._seen))
        if len(self.history) == self._lost:
            raise TimedOut("node1")
        return answer

    def execute(self, argv, stdin=""):
        ended = subprocess.run(argv, input=stdin, env=self._environment, capture_output=True, text=True, check=False,
                               timeout=MAX_WAIT_SECONDS)  # fmt: skip
        return Finished(ended.returncode, ended.stdout, ended.stderr)

    async def _follow(self, key):
        self.observe()
        return self.tasks[key]

    async def _next_observation(self):
        self._observations += 1
        assert self._observations < MAX_OBSERVATIONS, "the job waits for ever"
        self.observe()
        await asyncio.sleep(0)

    # Pacemaker. Like the backend, it ignores an operation whose key it knows.

    async def start_operation(self, key, programs, goal, *rest):
        for argv in programs if key not in self.tasks else ():
            self._in_cluster(argv, lambda argv=argv: self._change_cib(argv))
        self.tasks[key] = DONE

    async def submit(self, key, command):
        if key not in self.tasks:
            self._in_cluster([command], lambda: self._apply(command))
        self.tasks[key] = DONE

    async def start_role(self, key, arrival):
        await self.submit(key, StartRole(arrival.role))

    async def stop_role(self, key, role, stopping):
        await self.submit(key, StopRole(role))

    def _in_cluster(self, command, effect):
        try:
            self.carry_out(command, effect)
        except TransportError as error:
            raise Unreachable(error.message) from error

    def _apply(self, command):
        if command not in self.commands:
            self.commands.append(command)
        if isinstance(command, StopRole):
            self.libvirt.running.pop(command.role, None)
        elif isinstance(command, StartRole) and command.role not in self.libvirt.running:
            self.libvirt.start(Path(self.view.cib.definitions[command.role].params["config"]).read_text())

    def _change_cib(self, argv):
        finished = self.execute(argv)
        assert finished.code == 0, (argv, finished)
        if (forgotten := Path(f"{self._cib}.forgotten")).exists():
            self._parameters = {}
            forgotten.unlink()
        without_operations = re.sub("<operations>.*?</operations>", "", self._cib.read_text(), flags=re.DOTALL)
        for role in machines_of(replace(self.view, cib=read_cib(without_operations))):
            is_changed = self._parameters.setdefault(role.id, role.params) != role.params
            if is_changed and role.id in self.libvirt.running and self.is_watched(role.id):
                self.harm.append("Pacemaker has restarted the machine, because its parameters have changed")

    def is_watched(self, role):
        return 'name="maintenance" value="true"' not in self._cib.read_text()

    def observe(self):
        cib = read_cib(self._cib.read_text())
        roles = machines_of(replace(self.view, cib=cib))
        units = tuple(Unit(role.id, "resource", None, (self._instance(role),)) for role in roles)
        self.view = replace(self.view, cib=cib, monitor=replace(self.view.monitor, units=units))
        self._parameters = {role.id: role.params for role in roles} | self._parameters
        self.cluster.offers.images = {str(path): Image("qcow2", 8) for path in self.folder.rglob("*.qcow2")}
        self.items = [ClusterInfo("self", "lab"), Node("1", "node1", memory_mb=65536), *map(self._machine, roles)]

    def _instance(self, role):
        stopped = Instance(role.id, role.agent, "Stopped", "", self.is_watched(role.id), False, False, False, "", ())
        return replace(stopped, role="Started", nodes=("2",)) if role.id in self.libvirt.running else stopped

    def _machine(self, role):
        domain = self.configuration(role.params["config"])
        machine = VirtualMachine(role.id, role.id, role.id, domain.uuid if domain else "", memory_mb=1024, cpus=1)
        if role.id in self.libvirt.running:
            machine = replace(machine, power=Power.RUNNING, owner="2")
        volumes = {name: str(path) for name, path in self.volumes.items()}
        return with_hardware(machine, domain, self.cluster.offers, volumes)

    # What is compared

    def _fingerprint(self):
        files = [self._cib, *(self.volumes["one"].parent / name for name in self.files())]
        times = [(file, file.stat().st_mtime_ns) for file in files]
        folders = [path for volume in self.volumes.values() for path in volume.iterdir()]
        return times, folders, self._of_libvirt(), [*self.commands]

    def result(self):
        """Return all that a job leaves behind, without the times and the folder of this cluster."""
        configuration = re.search("<configuration>.*</configuration>", self._cib.read_text(), re.DOTALL)[0]
        parts = {name: self._content(self.folder / name) for name in self.files()} | self._of_libvirt()
        parts |= {"Pacemaker": _lines(configuration), "commands": repr(self.commands), "harm": repr(self.harm)}
        return {name: TIME.sub("", text.replace(str(self.folder), "")) for name, text in parts.items()}

    def _of_libvirt(self):
        parts = {}
        for node, host in self.transports.items():
            for kind in ("running", "defined", "snapshots"):
                known = getattr(host.libvirt, kind)
                parts |= {f"{node} {kind} {name}": _lines(text_of(top)) for name, top in known.items()}
            parts[f"{node} copies"] = repr(host.libvirt.copies)
        return parts

    def _content(self, path):
        if path.suffix == ".qcow2":
            facts = json.loads(self.execute(("qemu-img", "info", "--output=json", path)).out)
            return repr((facts["virtual-size"], [snapshot["name"] for snapshot in facts.get("snapshots", ())]))
        text = "" if path.suffix == ".iso" else path.read_text()
        return _lines(text) if text.startswith("<") else text


def _lines(xml):
    return canonicalize(xml, strip_text=True).replace("><", ">\n<")


async def _no_objection(programs, view):
    return NOTHING

"""A Pacemaker cluster that a test changes. The real `crm_mon` describes it, and the backend for libvirt reads it."""

import asyncio
import re
from uuid import NAMESPACE_DNS, uuid5

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.machines.file_cluster import AGENT
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.needs.two_nodes import WEB, CaseHost
from tests.backends.pacemaker.pacemaker_programs import NODES, build_cib, dummy, meta, pairs, run_program
from tests.backends.pacemaker.recordings import script
from tests.clusters.incidents.levels.watch import HOUR, MINUTE, Watch
from tests.simulation.simulated_site import EVENING

FOLDER = "/srv/vms"
MACHINES = ("web", "db")
SPACE = ("df", "--block-size=1M", "--output=size,used", "--", FOLDER)
FILE_SYSTEM = 'class="ocf" provider="heartbeat" type="Filesystem"'
ADDRESS = 'class="ocf" provider="heartbeat" type="IPaddr2"'


def parameters(owner, **values):
    return f'<instance_attributes id="{owner}-values">{pairs(f"{owner}-values", values)}</instance_attributes>'


def volume(name, folder, **options):
    mount = dummy(name, parameters(name, directory=folder), FILE_SYSTEM)
    return f'<clone id="{name}-clone">{meta(f"{name}-clone", **options)}{mount}</clone>'


def machine(name, **options):
    return dummy(name, parameters(name, config=f"{FOLDER}/{name}.xml") + meta(name, **options), AGENT)


def with_start(cib, resource, node, result):
    """Return the CIB in which a resource starts, has crashed since its start, or was stopped after a failed start."""
    start = re.compile(rf'<lrm_rsc_op id="{resource}_last_0"[^>]*/>').search(cib, cib.index(f'uname="{node}" in_ccm'))
    if result == "pending":
        records = _with_values(start[0], {"rc-code": 193, "op-status": -1, "call-id": -1}).replace("0:0;", "-1:193;")
    elif result == "crashed":
        values = {"id": f"{resource}_last_failure_0", "rc-code": 7, "call-id": 3, "interval": 10000}
        check = _with_values(start[0], values).replace("start_0", "monitor_10000").replace("start", "monitor")
        records = start[0] + check.replace("0:0;", "0:7;")
    else:
        failure = _with_values(start[0], {"rc-code": 1}).replace("0:0;", "0:1;").replace("last_0", "last_failure_0")
        records = failure + _with_values(start[0], {"call-id": 3}).replace("start", "stop")
    records = records.replace("/>", ' last-rc-change="1795383760"/>')  # without a time, crm_mon names no task
    return cib[: start.start()] + records + cib[start.end() :]


def _with_values(element, values):
    for name, value in values.items():
        element = re.sub(f' {name}="[^"]*"', f' {name}="{value}"', element)
    return element


class Layout:
    """Three nodes with fencing, the volumes `vol1` and `empty`, and the machines `web` and `db` on the first one."""

    def __init__(self):
        self.resources = {
            "fence": dummy("fence", parameters("fence", pcmk_host_list=" ".join(NODES)), 'class="stonith" type="lab"'),
            "vol1": volume("vol1", FOLDER),
            "empty": volume("empty", "/srv/empty"),
            "web": machine("web"),
            "db": machine("db"),
        }
        self.running = {"fence": ["node1"], "vol1": [*NODES], "empty": [*NODES], "web": ["node1"], "db": ["node2"]}
        self.starts = {}  # by resource and node: "pending", "crashed" or "failed"
        self.constraints = ""
        self.node_attributes = {}
        self.power = {}  # by machine: its state and reason in libvirt, unless it runs
        self.used_percent = 50  # of vol1
        self.answers = {}

    def cib(self):
        running = [(resource, node) for resource, nodes in self.running.items() for node in nodes]
        failed = [place for place, result in self.starts.items() if result == "failed"]
        counts = {
            node: pairs(
                f"count-{node}", {f"fail-count-{name}#start_0": "INFINITY" for name, on in failed if on == node}
            )
            for node in NODES
        }
        cib = build_cib(
            "".join(self.resources.values()),
            self.constraints,
            options={"stonith-enabled": "true", "cluster-name": "lab"},
            nodes=self.node_attributes,
            running=[*running, *self.starts],
            transient=counts,
        )
        for (resource, node), result in self.starts.items():
            cib = with_start(cib, resource, node, result)
        return cib


def definition(name):
    identity = str(uuid5(NAMESPACE_DNS, name))
    return re.sub("<uuid>.*</uuid>", f"<uuid>{identity}</uuid>", WEB.replace("web", name))


def host(node, layout, answers):
    """Return a node that has the files of the volumes that are mounted there."""
    found = CaseHost(node, answers | layout.answers)
    names = [name for name in MACHINES if node in layout.running[name]]
    found.running = {name: definition(name) for name in names}
    statistics = "".join(machine_statistics(name, *layout.power.get(name, ())) for name in names)
    found.answers[DOMSTATS] = Finished(0, statistics, "")
    if node in layout.running["empty"]:
        found.mounts["/srv/empty"] = "nfs4 files:/empty"
    if node in layout.running["vol1"]:
        found.mounts[FOLDER] = "nfs4 files:/vms"
        for name in MACHINES:
            found.files |= {f"{FOLDER}/{name}.xml": definition(name), f"{FOLDER}/{name}.qcow2": ""}
        found.answers[SPACE] = Finished(0, f"100000 {layout.used_percent * 1000}", "")
    return found


class PacemakerWatch(Watch):
    """The cluster has been calm for more than an hour. Change `layout`, and then call `read`."""

    def __init__(self, monkeypatch, folder):
        super().__init__(monkeypatch, "pacemaker", EVENING)
        self._folder, self.layout = folder, Layout()
        self.read(HOUR + 10 * MINUTE)
        self.assert_calm()

    def read(self, time, *, transitions=()):
        self.see(asyncio.run(self._observe()), transitions=transitions)
        self.wait(time)

    def heal(self):
        self.layout = Layout()
        self.read(5 * MINUTE)

    async def _observe(self):
        cib = self.layout.cib()
        monitor = run_program(cib, self._folder, *MONITOR)
        # crm_mon reports no time for a configuration that it reads from a file.
        monitor = monitor.replace("<summary>", '<pacemakerd last_updated="2026-11-22 21:42:59Z"/><summary>', 1)
        answers = script("healthy") | {CIB: Finished(0, cib, ""), MONITOR: Finished(0, monitor, "")}
        now = self.now
        backend = Libvirt(Pacemaker([host(node, self.layout, answers) for node in NODES]), lambda: now)
        try:
            for _ in range(3):  # hosts and volumes are read in the background
                state = (await backend.observe("")).state
                await backend._offers.finish()
                now += 2 * MINUTE
            return state
        finally:
            await backend.close()

"""Two nodes with the configuration of a file in `cases`. Pacemaker's own programs read it; the hosts are described."""

from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import cache
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import uuid4

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.readings.host_loads import LOAD
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import PROGRAM
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clusters.contract.backend import Question
from clusters.contract.ssh.transport import Finished
from clusters.domain.forecast import compare
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.requests.judged_forecasts import planned_verdict
from clusters.domain.verdicts.steering import emptied_nodes
from clusters.presenters.words.sentences import REMEDIES, with_remedy
from tests.backends.pacemaker.pacemaker_programs import SchedulerNode, run_program

CASES = Path(__file__).parent / "cases"
WEB = (CASES / "web.xml").read_text()
DISK = "/srv/vms/web.qcow2"
LOCAL_DEFINITION = "/etc/libvirt/qemu/web.xml"
GB = 1024**2
QUORUM = """Quorate:          Yes
Expected votes:   2
Total votes:      2
Quorum:           1
Flags:            2Node Quorate
"""


@dataclass
class CaseHost(SchedulerNode):
    """`files` has the content of each file, `devices` the id of each block device, and `mounts` type and source."""

    files: dict = field(default_factory=dict)
    devices: dict = field(default_factory=dict)
    links_to: dict = field(default_factory=dict)
    mounts: dict = field(default_factory=dict)
    running: dict = field(default_factory=dict)
    links: str = "br0"
    secrets: str = ""
    swtpm: str = '{ "type": "swtpm", "features": [ "cmdarg-migration" ] }'
    with_snapshots: str = ""
    machine_type: str = "pc-q35-7.2"
    processor: str = "Intel Icelake-Server"
    uuid: str = field(default_factory=lambda: str(uuid4()))
    own_gb: int = 3
    ssh_error: str = ""
    reports: bool = True
    surveys: int = 0

    async def run(self, argv, deadline_s, stdin=""):
        if tuple(argv) == PROGRAM:
            self.surveys += 1
            return Finished(0, self._report(stdin), "") if self.reports else Finished(1, "", "")
        if "as-root" in argv:
            error = self.ssh_error if "+ssh" in argv[-2] else "Cannot read CA certificate"
            return Finished(int(bool(error)), "", error)
        if tuple(argv) in self.answers or argv[0] == "crm_simulate":
            return await super().run(argv, deadline_s, stdin)
        out = self._virsh(argv) if argv[0] == "virsh" else self._other(argv)
        return Finished(1, "", "No such file or directory") if out is None else Finished(0, out, "")

    def _other(self, argv):
        path = self.links_to.get(argv[-1], argv[-1])
        match argv[0]:
            case "cat":
                return self.files.get(path)
            case "df":
                return (
                    self.mounts.get(path, "ext4 ").split()[0].join(("Type\n", "\n"))
                    if "fstype" in argv[1]
                    else "9000 900"
                )
            case "mountpoint":
                return "" if path in self.mounts else None
            case "realpath":
                return "".join(f"{one}\0" for one in argv[4:])
        return {"corosync-quorumtool": QUORUM, "ip": '[{"ifname": "br0"}]', "find": ""}.get(argv[0])

    def _virsh(self, argv):
        vendor, model = self.processor.split()
        sizes = "".join(f"  balloon.{name}={4 * GB}\n" for name in ("current", "maximum", "rss"))
        answers = {
            "domstats": "".join(f"Domain: '{name}'\n  state.state=1\n{sizes}\n" for name in self.running),
            "nodeinfo": f"CPU(s): 16\nMemory size: {128 * GB} KiB\n",
            LOAD[-1]: f"total: {128 * GB} KiB\nfree: {(128 - self.own_gb - 4 * len(self.running)) * GB} KiB\n",
            "capabilities": f"<capabilities><host><uuid>{self.uuid}</uuid>"
            f"<cpu><arch>x86_64</arch><model>{model}</model><vendor>{vendor}"
            f"</vendor></cpu></host><guest><arch name='x86_64'><machine>{self.machine_type}</machine></arch></guest>"
            "</capabilities>",
            "domcapabilities": f"<domainCapabilities><cpu><mode name='custom'><model usable='yes'>{model}</model>"
            "</mode></cpu></domainCapabilities>",
            "dumpxml": self.running.get(argv[-1]),
            "list": "\n".join(self.running),
        }
        return next((text for verb, text in answers.items() if verb in argv), "")

    def _report(self, asked):
        names = [line.removeprefix("path ") for line in asked.splitlines() if line.startswith("path ")]
        real = {path: self.links_to.get(path, path) for path in names}
        files = {path: self.files[target] for path, target in real.items() if target in self.files}
        devices = {path: self.devices[target] for path, target in real.items() if target in self.devices}
        parts = (
            [self.node],
            real.values(),
            [path for path in names if path not in files | devices],
            [f"{len(text)}\t{path}" for path, text in (files | devices).items()],
            [f"{sha256(text.encode()).hexdigest()}  {path}" for path, text in files.items()],
            [f"{identity}\t{path}" for path, identity in devices.items()],
            [],
            [f"1 1 8:1 / {folder} rw - {what} rw" for folder, what in ({"/": "ext4 /dev/sda1"} | self.mounts).items()],
            self.links.split(),
            [],
            [],
            [],
            [self.secrets],
            [self.swtpm],
            [self.with_snapshots],
        )
        return "".join("\n".join(lines) + "\0" + "0\0" for lines in parts)


@cache
def _started(cib):
    with TemporaryDirectory() as name:
        folder = Path(name)
        run_program(cib, folder, "crm_simulate", "--live-check", "--simulate", f"--save-output={folder}/started.xml")
        started = (folder / "started.xml").read_text()
        return {CIB: Finished(0, started, ""), MONITOR: Finished(0, run_program(started, folder, *MONITOR), "")}


class Case:
    """web runs on `first`. Both nodes are equal, except that only the first has a file system that is not shared."""

    def __init__(self, name, definition=WEB, change=lambda cib: cib):
        cib = change((CASES / f"{name}.cib.xml").read_text())
        self.first, self.second = self.hosts = [CaseHost(node, dict(_started(cib))) for node in ("node1", "node2")]
        db = WEB.replace("web", "db").replace("4678f48e", "5678f48e").replace("00:03", "00:04")
        self.first.running = {"web": definition} | ({"db": db} if 'id="db"' in cib else {})
        for host in self.hosts:
            host.files[LOCAL_DEFINITION] = definition
        for host in [self.first] if "ext4" in cib else self.hosts:
            host.mounts["/srv/vms"] = "ext4 /dev/drbd0" if "ext4" in cib else "nfs4 files:/vms"
            host.files |= {"/srv/vms/web.xml": definition, "/srv/vms/db.xml": db, DISK: ""}
        self.now = datetime.now(UTC)
        self.backend = Libvirt(Pacemaker(self.hosts), lambda: self.now)

    async def restart_console(self):
        async def last_seen():
            return self.state

        await self.backend.close()
        self.backend = Libvirt(Pacemaker(self.hosts), lambda: self.now, last_seen=last_seen)

    async def observe(self):
        """Return the state after all readings in the background."""
        for _ in range(3):
            self.state = (await self.backend.observe("")).state
            await self.backend._offers.finish()
            self.now += timedelta(seconds=61)
        return self.state

    async def check(self, command):
        """Return the verdict with the scheduler's plan, and the forecast."""
        answer = await self.backend.ask(Question("forecast", command))
        methods = methods_of(answer.transitions)
        forecast = compare(self.state, answer.state, methods, emptied_nodes([command]), answer.messages)
        return planned_verdict(self.state, [command], [], forecast), forecast


def said(verdict):
    """Return the answer with its reasons. Each missing fact must have a remedy."""
    assert {reason.cause.code for reason in verdict.missing} <= set(REMEDIES)
    return " ".join([verdict.answer, *(with_remedy(one.message) for one in verdict.reasons or verdict.missing)])

"""What libvirt and the shared storage answer on the nodes of a healthy cluster. All files are on one NFS volume."""

import json
import shlex
from collections.abc import Callable, Sequence
from datetime import datetime
from hashlib import sha256
from pathlib import PurePosixPath
from uuid import NAMESPACE_DNS, uuid5
from zlib import crc32

DEFINITION = (
    "<domain type='kvm'><name>{0}</name><uuid>{1}</uuid><memory>1048576</memory><vcpu>1</vcpu>"
    "<os><type arch='x86_64' machine='pc-q35-7.2'>hvm</type></os><devices><disk type='file' device='disk'>"
    "<driver name='qemu' type='qcow2'/><source file='/srv/{0}/disk.qcow2'/><target dev='vda'/></disk></devices>"
    "</domain>\n"
)
CAPABILITIES = (
    "<capabilities><host><cpu><arch>x86_64</arch><model>EPYC</model><vendor>AMD</vendor></cpu></host>"
    "<guest><arch name='x86_64'><machine>pc-q35-7.2</machine></arch></guest></capabilities>\n"
)
CONSTANT = {  # by the command of virsh
    "nodeinfo": "CPU(s): 64\nMemory size: 1073741824 KiB\n",
    "nodememstats": "total  : 1073741824 KiB\nfree   : 1000000000 KiB\nbuffers: 0 KiB\ncached : 0 KiB\n",
    "capabilities": CAPABILITIES,
    "domcapabilities": "<domainCapabilities><domain>kvm</domain></domainCapabilities>\n",
    "list": "",
    "net-list": "",
    "pool-list": "",
}
MOUNT = "1 1 0:50 / /srv rw - nfs4 files:/vms rw"
GIB = 2**30
BUSY_NS_PER_SECOND = 100_000_000


def _definition(name: str) -> str:
    return DEFINITION.format(name, uuid5(NAMESPACE_DNS, name))


def _file(path: str) -> str:
    return _definition(PurePosixPath(path).stem)


def _digests(paths: Sequence[str]) -> str:
    return "".join(f"{sha256(_file(path).encode()).hexdigest()}  {path}\n" for path in paths)


class PreparedHosts:
    """`running` returns the names of the machines on a node. Each answer is None for a program that is not known."""

    def __init__(
        self, machines: Sequence[str], running: Callable[[str], Sequence[str]], now: Callable[[], datetime]
    ) -> None:
        self._machines = machines
        self._running = running
        self._now = now

    def answer(self, node: str, argv: Sequence[str], stdin: str) -> str | None:
        if argv[0] == "virsh":
            words = argv[argv.index("--connect") + 2 :]
            commands = [shlex.split(one) for one in words[0].split(";")] if len(words) == 1 else [list(words)]
            outputs = [self._virsh(node, command) for command in commands]
            return None if None in outputs else "\n".join(map(str, outputs))
        if argv[0] == "sh" and "read" in argv:
            return "".join(f"0\0{_file(path)}\0" for path in argv[4:])
        if argv[0] == "sh":
            return _needs(node, argv[2], stdin) if argv[-1] == "needs" else ""
        return self._search(argv) or self._storage(argv)

    def _virsh(self, node: str, command: Sequence[str]) -> str | None:
        seconds = int(self._now().timestamp()) % 1_000_000
        match command:
            case ["domstats", *options]:
                return "".join(_statistics(name, options, seconds) for name in self._running(node))
            case ["dumpxml", *_, name]:
                return _definition(name)
            case ["echo", text]:
                return text
            case ["nodecpustats"]:
                return f"user: {seconds * BUSY_NS_PER_SECOND}\nsystem: 0\nidle: 0\n"
        return CONSTANT.get(command[0])

    def _search(self, argv: Sequence[str]) -> str | None:
        """Answer the search for unused files, which runs every few hours."""
        match argv:
            case ["find", *_, "search", "{}", "+"]:
                return "".join(f"/srv/{name}/disk.qcow2\0/srv/{name}/{name}.xml\0" for name in self._machines)
            case ["realpath", _, "--zero", "--", *paths]:
                return "".join(f"{path}\0" for path in paths)
            case ["stat", _, _, "--", *paths]:
                return "".join(f"{path}\x0050\t{crc32(path.encode())}\t{GIB}\t-\t-\tregular file\0" for path in paths)
        return None

    def _storage(self, argv: Sequence[str]) -> str | None:
        match argv:
            case ["cat", "--", path]:
                return _file(path)
            case ["sha256sum", "--", *paths]:
                return _digests(paths)
            case ["df", "--output=fstype", "--", *folders]:
                return "Type\n" + "nfs4\n" * len(folders)
            case ["df", *_]:
                return "1M-blocks Used\n9000000 900000\n"
            case ["ls", "-d", "--", *paths]:
                return "".join(f"{path}\n" for path in paths if not PurePosixPath(path).suffix)
            case ["find", *_, "-writable"] | ["mountpoint", *_] | ["systemctl", "show", *_]:
                return ""
            case ["find", *_]:
                return "".join(f"{GIB}\t2048\t1.0\t/srv/{name}/disk.qcow2\0" for name in self._machines)
            case ["qemu-img", "info", *_]:
                return json.dumps({"format": "qcow2", "virtual-size": 10 * GIB, "actual-size": GIB})
            case ["ip", *_]:
                return "[]"
        return None


def _statistics(name: str, options: Sequence[str], seconds: int) -> str:
    if "--block" in options:
        figures = {"block.count": 1, "block.0.rd.bytes": seconds * 2**20, "block.0.wr.bytes": 0}
    else:
        figures = {"state.state": 1, "balloon.maximum": 2**20, "balloon.rss": 2**20, "vcpu.current": 1}
        figures["vcpu.0.time"] = seconds * BUSY_NS_PER_SECOND
    return f"Domain: '{name}'\n" + "".join(f"  {key}={value}\n" for key, value in figures.items()) + "\n"


def _needs(node: str, script: str, question: str) -> str:
    """Answer each part of the script. Those that are not named here have found nothing."""
    asked = [line.partition(" ") for line in question.splitlines()]
    paths = [name for kind, _, name in asked if kind == "path"]
    outputs = {
        "printf": node,
        "realpath": "".join(f"{path}\n" for path in paths),
        "stat": "".join(f"{GIB}\t{path}\n" for path in paths),
        "sha256sum": _digests([name for kind, _, name in asked if kind == "definition"]),
        "/proc/self/mountinfo": MOUNT,
    }
    parts = (line.split() for line in script.splitlines() if line.startswith("part "))
    return "".join(next((outputs[word] for word in part if word in outputs), "") + "\x000\x00" for part in parts)

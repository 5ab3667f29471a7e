"""The init of a host: creates its disks, network and services, and collects ended processes. Killing it is a power cut.

The warden starts it as process 1 of new namespaces. Files of the computer are read before the file systems of the host
hide them.
"""

import asyncio
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from tests.lab.cluster.files import FIRST_CIB, files, first_cib, write
from tests.lab.cluster.plan import BMC, DISKS, ENVIRONMENT, NETS, VOLUME, address, ip, run

SERVICES = {
    "ssh": ("/usr/sbin/sshd", "-D", "-e"),
    "libvirtd": ("/usr/sbin/libvirtd", "--listen"),
    "corosync": ("/usr/sbin/corosync", "-f"),
    "pacemaker": ("/usr/sbin/pacemakerd",),
}
DEPENDENCIES = {"pacemaker": "corosync"}
ON_DISK = ("etc", "var", "usr", "root")  # on the disk of the host, which keeps its data after a power cut
IN_MEMORY = (
    "lock",
    "sshd",
    "libvirt",
    "corosync",
    "crm",
    "resource-agents",
)  # in /run, which loses its data after a power cut
SIGNALS = {"stop": signal.SIGTERM, "kill": signal.SIGKILL}
Answer = tuple[int, str]


class Host:
    """Starts and stops the services of a host."""

    def __init__(self) -> None:
        self._running: dict[str, int] = {}
        self._ending: dict[str, signal.Signals] = {}  # by service, until it starts again
        self._changed = asyncio.Event()

    async def serve(self) -> None:
        """Start all services, and then answer requests of systemctl until the power is cut."""
        loop = asyncio.get_running_loop()
        loop.add_signal_handler(signal.SIGCHLD, self._collect)
        for ignored in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
            loop.add_signal_handler(ignored, int)
        server = await asyncio.start_unix_server(self._answer, "/run/init.sock")
        await asyncio.start_unix_server(self._answer_states, "/run/init-states.sock")
        Path("/run/init-states.sock").chmod(0o666)
        for service in SERVICES:
            if not Path("/etc/lab-disabled", service).exists():
                await self._start(service)
        await server.serve_forever()

    def _collect(self) -> None:
        with suppress(ChildProcessError):
            while (pid := os.waitpid(-1, os.WNOHANG)[0]) != 0:
                self._running = {name: process for name, process in self._running.items() if process != pid}
        self._changed.set()

    async def _answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        verb, *services = json.loads(await reader.readline())
        answer: Answer = self._states(services) if verb == "is-active" else (0, "")
        for service in services if verb != "is-active" else ():
            answer = await self._do(verb, service) if service in SERVICES else (5, f"Unit {service} not found.")
        writer.write(json.dumps(answer).encode() + b"\n")
        writer.close()

    async def _answer_states(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        _verb, *services = json.loads(await reader.readline())
        writer.write(json.dumps(self._states(services)).encode() + b"\n")
        writer.close()

    def _states(self, services: list[str]) -> Answer:
        states = [self._state(service) for service in services]
        return 0 if "active" in states else 3, "\n".join(states)

    def _state(self, service: str) -> str:
        if service in self._running:
            return "deactivating" if service in self._ending else "active"
        return "failed" if self._ending.get(service) == signal.SIGKILL else "inactive"

    async def _do(self, verb: str, service: str) -> Answer:
        if verb != "start":
            await self._end(service, SIGNALS.get(verb, signal.SIGTERM))
        if verb in ("start", "restart"):
            await self._start(service)
        return 0, ""

    async def _start(self, service: str) -> None:
        if service in DEPENDENCIES:
            await self._start(DEPENDENCIES[service])
        if service in self._running:
            return
        self._ending.pop(service, None)
        log = os.open(f"/var/log/lab-{service}.log", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644)
        duplicates = [(os.POSIX_SPAWN_DUP2, log, 1), (os.POSIX_SPAWN_DUP2, log, 2)]
        argv = SERVICES[service]
        # With the program, because some builds of Python lack the option `setsid`.
        self._running[service] = os.posix_spawn(
            "/usr/bin/setsid", ["setsid", *argv], ENVIRONMENT, file_actions=duplicates
        )
        os.close(log)
        if service == "corosync":  # systemd would wait for its word, too
            while subprocess.run(["corosync-cfgtool", "-s"], capture_output=True, timeout=9, check=False).returncode:
                await asyncio.sleep(0.05)

    async def _end(self, service: str, how: signal.Signals) -> None:
        for other in (
            dependency for dependency, needed in DEPENDENCIES.items() if needed == service and how is signal.SIGTERM
        ):
            await self._end(other, how)
        pid = self._running.get(service)
        if pid and self._ending.get(service) != how:
            self._ending[service] = how
            os.kill(pid, how)
        while pid and self._running.get(service) == pid:
            self._changed.clear()
            await self._changed.wait()


def mount(host: str) -> None:
    """Own disks over the machine's directories, memory where a host forgets, and the shared volume."""
    for name in ON_DISK:
        upper, work = DISKS / host / name / "upper", DISKS / host / name / "work"
        for folder in (upper, work):
            folder.mkdir(parents=True, exist_ok=True)
        layers = f"lowerdir=/{name},upperdir={upper},workdir={work}"
        run("mount", "-t", "overlay", "overlay", "-o", layers, f"/{name}")
    run("mount", "-t", "tmpfs", "srv", "/srv")
    for path, source in ((VOLUME, "volume"), (BMC, "bmc")):
        Path(path).mkdir(parents=True)
        run("mount", "--bind", DISKS / source, path)
    for path in ("/tmp", "/dev/shm"):
        run("mount", "-t", "tmpfs", "-o", "mode=1777", "tmp", path)
    run("mount", "-t", "devpts", "-o", "newinstance,ptmxmode=0666,mode=620,gid=5", "devpts", "/dev/pts")
    run("mount", "--bind", "/dev/pts/ptmx", "/dev/ptmx")
    run("mount", "-t", "sysfs", "sysfs", "/sys")
    if Path("/dev/kvm").exists():  # if it is there but does not work, libvirt checks QEMU for seconds at every start
        Path("/srv/no-kvm").touch()
        run("mount", "--bind", "/srv/no-kvm", "/dev/kvm")
        run("mount", "-o", "remount,bind,ro", "/dev/kvm")
    run("mount", "-t", "tmpfs", "-o", "mode=755", "run", "/run")
    for name in IN_MEMORY:
        Path("/run", name).mkdir()


def form_cluster() -> None:
    """Write the first configuration of the cluster. At later starts, the cluster has its own."""
    shutil.rmtree("/etc/libvirt/qemu/networks/autostart", ignore_errors=True)
    for folder in ("/var/log/pacemaker", "/var/log/libvirt", "/var/log/corosync"):
        Path(folder).mkdir(parents=True, exist_ok=True)
    if not Path(FIRST_CIB).exists():
        write({FIRST_CIB: (first_cib(), 0o600)})
        shutil.chown(FIRST_CIB, "hacluster", "haclient")


def connect(host: str) -> None:
    """Wait until the warden has added the network adapters, and configure them."""
    cards = [f"eth{index}" for index, _ in enumerate(NETS)]
    while not all(Path("/sys/class/net", card).exists() for card in cards):
        time.sleep(0.01)
    ip(["link set lo up"])
    for card, net in zip(cards, NETS, strict=True):
        ip([f"addr add {address(host, net)}/24 dev {card}", f"link set {card} up"])


def main(host: str) -> None:
    """Start the host."""
    os.environ.update(ENVIRONMENT)
    contents = files(host)
    socket.sethostname(host)
    mount(host)
    write(contents)
    form_cluster()
    connect(host)
    asyncio.run(Host().serve())


if __name__ == "__main__":
    main(sys.argv[1])

"""Controls the power and networks of the hosts, and the power switches that the fence agent uses.

The networks and disks are in the namespaces of this process, so the kernel removes them when it ends for any reason.
"""

import asyncio
import ctypes
import json
import os
import signal
import subprocess
import sys
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

from tests.lab.cluster import guest_network
from tests.lab.cluster.plan import CARD, DISKS, HOSTS, NETS, STATE, address, ip, number, run

Answer = dict[str, Any]
PR_SET_PDEATHSIG = 1
SWITCH_DELAY_SECONDS = 3  # like a real switch; until then, a lost host is unclean
LIBC = ctypes.CDLL(None)
UNSHARE = ("unshare", "--mount", "--uts", "--ipc", "--net", "--pid", "--fork", "--kill-child", "--mount-proc")


def die_with_parent() -> None:
    """Let the kernel kill the host when the warden ends. Called between fork and exec."""
    LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0)


class Warden:
    """Carries out requests of the command line and the fence agent."""

    def __init__(self) -> None:
        self._hosts: dict[str, tuple[subprocess.Popen[bytes], int]] = {}  # unshare, and the host's init
        self._cut: set[tuple[str, str]] = set()
        self._broken: set[str] = set()
        self._dhcp: subprocess.Popen[bytes] | None = None  # while the network of the guests exists
        self._stopped = asyncio.Event()
        self._verbs: dict[str, Callable[..., Awaitable[Answer]]] = {
            "on": self._on,
            "off": self._off,
            "cable": self._cable,
            "switch": self._switch,
            "add-network": self._add_network,
            "rm-network": self._remove_network,
            "status": self._status,
            "stop": self._stop,
        }

    async def serve(self, outside: int) -> None:
        """Run until the request to stop. `outside` is a process in the network of the computer."""
        self._make_networks(outside)
        control = await asyncio.start_unix_server(partial(self._answer, self._control), STATE / "control")
        switches = await asyncio.start_unix_server(partial(self._answer, self._fence), DISKS / "bmc/socket")
        for host in HOSTS:
            await self._on(host)
        (STATE / "ready").touch()
        async with control, switches:
            await self._stopped.wait()

    def _make_networks(self, outside: int) -> None:
        ip(["link set lo up"])
        for net in NETS:
            ip([f"link add {net} type bridge stp_state 0 forward_delay 0 mcast_snooping 0", f"link set {net} up"])
        ip([f"link add outside type veth peer name {CARD} netns {outside}"])
        ip([f"link set outside master {NETS[-1]}", "link set outside up"])

    async def _answer(
        self,
        handle: Callable[[Answer], Awaitable[Answer]],
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
    ) -> None:
        try:
            answer = await handle(json.loads(await reader.readline()))
        except (RuntimeError, OSError, KeyError, TypeError, ValueError) as error:
            answer = {"error": f"{type(error).__name__}: {error}"}
        with suppress(OSError):  # the request may have turned off its own sender
            writer.write(json.dumps(answer).encode() + b"\n")
            writer.close()

    async def _control(self, request: Answer) -> Answer:
        if request.get("host", HOSTS[0]) not in HOSTS:
            return {"error": f"there is no {request['host']}"}
        return await self._verbs[request.pop("verb")](**request)

    async def _fence(self, request: Answer) -> Answer:
        """Carry out a request of the fence agent. A broken switch returns an error."""
        verb, host = request["verb"], request["host"]
        if verb in ("list", "monitor"):
            return {"hosts": list(HOSTS)}
        if host not in HOSTS or host in self._broken:
            return {"error": f"the power switch of {host} does not answer"}
        if verb in ("off", "reboot"):
            await asyncio.sleep(SWITCH_DELAY_SECONDS)
            await self._off(host)
        if verb in ("on", "reboot"):
            await self._on(host)
        return {"on": self._alive(host)}

    # power

    def _alive(self, host: str) -> bool:
        return host in self._hosts and self._hosts[host][0].poll() is None

    async def _on(self, host: str) -> Answer:
        if self._alive(host):
            return {}
        with (STATE / f"logs/{host}.log").open("ab") as log:
            program = (*UNSHARE, sys.executable, "-m", "tests.lab.cluster.host", host)
            unshare = subprocess.Popen(
                program, preexec_fn=die_with_parent, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        children = Path(f"/proc/{unshare.pid}/task/{unshare.pid}/children")
        while not (found := children.read_text().split()):
            if unshare.poll() is not None:
                raise RuntimeError(f"{host} does not start, see {STATE}/logs/{host}.log")
            await asyncio.sleep(0.01)
        self._hosts[host] = (unshare, int(found[0]))
        self._plug_in(host, int(found[0]))
        return {}

    def _plug_in(self, host: str, init: int) -> None:
        for index, net in enumerate(NETS):
            cable = f"{net}{number(host)}"
            with suppress(RuntimeError):  # a killed host with open connections keeps its network for a minute or two
                ip([f"link del {cable}"])
            state = "down" if (host, net) in self._cut else "up"
            ip([f"link add {cable} type veth peer name eth{index} netns {init}"])
            ip([f"link set {cable} master {net}", f"link set {cable} {state}"])
        if self._dhcp:
            guest_network.plug_in(host, init)

    async def _off(self, host: str) -> Answer:
        if self._alive(host):
            unshare, init = self._hosts[host]
            os.kill(init, signal.SIGKILL)
            while unshare.poll() is None:  # it ends after the last process of the host
                await asyncio.sleep(0.01)
        return {}

    # cables and switches

    async def _cable(self, host: str, net: str, up: bool) -> Answer:
        for cut in NETS if net == "all" else (net,):
            (self._cut.discard if up else self._cut.add)((host, cut))
            if self._alive(host):
                ip([f"link set {cut}{number(host)} {'up' if up else 'down'}"])
        return {}

    async def _switch(self, host: str, works: bool) -> Answer:
        (self._broken.discard if works else self._broken.add)(host)
        return {}

    async def _add_network(self) -> Answer:
        if self._dhcp is None:
            guest_network.create()
            with (STATE / "logs/dhcp.log").open("ab") as log:
                self._dhcp = subprocess.Popen(guest_network.DHCP_SERVER, preexec_fn=die_with_parent, stderr=log)
            for host in filter(self._alive, HOSTS):
                guest_network.plug_in(host, self._hosts[host][1])
        return {}

    async def _remove_network(self) -> Answer:
        if self._dhcp:
            self._dhcp.kill()
            self._dhcp.wait()
            self._dhcp = None
            for host in filter(self._alive, HOSTS):
                guest_network.unplug(self._hosts[host][1])
            guest_network.remove()
        return {}

    async def _status(self) -> Answer:
        return {
            "warden": os.getpid(),
            "ssh": {
                "user": "root",
                "key_file": str(STATE / "ssh/id"),
                "known_hosts_file": str(STATE / "ssh/known_hosts"),
            },
            "nodes": {
                host: {
                    "on": self._alive(host),
                    "pid": self._hosts[host][1] if self._alive(host) else None,
                    "cut": sorted(net for name, net in self._cut if name == host),
                    "switch": host not in self._broken,
                    "address": address(host, NETS[-1]),
                }
                for host in HOSTS
            },
        }

    async def _stop(self) -> Answer:
        for host in HOSTS:
            await self._off(host)
        asyncio.get_running_loop().call_later(0.05, self._stopped.set)
        return {}


def main(outside: int) -> None:
    """Create the disks in memory, which is visible only in this namespace, and start the warden."""
    run("mount", "-t", "tmpfs", "-o", "mode=755", "disks", DISKS)
    for folder in ("volume", "bmc"):
        (DISKS / folder).mkdir()
    run("mount", "-t", "sysfs", "sysfs", "/sys")
    asyncio.run(Warden().serve(outside))


if __name__ == "__main__":
    main(int(sys.argv[1]))

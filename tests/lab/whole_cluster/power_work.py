"""A backend that is used as the controller uses it, and can be killed. And the power of the lab's servers."""

import asyncio
import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import count

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Observation, Unreachable
from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.log import LogEntry
from clusters.domain.operations import ENDINGS, Task
from clusters.domain.state import State
from clusters.domain.states import RoleState
from tests.lab.cluster.plan import HOSTS
from tests.lab.lab_cluster import PAUSE_SECONDS, Lab

PATIENCE_SECONDS = 200
DISABLED = "/etc/lab-disabled"
numbers = count()


class Operator:
    """`state` is the stored one. The console dies once, just before the first program that has `dies_before`."""

    def __init__(self, lab: Lab) -> None:
        self.options = lab.options()
        self.state = State()
        self.log: list[LogEntry] = []
        self.statuses: set[str] = set()
        self.dies_before = ""
        self.is_dead = False
        self._cursor = ""
        self.backend = self._connect()

    def _connect(self) -> Libvirt:
        async def last_seen() -> State:
            return self.state

        nodes = transports(self.options)
        for node in nodes:
            node.run = self._mortal(node.run)
        backend = Libvirt(Pacemaker(nodes, "lab", last_seen=last_seen), last_seen=last_seen)
        backend.watch(lambda: None)
        return backend

    def _mortal(self, run):
        async def mortal_run(argv, *arguments, **named):
            if self.dies_before and self.dies_before in " ".join(argv):
                self.is_dead = True
            if self.is_dead:
                await asyncio.Event().wait()
            return await run(argv, *arguments, **named)

        return mortal_run

    async def restart(self) -> None:
        await self.backend.close()
        self.dies_before = ""
        self.is_dead = False
        self.backend = self._connect()

    async def until(self, reached: Callable[[Observation], bool], key: str = "", command: Command | None = None):
        """Observe until the condition is met. Send the command whenever the backend does not know its key."""
        end = time.monotonic() + PATIENCE_SECONDS
        while True:
            with suppress(Unreachable):
                seen = await self.backend.observe(self._cursor)
                self.state, self._cursor = seen.state, seen.cursor
                self.log += seen.log
                self.statuses |= {role.status for role in seen.state.all(Role)}
                if reached(seen):
                    return seen
                if command and key not in seen.tasks:
                    await self.backend.submit(key, command)
            assert time.monotonic() < end, f"not reached in time: {self.state.nodes()}"
            await asyncio.sleep(PAUSE_SECONDS)

    async def carry_out(self, command: Command, key: str = "") -> Task:
        key = key or new_key()
        seen = await self.until(lambda seen: key in seen.tasks and seen.tasks[key].phase in ENDINGS, key, command)
        return seen.tasks[key]

    async def die_during(self, command: Command, before: str) -> str:
        """Begin the command, and return its key when the console has died."""
        key = new_key()
        self.dies_before = before
        work = asyncio.ensure_future(self.carry_out(command, key))
        while not self.is_dead:
            assert not work.done(), work.result()
            await asyncio.sleep(0.05)
        work.cancel()
        await asyncio.gather(work, return_exceptions=True)
        return key

    async def until_running(self, roles: Iterable[str]) -> None:
        def are_running(seen: Observation) -> bool:
            return all(seen.state.find(Role, role).state is RoleState.ONLINE for role in roles)

        await self.until(are_running)

    def status(self, role: str) -> str:
        return self.state.find(Role, role).status


def new_key() -> str:
    return f"whole-{int(time.time())}-{next(numbers)}"


def services(lab: Lab, node: str) -> list[str]:
    return lab.run("exec", node, "systemctl", "is-active", "pacemaker", "corosync", exit_codes=(0, 3)).split()


def has_ended(lab: Lab) -> bool:
    return all(services(lab, node)[0] == "inactive" for node in HOSTS)


def enable_at_boot(lab: Lab, node: str, *, enabled: bool) -> None:
    disable = f"mkdir -p {DISABLED}; touch {DISABLED}/pacemaker {DISABLED}/corosync"
    lab.run("exec", node, "sh", "-c", f"rm -rf {DISABLED}" if enabled else disable)


def cut_power(lab: Lab, *, starts_at_boot: bool = False) -> None:
    for node in HOSTS:
        enable_at_boot(lab, node, enabled=starts_at_boot)
    for node in HOSTS:
        lab.run("power-off", node)


def boot(lab: Lab, nodes: Sequence[str] = HOSTS) -> None:
    for node in nodes:
        lab.run("power-on", node)
    lab.wait_until(lambda: all(lab.run("exec", node, "virsh", "uri", exit_codes=(0, 1)).strip() for node in nodes))


def fenced_nodes(lab: Lab) -> list[str]:
    """Return the nodes that were fenced since the cluster was started."""
    history = lab.run("exec", "node1", "stonith_admin", "--history", "*", "--output-as=xml")
    return [node for node in HOSTS if f'target="{node}"' in history]


def restore(lab: Lab) -> None:
    """Let the cluster run on all nodes, whatever a test has left."""
    boot(lab)
    for node in HOSTS:
        enable_at_boot(lab, node, enabled=True)
        lab.run("exec", node, "systemctl", "--no-block", "start", "corosync", "pacemaker")

    def have_joined() -> bool:
        report = lab.run("exec", "node1", "crm_mon", "-1", "--output-as=xml", exit_codes=(0, 102))
        return report.count('online="true"') == len(HOSTS) and 'pending="true"' not in report

    lab.wait_until(have_joined)
    lab.settle()

"""Asks the guest agents for the IP addresses of their machines.

Observations never wait for an agent: they use the last answers. Each host asks one agent at a time, and only those
that libvirt reports as connected. An agent that does not answer keeps its addresses for some minutes, unless its guest
restarts.
"""

import asyncio
import re
from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.text.ip_addresses import usable_addresses

# libvirt does not let read-only connections talk to agents.
QUERY = (*VIRSH, "domifaddr", "--source", "agent", "--full", "--domain")
DEADLINE_SECONDS = 3.0
FIRST_WAIT = timedelta(seconds=20)  # a guest that has just started gets its addresses late
LONGEST_WAIT = timedelta(minutes=5)
KEPT_FOR = timedelta(minutes=5)  # from the first query without an answer
LONGEST_RETRY = timedelta(minutes=15)  # each query of a silent agent delays those of the others
RESTART = re.compile(r"event '(?:reboot' for domain '(.*)'|lifecycle' for domain '(.*)': Started Booted)\s*$")
MAX_OUTPUT = 256 * 1024
ROW = re.compile(r" (\S{1,64}) +ipv[46] +(\S{2,64})/[0-9]{1,3} *$", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class AgentReply:
    """The addresses that an agent has reported, the time of the next query, and the pause after that one."""

    addresses: tuple[str, ...] | None  # None: it has not answered on this host yet
    due: datetime
    next_wait: timedelta = FIRST_WAIT
    silent_since: datetime | None = None

    def after_silence(self, now: datetime) -> AgentReply:
        """Return the reply after a query without an answer. The longer the silence, the later the next query."""
        since = self.silent_since or now
        return replace(self, due=now + min(max(now - since, FIRST_WAIT), LONGEST_RETRY), silent_since=since)

    def addresses_at(self, now: datetime) -> tuple[str, ...] | None:
        return () if self.silent_since and now - self.silent_since >= KEPT_FOR else self.addresses


class GuestAgents:
    """The last answers of the agents on all hosts. `now` is wall time."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        self._now = now
        self._answers: dict[str, dict[str, AgentReply]] = {}  # by node and name
        self._tasks: dict[str, asyncio.Task[None]] = {}

    def read(
        self, transport: Transport, domains: Mapping[str, Domain], steady: Container[str]
    ) -> dict[str, tuple[str, ...]]:
        """Return the addresses of a host's machines, without those that have not answered yet, and ask for those that
        are due. Only `steady` machines can answer: they run, and do not migrate."""
        before = self._answers.get(transport.node, {})
        connected = {name: domain for name, domain in domains.items() if domain.has_agent}
        answers = self._answers[transport.node] = {name: before[name] for name in connected if name in before}
        now = self._now()
        due = [name for name in connected if name in steady and (name not in answers or answers[name].due <= now)]
        task = self._tasks.get(transport.node)
        if due and (task is None or task.done()):
            self._tasks[transport.node] = asyncio.create_task(self._ask_all(transport, {n: connected[n] for n in due}))
        without_agent = {name: () for name in domains if name not in connected and name in steady}
        reported = {name: answer.addresses_at(now) for name, answer in answers.items()}
        return without_agent | {name: addresses for name, addresses in reported.items() if addresses is not None}

    def read_event(self, line: str) -> None:
        """Forget the addresses of a guest that boots. Its agent can be back before an observation misses it."""
        if restart := RESTART.search(line):
            name = restart[1] or restart[2]
            for answers in self._answers.values():
                if name in answers:
                    answers[name] = AgentReply((), self._now())

    async def close(self) -> None:
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _ask_all(self, transport: Transport, domains: Mapping[str, Domain]) -> None:
        for name, domain in domains.items():
            addresses = await _ask(transport, name, domain)
            now, answers = self._now(), self._answers[transport.node]
            before = answers.get(name, AgentReply(None, now))
            if addresses is None:
                answers[name] = before.after_silence(now)
            else:
                answers[name] = AgentReply(addresses, now + before.next_wait, min(2 * before.next_wait, LONGEST_WAIT))


async def _ask(transport: Transport, name: str, domain: Domain) -> tuple[str, ...] | None:
    """Return the addresses of the guest, or None without an answer."""
    try:
        finished = await transport.run(query(*QUERY, name), DEADLINE_SECONDS)
    except TransportError:
        return None
    macs = {adapter.mac.lower() for adapter in domain.hardware.adapters}
    return read_addresses(finished.out, macs) if finished.code == 0 else None


def read_addresses(text: str, macs: Container[str]) -> tuple[str, ...]:
    """Read the table of `domifaddr`. The addresses of the adapters with these MAC addresses come before those of
    networks inside the guest, such as the bridge of its containers."""
    rows = sorted(ROW.findall(text[:MAX_OUTPUT]), key=lambda row: row[0].lower() not in macs)
    return usable_addresses(address for _mac, address in rows)

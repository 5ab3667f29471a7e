"""Reads the load of each host every few seconds: processor, memory, and what its machines have transferred."""

from collections.abc import Awaitable, Callable, Mapping
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.domain_stats import Load, Transferred, read_load, read_transferred
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport, query

DEADLINE_SECONDS = 0.5  # observations do not wait longer for readings
LOAD_AGE = timedelta(seconds=5)  # the memory of a host decides verdicts
TRANSFERRED_AGE = timedelta(seconds=10)  # readings are not stored more often
PAUSE = timedelta(seconds=60)  # after a host has not responded
LOAD = query(*VIRSH_READ, "nodecpustats; nodememstats")  # starting virsh costs more than its commands
TRANSFERRED = query(*VIRSH_READ, "domstats", "--nowait", "--block", "--interface")


class RegularQuery[T]:
    """The last answer of each host to a query that is repeated every few seconds. `now` is wall time."""

    def __init__(
        self,
        ask: Callable[[Transport, Callable[[], datetime]], Awaitable[T]],
        max_age: timedelta,
        now: Callable[[], datetime],
    ) -> None:
        self._ask = ask
        self._max_age = max_age
        self._now = now
        self._answers: dict[str, T] = {}  # by node name
        self._due: dict[str, datetime] = {}

    async def read(self, transport: Transport) -> T | None:
        """Return the answer of a host, or None if it does not respond. The last one is used again for some seconds."""
        node = transport.node
        now = self._now()
        if now < self._due.get(node, now):
            return self._answers.get(node)
        self._answers.pop(node, None)
        self._due[node] = now + PAUSE
        try:
            answer = await self._ask(transport, self._now)
        except TransportError:
            return None
        self._answers[node] = answer
        self._due[node] = now + self._max_age
        return answer


async def query_load(transport: Transport, now: Callable[[], datetime]) -> Load:
    """Return the load of a host. Raises TransportError."""
    return read_load((await transport.run(LOAD, DEADLINE_SECONDS)).out, now())


async def query_transferred(
    transport: Transport, now: Callable[[], datetime]
) -> tuple[datetime, Mapping[str, Transferred]]:
    """Return what the machines of a host have transferred, and the time of the query. Raises TransportError."""
    return now(), read_transferred((await transport.run(TRANSFERRED, DEADLINE_SECONDS)).out)

"""Reads how long each machine was paused at the end of its last live migration.

The target host keeps this number until the next job of the machine, so it is also known for earlier migrations.
"""

import contextlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.domain_stats import Stats, read_blackout
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.keys import Key
from clusters.domain.log import Level, LogEntry
from vms.domain.migration import LONG_BLACKOUT_MS

# Without --keep-completed, libvirt returns the number only once.
LAST_JOB = (*VIRSH_READ, "domjobinfo", "--completed", "--keep-completed", "--rawstats", "--domain")
BLACKOUT = 20415
MAX_QUERIES = 16
MAX_TRIES = 3
DEADLINE_SECONDS = 8.0


@dataclass(slots=True)
class Arrival:
    """A machine that a live migration brought to a host. If the console `observed` this, it reports an event."""

    observed: bool
    tries: int = 0
    blackout_ms: int | None = None
    reported: bool = False


class Blackouts:
    """The blackouts by host, for as long as the machines are running there."""

    def __init__(self) -> None:
        self._hosts: dict[str, dict[str, Arrival]] = {}

    async def read(self, transport: Transport, machines: Mapping[str, Stats]) -> dict[str, int]:
        """Return the blackouts on that host in milliseconds, by machine, as far as they are known."""
        observed = transport.node in self._hosts
        arrivals = self._hosts.setdefault(transport.node, {})
        migrated = [name for name, stats in machines.items() if stats.migrated]
        for gone in arrivals.keys() - set(migrated):
            del arrivals[gone]
        arrivals |= {name: Arrival(observed) for name in migrated if name not in arrivals}
        due = [name for name in migrated if arrivals[name].blackout_ms is None and arrivals[name].tries < MAX_TRIES]
        # If the host does not respond, do not query its other machines.
        with contextlib.suppress(TransportError):
            for name in due[:MAX_QUERIES]:
                arrivals[name].tries += 1
                arrivals[name].blackout_ms = read_blackout(
                    (await transport.run(query(*LAST_JOB, name), DEADLINE_SECONDS)).out
                )
        return {name: arrival.blackout_ms for name, arrival in arrivals.items() if arrival.blackout_ms is not None}

    def new_events(self, roles: Mapping[str, str], ids: Mapping[str, str], at: datetime) -> Iterator[LogEntry]:
        """Return an event for each new blackout. `roles` are by name of the machine, `ids` by name of the node."""
        for node, arrivals in self._hosts.items():
            for name, arrival in arrivals.items():
                is_new = arrival.observed and not arrival.reported and arrival.blackout_ms is not None
                if is_new and name in roles and node in ids:
                    arrival.reported = True
                    yield _event(ids[node], name, roles[name], arrival.blackout_ms or 0, at)


def _event(node: str, name: str, role: str, blackout_ms: int, at: datetime) -> LogEntry:
    return LogEntry(
        at=at,
        level=Level.WARNING if blackout_ms > LONG_BLACKOUT_MS else Level.INFORMATION,
        code=BLACKOUT,
        subject=Key("role", role),
        params=(("vm", name), ("blackout_ms", str(blackout_ms))),
        node=node,
        native_id=f"blackout/{role}/{node}/{at.isoformat()}",
    )

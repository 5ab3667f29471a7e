"""Queries libvirt on the hosts: machines, migrations, load, and definitions and addresses of running machines."""

import contextlib
import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.checks.responses import Responses
from clustermgr.backends.pacemaker.libvirt.domain_stats import MigrationJob, read_domstats, read_job, read_nodeinfo
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.machines import Host
from clustermgr.backends.pacemaker.libvirt.readings.blackouts import Blackouts
from clustermgr.backends.pacemaker.libvirt.readings.definition_queries import read_definition, read_definitions
from clustermgr.backends.pacemaker.libvirt.readings.guest_addresses import GuestAgents
from clustermgr.backends.pacemaker.libvirt.readings.host_loads import (
    LOAD_AGE,
    TRANSFERRED_AGE,
    RegularQuery,
    query_load,
    query_transferred,
)
from clustermgr.backends.pacemaker.libvirt.storage import CONFIGURATION_AGE, LONG_AGO, MAX_CONFIGURATIONS
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.observing.notifications import TIME_LIMIT
from clusters.contract.ssh.errors import LibvirtStopped, ProgramFailed, TimedOut, TransportError
from clusters.contract.ssh.transport import Transport, query
from vms.domain.items import Power

# --nowait, because on the target of a migration domstats would wait until the migration has ended.
DOMSTATS = query(*VIRSH_READ, "domstats", "--nowait", "--state", "--balloon", "--vcpu")
DEADLINE_SECONDS = 8.0
EVENTS = (*TIME_LIMIT, *VIRSH_READ, "event", "--loop", "--all")
SHOWN_EVENTS = ("'lifecycle'", "'migration-iteration'", "'job-completed'", "'reboot'", "'io-error'", "'control-error'")
NOT_CONNECTED = re.compile("failed to connect (socket to|to the hypervisor)", re.IGNORECASE)
NOT_ALLOWED = re.compile("permission denied|access denied|authentication", re.IGNORECASE)
UNREAD = LONG_AGO, None
ALONE_FOR = timedelta(minutes=10)  # after a timeout, so that one machine does not hold up the definitions of all
DEVICE_EVENTS = ("'device-added'", "'device-removed'", "'agent-lifecycle'")


class HostQueries:
    """What is remembered between the queries. `now` is wall time."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        self.migrating: dict[str, list[str]] = {}  # by node name: the machines that are migrating away from it
        self.sizes: dict[str, tuple[int, int]] = {}  # by node name: processors and memory
        self.owners: dict[str, str] = {}  # node ids, by name of the machine
        self.node_ids: Mapping[str, str] = {}  # by name
        self.behind: set[str] = set()  # nodes on which more definitions were due than one observation reads
        self.responses = Responses()
        self.blackouts = Blackouts()
        self.agents = GuestAgents(now)
        self._loads = RegularQuery(query_load, LOAD_AGE, now)
        # A query of its own: libvirt may have to wait for the storage of a disk.
        self._transferred = RegularQuery(query_transferred, TRANSFERRED_AGE, now)
        self._running_domains: dict[str, dict[str, tuple[datetime, Domain | None]]] = {}  # by node and name
        self._changes = 0  # of any definition
        self._alone_until: dict[str, datetime] = {}  # by node
        self._now = now

    async def query(self, transport: Transport) -> Host:
        at = self._now()
        try:
            statistics = await _statistics(transport)
        except TransportError as error:
            self.behind.discard(transport.node)
            self.responses.record_error(transport.node, error)
            raise
        self.responses.record_answer(transport.node)
        if transport.node not in self.sizes:
            size = read_nodeinfo((await transport.run(query(*VIRSH_READ, "nodeinfo"), DEADLINE_SECONDS)).out)
            if any(size):
                self.sizes[transport.node] = size
        jobs = {name: await _job(transport, name) for name in self.migrating.get(transport.node, ())}
        load = await self._loads.read(transport)
        migrations = {name: job for name, job in jobs.items() if job}
        machines = read_domstats(statistics)
        running = await self._definitions(transport, machines)
        blackouts = await self.blackouts.read(transport, machines)
        transferred = await self._transferred.read(transport)
        steady = {name for name, stats in machines.items() if stats.power is Power.RUNNING and name not in jobs}
        addresses = self.agents.read(transport, running, steady)
        return Host(
            machines=machines,
            jobs=migrations,
            at=at,
            load=load,
            running=running,
            blackouts=blackouts,
            transferred=transferred,
            addresses=addresses,
        )

    async def _definitions(self, transport: Transport, machines: Collection[str]) -> dict[str, Domain]:
        """Return the definitions of its running machines. They are read again from time to time."""
        definitions = self._running_domains.setdefault(transport.node, {})
        for name in definitions.keys() - set(machines):
            del definitions[name]
        self.behind.discard(transport.node)
        with contextlib.suppress(TransportError):
            if self._older_than(CONFIGURATION_AGE, transport.node, machines):
                # Younger ones are taken along, so that they become due together.
                await self._read_at_once(transport, self._older_than(CONFIGURATION_AGE / 2, transport.node, machines))
                await self._read_alone(transport, self._older_than(CONFIGURATION_AGE, transport.node, machines))
        return {name: domain for name, (_, domain) in definitions.items() if domain}

    def _older_than(self, age: timedelta, node: str, machines: Collection[str]) -> list[str]:
        """Return the machines whose definitions are older, the urgent ones first."""
        definitions = self._running_domains[node]
        now = self._now()
        names = [name for name in machines if name not in definitions or now - definitions[name][0] > age]
        names.sort(key=lambda name: definitions.get(name, UNREAD)[0])
        # New machines whose role has another owner come first: the UUID shows whether this is the same machine.
        node_id = self.node_ids.get(node, "")
        return sorted(names, key=lambda name: name in definitions or self.owners.get(name, node_id) == node_id)

    async def _read_at_once(self, transport: Transport, names: Sequence[str]) -> None:
        started_at = self._now()
        if started_at < self._alone_until.get(transport.node, started_at):
            return
        changes = self._changes
        try:
            domains = await read_definitions(transport, names)
        except TimedOut:
            self._alone_until[transport.node] = self._now() + ALONE_FOR
            raise
        if changes == self._changes:  # otherwise one of them may be outdated already
            self._running_domains[transport.node] |= {name: (started_at, domain) for name, domain in domains.items()}

    async def _read_alone(self, transport: Transport, names: Sequence[str]) -> None:
        definitions = self._running_domains[transport.node]
        if len(names) > MAX_CONFIGURATIONS:
            self.behind.add(transport.node)
        for name in names[:MAX_CONFIGURATIONS]:
            definitions[name] = self._now(), definitions.get(name, UNREAD)[1]  # also if the host does not respond
            domain = await read_definition(transport, name)
            definitions[name] = definitions[name][0], domain  # a change meanwhile has made it due again

    def read_event(self, line: str) -> bool:
        """Return whether devices have changed. The definitions of these machines are then read again."""
        self.agents.read_event(line)
        devices_changed = any(word in line for word in DEVICE_EVENTS)
        self._changes += devices_changed
        for definitions in self._running_domains.values() if devices_changed else ():
            for name in [name for name in definitions if f" domain '{name}':" in line]:
                definitions[name] = LONG_AGO, definitions[name][1]
        return devices_changed

    def forget(self, name: str) -> None:
        """Read the definition of that running machine again, because the console has changed it."""
        self._changes += 1
        for definitions in self._running_domains.values():
            if name in definitions:
                definitions[name] = LONG_AGO, definitions[name][1]


async def _statistics(transport: Transport) -> str:
    """Return what libvirt reports of its machines. Raises TransportError."""
    finished = await transport.run(DOMSTATS, DEADLINE_SECONDS)
    if finished.code == 0:
        return finished.out
    if NOT_CONNECTED.search(finished.err) and not NOT_ALLOWED.search(finished.err):
        raise LibvirtStopped(transport.node)
    reason = finished.err.strip().rpartition("\n")[2]
    raise ProgramFailed(transport.node, program="virsh", exit=finished.code, reason=reason)


async def _job(transport: Transport, name: str) -> MigrationJob | None:
    """Return the progress of a migration. None if the host does not respond: the migration may have just ended."""
    argv = query(*VIRSH_READ, "domjobinfo", "--rawstats", "--domain", name)
    try:
        return read_job((await transport.run(argv, DEADLINE_SECONDS)).out)
    except TransportError:
        return None


def is_relevant(line: str) -> bool:
    """Return whether an event may change a page. Many events do not, such as changes of clock and memory."""
    return any(word in line for word in SHOWN_EVENTS)


async def with_present_machines(host: Host, transport: Transport) -> Host:
    """Return the host with the machines that are running there now. Raises TransportError."""
    finished = await transport.run(DOMSTATS, DEADLINE_SECONDS)
    return replace(host, machines=read_domstats(finished.out)) if finished.code == 0 else host

"""The order of a self-test: subscribe, read the cluster, read each node, wait, and read the cluster again."""

import asyncio
from itertools import islice

from clustermgr.backends.windows.gaps.expected import shows_direct_storage, shows_pools, shows_replication
from clustermgr.backends.windows.reads import OF_POOLS, Part, Read
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import WrongPassword
from clustermgr.backends.windows.selftest.listener import Listener, listening
from clustermgr.backends.windows.selftest.measurements import LOGS, Measurements
from clustermgr.backends.windows.selftest.node_reader import NodeReader
from clustermgr.backends.windows.tables import rows_of
from clusters.contract.self_tests import Progress

CLUSTER_PARTS = (Part.ROLES, Part.STORAGE, Part.MACHINES, Part.MOVES)
NODE_PARTS = (Part.HOST, Part.LOCAL_MACHINES, Part.JOBS, Part.LOAD)
MAX_ATTEMPTS = 3  # nodes on which the read of the cluster may fail: each failure can take minutes
MAX_SESSIONS = 4  # on different nodes at the same time
SAMPLE_ROLES = 3
MAX_MIGRATION_READS = 30
AFTER_CLUSTER = 20  # percent
AFTER_NODES = 80  # percent


class Procedure:
    def __init__(self, account: Account, progress: Progress, listen_s: float) -> None:
        self._account = account
        self._progress = progress
        self._listen_s = listen_s
        self._readers = [NodeReader(address, account) for address in account.settings.nodes]
        self._measurements = Measurements(account.settings, [reader.visit for reader in self._readers])
        self._sessions = asyncio.Semaphore(MAX_SESSIONS)
        self._nodes_done = 0

    async def run(self) -> Measurements:
        try:
            if not await self._run_on_first_usable_node():
                await self._read_nodes()
        finally:
            await asyncio.gather(*(reader.close() for reader in self._readers))
        return self._measurements

    async def _run_on_first_usable_node(self) -> bool:
        """Return whether a node has read the cluster, or the password was refused: nothing is left to do then."""
        attempts = 0
        for reader in self._readers:
            if attempts < MAX_ATTEMPTS and await reader.open():
                attempts += 1
                async with listening(reader.address, self._account) as listener:
                    await reader.read([Read(Part.CLUSTER)])
                    if reader.visit.rows(Part.CLUSTER, "nodes"):
                        await self._continue_on(reader, listener)
                        return True
            if isinstance(reader.visit.error, WrongPassword):
                return True
        return False

    async def _continue_on(self, reader: NodeReader, listener: Listener) -> None:
        measurements = self._measurements
        measurements.main = reader.visit
        measurements.subscription = listener.subscription
        await reader.read([*map(Read, CLUSTER_PARTS), Read(Part.GROUPS, groups=self._sample_roles())])
        if (first := reader.visit.call(Part.CLUSTER)) and shows_pools(first.tables):
            await reader.read(map(Read, OF_POOLS))
        if first and shows_direct_storage(first.tables):
            measurements.scale_units = await reader.measure(Read(Part.SCALE_UNITS))
        self._progress(AFTER_CLUSTER)
        await self._read_nodes()
        await self._listen(reader, listener)
        measurements.last = await reader.measure(Read(Part.CLUSTER))
        for _ in range(3):  # the notification of a change during that read may still be on its way
            if measurements.unannounced_roles():
                await listener.next_beat()

    async def _listen(self, reader: NodeReader, listener: Listener) -> None:
        """Wait for notifications. Look for migrations at first and after each of them, and follow those found."""
        handled = 0
        is_due = True
        reads = 0
        while True:
            if is_due and reads < MAX_MIGRATION_READS:
                handled = listener.subscription.count
                reads = reads + 1
                call = await reader.measure(Read(Part.MOVES))
                is_due = bool(call and rows_of(call.tables, "moves"))
                self._measurements.migrations += [call] if call and is_due else []
            if listener.has_listened(self._listen_s):
                return
            await listener.next_beat()
            is_due = is_due or listener.subscription.count > handled

    def _sample_roles(self) -> tuple[str, ...]:
        """Return the names of a few roles, with virtual machines if there are any."""
        machines = [row.get("OwnerGroup") for row in self._measurements.machine_resources()]
        names = machines or [row.get("Name") for row in self._measurements.rows("groups")]
        return tuple(islice(map(str, filter(None, names)), SAMPLE_ROLES))

    async def _read_nodes(self) -> None:
        async with asyncio.TaskGroup() as group:
            for reader in self._readers:
                group.create_task(self._read_node(reader))

    async def _read_node(self, reader: NodeReader) -> None:
        node = reader.address.name
        async with self._sessions:
            await reader.read(Read(part, node) for part in NODE_PARTS)
            if (local := reader.visit.call(Part.LOCAL_MACHINES)) and shows_replication(local.tables):
                await reader.read([Read(Part.REPLICATION, node)])
            clustered = [row for row in reader.visit.rows(Part.HOST, "hardware") if row.get("IsClustered")]
            for machine in clustered[:1]:
                parts = (Part.MACHINE, Part.MACHINE_FILES)
                await reader.read(Read(part, node, machine=str(machine.get("Id"))) for part in parts)
            await reader.read(Read(Part.LOG, node, log=log) for log in LOGS)
            if reader.visit is not self._measurements.main:
                await reader.close()
        self._nodes_done += 1
        self._progress(AFTER_CLUSTER + (AFTER_NODES - AFTER_CLUSTER) * self._nodes_done // len(self._readers))

"""Chooses the node from which the cluster is read: the first one that returns a complete read."""

import asyncio
import math
from collections.abc import Collection

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.cluster_identity import cluster_id_in, other_cluster_refusal
from clustermgr.backends.windows.observing.timing import LIMITS_SECONDS
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.errors import Lost, RemotingError, ServiceStopped, WrongPassword
from clustermgr.backends.windows.remoting.pool import SessionPool
from clustermgr.backends.windows.tables import Tables
from clusters.domain.messages import Message, say, to_parameter

AVOID_SECONDS = 60.0  # after a failure, other nodes are preferred for this time
FIRST_READ_SECONDS = 5.0  # the expected time of a read, until one was measured
MAX_TRIES = 8  # at the same time
MAX_REASONS = 3


class NodeChoice:
    """Stays on one node while it is up and responds. `errors` are those of the latest tries, by node."""

    def __init__(self, settings: Settings, pool: SessionPool) -> None:
        self.current: Address | None = None
        self.errors: dict[str, RemotingError] = {}
        self.active: Collection[str] = ()  # the nodes that are up and not paused, in small letters
        self._nodes = settings.nodes
        self.cluster_id = settings.cluster_id
        self._pool = pool
        self._failed_at: dict[Address, float] = {}
        self.took_s = FIRST_READ_SECONDS

    def candidates(self) -> list[Address]:
        """Return all nodes, the best first."""
        recently = clock.monotonic() - AVOID_SECONDS

        def rank(address: Address) -> tuple[float, bool, bool]:
            failed_at = max(self._failed_at.get(address, -math.inf), recently)
            return failed_at, address.name.casefold() not in self.active, address != self.current

        return sorted(self._nodes, key=rank)

    def avoid(self, address: Address) -> None:
        self._failed_at[address] = clock.monotonic()

    def reason(self) -> Message:
        """Return why no node has returned a read."""
        errors = sorted(self.errors.values(), key=lambda error: not isinstance(error, WrongPassword))
        if errors and (len(self._nodes) == 1 or isinstance(errors[0], WrongPassword)):
            return errors[0].message
        if not errors:
            return say("windows-no-node-responds")
        # One node for each cause says enough, also with 64 nodes.
        causes = list({error.message.code: error.message for error in reversed(errors)}.values())
        return say("windows-no-node-usable", why=to_parameter(causes[:MAX_REASONS]))

    def is_service_stopped(self, members: Collection[str]) -> bool:
        """Return whether these nodes said that their Cluster service is stopped; if none is known, all with an
        address. An evicted node keeps its address, and may be gone."""
        stopped = {name.casefold() for name, error in self.errors.items() if isinstance(error, ServiceStopped)}
        return stopped >= {name.casefold() for name in members or [address.name for address in self._nodes]}

    async def read_cluster(self) -> Tables | None:
        """Return a complete read, and make its node the current one; None if all nodes have failed. A further node is
        tried when one fails or is slow."""
        waiting = self.candidates()
        tries = dict[asyncio.Task[Tables], tuple[Address, float]]()
        try:
            while waiting or tries:
                if waiting and len(tries) < MAX_TRIES and self._are_slow(tries.values()):
                    address = waiting.pop(0)
                    tries[asyncio.create_task(self._read(address))] = address, clock.monotonic()
                done, _ = await asyncio.wait(tries, timeout=0.1, return_when=asyncio.FIRST_COMPLETED)
                for task in done:
                    address, began = tries.pop(task)
                    if not isinstance(error := task.exception(), RemotingError):
                        self._choose(address, began, [other for other, since in tries.values() if since < began])
                        return task.result()
                    self.errors[address.name] = error
                    self.avoid(address)
                    waiting = [] if isinstance(error, WrongPassword) else waiting
            self.current = self._pool.kept = None
            return None
        finally:
            for task in tries:
                task.cancel()
            await asyncio.gather(*tries, return_exceptions=True)

    async def _read(self, address: Address) -> Tables:
        tables = await self._pool.read(address, Read(Part.CLUSTER), LIMITS_SECONDS[Part.CLUSTER])
        self.cluster_id = self.cluster_id or cluster_id_in(tables)
        if refusal := other_cluster_refusal(address.name, tables, self.cluster_id):
            raise Lost(refusal)
        return tables

    def _are_slow(self, tries: Collection[tuple[Address, float]]) -> bool:
        """WinRM also responds while PowerShell hangs, so the usual time of a read counts as well. A large cluster is
        slow on every node: each further try waits longer."""
        responding = [began for address, began in tries if not self._pool.is_late(address)]
        expected_s = self._pool.patience_s + 2 * self.took_s * 3 ** (len(responding) - 1)
        return all(clock.monotonic() - began > expected_s for began in responding)

    def _choose(self, address: Address, began: float, slower: list[Address]) -> None:
        self.current = self._pool.kept = address
        self.took_s = clock.monotonic() - began
        self.errors.clear()
        self._failed_at.pop(address, None)
        for other in slower:
            self.avoid(other)

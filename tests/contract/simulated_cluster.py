"""The simulator for contract tests: a demo cluster, a store in memory and a clock that the test moves."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime

import pytest

from clustermgr.backends.simulator.backend import Saved, Simulator
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.contract.backend import Observation
from clusters.domain.commands import Command, StopRole
from tests.backends.simulator.memory_store import MemoryStore, WallClock
from tests.backends.simulator.random_commands import cluster
from tests.contract.cluster_under_test import ClusterUnderTest
from vms.domain.commands import LiveMigrate

STEP_SECONDS = 10


class SlowStore(MemoryStore):
    """A store that can delay its answers."""

    def __init__(self) -> None:
        super().__init__()
        self.open = asyncio.Event()
        self.open.set()

    async def load(self) -> Saved:
        await self.open.wait()
        return await super().load()

    async def record_arrivals(self, at: datetime, requests: Sequence[tuple[str, bool]]) -> None:
        await self.open.wait()
        await super().record_arrivals(at, requests)


class SimulatedCluster(ClusterUnderTest):
    """The simulator has no sources that could differ and no connections; only its store can fail."""

    stop = StopRole("WEB-PROD-01")
    move = LiveMigrate("WEB-PROD-01")

    def __init__(self, patch: pytest.MonkeyPatch) -> None:
        self._store, self._wall, self._acts = SlowStore(), WallClock(), 0
        counted = {kind: self._counted(handler) for kind, handler in VIRTUAL_MACHINES.commands.items()}
        self._tables = replace(VIRTUAL_MACHINES, commands=counted)
        self.backend = self._console()
        self.failures = {"damaged": self._damage, "another version": lambda: self._save_older_version(patch)}

    async def look(self, cursor: str = "") -> Observation:
        """Observe, and keep what was seen as stored, so that a restart continues from there."""
        observation = await super().look(cursor)
        self._store.at = observation.at
        return observation

    async def submit(self, key: str, command: Command) -> None:
        """Store the command, like the console's table of operations."""
        self._store.promised.setdefault(key, command)
        await super().submit(key, command)

    async def pass_time(self) -> None:
        """Advance the wall clock by ten seconds."""
        self._wall.seconds += STEP_SECONDS

    async def restart(self) -> None:
        """Start again without a final checkpoint."""
        self.backend = self._console()

    def acts(self) -> int:
        """Return how many commands the engine has carried out, including those that it repeated after a restart."""
        return self._acts

    def hang(self) -> None:
        """Let the store not answer a simulator that has just started."""
        self.backend = self._console()
        self._store.open.clear()

    def mend(self) -> None:
        """Delete the damaged checkpoint, as `resetcluster --world` does."""
        self._store.open.set()
        self._store.checkpoint = None

    def _console(self) -> Simulator:
        return Simulator(self._cluster, self._tables, self._store, self._wall)

    def _cluster(self) -> Engine:
        return replace(cluster(), tables=self._tables)

    def _counted(self, handler: Callable[[Engine, str, Command], None]) -> Callable[[Engine, str, Command], None]:
        def carry_out(engine: Engine, key: str, command: Command) -> None:
            self._acts += 1
            handler(engine, key, command)

        return carry_out

    def _damage(self) -> None:
        self._store.checkpoint = b"not what was written"
        self.backend = self._console()

    def _save_older_version(self, patch: pytest.MonkeyPatch) -> None:
        with patch.context() as older:
            older.setattr(checkpoint, "VERSION", checkpoint.VERSION - 1)
            self._store.checkpoint = checkpoint.save(cluster())
        self.backend = self._console()

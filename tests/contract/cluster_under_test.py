"""A cluster for the contract tests: its backend, and what a test can do to the cluster directly.

The tests use only this class, so that every backend passes the same ones (clusters/contract/backend.py)."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from contextlib import suppress

from clusters.contract.backend import Backend, BackendError, Observation
from clusters.domain.commands import Command, Replay, as_command
from clusters.domain.keys import Key
from clusters.domain.operations import ENDINGS

WEB = Key("role", "web")


@as_command("unheard", Replay.CONVERGE)
class UnsupportedCommand(Command):
    """A command that no cluster supports."""

    subject: Key = WEB


class ClusterUnderTest(ABC):
    """`stop` and `move` are commands that take some time: one may be sent again, the other must not. `troubles` are
    the ways in which the whole cluster can fail."""

    backend: Backend
    stop: Command
    move: Command
    failures: Mapping[str, Callable[[], None]]

    async def look(self, cursor: str = "") -> Observation:
        """Observe like the controller, which stores what was observed."""
        return await self.backend.observe(cursor)

    async def look_completely(self) -> Observation:
        """Observe once the backend has read everything, so that a later change is one of the cluster."""
        return await self.look()

    async def submit(self, key: str, command: Command) -> None:
        """Submit like the controller, which stores the operation first."""
        await self.backend.submit(key, command)

    async def end(self, key: str, cursor: str = "") -> list[Observation]:
        """Let time pass until the operation has ended, and return all observations."""
        observations = [await self.look(cursor)]
        while observations[-1].tasks[key].phase not in ENDINGS:
            assert len(observations) < 200, f"never ended: {observations[-1].tasks[key]}"
            await self.pass_time()
            observations.append(await self.look(observations[-1].cursor))
        return observations

    async def observe_move(self, key: str, cursor: str) -> list[Observation]:
        """Carry out `move`, and return all observations until its end."""
        await self.submit(key, self.move)
        return await self.end(key, cursor)

    async def recover(self, cursor: str) -> Observation:
        """Observe until a node responds again: nodes that did not respond have little time at first."""
        for _ in range(20):
            with suppress(BackendError):
                return await self.look(cursor)
            await self.pass_time()
        raise AssertionError("it never recovers")

    @abstractmethod
    async def pass_time(self) -> None:
        """Let the cluster continue for a while."""

    @abstractmethod
    async def restart(self) -> None:
        """Kill the console and start another one for the same cluster."""

    @abstractmethod
    def acts(self) -> int:
        """Return how many commands the cluster has received."""

    @abstractmethod
    def hang(self) -> None:
        """Let all following observations hang."""

    @abstractmethod
    def mend(self) -> None:
        """Let everything respond again."""

    async def close(self) -> None:
        """Remove everything that the test changed."""
        self.mend()
        await self.backend.close()


class ClusterWithSources(ClusterUnderTest):
    """A cluster whose data comes from several sources."""

    @abstractmethod
    def interrupt_source(self) -> frozenset[str]:
        """Let some sources stop responding, and return their names."""

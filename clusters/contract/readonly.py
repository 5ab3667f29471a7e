"""A cluster that the console may observe but not change. Every cluster starts like this."""

from collections.abc import Callable
from dataclasses import replace

from clusters.contract.backend import Answer, Backend, Observation, Pixels, Question, Refused, Stream
from clusters.domain.commands import Command
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.state import State


class ReadOnly:
    """Passes everything on to a backend, but refuses commands."""

    def __init__(self, backend: Backend) -> None:
        self._backend = backend
        self._limited = State(), State()  # the last state, and the same with every command refused

    async def observe(self, cursor: str) -> Observation:
        """Observe the cluster. Reasons of its own why it cannot do something are kept."""
        seen = await self._backend.observe(cursor)
        if seen.state is not self._limited[0]:
            self._limited = seen.state, refuse_all(seen.state, say("cluster-read-only"))
        return replace(seen, state=self._limited[1])

    async def submit(self, key: str, command: Command) -> None:
        raise Refused(say("cluster-read-only"))

    async def cancel(self, key: str) -> None:
        """Cancel an operation that began while the console was still allowed to make changes."""
        await self._backend.cancel(key)

    async def ask(self, question: Question) -> Answer:
        return await self._backend.ask(question)

    async def open_screen(self, role: str, state: State) -> Stream:
        raise Refused(say("cluster-read-only"))

    async def read_screen(self, role: str, state: State) -> Pixels:
        raise Refused(say("cluster-read-only"))

    def watch(self, wake: Callable[[], None]) -> None:
        self._backend.watch(wake)

    async def close(self) -> None:
        await self._backend.close()

"""Changes that run in the background, so that a node that responds slowly delays neither observations nor users."""

import asyncio
from collections.abc import Callable, Coroutine

from clusters.contract.backend import Refused, Unreachable
from clusters.domain.messages import Message

PATIENCE_SECONDS = 2.0  # most changes are done by then, and the same observation can report the result


class SingleTask:
    """Runs one piece of work at a time."""

    def __init__(self) -> None:
        self._task: asyncio.Task[None] | None = None

    async def begin(self, work: Callable[[], Coroutine[None, None, None]]) -> None:
        """Start the work and wait briefly for it. Does nothing while earlier work is still running: the next
        observation starts the rest."""
        if self._task and self._task.done():
            self._task.result()  # raises unexpected errors
        elif self._task:
            return
        task = self._task = asyncio.create_task(work())
        await asyncio.wait([task], timeout=PATIENCE_SECONDS)
        if task.done():
            task.result()

    async def close(self) -> None:
        """Cancel the work. The cluster's configuration shows the next controller what was done."""
        if self._task:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)


class TaskSet:
    """Runs any number of tasks at the same time. Reports only refusals; observations show the other results."""

    def __init__(self) -> None:
        self._tasks: set[asyncio.Task[None]] = set()

    def begin(self, work: Callable[[], Coroutine[None, None, None]], on_refusal: Callable[[Message], None]) -> None:
        task = asyncio.create_task(_run(work, on_refusal))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def close(self) -> None:
        """Stop waiting for the tasks. The cluster continues what it has received."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)


async def _run(work: Callable[[], Coroutine[None, None, None]], on_refusal: Callable[[Message], None]) -> None:
    try:
        await work()
    except Refused as reason:
        on_refusal(reason.message)
    except Unreachable:
        pass  # the cluster may have received the command; observations will show it

"""Queries all nodes at the same time, so that a node that does not respond delays the others only briefly.

A late query continues until its own deadline. Until then its node counts as not responding and gets no second query.
For a node that did not respond last time, the timeout is short. A late answer is used next time, unless it is too old.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping

from clusters.contract.ssh.errors import TimedOut, TransportError
from clusters.contract.ssh.transport import Transport

ANSWER_TIMEOUT_SECONDS = 2.0
SHORT_TIMEOUT_SECONDS = 0.2
MAX_ANSWER_AGE_SECONDS = 10.0  # maximum age of an answer that is used
EXTRA_TIMEOUT_SECONDS = 3.0  # for nodes that always answer late


class FanOut[T]:
    """Runs `query` for each node. It may raise only TransportError. `transports` may change between two calls."""

    def __init__(self, transports: Collection[Transport], query: Callable[[Transport], Awaitable[T]]) -> None:
        self._transports = transports
        self._query = query
        self._running: dict[str, asyncio.Task[T]] = {}
        self._started_at: dict[str, float] = {}  # the loop's time when each query started
        self._unresponsive: set[str] = set()
        self._errors: dict[str, TransportError] = {}

    async def gather(self, unresponsive: Iterable[str] = ()) -> tuple[dict[str, T], dict[str, TransportError]]:
        """Return answers and errors by node name. `unresponsive` nodes are known not to respond now."""
        slow = self._drop_old()
        self._unresponsive = self._unresponsive - slow | set(unresponsive)
        for transport in self._transports:
            if transport.node not in self._running:
                self._started_at[transport.node] = asyncio.get_running_loop().time()
                self._running[transport.node] = asyncio.ensure_future(self._query(transport))
        # A copy, because a concurrent call may remove tasks.
        tasks = {transport.node: self._running[transport.node] for transport in self._transports}
        await self._wait(
            ANSWER_TIMEOUT_SECONDS, [task for node, task in tasks.items() if node not in self._unresponsive]
        )
        await self._wait(
            EXTRA_TIMEOUT_SECONDS, [task for node, task in tasks.items() if node in slow - self._unresponsive]
        )
        await self._wait(SHORT_TIMEOUT_SECONDS, tasks.values())
        return self._collect(tasks)

    def _drop_old(self) -> set[str]:
        """Drop answers that are too old, and return their nodes. Errors stay until the node answers again."""
        slow = set()
        now = asyncio.get_running_loop().time()
        for node in [node for node, task in self._running.items() if task.done()]:
            if now - self._started_at[node] <= MAX_ANSWER_AGE_SECONDS:
                continue
            try:
                self._running.pop(node).result()
                slow.add(node)
            except TransportError as error:
                self._errors[node] = error
        return slow

    async def _wait(self, seconds: float, tasks: Iterable[asyncio.Task[T]]) -> None:
        if waiting := [task for task in tasks if not task.done()]:
            await asyncio.wait(waiting, timeout=seconds)

    def _collect(self, tasks: Mapping[str, asyncio.Task[T]]) -> tuple[dict[str, T], dict[str, TransportError]]:
        answers: dict[str, T] = {}
        errors: dict[str, TransportError] = {}
        for node, task in tasks.items():
            if not task.done():
                timeout = TimedOut(node, program="", seconds=f"{ANSWER_TIMEOUT_SECONDS:.1f}")
                errors[node] = self._errors.get(node, timeout)
                continue
            if self._running.get(node) is task:
                del self._running[node]
            try:
                answers[node] = task.result()
            except TransportError as error:
                errors[node] = error
        self._errors, self._unresponsive = errors, set(errors)
        return answers, errors

    async def close(self) -> None:
        """Cancel queries that are in progress."""
        for task in self._running.values():
            task.cancel()
        for task in self._running.values():
            with contextlib.suppress(asyncio.CancelledError, TransportError):
                await task
        self._running.clear()

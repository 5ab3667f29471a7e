"""Notifications of changes, from programs on the nodes that write a line for each change.

A line only starts an observation, so missing and superfluous lines do no harm. Observations at intervals continue in
any case. The programs end after a while, so that none is left behind after a lost connection, and are started again.
After each failure in a row, the console waits twice as long.
"""

import asyncio
import contextlib
from collections.abc import Callable, Container, Iterable, Sequence

from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport

MIN_RETRY_SECONDS = 1.0
MAX_RETRY_SECONDS = 60.0
MAX_RUN_SECONDS = 900
# A program that runs for this time has started, or has worked.
STARTED_AFTER_SECONDS = 0.5
WORKING_AFTER_SECONDS = 5.0
TIMEOUT_EXIT_CODE = 124  # of `timeout`, after MAX_RUN_SECONDS
# Without --foreground, the program would have a process group of its own, and miss the loss of its terminal.
TIME_LIMIT = ("timeout", "--foreground", str(MAX_RUN_SECONDS))
# Pacemaker's log contains each change of configuration and status. Members of the group haclient may read it.
LOG = "/var/log/pacemaker/pacemaker.log"
# On some file systems the kernel does not notify `tail`, which then checks the file at this interval.
FOLLOW_LOG = (*TIME_LIMIT, "tail", "--follow=name", "--lines=0", "--sleep-interval=0.1", "--", LOG)


def reports_change(line: str) -> bool:
    """Return whether a line of the log reports a change, which has three plus signs."""
    return "+++ " in line


class ObservationTrigger:
    """Starts observations after notifications, but keeps a minimum time between them."""

    def __init__(self) -> None:
        self._wake: Callable[[], None] | None = None
        self._not_before = 0.0
        self._timer: asyncio.TimerHandle | None = None

    def watch(self, wake: Callable[[], None]) -> None:
        self._wake = wake

    def block_for(self, seconds: float) -> None:
        """Start no observation during the next seconds."""
        self._not_before = asyncio.get_running_loop().time() + seconds

    def trigger(self) -> None:
        """Start an observation soon. Further calls until then have no effect."""
        if self._timer is None:
            self._timer = asyncio.get_running_loop().call_at(self._not_before, self._start_observation)

    def cancel(self) -> None:
        if self._timer:
            self._timer.cancel()

    def _start_observation(self) -> None:
        self._timer = None
        if self._wake:
            self._wake()


class Notifications:
    """Runs the program on all nodes, or on a limited number of them."""

    def __init__(
        self,
        transports: Iterable[Transport],
        argv: Sequence[str],
        is_change: Callable[[str], bool],
        max_nodes: int | None = None,
    ) -> None:
        self._transports = list(transports)
        self._argv = argv
        self._is_change = is_change
        self._max_nodes = len(self._transports) if max_nodes is None else min(max_nodes, len(self._transports))
        self._is_limited = self._max_nodes < len(self._transports)
        self._tasks: list[asyncio.Task[None]] = []
        self._started_at: dict[str, float] = {}  # start of the programs that are running, by node
        self._following: dict[str, asyncio.Task[int | None]] = {}  # by node
        self._nodes = frozenset(transport.node for transport in self._transports)
        self._silent = frozenset[str]()
        self._used: Container[str] = self._nodes

    @property
    def is_complete(self) -> bool:
        """Whether the program is running on enough of the nodes that can report changes."""
        able = [node for node in self._nodes - self._silent if node in self._used]
        return 0 < min(self._max_nodes, len(able)) <= sum(map(self.is_connected, able))

    def limit_to(self, nodes: Container[str]) -> None:
        """Ignore the lines of all nodes that are not among these when a line arrives."""
        self._used = nodes

    def take_silent(self, nodes: Iterable[str]) -> None:
        """Take the nodes that report no changes now, such as one whose service is stopped. The program leaves them for
        others, if there are any."""
        self._silent = frozenset(nodes)
        if any(transport.node not in self._silent for transport in self._transports) and self._is_limited:
            for node in self._silent & self._started_at.keys():
                self._following[node].cancel()

    def is_connected(self, node: str) -> bool:
        """Return whether the node sends notifications. A program that has just started may still fail."""
        since = self._started_at.get(node)
        return since is not None and asyncio.get_running_loop().time() - since > STARTED_AFTER_SECONDS

    def begin(self, on_change: Callable[[], None]) -> None:
        """Start the programs."""
        if not self._tasks:
            self._tasks = [asyncio.create_task(self._keep_running(on_change)) for _ in range(self._max_nodes)]

    async def close(self) -> None:
        """Stop the programs."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks.clear()

    async def _keep_running(self, on_change: Callable[[], None]) -> None:
        loop = asyncio.get_running_loop()
        retry_s = MIN_RETRY_SECONDS
        while True:
            transport = self._take_node()
            started = loop.time()
            following = self._following[transport.node] = asyncio.create_task(self._follow(transport, on_change))
            try:
                await asyncio.wait([following])
            finally:
                following.cancel()
                await asyncio.gather(following, return_exceptions=True)
                self._transports.append(transport)  # at the end, so that another node is next after a failure
            if loop.time() - started > WORKING_AFTER_SECONDS:
                on_change()  # changes until the next program has started are not reported
            has_worked = following.cancelled() or following.result() == TIMEOUT_EXIT_CODE
            has_worked = has_worked or loop.time() - started > WORKING_AFTER_SECONDS
            retry_s = MIN_RETRY_SECONDS if has_worked else min(MAX_RETRY_SECONDS, 2 * retry_s)
            await asyncio.sleep(retry_s)

    def _take_node(self) -> Transport:
        """Return the next node. Silent ones come last."""
        able = (transport for transport in self._transports if transport.node not in self._silent)
        transport = next(able, self._transports[0])
        self._transports.remove(transport)
        return transport

    async def _follow(self, transport: Transport, on_change: Callable[[], None]) -> int | None:
        def on_line(line: str) -> None:
            if transport.node in self._used and self._is_change(line):
                on_change()

        def on_start() -> None:
            self._started_at[transport.node] = asyncio.get_running_loop().time()

        try:
            with contextlib.suppress(TransportError):
                return await transport.follow(self._argv, on_start, on_line)
            return None
        finally:
            self._started_at.pop(transport.node, None)

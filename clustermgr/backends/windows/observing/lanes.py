"""Starts the reads of a timetable when they are due."""

import asyncio
import math
from collections.abc import Awaitable, Callable, Collection, Iterator
from contextlib import suppress

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.timetable import Lane, Timetable, lane_of
from clustermgr.backends.windows.reads import Part, Read

MAX_NODES = 4  # that are read at the same time
MAX_IN_A_ROW = 8  # reads of one node; then others get their turn
CLUSTER = Lane("", Part.CLUSTER)
POOL_DISKS = Lane("", Part.POOL_DISKS)
SLOW_SECONDS = 3.0  # nothing waits for a read of physical disks that takes longer


class Lanes:
    """A lane waits while `is_connected` returns False for it. The complete read always runs, and looks for a node."""

    def __init__(self, carry_out: Callable[[Read], Awaitable[None]], is_connected: Callable[[Lane], bool]) -> None:
        self.timetable = Timetable()
        self._carry_out = carry_out
        self._is_connected = is_connected
        self._running: dict[Lane, asyncio.Task[None]] = {}
        self._began: dict[Lane, float] = {}
        self._changed = asyncio.Event()

    def plan(self, read: Read, after_s: float = 0.0) -> None:
        self.timetable.add(read, clock.monotonic() + after_s)
        self._changed.set()

    def pause(self, lane: Lane, seconds: float) -> None:
        self.timetable.pause(lane, clock.monotonic() + seconds)

    def resume(self, read: Read) -> None:
        """Plan a read for now, also if its lane is paused."""
        self.pause(lane_of(read), 0)
        self.plan(read)

    def is_idle(self, for_s: float) -> bool:
        """Return whether no read runs, and none begins within this time."""
        now = clock.monotonic()
        awaited = any(lane != POOL_DISKS or now - self._began[lane] < SLOW_SECONDS for lane in self._running)
        return not awaited and all(at > now + for_s for _, at in self._waiting())

    def cancel_cluster_reads(self) -> None:
        """Cancel the reads that any node can answer, except for the complete one."""
        for lane, task in self._running.items():
            if not lane.node and lane != CLUSTER:
                task.cancel()

    def cancel_node_reads(self, nodes: Collection[str]) -> None:
        """Cancel the reads of these nodes, named in small letters: others would wait for their time limits."""
        for lane, task in self._running.items():
            if lane.node.casefold() in nodes:
                task.cancel()

    async def run(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            while True:
                self._changed.clear()
                lane, at = min(self._waiting(), key=lambda entry: entry[1], default=(CLUSTER, math.inf))
                if (wait_s := at - clock.monotonic()) <= 0:
                    self._began[lane] = clock.monotonic()
                    self._running[lane] = tasks.create_task(self._work(lane))
                    self._running[lane].add_done_callback(self._release)
                    continue
                with suppress(TimeoutError):
                    async with asyncio.timeout(None if wait_s == math.inf else wait_s):
                        await self._changed.wait()

    def _waiting(self) -> Iterator[tuple[Lane, float]]:
        """Return the lanes that are free to begin, and the times of their next reads."""
        has_room = sum(bool(lane.node) for lane in self._running) < MAX_NODES
        for lane, at in self.timetable.next_times():
            can_read = lane == CLUSTER or self._is_connected(lane)
            if lane not in self._running and can_read and (has_room or not lane.node):
                yield lane, at

    async def _work(self, lane: Lane) -> None:
        for _ in range(MAX_IN_A_ROW if lane.node else 1):
            if read := self.timetable.take(lane, clock.monotonic()):
                await self._carry_out(read)

    def _release(self, ended: asyncio.Task[None]) -> None:
        self._running = {lane: task for lane, task in self._running.items() if task is not ended}
        self._changed.set()

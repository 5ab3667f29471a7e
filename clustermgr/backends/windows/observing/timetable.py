"""The reads that are planned, with their times. Those of one lane run one after the other."""

import heapq
import math
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import count

from clustermgr.backends.windows.reads import MAY_HANG, Part, Read


@dataclass(frozen=True, slots=True)
class Lane:
    """Each part of the cluster has a lane, because a dead disk or node can hold up its read for minutes. A node has one
    for all that only it knows, and one for the files of machines."""

    node: str
    part: Part | None


def lane_of(read: Read) -> Lane:
    return Lane(read.node, None if read.node and read.part not in MAY_HANG else read.part)


class Timetable:
    """Contains each read once, with the earliest time that it was planned for."""

    def __init__(self) -> None:
        self._due: dict[Read, float] = {}
        self._lanes: defaultdict[Lane, list[tuple[float, int, Read]]] = defaultdict(list)
        self._paused_until: dict[Lane, float] = {}
        self._numbers = count()

    def add(self, read: Read, at: float) -> None:
        if at < self._due.get(read, math.inf):
            self._due[read] = at
            heapq.heappush(self._lanes[lane_of(read)], (at, next(self._numbers), read))

    def pause(self, lane: Lane, until: float) -> None:
        """Let no read of this lane begin before that time."""
        self._paused_until[lane] = until

    def end_pauses(self) -> None:
        self._paused_until.clear()

    def next_times(self) -> Iterator[tuple[Lane, float]]:
        """Return each lane that has reads, and when its next one may begin."""
        return ((lane, at) for lane in list(self._lanes) if (at := self._next_time(lane)) < math.inf)

    def take(self, lane: Lane, now: float) -> Read | None:
        """Remove and return the next read of this lane, if it is due."""
        if self._next_time(lane) > now:
            return None
        _, _, read = heapq.heappop(self._lanes[lane])
        del self._due[read]
        return read

    def _next_time(self, lane: Lane) -> float:
        entries = self._lanes[lane]
        while entries and self._due.get(entries[0][2]) != entries[0][0]:  # it was moved to an earlier time
            heapq.heappop(entries)
        if not entries:
            del self._lanes[lane]
            return math.inf
        return max(entries[0][0], self._paused_until.get(lane, 0.0))

"""Timers in cluster time, as plain values that can be saved at any moment.

An entry names its timer, the handler to call and the arguments. Starting a timer again replaces its entry. A stopped
timer leaves its entry, which is ignored when it expires.
"""

from dataclasses import dataclass, field
from heapq import heappop, heappush

Scalar = str | int | bool
Entry = tuple[int, int, str, str, tuple[Scalar, ...]]  # expiry (ms), order of creation, timer, handler, arguments


@dataclass
class Timeline:
    """`now` is the number of milliseconds since the cluster's origin."""

    now: int = 0
    count: int = 0
    heap: list[Entry] = field(default_factory=list)
    timers: dict[str, int] = field(default_factory=dict)  # timer -> `count` of its valid entry

    def after(self, delay_ms: int, timer: str, handler: str, *args: Scalar) -> None:
        """Start a timer, or start it again."""
        self.count += 1
        self.timers[timer] = self.count
        heappush(self.heap, (self.now + max(int(delay_ms), 0), self.count, timer, handler, args))

    def stop(self, timer: str) -> None:
        """Stop a timer if it is running."""
        self.timers.pop(timer, None)

    def is_running(self, timer: str) -> bool:
        """Return whether the timer is running."""
        return timer in self.timers

    def next_at(self) -> int | None:
        """Return when the next timer expires."""
        while self.heap and self.timers.get(self.heap[0][2]) != self.heap[0][1]:
            heappop(self.heap)
        return self.heap[0][0] if self.heap else None

    def skip_to(self, moment: int) -> None:
        """Advance the time without handling timers. Those that are due meanwhile expire then, in their order."""
        due = []
        while entry := self.pop(moment):
            due.append(entry)
        for _at, _count, timer, handler, args in due:
            self.after(0, timer, handler, *args)

    def pop(self, until: int) -> Entry | None:
        """Take the next entry that expires by `until`, and advance the time to it, or to `until` if there is none."""
        at = self.next_at()
        if at is None or at > until:
            self.now = max(self.now, until)
            return None
        entry = heappop(self.heap)
        del self.timers[entry[2]]
        self.now = at
        return entry

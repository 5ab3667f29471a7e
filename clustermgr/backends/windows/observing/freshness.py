"""The age of the data of a Windows cluster. A heartbeat proves that it is current only if no change is unread."""

from datetime import datetime, timedelta

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.reads import Part


class Freshness:
    """The moment up to which all changes of the cluster are known, on the monotonic clock."""

    def __init__(self) -> None:
        self.known_until: float | None = None
        self.sign_of_life = clock.monotonic()
        self._unread: dict[Part, tuple[float, float]] = {}  # the first and the last announcement

    @property
    def seen_at(self) -> datetime | None:
        if self.known_until is None:
            return None
        return clock.now() - timedelta(seconds=clock.monotonic() - self.known_until)

    def announce(self, part: Part) -> None:
        """Note a change that only a read of this part shows."""
        if part in (Part.CLUSTER, Part.GROUPS):
            now = clock.monotonic()
            self._unread[part] = self._unread.get(part, (now,))[0], now

    def give_up_groups(self) -> None:
        """Note that only a complete read can show the announced changes of roles."""
        if groups := self._unread.pop(Part.GROUPS, None):
            times = (*groups, *self._unread.get(Part.CLUSTER, ()))
            self._unread[Part.CLUSTER] = min(times), max(times)

    def confirm(self, part: Part, began: float) -> None:
        """Note a read that began at this time."""
        self.sign_of_life = clock.monotonic()
        for covered in self._unread.keys() & {part, Part.GROUPS if part is Part.CLUSTER else part}:
            first, last = self._unread.pop(covered)
            if last > began:
                self._unread[covered] = max(first, began), last
        if part is Part.CLUSTER:
            self.known_until = max(began, self.known_until or began)

    def beat(self) -> None:
        """Note a heartbeat of the watch: all changes until now were announced."""
        self.sign_of_life = now = clock.monotonic()
        if self.known_until is not None:
            oldest_unread = min((first for first, _ in self._unread.values()), default=now)
            self.known_until = max(self.known_until, oldest_unread)

"""The age of the data of a Windows cluster. A heartbeat proves that it is current only if no change is unread."""

import time
from datetime import UTC, datetime, timedelta

from clusters.backends.windows.reads import Part


class Freshness:
    """The moment up to which all changes of the cluster are known, on the monotonic clock."""

    def __init__(self) -> None:
        self.known_until: float | None = None
        self.sign_of_life = time.monotonic()
        self._unread: dict[Part, list[float]] = {Part.CLUSTER: [], Part.GROUPS: []}

    @property
    def seen_at(self) -> datetime | None:
        if self.known_until is None:
            return None
        return datetime.now(UTC) - timedelta(seconds=time.monotonic() - self.known_until)

    def announce(self, part: Part) -> None:
        """Note a change that only a read of this part shows."""
        now = time.monotonic()
        if part in self._unread and not any(now - at < 1 for at in self._unread[part][-1:]):
            self._unread[part].append(now)

    def confirm(self, part: Part, began: float) -> None:
        """Note a read that began at this time."""
        self.sign_of_life = time.monotonic()
        for covered in self._unread.keys() & {part, Part.GROUPS if part is Part.CLUSTER else part}:
            self._unread[covered] = [at for at in self._unread[covered] if at > began]
        if part is Part.CLUSTER:
            self.known_until = max(began, self.known_until or began)

    def beat(self) -> None:
        """Note a heartbeat of the watch: all changes until now were announced."""
        self.sign_of_life = now = time.monotonic()
        if self.known_until is not None:
            oldest_unread = min((times[0] for times in self._unread.values() if times), default=now)
            self.known_until = max(self.known_until, oldest_unread)

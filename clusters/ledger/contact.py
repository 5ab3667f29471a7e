"""Tells a process that has ended from one that could not reach the database.

While the database is away, no process can renew anything. Afterwards all look as if they had ended, until they have
reconnected. The first one that is back must therefore wait before it takes over their work.
"""

from math import inf


class RegularReads:
    """The regular reads of one worker. Times are seconds of a monotonic clock."""

    def __init__(self, outage_seconds: float, patience_seconds: float) -> None:
        self._outage_seconds = outage_seconds
        self._patience_seconds = patience_seconds
        self._read_at: float | None = None
        self._back_at = -inf

    def note(self, now: float) -> bool:
        """Note that the database has responded. Return whether all others have had the time to reconnect, too."""
        if self._read_at is not None and now - self._read_at >= self._outage_seconds:
            self._back_at = now
        self._read_at = now
        return now - self._back_at >= self._patience_seconds

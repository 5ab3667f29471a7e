"""The reads that a reply makes necessary."""

from datetime import datetime, timedelta

from clustermgr.backends.windows.reads import Part, Planned, Read

SOON_SECONDS = 1.0
CALM = timedelta(seconds=30)
"""After a read for unknown names, the next one waits so long."""
REMEMBERED = timedelta(minutes=10)
"""A name that stays unknown causes no other read for so long."""
MAX_REMEMBERED = 100_000


class Plans:
    """Collects reads until they are returned to the observer."""

    def __init__(self) -> None:
        self._after_s: dict[Read, float] = {}
        self._unknown: set[str] = set()
        self._asked: dict[str, datetime] = {}
        self._last_asked: datetime | None = None

    def add(self, read: Read, after_s: float = 0.0) -> None:
        self._after_s[read] = min(after_s, self._after_s.get(read, after_s))

    def add_unknown(self, kind: str, name: str) -> None:
        """Note a reference to an object that the last complete read did not have."""
        self._unknown.add(f"{kind}/{name}")

    def ask_for_unknown(self, at: datetime) -> None:
        """Plan a complete read if there are new references to unknown objects."""
        new = [name for name in self._unknown if name not in self._asked or abs(at - self._asked[name]) > REMEMBERED]
        self._unknown = set()
        if not new:
            return
        if len(self._asked) > MAX_REMEMBERED:
            self._asked = {}
        self._asked |= dict.fromkeys(new, at)
        is_frequent = self._last_asked is not None and abs(at - self._last_asked) < 2 * CALM
        self.add(Read(Part.CLUSTER), CALM.total_seconds() if is_frequent else SOON_SECONDS)
        self._last_asked = at

    def pop(self) -> list[Planned]:
        planned = self._after_s
        self._after_s = {}
        return [Planned(read, after_s) for read, after_s in planned.items()]

"""Stores the settings that procedures change for a while. Windows lets none expire, so they outlast their operation."""

import hashlib
import json
import logging
from dataclasses import asdict, dataclass
from datetime import datetime

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.job import Abandoned
from clustermgr.backends.windows.acting.journal import Store

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class TemporaryChange:
    """`setting` is the name of a `TemporarySetting`, and `subject` the id of a role or node."""

    setting: str
    subject: str
    former: str = ""
    temporary: str = ""


@dataclass(frozen=True, slots=True)
class Entry:
    """A change that is not restored yet. `at` is the time of the last call that made or needed it."""

    change: TemporaryChange
    at: datetime


class TemporaryChanges:
    """The entries of one cluster, by name. Methods that store raise Abandoned."""

    def __init__(self, store: Store) -> None:
        self.entries: dict[str, Entry] = {}
        self._store = store

    async def load(self) -> None:
        for name, body in (await self._store.load_temporary()).items():
            try:
                values = json.loads(body)
                self.entries[name] = Entry(TemporaryChange(**values["change"]), datetime.fromisoformat(values["at"]))
            except KeyError, TypeError, ValueError:
                log.exception("the temporary change %s cannot be read, and is not restored", name)

    async def add(self, name: str, change: TemporaryChange) -> None:
        self.entries[name] = Entry(change, clock.now())
        await self.save(name)

    async def save(self, name: str) -> None:
        entry = self.entries[name]
        body = json.dumps({"change": asdict(entry.change), "at": entry.at.isoformat()}).encode()
        if not await self._store.save_temporary(name, body):
            raise Abandoned

    async def remove(self, name: str) -> None:
        if self.entries.pop(name, None) and not await self._store.save_temporary(name, None):
            raise Abandoned


def entry_name(operation: str, change: TemporaryChange) -> str:
    """Return a name that is short enough for the store."""
    return hashlib.sha256(f"{operation} {change.setting} {change.subject} {change.temporary}".encode()).hexdigest()[:16]

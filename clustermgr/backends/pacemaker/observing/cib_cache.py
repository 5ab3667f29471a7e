"""Keeps configurations by their stamp, so that they are only read again after a change.

If only the record of operations has changed, only that is read.
"""

import asyncio
import contextlib
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial

from clustermgr.backends.pacemaker.observing.queries import OK, STATUS, parse_in_thread, query_cib
from clustermgr.backends.pacemaker.parsing.cib import Cib, Stamp, with_status
from clusters.contract.ssh.errors import AnswerUnreadable
from clusters.contract.ssh.transport import Transport

DEADLINE_SECONDS = 90.0
VALID_SECONDS = 120.0  # after this time a copy is read again, because a version number might be used twice
VALID_FACTOR = 20.0  # a copy is valid for at least 20 times as long as reading it took
MAX_COPIES = 4


@dataclass(frozen=True, slots=True)
class CachedCib:
    """A configuration. `at` is the loop's time when it was read, `took` the duration in seconds."""

    cib: Cib
    at: float
    took: float

    def is_fresh(self, now: float) -> bool:
        return now - self.at < max(VALID_SECONDS, VALID_FACTOR * self.took)


class CibCache:
    """The configurations of one cluster, from any node."""

    def __init__(self) -> None:
        self._copies: dict[Stamp, CachedCib] = {}

    def clear(self) -> None:
        """Drop all configurations."""
        self._copies.clear()

    async def read(self, transport: Transport, stamp: Stamp | None) -> Cib:
        """Return the node's configuration. Raises TransportError."""
        started = _now()
        if stamp is None:
            return await query_cib(transport, DEADLINE_SECONDS)
        copy = self._copies.get(stamp)
        if copy is None or not copy.is_fresh(started):
            copy = await self._read_changed(transport, stamp, started)
        # Move it to the end: the least recently used one is dropped first.
        self._copies.pop(stamp, None)
        self._copies[stamp] = copy
        while len(self._copies) > MAX_COPIES:
            del self._copies[next(iter(self._copies))]
        return copy.cib

    async def _read_changed(self, transport: Transport, stamp: Stamp, started: float) -> CachedCib:
        """Read the record of operations if the configuration itself is known, else everything."""
        if copy := next(self._with_same_configuration(stamp, started), None):
            finished = await transport.run(STATUS, DEADLINE_SECONDS)
            with contextlib.suppress(AnswerUnreadable):
                if finished.code == OK:
                    cib = await parse_in_thread(transport, partial(with_status, copy.cib, stamp), finished.out)
                    return CachedCib(cib, copy.at, copy.took)
        cib = await query_cib(transport, DEADLINE_SECONDS)
        return CachedCib(cib, started, _now() - started)

    def _with_same_configuration(self, stamp: Stamp, now: float) -> Iterator[CachedCib]:
        for key, copy in reversed(self._copies.items()):
            if key.configuration == stamp.configuration and copy.is_fresh(now):
                yield copy


def _now() -> float:
    return asyncio.get_running_loop().time()

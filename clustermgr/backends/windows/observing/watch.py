"""Receives the notifications and the heartbeat of one node."""

import asyncio
import logging
from collections.abc import Callable

from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.pool import SessionPool
from clustermgr.backends.windows.tables import Malformed, Table, parse_table

MISSED_BEATS = 4
BEAT_DELAY_SECONDS = 0.25  # a request waits this much longer than for a beat, so that each beat costs only one

log = logging.getLogger(__name__)


class Watch:
    """`received` gets the tables "beat", "events" and "differences". After the first beat, no change is missed."""

    def __init__(self, address: Address, pool: SessionPool, timing: Timing, received: Callable[[Table], None]) -> None:
        self.address = address
        self.is_live = False
        self._pool = pool
        self._timing = timing
        self._received = received
        self._is_over = False

    async def run(self) -> None:
        """Return when notifications have stopped. While they do not begin, try again at growing intervals."""
        failures = 0
        try:
            while True:
                try:
                    await self._follow()
                except RemotingError as error:
                    log.info("%s: no notifications: %s", self.address.name, error.message)
                if self.is_live:
                    return
                failures += 1
                await asyncio.sleep(self._timing.retry_after_s(failures))
        finally:
            self.is_live = False
            self._is_over = True

    async def _follow(self) -> None:
        heartbeat_s = self._timing.heartbeat_s
        async with self._pool.session(self.address, "watch") as session:
            step = "Watch-WsfcCluster", {"HeartbeatSeconds": heartbeat_s}
            silence_s = MISSED_BEATS * heartbeat_s + self._pool.patience_s
            poll_s = heartbeat_s + BEAT_DELAY_SECONDS
            following = asyncio.create_task(
                session.follow(step, received=self._receive, silence_s=silence_s, poll_s=poll_s)
            )
            try:
                while not following.done() and (left_s := self._pool.patience_s - session.waiting_s) > 0:
                    await asyncio.wait([following], timeout=left_s)
                if following.done():
                    following.result()
            finally:
                following.cancel()
                session.end()

    def _receive(self, output: str) -> None:
        if self._is_over:
            return
        try:
            table = parse_table(output)
        except Malformed:
            table = Table("events", ("EventObjectType",), [[None]])  # an unknown change
        self._received(table)
        self.is_live = self.is_live or table.name == "beat"

"""Sends the stored messages, to several receivers at the same time."""

import asyncio
import logging
import time
from concurrent.futures import ThreadPoolExecutor

from clustermgr.alerts.services import channels, outbox
from clustermgr.alerts.services.outbox import Claimed
from clustermgr.alerts.services.transport import NotDelivered
from clusters.domain.messages import NOTHING, Message, say
from clusters.ledger import lease
from clusters.ledger.contact import RegularReads
from clusters.ledger.database.threads import in_database_thread

MAX_ADDRESSES = 8  # at the same time, without those that are slow
MAX_THREADS = 64
SLOW_SECONDS = 2.0  # a receiver that has not answered by then no longer takes the place of others
RETRY_SECONDS = 3.0
OUTAGE_SECONDS = 15.0  # without a look at the messages; other processes then get as long to store their results

log = logging.getLogger(__name__)

# Not the threads for the database: a slow server must not delay the control of clusters.
_THREADS = ThreadPoolExecutor(MAX_THREADS, "alerts")


class Delivery:
    """The messages that this process is sending."""

    def __init__(self) -> None:
        self._tasks: dict[int, asyncio.Task[None]] = {}  # by receiver
        self._quick: set[int] = set()  # those of them that may still answer quickly
        self._is_closing = False
        self._contact = RegularReads(OUTAGE_SECONDS, OUTAGE_SECONDS)
        self.has_place = asyncio.Event()  # for the next message

    async def start_due(self) -> int:
        """Start to send the messages that are due, one for each receiver. Return their number."""
        started = 0
        while len(self._quick) < MAX_ADDRESSES and len(self._tasks) < MAX_THREADS:
            claimed = await in_database_thread(self._claim, frozenset(self._tasks))
            if claimed is None:
                break
            started += 1
            self._quick.add(claimed.address_id)
            self._tasks[claimed.address_id] = asyncio.create_task(self._send(claimed))
        return started

    def _claim(self, busy: frozenset[int]) -> Claimed | None:
        now = lease.clock()
        return outbox.claim(now, busy, self._contact.note(time.monotonic()))

    async def finish(self) -> None:
        """Wait until everything that was started has a stored result, if the database is available."""
        self._is_closing = True
        while self._tasks:
            await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _send(self, claimed: Claimed) -> None:
        slow = asyncio.get_running_loop().call_later(SLOW_SECONDS, self._free_place, claimed.address_id)
        try:
            began = time.monotonic()
            reason = await asyncio.get_running_loop().run_in_executor(_THREADS, _send, claimed)
            await self._record(claimed, time.monotonic() - began, reason)
        finally:
            slow.cancel()
            del self._tasks[claimed.address_id]
            self._free_place(claimed.address_id)

    def _free_place(self, address_id: int) -> None:
        self._quick.discard(address_id)
        self.has_place.set()

    async def _record(self, claimed: Claimed, took_s: float, reason: Message) -> None:
        """Store the result, also if the database is unavailable for a while: otherwise the message is sent again."""
        while True:
            try:
                await in_database_thread(_store, claimed, took_s, reason)
                return
            except Exception:
                log.exception("the result of alert %s could not be stored", claimed.message_id)
                if self._is_closing:
                    return
                await asyncio.sleep(RETRY_SECONDS)


def _send(claimed: Claimed) -> Message:
    """Send the message and return why it was not delivered, or NOTHING."""
    if claimed.parcel is None:
        return claimed.reason
    try:
        channels.send(claimed.parcel)
    except NotDelivered as failure:
        return failure.message
    except Exception as error:
        # Without its text, which may contain the receiver.
        log.error("alert %s could not be sent: %s", claimed.message_id, type(error).__name__)
        return say("alert-rejected")
    return NOTHING


def _store(claimed: Claimed, took_s: float, reason: Message) -> None:
    outbox.record(claimed, lease.clock(), took_s, reason)

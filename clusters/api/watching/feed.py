"""Serves all streams of one cluster from one task, so that each change is read and written as JSON once.

A stream's own task sleeps while the feed writes to its connection. If that is not possible immediately, the task gets
the text, and the feed skips the stream until it is sent. Nothing is queued: a slow client's next event is larger.
"""

import asyncio
import logging
from asyncio import AbstractEventLoop, Future
from collections import defaultdict
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from contextvars import Context
from dataclasses import dataclass
from math import inf
from weakref import WeakKeyDictionary, WeakValueDictionary

from channels.db import database_sync_to_async

from clusters.api import open_responses
from clusters.api.permits import Permit
from clusters.api.watching.updates import Selection, Update, Wish, position_text, read_updates
from clusters.ledger.database.faults import is_outage
from clusters.ledger.log_names import log_name
from clusters.ledger.positions import LedgerMark
from clusters.live.hub import local_hub
from clusters.live.viewers import pause_after

log = logging.getLogger(__name__)

RETRY_SECONDS = 3.0
MAX_BEHIND_SECONDS = 60.0
"""A stream whose changes cannot be read for so long gets no more comments, so that its client notices it."""


@dataclass(eq=False, slots=True)
class Follower:
    """One stream. `write` sends a text immediately, or returns False and sends nothing."""

    permit: Permit
    selection: Selection
    position: LedgerMark
    write: Callable[[bytes], bool]
    is_new: bool = True  # its position is only what the client has said
    failing_since: float = inf  # by the clock of the loop
    retry_at: float = -inf


class Feed:
    """The streams of one cluster in one event loop."""

    def __init__(self, cluster_id: int) -> None:
        self.count = 0
        self._cluster_id = cluster_id
        self._hub = local_hub()
        self._loop = asyncio.get_running_loop()
        self._woken = asyncio.Event()
        self._waiting: dict[Follower, Future[bytes | None]] = {}
        self._shared: WeakValueDictionary[tuple[int, str], Permit] = WeakValueDictionary()  # to check each token once
        self._comment_at = self._loop.time() + open_responses.SILENCE_SECONDS
        self._task = self._loop.create_task(self._run(), context=Context())  # it outlives the request that starts it

    async def next_part(self, follower: Follower) -> bytes | None:
        """Update the stream until its own task has to send something. Return that, or None if its permit has ended."""
        if follower.is_new and not (shared := self._shared.get(follower.permit.key, follower.permit)).refusal:
            follower.permit = self._shared[shared.key] = shared
        part: Future[bytes | None] = self._loop.create_future()
        self._waiting[follower] = part
        self._woken.set()
        try:
            return await part
        finally:
            self._waiting.pop(follower, None)

    def close(self) -> None:
        self._task.cancel()

    async def _run(self) -> None:
        try:
            while True:
                try:
                    await self._hub.watch((self._cluster_id,), self._woken.set)
                    await self._serve()
                except Exception as error:
                    # Without checked tokens, the streams get nothing. Later they get all that they have missed.
                    log.warning("the streams of cluster %s could not be served: %r", log_name(self._cluster_id), error)
                    await asyncio.sleep(RETRY_SECONDS)
        finally:
            await self._hub.unwatch(self._woken.set)

    async def _serve(self) -> None:
        while True:
            self._woken.clear()
            began = self._loop.time()
            await self._check_permits()
            has_read = await self._send_updates()
            self._send_comments()
            if has_read:
                await asyncio.sleep(pause_after(self._loop.time() - began))
            left = [permit.seconds_left() for permit in self._permits()]
            if any(follower.failing_since < inf for follower in self._waiting):
                left.append(RETRY_SECONDS)
            with suppress(TimeoutError):
                async with asyncio.timeout(min((self._comment_at - self._loop.time(), *left))):
                    await self._woken.wait()

    async def _check_permits(self) -> None:
        """End the streams whose tokens may no longer read the cluster."""
        permits = self._permits()
        due = {permit: self._hub.permissions_version(permit.account) for permit in permits if permit.is_due(self._hub)}
        if due:
            await database_sync_to_async(_check_all, thread_sensitive=False)(due)
        for follower in [follower for follower in self._waiting if follower.permit.refusal]:
            self._hand_over(follower, None)

    async def _send_updates(self) -> bool:
        """Bring all outdated streams up to date. Return whether there were any."""
        (newest,) = self._hub.position((self._cluster_id,))
        groups: defaultdict[Wish, list[Follower]] = defaultdict(list)
        now = self._loop.time()
        for follower in (follower for follower in self._waiting if follower.retry_at <= now):
            if follower.is_new or follower.position.seq < newest.seq or follower.position.epoch != newest.epoch:
                groups[follower.position, follower.selection].append(follower)
        if not groups:
            return False
        updates = await database_sync_to_async(_read_possible, thread_sensitive=False)(self._cluster_id, tuple(groups))
        # The others are checked first, in the next round.
        valid = {permit for permit in self._permits() if not permit.refusal and not permit.is_due(self._hub)}
        for wish, followers in groups.items():
            update = updates.get(wish)
            for follower in followers:
                if update is None:
                    follower.failing_since = min(follower.failing_since, now)
                    follower.retry_at = now + RETRY_SECONDS
                elif follower.permit in valid:
                    follower.failing_since = inf
                    follower.position = update.upto
                    follower.is_new = False
                    if update.event:
                        self._send(follower, update.as_event)
        return True

    def _send_comments(self) -> None:
        """Show that the stream is alive. The id moves the client past the changes that it has not selected."""
        if self._loop.time() >= self._comment_at:
            self._comment_at = self._loop.time() + open_responses.SILENCE_SECONDS
            oldest = self._loop.time() - MAX_BEHIND_SECONDS
            for follower in [follower for follower in self._waiting if follower.failing_since > oldest]:
                position = "" if follower.is_new else f"id: {position_text(follower.position)}\n"
                self._send(follower, f": alive\n{position}\n".encode())

    def _permits(self) -> set[Permit]:
        return {follower.permit for follower in self._waiting}

    def _send(self, follower: Follower, text: bytes) -> None:
        if follower in self._waiting and not follower.write(text):
            self._hand_over(follower, text)

    def _hand_over(self, follower: Follower, part: bytes | None) -> None:
        if not (waiting := self._waiting.pop(follower)).done():
            waiting.set_result(part)


def _read_possible(cluster_id: int, wishes: tuple[Wish, ...]) -> dict[Wish, Update]:
    """Return the updates that can be read, so that a failure holds back only the streams that it concerns."""
    try:
        return read_updates(cluster_id, wishes)
    except Exception as error:
        if len(wishes) == 1 or is_outage(error):
            log.warning("the changes of cluster %s could not be read: %r", log_name(cluster_id), error)
            return {}
    half = len(wishes) // 2
    return _read_possible(cluster_id, wishes[:half]) | _read_possible(cluster_id, wishes[half:])


def _check_all(versions: dict[Permit, tuple[int, int]]) -> None:
    for permit, version in versions.items():
        permit.check(version)


_FEEDS: WeakKeyDictionary[AbstractEventLoop, dict[int, Feed]] = WeakKeyDictionary()


@asynccontextmanager
async def join_feed(cluster_id: int) -> AsyncIterator[Feed]:
    """Return the feed of the cluster in the running event loop, and keep it while the context lasts."""
    feeds = _FEEDS.setdefault(asyncio.get_running_loop(), {})
    feed = feeds[cluster_id] = feeds.get(cluster_id) or Feed(cluster_id)
    feed.count += 1
    try:
        yield feed
    finally:
        feed.count -= 1
        if not feed.count:
            feeds.pop(cluster_id).close()

"""Receives notifications such as "cluster 7 is at 1042" once for each web process, and wakes the open pages.

A lost notification does no harm: at every heartbeat the hub also reads the sequence numbers of all displayed clusters
from the database, with two queries for all pages.
"""

import asyncio
import logging
from asyncio import AbstractEventLoop, Task
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Iterable, Mapping, Set
from contextlib import suppress
from time import monotonic
from typing import Any
from weakref import WeakKeyDictionary

from channels.db import database_sync_to_async
from channels.layers import get_channel_layer
from django.conf import settings
from django.utils import timezone

from clusters.ledger import positions
from clusters.ledger.ages import Age, read_ages
from clusters.ledger.database.cancellation import kept_cancellation
from clusters.ledger.notify import WEB_PROCESSES, Account, group
from clusters.ledger.positions import LedgerMark, Position
from clusters.live.held_changes import HeldChanges

log = logging.getLogger(__name__)

REJOIN_SECONDS = 3600  # channel layers remove members from a group after a day
RETRY_SECONDS = 1
LATE_SECONDS = 5  # a heartbeat that takes so long counts as missed
JOIN_SECONDS = 1  # the longest that a page waits for the channel layer when it connects

Wake = Callable[[], None]
Heads = tuple[Mapping[int, LedgerMark], Mapping[int, Age]]
"""For each cluster, its newest sequence number and the age of its data."""
ReadHeads = Callable[[Iterable[int]], Awaitable[Heads]]


def _read_heads_now(clusters: Iterable[int]) -> Heads:
    wanted = tuple(clusters)
    return positions.read(wanted), read_ages(wanted, timezone.now())


_read_heads: ReadHeads = database_sync_to_async(_read_heads_now, thread_sensitive=False)


class Hub:
    """The hub of one event loop. It runs while pages are open.

    `heartbeats`, `missed_heartbeats` and `permission_changes` are counters. Websockets compare them with the values
    they saw last.
    `permission_changes` counts the changes of all users; `permissions_version` says whether those of one have changed.
    """

    def __init__(self, read: ReadHeads = _read_heads) -> None:
        self.heartbeats = self.missed_heartbeats = 0
        self.permission_changes = 0
        self._changes_for_all = 0
        self._changes_by_account = Counter[Account | None]()
        self._read_heads = read
        self._marks: dict[int, LedgerMark] = {}
        self._ages: dict[int, Age | None] = {}
        self._watchers: dict[int, set[Wake]] = defaultdict(set)
        self._wakes: dict[Wake, tuple[int, ...]] = {}
        self._held = HeldChanges(self._wake_for_others)
        self._others: dict[Wake, Set[int]] = {}
        self._channel = ""
        self._is_subscribed = False
        self._tasks: list[Task[None]] = []
        self._lock = asyncio.Lock()  # `watch` and `unwatch` have several steps

    async def watch(self, clusters: tuple[int, ...], wake: Wake, others: Set[int] = frozenset()) -> None:
        """Call `wake` when one of the clusters changes; for those in `others`, up to a second later.

        After this call, `position` knows these clusters.
        """
        async with self._lock:
            self._wakes[wake] = clusters
            self._others[wake] = others
            for cluster in clusters:
                self._watchers[cluster].add(wake)
            unknown = [cluster for cluster in clusters if cluster not in self._marks]
            if not self._tasks:
                await self._join_groups(WEB_PROCESSES, *map(group, unknown))
                self._tasks = [asyncio.ensure_future(self._receive()), asyncio.ensure_future(self._send_heartbeats())]
            elif self._is_subscribed:
                await self._join_groups(*map(group, unknown))
            await self.read(unknown)

    async def unwatch(self, wake: Wake) -> None:
        """Stop calling `wake`, and forget clusters that no other page shows."""
        async with self._lock:
            self._others.pop(wake, None)
            clusters = self._wakes.pop(wake, ())
            for cluster in clusters:
                self._watchers[cluster].discard(wake)
            unused = [cluster for cluster in clusters if not self._watchers[cluster]]
            for cluster in unused:
                del self._watchers[cluster]
                self._marks.pop(cluster, None)
                self._held.marks.pop(cluster, None)
            # Last, because notifications arrive meanwhile.
            for cluster in unused if self._is_subscribed else ():
                await self._leave_group(group(cluster))
            if not self._wakes and self._tasks:
                await self._stop()

    def position(self, clusters: tuple[int, ...]) -> Position:
        """Return the newest position of these clusters that this process knows."""
        return tuple(self._marks.get(cluster) or LedgerMark(cluster, "", 0) for cluster in clusters)

    def next_position(self, at: Position, others: Set[int]) -> Position:
        """Return the position that a page should reach now: the newest, without the held changes of `others`."""
        newest = self._marks
        held = self._held.marks
        upto = []
        for own in at:
            mark = held.get(own.cluster) if own.cluster in others else None
            # A page that was just loaded may have some of the held changes already, and must not go back.
            is_held = mark is not None and mark.epoch == own.epoch and mark.seq >= own.seq
            upto.append((mark if is_held else newest.get(own.cluster)) or LedgerMark(own.cluster, "", 0))
        return tuple(upto)

    def ages(self, clusters: tuple[int, ...]) -> tuple[tuple[int, Age | None], ...]:
        """Return the age of each cluster's data, as read at the last heartbeat."""
        return tuple((cluster, self._ages.get(cluster)) for cluster in clusters)

    async def read(self, clusters: Iterable[int]) -> None:
        """Read the positions of these clusters from the database, and wake pages whose clusters have changed."""
        wanted = tuple(clusters)
        if not wanted:
            return
        marks, ages = await self._read_heads(wanted)
        self._ages.update({cluster: ages.get(cluster) for cluster in wanted})
        self._advance(*(mark for cluster, mark in marks.items() if cluster in self._watchers))

    async def receive(self, message: Mapping[str, Any]) -> None:
        """Handle one notification (see `clusters.ledger.notify`)."""
        if message["type"] in ("clusters", "account"):
            self._change_permissions(message.get("user"))
            self._wake_all()
            return
        if message["type"] not in ("advanced", "grants"):
            return  # from a process of a newer version
        cluster = int(message["cluster"])
        mark = self._marks.get(cluster)
        if message["type"] == "grants":
            self._change_permissions()
            self._wake(cluster)
        elif cluster not in self._watchers:
            return
        elif mark is None or message.get("epoch", mark.epoch) != mark.epoch:
            # `watch` may just have read the position before this change. Or it is a new history, or a notification of
            # another console on the same Redis server: the database knows.
            await self.read((cluster,))
        elif int(message["seq"]) > mark.seq:
            # After a gap, the commits in between may have been more than progress.
            is_progress = bool(message.get("progress")) and int(message["seq"]) == mark.seq + 1
            self._advance(mark._replace(seq=int(message["seq"])), is_progress=is_progress)

    def permissions_version(self, account: Account | None) -> tuple[int, int]:
        """Return a value that changes when the permissions of this user or screen may have changed."""
        return self._changes_for_all, self._changes_by_account[account]

    def _change_permissions(self, account: Account | None = None) -> None:
        """Count a change for this user or screen, or for all."""
        self.permission_changes += 1
        if account is None:
            self._changes_for_all += 1
        else:
            self._changes_by_account[account] += 1

    async def heartbeat(self) -> None:
        """Make up for lost notifications, and wake all pages so that they repeat their position."""
        await self.read(tuple(self._watchers))
        self.heartbeats += 1
        self._held.release_all()
        self._wake_all()

    def _wake_all(self) -> None:
        for wake in tuple(self._wakes):
            wake()

    def _advance(self, *marks: LedgerMark, is_progress: bool = False) -> None:
        changed = []
        for mark in marks:
            old = self._marks.get(mark.cluster)
            if old is not None and old.epoch == mark.epoch and mark.seq < old.seq:
                continue  # read from the database before a newer notification arrived
            self._marks[mark.cluster] = mark
            if old is not None and mark != old:
                self._held.hold(old, is_progress)
                changed.append(mark.cluster)
        # The pages of these clusters come first.
        for cluster in changed:
            for wake in [wake for wake in self._watchers[cluster] if cluster not in self._others[wake]]:
                wake()
        self._held.release_if_due()

    def _wake_for_others(self, clusters: Set[int]) -> None:
        for wake in [wake for wake, others in self._others.items() if not others.isdisjoint(clusters)]:
            wake()

    def _wake(self, cluster: int) -> None:
        for wake in tuple(self._watchers.get(cluster, ())):
            wake()

    async def _stop(self) -> None:
        self._held.clear()
        tasks = self._tasks
        self._tasks = []
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        # Channel layers remove unused channels.
        self._channel = ""
        self._is_subscribed = False

    async def _join_groups(self, *groups: str) -> None:
        """Subscribe to these groups. If the channel layer does not respond, the next heartbeat tries again."""
        with kept_cancellation():
            try:
                async with asyncio.timeout(JOIN_SECONDS):
                    if not self._channel:
                        self._channel = await self._layer().new_channel("hub")
                    for name in groups:
                        await self._layer().group_add(name, self._channel)
                self._is_subscribed = True
            except Exception as error:
                self._is_subscribed = False
                log.warning("live updates are late: the channel layer (Redis) does not answer: %r", error)

    async def _leave_group(self, name: str) -> None:
        # If this fails, the hub only receives a few notifications that it ignores.
        with kept_cancellation(), suppress(Exception):
            async with asyncio.timeout(JOIN_SECONDS):
                await self._layer().group_discard(name, self._channel)

    async def _receive(self) -> None:
        while True:
            try:
                if self._channel:
                    await self.receive(await self._layer().receive(self._channel))
                    continue
            except Exception:
                # The channel layer or the database does not respond. Heartbeats make up for the lost notifications.
                log.warning("a notification could not be handled", exc_info=True)
            await asyncio.sleep(RETRY_SECONDS)

    async def _send_heartbeats(self) -> None:
        joined = monotonic()
        while True:
            await asyncio.sleep(settings.HEARTBEAT_SECONDS)
            counting = asyncio.ensure_future(self._count_while_late())
            try:
                await self.heartbeat()
            except Exception as error:
                log.warning("no heartbeat: the database does not answer: %r", error)
                self._miss_heartbeat()
            finally:
                counting.cancel()
            if not self._is_subscribed or monotonic() - joined > REJOIN_SECONDS:
                joined = monotonic()
                async with self._lock:  # otherwise a page that connects meanwhile is not subscribed
                    await self._join_groups(WEB_PROCESSES, *map(group, tuple(self._watchers)))

    async def _count_while_late(self) -> None:
        while True:
            await asyncio.sleep(LATE_SECONDS)
            self._miss_heartbeat()

    def _miss_heartbeat(self) -> None:
        self.missed_heartbeats += 1
        self._wake_all()

    @staticmethod
    def _layer() -> Any:
        return get_channel_layer()


_HUBS: WeakKeyDictionary[AbstractEventLoop, Hub] = WeakKeyDictionary()


def local_hub() -> Hub:
    """Return the hub of the running event loop. A web process has one."""
    loop = asyncio.get_running_loop()
    if loop not in _HUBS:
        _HUBS[loop] = Hub()
    return _HUBS[loop]

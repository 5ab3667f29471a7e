"""Sends the processor use of the listed machines to open pages, without rendering a row.

A message is "use", the token of the rows, and one figure for each row in the order of their ids. It has no sequence
number and is never replayed. A page gets one only if it differs from its last.
"""

import asyncio
import logging
from asyncio import AbstractEventLoop, Task
from collections import defaultdict
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from typing import Protocol
from weakref import WeakKeyDictionary

from channels.db import database_sync_to_async
from django.utils import timezone

from clusters.live import list_window
from clusters.live.updates import Page
from clusters.presenters.lists.ranked_objects import READING_INTERVAL, use_of_roles

log = logging.getLogger(__name__)

USE_PARAMETER = "use"
"""A page connects with `use=1` if it knows these messages."""

_read = database_sync_to_async(use_of_roles, thread_sensitive=False)


class Listener(Protocol):
    page: Page

    def is_check_due(self) -> bool:
        """Return whether the permissions of the user may have changed."""

    async def offer(self, text: str) -> bool:
        """Send the text unless the browser is too slow, and return whether it was sent."""


class UseFeed:
    """The pages of one event loop that list the roles of a cluster, each with its last message."""

    def __init__(self) -> None:
        self._listeners: defaultdict[int, dict[Listener, str]] = defaultdict(dict)
        self._latest: dict[int, asyncio.Future[Mapping[str, int]]] = {}
        self._task: Task[None] | None = None

    async def add(self, cluster: int, listener: Listener) -> None:
        self._listeners[cluster][listener] = ""
        if self._task is None:
            self._task = asyncio.ensure_future(self._repeat())
        if cluster not in self._latest:
            self._latest[cluster] = asyncio.ensure_future(_use_or_nothing(cluster))
        await self._send(cluster, listener, await asyncio.shield(self._latest[cluster]), {})

    def remove(self, cluster: int, listener: Listener) -> None:
        self._listeners[cluster].pop(listener, None)
        if not self._listeners[cluster]:
            del self._listeners[cluster]
            self._latest.pop(cluster, None)
        if not self._listeners and self._task:
            self._task.cancel()
            self._task = None

    async def send_all(self) -> None:
        for cluster in list(self._listeners):
            reading = asyncio.ensure_future(_use_or_nothing(cluster))
            use = await reading
            if cluster in self._listeners:
                self._latest[cluster] = reading
            messages: dict[str, str] = {}
            for listener in list(self._listeners.get(cluster, ())):
                await self._send(cluster, listener, use, messages)

    async def _repeat(self) -> None:
        while True:
            await asyncio.sleep(READING_INTERVAL.total_seconds())
            try:
                await self.send_all()
            except Exception:
                log.exception("the processor use could not be sent")

    async def _send(self, cluster: int, listener: Listener, use: Mapping[str, int], messages: dict[str, str]) -> None:
        token = listener.page.token
        if token not in messages:
            messages[token] = message(token, use)
        text = messages[token]
        last = self._listeners.get(cluster, {})
        is_due = text and last.get(listener, text) != text and not listener.is_check_due()
        if is_due and await listener.offer(text) and listener in last:
            last[listener] = text


def message(token: str, use: Mapping[str, int]) -> str:
    """Return "" if the rows of the token are forgotten. An unknown use is empty."""
    keys = list_window.ROW_TOKENS.find(token)
    if keys is None:
        return ""
    ordered = sorted(keys, key=lambda key: key.encode("utf-16-be", "surrogatepass"))  # as JavaScript sorts
    figures = ",".join(str(use.get(key, "")) for key in ordered)
    return f"use {token} {figures}"


async def _use_or_nothing(cluster: int) -> Mapping[str, int]:
    """After an error, pages must not keep their figures."""
    try:
        use: Mapping[str, int] = await _read(cluster, timezone.now())
    except Exception as error:
        log.warning("the processor use could not be read: %r", error)
        return {}
    return use


_FEEDS: WeakKeyDictionary[AbstractEventLoop, UseFeed] = WeakKeyDictionary()


def local_feed() -> UseFeed:
    return _FEEDS.setdefault(asyncio.get_running_loop(), UseFeed())


@asynccontextmanager
async def following_use(listener: Listener, *, is_wanted: bool) -> AsyncIterator[None]:
    """Send the use while the context lasts, if the page lists roles."""
    listed = listener.page.view.page_list
    if not is_wanted or listed is None or listed.spec.kind != "role":
        yield
        return
    feed = local_feed()
    try:
        await feed.add(listed.cluster, listener)
        yield
    finally:
        feed.remove(listed.cluster, listener)

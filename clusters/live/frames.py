"""Renders frames in a separate thread and caches them, so that all websockets that need the same frame share it."""

import asyncio
from asyncio import AbstractEventLoop, Future
from collections import OrderedDict
from concurrent.futures import ThreadPoolExecutor
from weakref import WeakKeyDictionary

from django.db import connection

from clusters.ledger.database.faults import ERRORS
from clusters.ledger.positions import Position
from clusters.live import updates
from clusters.live.updates import Frame, Page, Resync

MAX_FRAMES = 256
PENDING_FRAME_SECONDS = 0.5  # a frame whose list is pending is out of date a moment later

Outcome = Frame | Resync


# One thread: rendering holds the interpreter's lock anyway, and the caches that it uses then need no locks.
_RENDERER = ThreadPoolExecutor(1, "frames")


def _render(page: Page, upto: Position) -> Outcome:
    # The thread keeps its database connection: opening one takes longer than rendering most frames.
    try:
        return updates.render_frame(page, upto)
    except ERRORS:
        connection.close()
        raise


class FrameCache:
    """The frames of one event loop. Simultaneous requests for the same frame share one rendering."""

    def __init__(self) -> None:
        self.rendered = 0
        self._frames: OrderedDict[tuple[Page, Position], Future[Outcome]] = OrderedDict()

    async def get(self, page: Page, upto: Position) -> Outcome:
        """Return the frame that brings the page to `upto`."""
        return await asyncio.shield(self.request(page, upto))

    def request(self, page: Page, upto: Position) -> Future[Outcome]:
        """Return the future of this frame. Failed renderings are not cached."""
        key = (page, upto)
        frame = self._frames.get(key)
        if frame is None:
            frame = self._frames[key] = asyncio.get_running_loop().run_in_executor(_RENDERER, _render, page, upto)
            frame.add_done_callback(lambda done: self._finish(key, done))
            if len(self._frames) > MAX_FRAMES:
                self._frames.popitem(last=False)
        return frame

    def _finish(self, key: tuple[Page, Position], done: Future[Outcome]) -> None:
        self.rendered += 1
        if done.cancelled() or done.exception() is not None:
            self._frames.pop(key, None)
        elif isinstance(outcome := done.result(), Frame) and outcome.list_pending:
            asyncio.get_running_loop().call_later(PENDING_FRAME_SECONDS, self._frames.pop, key, None)


_CACHES: WeakKeyDictionary[AbstractEventLoop, FrameCache] = WeakKeyDictionary()


def local_frames() -> FrameCache:
    """Return the frame cache of the running event loop. A web process has one."""
    loop = asyncio.get_running_loop()
    if loop not in _CACHES:
        _CACHES[loop] = FrameCache()
    return _CACHES[loop]

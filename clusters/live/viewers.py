"""Groups the websockets that show the same view, so that the hub wakes them once and they receive the same text.

Waking 500 tasks costs more than rendering 500 frames. Therefore a websocket's task sleeps while its group writes the
frames. The group wakes the task for everything else: a slow browser, a permission check, or a page to load again.
"""

import asyncio
from asyncio import AbstractEventLoop, Future, TimerHandle
from collections import defaultdict
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from typing import Protocol
from weakref import WeakKeyDictionary

from django.conf import settings

from clusters.ledger.positions import Position
from clusters.live import updates
from clusters.live.frames import Outcome, local_frames
from clusters.live.hub import local_hub
from clusters.live.regions import View
from clusters.live.updates import Frame, Page

PACE_SECONDS = settings.FRAME_PACE_MILLISECONDS / 1000
LONGEST_PAUSE_SECONDS = 0.15
OVERVIEW_PAUSE_FACTOR = 4
LONGEST_OVERVIEW_PAUSE_SECONDS = 1.0
"""Walls and other pages that show several clusters together may have something new all the time."""
LONGEST_OVERLOAD_PAUSE_SECONDS = 5.0
"""After an overview's frame that took seconds, the pause is as long, because other pages wait for the same thread."""
BURST_SECONDS = 0.45
"""Updates of so much time may follow each other without a pause: one operation changes its cluster several times."""
PENDING_LIST_SECONDS = 1.0
BUSY_SECONDS = 0.5
"""For this long after a frame, a heartbeat waits for the next frame. A separate message would delay that frame."""
WAITING = "waiting"
"""The message instead of a heartbeat while the database does not answer. The page then says that it is old, but keeps
its connection: otherwise all pages would connect again just when the database is back."""


Write = Callable[[str], bool]


class Viewer(Protocol):
    """A websocket, and the page that its browser has."""

    page: Page

    @property
    def write(self) -> Write:
        """The function that writes a text immediately, or returns False and writes nothing."""

    def is_check_due(self) -> bool:
        """Return whether the permissions of the user may have changed."""

    def wake(self) -> None:
        """Wake the websocket's task."""


class Viewers:
    """All websockets of an event loop that show one view. Those with the same page receive the same frames."""

    def __init__(self, view: View) -> None:
        self.count = 0
        self.view = view
        self._hub = local_hub()
        self._frames = local_frames()
        self._loop = asyncio.get_running_loop()
        self._heartbeats = self._hub.heartbeats
        self._permission_changes = self._hub.permission_changes
        self._missed_heartbeats = self._hub.missed_heartbeats
        # By their functions, because `_write` needs nothing else of them until all texts are written.
        self._viewers: defaultdict[Page, dict[Write, Viewer]] = defaultdict(dict)
        self._requested: set[Page] = set()
        self._lists_due: set[Page] = set()
        self._pause: TimerHandle | None = None  # no frame is requested before it ends
        self._paced_until = 0.0  # when the last pause would end if all updates had kept the pace
        self._busy: TimerHandle | None = None  # until `BUSY_SECONDS` after the last frame

    def add(self, viewer: Viewer, list_pending: bool) -> None:
        """Update this viewer from now on, until `remove` is called or its task is woken."""
        self._viewers[viewer.page][viewer.write] = viewer
        if list_pending:
            self._loop.call_later(PENDING_LIST_SECONDS, self._complete_list, viewer.page)
        self.update()

    def remove(self, viewer: Viewer) -> None:
        """Leave this viewer to its own task."""
        self._viewers[viewer.page].pop(viewer.write, None)
        if not self._viewers[viewer.page]:
            del self._viewers[viewer.page]

    def update(self) -> None:
        """Request frames for outdated pages. Send a heartbeat with them, or alone if the pages are not busy."""
        self._wake_unchecked()
        self._report_missed_heartbeat()
        # All pages go to the same position together. Otherwise, while frames are slow, pages that have connected at
        # different moments would never share a frame again, which makes frames slower still.
        if self._pause is not None or self._requested:
            return  # `_end_pause` or `_deliver` calls this again
        self._unite_equal_pages()
        lists_due = self._lists_due
        self._lists_due = set()
        targets = {page: self._hub.next_position(page.position, self.view.other_clusters) for page in self._viewers}
        outdated = {page for page, upto in targets.items() if page.position != upto or page in lists_due}
        if self._busy is not None and not outdated:
            return  # `_end_busy` calls this again
        previous = self._heartbeats
        self._heartbeats = self._hub.heartbeats
        has_heartbeat = previous != self._heartbeats
        for page, upto in targets.items():
            if page in outdated:
                self._request_frame(page, upto, has_heartbeat)
            elif has_heartbeat:
                self._write(page, self._heartbeat(page), page)

    def _report_missed_heartbeat(self) -> None:
        previous = self._missed_heartbeats
        self._missed_heartbeats = self._hub.missed_heartbeats
        if previous != self._missed_heartbeats:
            for viewer in [viewer for viewers in self._viewers.values() for viewer in viewers.values()]:
                viewer.write(WAITING)

    def _heartbeat(self, page: Page) -> str:
        """Return the position with the times when the clusters were last observed, which frames do not contain."""
        return updates.position_of_page(page, updates.format_ages(self._hub.ages(self.view.clusters)))

    def _unite_equal_pages(self) -> None:
        """Let pages share their frames that differ only in what the server remembers to have sent to them."""
        if len(self._viewers) < 2:
            return
        equal = defaultdict(list)
        for page in self._viewers:
            equal[page.position, page.token, page.list_seq].append(page)
        for pages in (pages for pages in equal.values() if len(pages) > 1):
            united = replace(pages[0], digests=pages[0].digests.intersection(*(page.digests for page in pages)))
            viewers = {write: viewer for page in pages for write, viewer in self._viewers.pop(page).items()}
            for viewer in viewers.values():
                viewer.page = united
            self._viewers[united] = viewers
            if self._lists_due.intersection(pages):
                self._lists_due.add(united)

    def _complete_list(self, page: Page) -> None:
        # The page may have been united with others since.
        same = (page.position, page.list_seq)
        self._lists_due.update(other for other in self._viewers if (other.position, other.list_seq) == same)
        self.update()

    def _wake_unchecked(self) -> None:
        """Wake the viewers whose permissions may have changed. They get nothing before their tasks have checked."""
        previous = self._permission_changes
        self._permission_changes = self._hub.permission_changes
        if previous != self._permission_changes:
            for viewer in [viewer for viewers in self._viewers.values() for viewer in viewers.values()]:
                if viewer.is_check_due():
                    self.remove(viewer)
                    viewer.wake()

    def _request_frame(self, page: Page, upto: Position, has_heartbeat: bool) -> None:
        if page in self._viewers and page not in self._requested:
            self._requested.add(page)
            frame = self._frames.request(page, upto)
            frame.add_done_callback(partial(self._deliver, page, self._loop.time(), has_heartbeat))

    def _deliver(self, page: Page, requested_at: float, has_heartbeat: bool, done: Future[Outcome]) -> None:
        """Write a finished frame to all viewers that still have the page for which it was requested."""
        self._requested.discard(page)
        outcome = None if done.cancelled() or done.exception() else done.result()
        if not isinstance(outcome, Frame):
            for viewer in self._viewers.pop(page, {}).values():
                viewer.wake()
            self.update()
            return
        html = outcome.html + self._heartbeat(outcome.page) if has_heartbeat else outcome.html
        self._write(page, html, outcome.page)
        if outcome.list_pending:
            self._loop.call_later(PENDING_LIST_SECONDS, self._complete_list, outcome.page)
        self._start_pause(requested_at)
        if self._busy is not None:
            self._busy.cancel()
        self._busy = self._loop.call_later(BUSY_SECONDS, self._end_busy)

    def _end_busy(self) -> None:
        self._busy = None
        if self._heartbeats != self._hub.heartbeats:
            self.update()

    def _write(self, page: Page, html: str, after: Page) -> None:
        """Write the text that turns `page` into `after`. Viewers to which that is impossible now get it from their own
        tasks."""
        self._wake_unchecked()
        viewers = self._viewers.pop(page, {})
        for write in [write for write in viewers if not write(html)]:
            viewers.pop(write).wake()
        for viewer in viewers.values():
            viewer.page = after
        if viewers:
            self._viewers[after].update(viewers)

    def _start_pause(self, requested_at: float) -> None:
        """Keep the pace on average, so that the first changes after a quiet moment are shown immediately."""
        now = self._loop.time()
        longest = now + pause_after(now - requested_at, self.view.shows_all_clusters and len(self.view.clusters) > 1)
        paced = max(self._paced_until, requested_at) + longest - requested_at
        self._paced_until = min(paced, longest + BURST_SECONDS)
        if self._pause is not None:
            self._pause.cancel()
        self._pause = self._loop.call_at(self._paced_until - BURST_SECONDS, self._end_pause)

    def _end_pause(self) -> None:
        self._pause = None
        self.update()


def pause_after(took: float, is_overview: bool = False) -> float:
    """Return how many seconds to wait after a frame that took so long to render and write.

    The pace counts from request to request. Slow frames are followed by a longer pause, to leave time for other work.
    """
    if is_overview:
        usual = min(OVERVIEW_PAUSE_FACTOR * took, LONGEST_OVERVIEW_PAUSE_SECONDS)
        return max(PACE_SECONDS - took, usual, min(took, LONGEST_OVERLOAD_PAUSE_SECONDS))
    return max(PACE_SECONDS - took, min(took, LONGEST_PAUSE_SECONDS))


_GROUPS: WeakKeyDictionary[AbstractEventLoop, dict[View, Viewers]] = WeakKeyDictionary()


@asynccontextmanager
async def join_viewers(view: View) -> AsyncIterator[Viewers]:
    """Return the viewers of this view in the running event loop, and keep the group while the context lasts."""
    groups = _GROUPS.setdefault(asyncio.get_running_loop(), {})
    viewers = groups.get(view)
    if viewers is None:
        viewers = groups[view] = Viewers(view)
    viewers.count += 1
    try:
        await local_hub().watch(view.clusters, viewers.update, view.other_clusters)
        yield viewers
    finally:
        viewers.count -= 1
        if not viewers.count:
            del groups[view]
            await local_hub().unwatch(viewers.update)

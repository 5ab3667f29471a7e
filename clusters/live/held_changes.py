"""Holds back changes from the pages that show little of their cluster.

Every page has the tree and the notifications of all clusters. If each change of any cluster updated all pages, the work
would grow with the number of clusters times the number of pages. These pages therefore get the first change after a
quiet moment immediately, and further ones together, once a second. Progress does not change what they show of a
cluster, so it waits for the next other change, or for the heartbeat.
"""

import asyncio
from asyncio import TimerHandle
from collections.abc import Callable, Set

from clusters.ledger.positions import LedgerMark

HOLD_SECONDS = 1.0


class HeldChanges:
    """The held changes of one event loop. `on_release` is called with their clusters."""

    def __init__(self, on_release: Callable[[Set[int]], None]) -> None:
        self.marks: dict[int, LedgerMark] = {}
        """For each cluster with held changes, its mark before them."""
        self._due: set[int] = set()  # the clusters with more than progress
        self._on_release = on_release
        self._timer: TimerHandle | None = None

    def hold(self, before: LedgerMark, is_progress: bool = False) -> None:
        """Note that a cluster has changed since this mark."""
        self.marks.setdefault(before.cluster, before)
        if not is_progress:
            self._due.add(before.cluster)

    def release_if_due(self) -> None:
        """Release the clusters with more than progress, unless others were released less than a second ago."""
        if self._timer is None:
            self._release()

    def release_all(self) -> None:
        """Release all held changes now."""
        self._due.update(self.marks)
        self._release()

    def clear(self) -> None:
        """Forget the held changes."""
        self._cancel_timer()
        self.marks = {}
        self._due = set()

    def _release(self) -> None:
        self._cancel_timer()
        released = self._due
        self._due = set()
        for cluster in released:
            self.marks.pop(cluster, None)
        if released:
            self._timer = asyncio.get_running_loop().call_later(HOLD_SECONDS, self._release)
            self._on_release(released)

    def _cancel_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer = None

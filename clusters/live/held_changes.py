"""Holds back changes from the pages that show little of their cluster.

Every page has the tree and the notifications of all clusters. If each change of any cluster updated all pages, the work
would grow with the number of clusters times the number of pages. These pages therefore get the first change after a
quiet moment immediately, and further ones together, once a second.
"""

import asyncio
from asyncio import TimerHandle
from collections.abc import Callable, Set

from clusters.ledger.positions import Mark

HOLD_SECONDS = 1.0


class HeldChanges:
    """The held changes of one event loop. `on_release` is called with their clusters."""

    def __init__(self, on_release: Callable[[Set[int]], None]) -> None:
        self.marks: dict[int, Mark] = {}
        """For each cluster with held changes, its mark before them."""
        self._on_release = on_release
        self._timer: TimerHandle | None = None

    def hold(self, before: Mark) -> None:
        """Note that a cluster has changed since this mark."""
        self.marks.setdefault(before.cluster, before)

    def release_if_due(self) -> None:
        """Release the held changes, unless others were released less than a second ago."""
        if self._timer is None:
            self.release()

    def release(self) -> None:
        """Release the held changes now."""
        released = self.marks.keys()
        self.clear()
        if released:
            self._timer = asyncio.get_running_loop().call_later(HOLD_SECONDS, self.release)
            self._on_release(released)

    def clear(self) -> None:
        """Forget the held changes."""
        if self._timer is not None:
            self._timer.cancel()
        self.marks, self._timer = {}, None

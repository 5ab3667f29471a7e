"""Keeps lists on open pages current without moving rows.

The URL of a page says which objects its list contains. The rows that the page really shows may differ, because
rows stay in place and new ones are added at the end. The server stores the keys of these rows under a token, a digest
of the keys and of the names that rows take from other objects. Pages that show the same rows therefore share their
frames, and a browser that reconnects sends its token. If the server has forgotten the token, it sends the whole list.
"""

from bisect import bisect_left
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass
from hashlib import blake2s
from threading import Lock
from time import monotonic

from clusters.models import Cluster
from clusters.presenters.lists import listing
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.words.names import Names

WINDOW_SECONDS = 1.0  # between two computations of a window; changes of visible rows do not wait for it
MAX_TOKENS = 4096
MAX_WINDOWS = 1024
MAX_ADDED_ROWS = 100  # rows that are added to an open page; later ones are only counted

APPENDED_KINDS = frozenset({"role", "node", "disk", "network"})
"""Kinds whose new rows are added at the end. New events and operations arrive all day, so they are only counted."""


@dataclass(frozen=True, slots=True)
class PageList:
    """The list on a page: its cluster, and its filter, order and length."""

    cluster: int
    spec: ListSpec


@dataclass(frozen=True, slots=True)
class Window:
    """What a new page would show: the keys in order, how many objects match, and the sequence number of this result."""

    keys: tuple[str, ...]
    matching: int
    at: int


@dataclass(frozen=True, slots=True)
class MergedRows:
    """Keys of the rows that were added and of all that are shown now, and how many rows are misplaced or not shown."""

    added: tuple[str, ...]
    shown: tuple[str, ...]
    misplaced: int
    not_shown: int


def merge_rows(shown: tuple[str, ...], window: Window, page_list: PageList) -> MergedRows:
    """Add new rows at the end. All others stay where they are, so that nothing moves under the mouse pointer."""
    present = frozenset(shown)
    new = [key for key in window.keys if key not in present]
    if page_list.spec.column.is_measured and window.matching > len(window.keys):
        new = []  # they have only become busier
    room = page_list.spec.limit + MAX_ADDED_ROWS - len(shown) if page_list.spec.kind in APPENDED_KINDS else 0
    added = tuple(new[: max(0, room)])
    after = shown + added
    return MergedRows(added, after, _misplaced(after, window.keys), len(new) - len(added))


def _misplaced(shown: tuple[str, ...], keys: tuple[str, ...]) -> int:
    """Return the least number of rows that would have to move or disappear to sort the list."""
    place = {key: number for number, key in enumerate(keys)}
    # Patience sorting: the number of piles is the length of the longest sorted subsequence, in O(n log n).
    tails: list[int] = []
    for number in (place[key] for key in shown if key in place):
        at = bisect_left(tails, number)
        tails[at : at + 1] = [number]
    return len(shown) - len(tails)


def token_of(keys: tuple[str, ...], names: Names) -> str:
    """Return the token of these rows, which show nodes, disks and networks by these names."""
    return blake2s("\0".join([*keys, "", *sorted(map("=".join, names.items()))]).encode(), digest_size=9).hexdigest()


class RowTokens:
    """The shown rows by token. The least recently stored ones are forgotten."""

    def __init__(self, size: int = MAX_TOKENS) -> None:
        self._size = size
        self._rows: OrderedDict[str, tuple[str, ...]] = OrderedDict()
        self._lock = Lock()  # pages and frames are rendered in different threads

    def store(self, keys: tuple[str, ...], names: Names) -> str:
        """Store these rows and return their token."""
        token = token_of(keys, names)
        with self._lock:
            self._rows[token] = keys
            self._rows.move_to_end(token)
            if len(self._rows) > self._size:
                self._rows.popitem(last=False)
        return token

    def find(self, token: str) -> tuple[str, ...] | None:
        """Return the rows of a token, or None if they are forgotten."""
        return self._rows.get(token)


class WindowCache:
    """The windows of all lists on open pages. Each is computed at most once a second, if its cluster has changed."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        self._clock = clock
        self._windows: OrderedDict[tuple[PageList, str], tuple[float, Window]] = OrderedDict()

    def get(self, cluster: Cluster, page_list: PageList, seq: int) -> Window:
        """Return the window at `seq`, or one that is less than a second old. Its `at` says which."""
        now = self._clock()
        key = page_list, cluster.ledger.epoch  # after a backup was restored, the numbers are lower
        computed, window = self._windows.get(key, (now - WINDOW_SECONDS, None))
        if window is not None and (window.at >= seq or now - computed < WINDOW_SECONDS):
            return window
        found = listing.find(cluster, page_list.spec)
        fresh = Window(found.keys, found.matching, seq)
        self._windows[key] = (now, fresh)
        self._windows.move_to_end(key)
        if len(self._windows) > MAX_WINDOWS:
            self._windows.popitem(last=False)
        return fresh


ROW_TOKENS = RowTokens()
LIST_WINDOWS = WindowCache()

"""Defines the position of a page: the epoch and sequence number of each cluster that it shows.

The position is read *before* the content, so that the page may receive a change twice, but never misses one. A browser
that reconnects sends its position and receives what it missed.
"""

from collections.abc import Iterable
from typing import NamedTuple

from clusters.models import Ledger


class LedgerMark(NamedTuple):
    """The position of one cluster. A tuple, because each frame compares and hashes the marks of all clusters."""

    cluster: int
    epoch: str
    seq: int

    def __str__(self) -> str:
        return f"{self.cluster}:{self.epoch}:{self.seq}"


Position = tuple[LedgerMark, ...]
"""The marks of the clusters, in the order of the page."""


def parse(text: str) -> Position:
    """Parse the result of `write`. Raises ValueError."""
    marks = []
    for part in text.split():
        cluster, epoch, seq = part.split(":")
        marks.append(LedgerMark(int(cluster), epoch, int(seq)))
    return tuple(marks)


def write(position: Position) -> str:
    """Return the position as text, such as "7:a9f3:1042"."""
    return " ".join(map(str, position))


def now(clusters: Iterable[int]) -> Position:
    """Return the present position of these clusters. Call this before reading the content of a page."""
    wanted = tuple(clusters)
    marks = read(wanted)
    # An empty epoch, which no real history has, marks a cluster without a ledger.
    return tuple(marks.get(cluster) or LedgerMark(cluster, "", 0) for cluster in wanted)


def read(clusters: Iterable[int]) -> dict[int, LedgerMark]:
    """Return the marks of these clusters, with one query."""
    heads = Ledger.objects.filter(cluster__in=tuple(clusters)).values_list("cluster", "epoch", "seq")
    return {cluster: LedgerMark(cluster, epoch, seq) for cluster, epoch, seq in heads}

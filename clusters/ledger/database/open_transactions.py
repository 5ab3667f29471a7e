"""Remembers for which clusters the present transaction has taken a sequence number, which others cannot see yet."""

from weakref import WeakKeyDictionary

from django.db import connection
from django.db.transaction import Atomic

_clusters = WeakKeyDictionary[Atomic, set[int]]()
"""A decorator uses one block for all its calls. Its clusters stay here, which only makes its reads a little slower."""


def note_taken_number(cluster_id: int) -> None:
    """Remember the cluster until the present transaction ends."""
    if (block := _outermost_block()) is not None:
        _clusters.setdefault(block, set()).add(cluster_id)


def has_taken_number(cluster_id: int) -> bool:
    """Return whether this thread is in a transaction that has taken a number of the cluster."""
    block = _outermost_block()
    return block is not None and cluster_id in _clusters.get(block, ())


def _outermost_block() -> Atomic | None:
    """Like Django's own `durable`, this ignores the blocks with which Django encloses a test."""
    return next((block for block in connection.atomic_blocks if not getattr(block, "_from_testcase", False)), None)

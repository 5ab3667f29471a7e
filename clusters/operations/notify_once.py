"""Wakes the controller and the pages of a cluster after a commit: once, however many operations it has stored."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial

from django.db import transaction

from clusters.ledger import notify

_numbers = ContextVar[dict[int, int] | None]("last number by cluster", default=None)


def after_commit(cluster_id: int, number: int) -> None:
    """Announce this sequence number when the present transaction has succeeded."""
    if (numbers := _numbers.get()) is None:
        transaction.on_commit(partial(notify.operation_requested, cluster_id, number))
    else:
        numbers[cluster_id] = number


@contextmanager
def together() -> Iterator[None]:
    """Announce only the last number of each cluster, at the end of the block."""
    numbers: dict[int, int] = {}
    before = _numbers.set(numbers)
    try:
        yield
    finally:
        _numbers.reset(before)
    for cluster_id, number in numbers.items():
        after_commit(cluster_id, number)

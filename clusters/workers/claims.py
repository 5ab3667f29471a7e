"""Lets only one process do the work of a row, without locks: a change succeeds only if the row is as it was read."""

import asyncio
from collections.abc import Callable, Coroutine

from django.db.models import Model, QuerySet

from clusters.ledger.database.threads import in_database_thread


class Claims[Row: Model]:
    """The claims on some rows. `marks` are the columns that tell one claim from the next, such as its time.

    A claim is lost when another process changes a mark, or when the row is no longer one of `rows`.
    """

    def __init__(self, rows: QuerySet[Row], *, marks: tuple[str, ...]) -> None:
        self._rows = rows
        self._marks = marks

    def take(self, row: Row, **values: object) -> bool:
        """Claim the row by giving a mark a new value. Of all processes that have read the row, only one gets True."""
        if values.keys().isdisjoint(self._marks):
            raise ValueError(f"a claim must change one of {self._marks}")
        return self.store(row, **values)

    def store(self, row: Row, **values: object) -> bool:
        """Write the values to the database and to `row`. If the claim is lost, write nothing and return False."""
        if not self.own(row).update(**values):
            return False
        for column, value in values.items():
            setattr(row, column, value)
        return True

    def own(self, row: Row) -> QuerySet[Row]:
        """Return a query that finds the row until the claim is lost."""
        return self._rows.filter(pk=row.pk, **{mark: getattr(row, mark) for mark in self._marks})


async def while_claimed[Result](
    work: Coroutine[None, None, Result], *, renew: Callable[[], bool], seconds: float
) -> asyncio.Task[Result] | None:
    """Do long work, and renew its claim at this interval. Return the ended task, or None if the claim was lost.

    `renew` is called in a database thread. When it returns False, the work is cancelled.
    """
    task = asyncio.create_task(work)
    try:
        while not (await asyncio.wait([task], timeout=seconds))[0]:
            if not await in_database_thread(renew):
                return None
        return task
    finally:
        task.cancel()
        await asyncio.wait([task])

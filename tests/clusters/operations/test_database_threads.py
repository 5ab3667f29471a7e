"""Controllers use the database in a few threads, which connect again after an error."""

import asyncio
import threading

import pytest
from django.db import DatabaseError, connection

from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster

pytestmark = pytest.mark.django_db(transaction=True)


async def test_the_result_and_the_error_of_the_function_are_returned(cluster: Cluster) -> None:
    assert await in_database_thread(Cluster.objects.count) == 1
    with pytest.raises(Cluster.DoesNotExist):
        await in_database_thread(lambda: Cluster.objects.get(pk=0))


async def test_a_thread_connects_again_after_an_error() -> None:
    def fail() -> None:
        # Errors that the function catches itself count too.
        with pytest.raises(DatabaseError), connection.cursor() as cursor:
            cursor.execute("SELECT * FROM missing_table")
        failed.append(connection.connection)
        closed.append(connection)

    failed: list[object] = []
    closed: list[object] = []
    await in_database_thread(fail)
    assert failed[0] is not None
    assert closed[0].connection is None  # type: ignore[attr-defined]
    assert await in_database_thread(Cluster.objects.count) == 0


async def test_a_cancelled_caller_waits_until_the_function_ends() -> None:
    started, may_end = asyncio.Event(), threading.Event()
    loop, ended = asyncio.get_running_loop(), []

    def work() -> None:
        loop.call_soon_threadsafe(started.set)
        may_end.wait(20)
        ended.append(True)

    caller = asyncio.create_task(in_database_thread(work))
    await started.wait()
    caller.cancel()
    loop.call_soon(may_end.set)
    with pytest.raises(asyncio.CancelledError):
        await caller
    assert ended

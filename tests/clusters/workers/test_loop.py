"""The loop of all workers survives errors, and ends when it is cancelled."""

import asyncio
import logging
from contextlib import suppress

import pytest

from clusters.workers.loop import NO_PAUSE, Pause, repeat

HOUR = 3600
PATIENCE_SECONDS = 60

log = logging.getLogger("a.worker")


def start(step, seconds=0, **options):
    return asyncio.create_task(repeat(step, seconds=seconds, log=log, failure="100% failed", **options))


async def stop(running):
    running.cancel()
    await asyncio.wait([running], timeout=PATIENCE_SECONDS)
    assert running.cancelled()


async def reached(event):
    async with asyncio.timeout(PATIENCE_SECONDS):
        await event.wait()
    event.clear()


async def fail():
    raise ConnectionError


async def fail_in_a_group():
    async with asyncio.TaskGroup() as group:
        group.create_task(fail())


@pytest.mark.parametrize("failing", [fail, fail_in_a_group])
async def test_an_error_is_logged_by_the_worker_and_does_not_end_the_loop(failing, caplog):
    recovered = asyncio.Event()

    async def step():
        if len(caplog.records) < 2:
            await failing()
        recovered.set()

    running = start(step)
    await reached(recovered)
    await stop(running)
    logged = [(record.name, record.getMessage(), bool(record.exc_info)) for record in caplog.records]
    assert logged == [("a.worker", "100% failed", True)] * 2


async def test_each_pause_is_the_usual_one_unless_the_step_returns_another(monkeypatch):
    results = [None, Pause(7), True, NO_PAUSE, ConnectionError()]
    pauses = []

    async def sleep(seconds):
        pauses.append(seconds)
        if not results:
            raise asyncio.CancelledError

    async def step():
        if isinstance(result := results.pop(0), Exception):
            raise result
        return result

    monkeypatch.setattr(asyncio, "sleep", sleep)
    with pytest.raises(asyncio.CancelledError):
        await repeat(step, seconds=2, first_pause=60, log=log, failure="failed")
    assert pauses == [60, 2, 7, 2, 0, 2]


async def test_an_event_ends_the_pause_and_so_does_cancellation():
    called = asyncio.Event()
    wake = asyncio.Event()

    async def step():
        called.set()

    running = start(step, HOUR, wake=wake)
    await reached(called)
    wake.set()
    await reached(called)
    assert not wake.is_set()
    await stop(running)


@pytest.mark.parametrize("reaction", ["passes it on", "loses it", "raises another error"])
async def test_cancellation_ends_the_loop_after_the_step_has_cleaned_up(reaction):
    called = asyncio.Event()
    cleaned = []

    async def step():
        called.set()
        with suppress(asyncio.CancelledError):
            await asyncio.Event().wait()
        await asyncio.sleep(0)
        cleaned.append(True)
        if reaction != "loses it":
            raise asyncio.CancelledError if reaction == "passes it on" else ConnectionError

    running = start(step)
    await reached(called)
    await stop(running)
    assert cleaned == [True]

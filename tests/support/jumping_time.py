"""An event loop whose time jumps while everything waits, so that no result depends on the speed of the computer."""

import asyncio
from contextlib import contextmanager
from unittest.mock import patch

READING_SECONDS = 1e-6  # passes whenever the time is read, so that two moments always have an order


@contextmanager
def jumping_time(loop):
    """Let the time of the loop pass only while it has nothing to do, and then without waiting.

    The time stands still while a job runs in an executor, such as a query. Not for processes or connections.
    """
    if isinstance(getattr(loop.time, "__self__", None), JumpingTime):
        yield
        return
    time = JumpingTime(loop)
    with (
        patch.multiple(loop, time=time.read, run_in_executor=time.run_in_executor),
        patch.object(loop._selector, "select", time.select),
        patch.object(asyncio, "to_thread", _call),
    ):
        yield


async def tick(seconds):
    """Let time pass between two looks at a condition that nothing announces."""
    await asyncio.sleep(seconds)


class JumpingTime:
    def __init__(self, loop):
        self._now, self._jobs = loop.time(), set()
        self._select, self._run_in_executor = loop._selector.select, loop.run_in_executor

    def read(self):
        self._now += READING_SECONDS
        return self._now

    def run_in_executor(self, *arguments):
        job = self._run_in_executor(*arguments)
        self._jobs.add(job)
        job.add_done_callback(self._jobs.remove)
        return job

    def select(self, seconds=None):
        if not seconds:
            return self._select(seconds)
        events = self._select(None if self._jobs else 0)
        if not events:
            self._now += seconds
        return events


async def _call(function, *arguments, **named):
    await asyncio.sleep(0)
    return function(*arguments, **named)

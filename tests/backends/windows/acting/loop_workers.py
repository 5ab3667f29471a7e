"""Runs the blocking jobs of sessions in the event loop instead of in threads, so that their order never differs.

Each worker is a greenlet: a function that can stop in the middle, and continue later.
"""

import asyncio
from collections import deque
from contextlib import contextmanager
from functools import partial

from greenlet import GreenletExit, getcurrent, greenlet

POLL_SECONDS = 0.005


@contextmanager
def workers_in(loop):
    """Yield a replacement for the class `Worker`. Jobs that still wait at the end are dropped."""
    workers = []
    try:
        yield partial(LoopWorker, loop, workers)
    finally:
        for worker in workers:
            worker.drop()


def hold(seconds):
    """Let the present job wait, while the event loop continues."""
    job = getcurrent()
    timer = asyncio.get_running_loop().call_later(seconds, job.switch)
    try:
        job.parent.switch()
    except GreenletExit:
        timer.cancel()
        raise


def hold_until(condition):
    while not condition():
        hold(POLL_SECONDS)


class LoopWorker:
    def __init__(self, loop, workers, name):
        self._loop, self._jobs, self._running, self._is_ending = loop, deque(), None, False
        workers.append(self)

    def add(self, job, *, is_last=False):
        if self._is_ending:
            return
        self._is_ending = is_last
        self._jobs.append(job)
        self._loop.call_soon(self._begin)

    def drop(self):
        self._is_ending = True
        self._jobs.clear()
        while self._running:
            self._running.throw()

    def _begin(self):
        if not self._running:
            self._running = greenlet(self._work)
            self._running.switch()

    def _work(self):
        while self._jobs:
            self._jobs.popleft()()

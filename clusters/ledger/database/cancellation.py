"""Notices cancellations that a library has lost.

On Python 3.11, a task that is cancelled while redis-py connects or subscribes sometimes continues as if nothing had
happened. The console would then not stop.
"""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def kept_cancellation() -> Iterator[None]:
    """Raise CancelledError if the task was cancelled in this block, also if the block ended with another error."""
    task = asyncio.current_task()
    assert task is not None
    before = task.cancelling()
    try:
        yield
    finally:
        if task.cancelling() > before:
            raise asyncio.CancelledError

"""Notices cancellations that a library has lost.

A library can swallow a cancellation, or replace it with an error of its own. The task then continues, and the console
does not stop.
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

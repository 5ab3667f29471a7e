"""The requests that wait for a change. A process that stops lets them answer early, and their clients ask again."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager

_waits: set[tuple[asyncio.Event, asyncio.Event]] = set()


@contextmanager
def open_wait(woken: asyncio.Event, ended: asyncio.Event) -> Iterator[None]:
    """Inside the block, both events are set when the request has to answer."""
    _waits.add((woken, ended))
    try:
        yield
    finally:
        _waits.remove((woken, ended))


def end_all() -> None:
    """Let all waiting requests answer with what they know."""
    for woken, ended in _waits:
        ended.set()
        woken.set()

"""The loop of all workers."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Protocol

from clusters.ledger.database.cancellation import kept_cancellation


class Worker(Protocol):
    """Something that a console does by itself. An app names its workers in `Extension.workers`."""

    async def run(self) -> None:
        """Work until cancelled."""


@dataclass(frozen=True, slots=True)
class Pause:
    """What a step returns to be followed by another pause than the usual one."""

    seconds: float


NO_PAUSE = Pause(0)


async def repeat(
    step: Callable[[], Awaitable[object]],
    *,
    seconds: float,
    log: logging.Logger,
    failure: str,
    first_pause: float = 0,
    wake: asyncio.Event | None = None,
) -> None:
    """Call the step until cancelled, with a pause of `seconds` after each call. Setting `wake` ends a pause.

    An error is logged with the text `failure`, and the step is repeated: the database may be unavailable for a while.
    """
    if first_pause:
        await _wait(first_pause, wake)
    while True:
        result = None
        with kept_cancellation():
            try:
                # In its own task, so that what a step cancels is not taken for the end of the worker.
                result = await asyncio.ensure_future(step())
            except Exception:
                log.exception(failure)
        await _wait(result.seconds if isinstance(result, Pause) else seconds, wake)


async def _wait(seconds: float, wake: asyncio.Event | None) -> None:
    if wake is None:
        await asyncio.sleep(seconds)
        return
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await wake.wait()
    wake.clear()

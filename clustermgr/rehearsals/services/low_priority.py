"""Calls a function in a process of its own with low priority, so that it never delays the control of clusters.

Both processes exchange pickled values through pipes, each after its length. The process ends when its caller is
cancelled or killed.
"""

import asyncio
import os
import pickle
import sys
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress
from typing import Any, BinaryIO, cast

import django

NICENESS = 10  # a tenth of what other processes get; with 19, a job on a busy computer would never end
LENGTH_BYTES = 8
PROGRESS = "progress"
RESULT = "result"
FAILURE = "failure"

_to_caller: list[BinaryIO] = []


class ProcessFailed(Exception):
    """The function has raised an exception, or its process has ended without a result."""


async def call_with_low_priority[T](
    function: Callable[..., T], *args: object, timeout_s: float, on_progress: Callable[[Any], None] | None = None
) -> T:
    """Return `function(*args)`. Raises ProcessFailed or TimeoutError.

    The function must be at the top level of its module, and must not use the database. `on_progress` receives what it
    passes to `report_progress`.
    """
    request = await asyncio.to_thread(_frame, (function, args))
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-c", f"import os; os.nice({NICENESS}); from {__name__} import serve; serve()",
        stdin=asyncio.subprocess.PIPE, stdout=asyncio.subprocess.PIPE,
        env={**os.environ, "PYTHONPATH": os.pathsep.join(filter(None, sys.path))},
    )  # fmt: skip
    assert process.stdin
    assert process.stdout
    try:
        async with asyncio.timeout(timeout_s):
            process.stdin.write(request)
            return cast(T, await _result(process.stdout, on_progress))
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        process.stdin.close()
        await process.stdout.read()  # `wait` does not return while the pipe has unread data
        await process.wait()


def report_progress(progress: object) -> None:
    """Send a value to the caller. Outside such a process, do nothing."""
    _send(PROGRESS, progress)


def serve() -> None:
    """Be the process: read the request, call the function, and send its result."""
    _to_caller.append(os.fdopen(os.dup(sys.stdout.fileno()), "wb"))
    os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # printed text must not mix with the values
    request = sys.stdin.buffer.read(int.from_bytes(sys.stdin.buffer.read(LENGTH_BYTES)))
    threading.Thread(target=_end_with_caller, daemon=True).start()
    try:
        django.setup()
        function, args = pickle.loads(request)  # noqa: S301 (from the console itself)
        _send(RESULT, function(*args))
    except Exception:
        _send(FAILURE, traceback.format_exc())


async def _result(pipe: asyncio.StreamReader, on_progress: Callable[[Any], None] | None) -> object:
    while True:
        try:
            data = await pipe.readexactly(int.from_bytes(await pipe.readexactly(LENGTH_BYTES)))
        except asyncio.IncompleteReadError as error:
            raise ProcessFailed("the process has ended without a result") from error
        kind, value = pickle.loads(data)  # noqa: S301 (from the console's own process)
        if kind == RESULT:
            return value
        if kind == FAILURE:
            raise ProcessFailed(value)
        if on_progress:
            on_progress(value)


def _end_with_caller() -> None:
    os.read(sys.stdin.fileno(), 1)  # returns when the caller's end of the pipe is closed
    os._exit(1)


def _send(kind: str, value: object) -> None:
    for pipe in _to_caller:
        pipe.write(_frame((kind, value)))
        pipe.flush()


def _frame(value: object) -> bytes:
    data = pickle.dumps(value)
    return len(data).to_bytes(LENGTH_BYTES) + data

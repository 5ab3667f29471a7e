"""Waits for a condition instead of a fixed time."""

import time
from collections.abc import Callable

PATIENCE_SECONDS = 180  # only a fault takes so long, or a very busy computer
PAUSE_SECONDS = 0.25
TELL_SECONDS = 45


def wait_until(is_done: Callable[[], object], what: str, seconds: float = PATIENCE_SECONDS) -> None:
    """Return when the function returns something true. Raises AssertionError."""
    wait_for_none(lambda: None if is_done() else "not yet", what, seconds)


def wait_for_none(left: Callable[[], object], what: str, seconds: float = PATIENCE_SECONDS) -> None:
    """Return when the function returns nothing. Raises AssertionError with its last result."""
    began = told = time.monotonic()
    while rest := left():
        assert time.monotonic() < began + seconds, f"waited {seconds:.0f} s until {what}: {str(rest)[:2000]}"
        if time.monotonic() > told + TELL_SECONDS:
            told = time.monotonic()
            print(f"waiting for {told - began:.0f} s until {what}: {str(rest)[:400]}", flush=True)
        time.sleep(PAUSE_SECONDS)

"""The only place where the Windows backend reads the time.

Call these functions through the module, as `clock.now()`. Tests replace them with the time of their event loop.
"""

import time
from datetime import UTC, datetime


def monotonic() -> float:
    """Return seconds for measuring durations, on the clock of the event loop. Threads may call this, too."""
    return time.monotonic()


def now() -> datetime:
    return datetime.now(UTC)


def processor_time() -> float:
    """Return for how many seconds this process has used a processor."""
    return time.process_time()

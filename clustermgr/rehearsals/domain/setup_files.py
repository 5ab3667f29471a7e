"""The result of checking a file that describes a cluster."""

from dataclasses import dataclass
from datetime import datetime

MAX_BYTES = 32 * 1024**2  # as for scenarios


@dataclass(frozen=True, slots=True)
class CheckedSetup:
    """The set-up of a file. Only a file that was taken from a cluster has a name, a moment and a time zone."""

    setup: str
    name: str = ""
    taken_at: datetime | None = None
    time_zone: str = ""

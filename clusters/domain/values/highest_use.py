"""The most that machines have used of processors and memory in a week."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple


class HighestUse(NamedTuple):
    """`cpu` and `lasting_mb` are the highest means of a quarter of an hour, and `peak_mb` is the highest reading.

    They say something only about the quarters that have readings, which `cpu_quarters` and `memory_quarters` count.
    In `coarse_quarters` of the former, the processor use may have been much higher than its readings.
    """

    cpu: int = 0
    peak_mb: int = 0
    lasting_mb: int = 0
    cpu_quarters: int = 0
    memory_quarters: int = 0
    coarse_quarters: int = 0


@dataclass(frozen=True, slots=True)
class MeasuredWeek:
    """The use by role, from the first readings of the week to the last, in wall time. None: there are no readings."""

    began_at: datetime | None = None
    ended_at: datetime | None = None
    roles: Mapping[str, HighestUse] = field(default_factory=dict)

"""What a cluster says about a disk file that none of its machines needs."""

from dataclasses import dataclass
from datetime import datetime

UNUSED_FILES = "unused-files"
"""The kind of the question."""


@dataclass(frozen=True, slots=True)
class UnusedFile:
    """`used_mb` is its space on the volume. `is_shared`: computers outside the cluster may reach it. None: unknown."""

    path: str
    used_mb: int | None = None
    written_at: datetime | None = None
    is_shared: bool = False

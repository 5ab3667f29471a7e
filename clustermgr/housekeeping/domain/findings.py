"""A finding of housekeeping, with its evidence."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from hashlib import blake2s

from clusters.domain.messages import NOTHING, Message


class FindingKind(StrEnum):
    """The values are stored, and are those of the API."""

    OLD_CHECKPOINT = "old-checkpoint"
    UNUSED_FILE = "unused-file"
    OVERSIZED = "oversized"
    UNDERSIZED = "undersized"
    IDLE = "idle"
    UNMERGED_DISK = "unmerged-disk"

    @property
    def is_about_disks(self) -> bool:
        return self in (FindingKind.OLD_CHECKPOINT, FindingKind.UNUSED_FILE, FindingKind.UNMERGED_DISK)


ACTIONS = {
    FindingKind.OLD_CHECKPOINT: "delete-checkpoint",
    FindingKind.OVERSIZED: "set-machine",
    FindingKind.UNDERSIZED: "set-machine",
    FindingKind.IDLE: "shut-down",
}
"""What ends a finding. The console never deletes an unused file."""


@dataclass(frozen=True, slots=True)
class Waste:
    """One finding. `identity` tells its object from a later one with the same name.

    The evidence covers the time from `since` to `until`. `frees_mb` is the most that it would free. None: unknown.
    """

    kind: FindingKind
    identity: str
    name: str
    evidence: Message
    since: datetime | None
    until: datetime | None
    frees_mb: int | None
    role: str = ""
    checkpoint: str = ""
    path: str = ""
    suggested_mb: int | None = None
    caution: Message = NOTHING

    @property
    def id(self) -> str:
        """Unique in its cluster. The ids of kept findings are stored."""
        return blake2s(f"{self.kind} {self.identity}".encode(errors="replace"), digest_size=10).hexdigest()

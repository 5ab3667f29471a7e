"""What a run remembers about the storage maintenance mode of a node, so that it can always end the mode."""

from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message


class ModePhase(StrEnum):
    """Whether a node's drives are in storage maintenance mode."""

    UNUSED = "unused"
    ON = "on"  # stored before the request, which can fail after half of the drives
    DUE = "due"  # to be ended as soon as that is possible
    ENDING = "ending"  # the end is requested
    OFF = "off"
    LEFT = "left"  # a user has ended the run, and takes care of the drives


@dataclass(frozen=True, slots=True)
class StorageMode:
    """The storage maintenance mode of one node's drives.

    `is_by_drain`: only resuming the node returns its drives, because the drain has started the mode or holds up
    their repair. `attempt` numbers the requests to end the mode. `problem` says why the run cannot end it now.
    """

    phase: ModePhase = ModePhase.UNUSED
    is_by_drain: bool = False
    attempt: int = 0
    retry_at: datetime | None = None
    problem: Message = NOTHING

    @property
    def is_on(self) -> bool:
        return self.phase is ModePhase.ON

    @property
    def is_ending(self) -> bool:
        return self.phase in (ModePhase.DUE, ModePhase.ENDING)

    @property
    def is_open(self) -> bool:
        """Whether drives may be in the mode, and the run has yet to end it."""
        return self.is_on or self.is_ending

    def at(self, phase: ModePhase) -> StorageMode:
        return replace(self, phase=phase, retry_at=None, problem=NOTHING)


UNUSED = StorageMode()

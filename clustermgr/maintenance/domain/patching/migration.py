"""A machine that a patching run live migrates itself, because a drain would quick migrate it."""

from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clusters.domain.messages import NOTHING, Message


class RunMigrationPhase(StrEnum):
    """Where a machine is that the run live migrates itself."""

    LEAVING = "leaving"
    AWAY = "away"
    RETURNING = "returning"
    ENDED = "ended"


@dataclass(frozen=True, slots=True)
class RunMigration:
    """A machine that the run live migrates itself, before the drain.

    `since` is when the phase began, in cluster time. `problem` says why its request is refused, or has failed.
    """

    machine: NamedMachine
    target: str
    since: datetime
    returns: bool = True  # False: it belongs to another node of the run
    phase: RunMigrationPhase = RunMigrationPhase.LEAVING
    attempt: int = 0
    problem: Message = NOTHING

    @property
    def is_under_way(self) -> bool:
        return self.phase in (RunMigrationPhase.LEAVING, RunMigrationPhase.RETURNING)

    def at(self, phase: RunMigrationPhase, now: datetime, problem: Message = NOTHING) -> RunMigration:
        return replace(self, phase=phase, since=now, attempt=self.attempt + 1, problem=problem)

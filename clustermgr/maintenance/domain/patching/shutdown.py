"""A machine that cannot leave its node, and that a patching run shuts down and starts again."""

from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message, say


@dataclass(frozen=True, slots=True)
class NamedMachine:
    """One that the user has allowed the run to shut down. A later machine of the same name has another `identity`."""

    role: str
    name: str
    identity: str = ""


class ShutdownPhase(StrEnum):
    # How far a shutdown and the later start have come. A docstring would become a part of the API schema.
    STOPPING = "stopping"
    OFF = "off"
    MOVING_BACK = "moving-back"  # the drain has given it another owner
    STARTING = "starting"
    RUNNING = "running"
    NOT_STOPPED = "not-stopped"  # its guest may still shut down
    NOT_STARTED = "not-started"
    DROPPED = "dropped"  # the run has not stopped it after all, or another machine has taken its name


UNDER_WAY = frozenset({ShutdownPhase.STOPPING, ShutdownPhase.MOVING_BACK, ShutdownPhase.STARTING})
UNSEEN = say("patching-machine-unseen")
"""The problem of a machine that the cluster does not report at present."""


@dataclass(frozen=True, slots=True)
class Shutdown:
    """A machine that the run shuts down, because it cannot leave its node.

    `since` is when the phase began, in cluster time. `problem` says why the next step is not possible.
    """

    machine: NamedMachine
    since: datetime
    phase: ShutdownPhase = ShutdownPhase.STOPPING
    attempt: int = 0
    problem: Message = NOTHING

    @property
    def is_open(self) -> bool:
        """Return whether the run still has work with it."""
        is_watched = self.phase is ShutdownPhase.NOT_STOPPED
        return self.phase in UNDER_WAY or is_watched or (self.phase is ShutdownPhase.OFF and not self.problem)

    @property
    def may_be_off(self) -> bool:
        return self.phase not in (ShutdownPhase.RUNNING, ShutdownPhase.DROPPED)

    @property
    def is_stopped(self) -> bool:
        """Return whether the run has stopped it or is doing so, and it does not run again yet."""
        return self.may_be_off and self.phase is not ShutdownPhase.NOT_STOPPED

    def given_up(self) -> Shutdown:
        """Return the shutdown for which the run no longer waits, if its machine cannot be seen."""
        return replace(self, phase=ShutdownPhase.OFF) if self.problem == UNSEEN else self

    def at(self, phase: ShutdownPhase, now: datetime, problem: Message = NOTHING) -> Shutdown:
        return replace(self, phase=phase, since=now, attempt=self.attempt + 1, problem=problem)

"""The confirmed impacts of the commands that are not sent yet. After a restart, the controller submits them again."""

import time
from collections.abc import Container
from typing import NamedTuple

from clustermgr.backends.pacemaker.forecasting.side_effects import SideEffects
from clusters.contract.backend import Refused
from clusters.domain.commands import Command
from clusters.domain.requests.last_comparison import may_interrupt, unconfirmed_refusal
from clusters.domain.state import State
from clusters.domain.values.impact import Impact

KEEP_SECONDS = 300.0  # much longer than submitting a command may take


class ConfirmedCommand(NamedTuple):
    """The command as it was requested. Pacemaker may get another one, such as a stop for *Save*."""

    command: Command
    impact: Impact
    added_at: float


class Confirmations:
    """By operation key. `state` is the last one that the controller got, with machines and limits."""

    def __init__(self) -> None:
        self.state = State()
        self._commands: dict[str, ConfirmedCommand] = {}

    def add(self, key: str, command: Command, impact: Impact) -> None:
        self._commands[key] = ConfirmedCommand(command, impact, time.monotonic())

    def forget(self, key: str) -> None:
        self._commands.pop(key, None)

    def forget_old(self, waiting: Container[str]) -> None:
        oldest = time.monotonic() - KEEP_SECONDS
        self._commands = {key: one for key, one in self._commands.items() if key in waiting or one.added_at > oldest}

    def require(self, key: str) -> None:
        """Raise Refused if the command would now do more than was confirmed."""
        confirmed = self._commands.get(key)
        if confirmed and (difference := unconfirmed_refusal(confirmed.impact, confirmed.command, self.state)):
            raise Refused(difference)

    def unconfirmed(self, key: str, effects: SideEffects) -> dict[str, str]:
        """Return the stopped and restarted machines that the confirmed forecast lacks, if there is one, with nodes."""
        confirmed = self._commands.get(key)
        if confirmed is None or not confirmed.impact.has_forecast:
            return {}
        return {
            role: node
            for role, node in {**effects.restarted, **effects.off}.items()
            if not may_interrupt(confirmed.impact, self.state, role, is_lost=role in effects.off)
        }

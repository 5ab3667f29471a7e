"""Which operations can be undone: those whose command knows how, for ten minutes.

Stopping a role does not undo its start. The command that undoes has its own risk: it may take memory from a running
machine, for example.
"""

from datetime import timedelta

from clusters.domain.commands import Command
from clusters.domain.state import State

UNDO_PERIOD = timedelta(minutes=10)
"""How long users can undo an operation, in real time."""


def undo_command(command: Command, before: State) -> Command | None:
    """Return the command that would undo this one; None if there is none, or if nothing changes."""
    opposite = command.undo(before)
    return None if opposite == command else opposite

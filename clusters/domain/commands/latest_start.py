"""Refuses a drain or restart whose maintenance window has run out between its request and its start."""

from datetime import datetime

from clusters.domain.commands import Command, PatchNode, PauseNode, ShutDownNode
from clusters.domain.messages import NOTHING, Message, say

TOO_LATE = say("window-has-run-out")


def late_start_refusal(command: Command, now: datetime) -> Message:
    """Return TOO_LATE or NOTHING. `now` is cluster time."""
    latest = command.not_after if isinstance(command, PatchNode | PauseNode | ShutDownNode) else None
    return TOO_LATE if latest and now > latest else NOTHING

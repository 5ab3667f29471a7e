"""Reads the patch command of a cluster: one program with its arguments, which no shell interprets."""

import shlex
from collections.abc import Sequence
from datetime import datetime

from clusters.domain.messages import NOTHING, Message, say

MAX_LENGTH = 1000
DEADLINE = "{deadline}"
OF_A_SHELL = frozenset({"|", "||", "&", "&&", ";", "<", ">", ">>", "2>", "2>&1"})
"""Words that would be arguments of the program here, although their author expects a shell."""


class InvalidCommand(ValueError):
    """A text is not a patch command. The message says why."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


def arguments(text: object) -> tuple[str, ...]:
    """Return the program and its arguments; none for an empty text. Quotes keep spaces. Raises InvalidCommand."""
    if not isinstance(text, str) or len(text) > MAX_LENGTH or not text.isprintable():
        raise InvalidCommand(say("patch-command-unreadable", most=MAX_LENGTH))
    try:
        words = tuple(shlex.split(text))
    except ValueError:
        raise InvalidCommand(say("patch-command-open-quote")) from None
    if words and (not words[0] or words[0].startswith("-") or "=" in words[0]):
        raise InvalidCommand(say("patch-command-without-program"))
    if of_shell := next((word for word in words if word in OF_A_SHELL or word.endswith(";")), ""):
        raise InvalidCommand(say("patch-command-for-a-shell", word=of_shell))
    return words


def window_refusal(command: str) -> Message:
    """Return that this command could not keep to a maintenance window, or NOTHING."""
    return say("patch-command-needs-deadline", word=DEADLINE) if command and DEADLINE not in command else NOTHING


def with_deadline(words: Sequence[str], latest_restart: datetime | None) -> tuple[str, ...]:
    """Fill in the Unix time, or 0 without a window. It is an argument, because sudo removes variables."""
    seconds = int(latest_restart.timestamp()) if latest_restart else 0
    return tuple(word.replace(DEADLINE, str(seconds)) for word in words)

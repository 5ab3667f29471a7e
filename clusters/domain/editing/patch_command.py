"""Reads the patch command of a cluster: one program with its arguments, which no shell interprets."""

import shlex

from clusters.domain.messages import Message, say

MAX_LENGTH = 1000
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

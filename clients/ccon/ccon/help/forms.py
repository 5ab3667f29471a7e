"""Where the API has two forms for one thing, the help leads to one of them."""

from __future__ import annotations

from collections.abc import Mapping

from ccon.commands import Command, Words

USUAL_FORMS = {
    "configure-machine": "machines settings change",
    "set-machine": "machines settings change",
    "silences": "alert-silences",
    "unclustered-machines": "hosted-machines",
}
"""By the first word of the other form."""


def usual_form(words: Words, commands: Mapping[Words, Command]) -> str:
    """Return the command to use instead; "" if there is none, or if the console is too old to have it."""
    usual = USUAL_FORMS.get(words[0], "")
    return usual if tuple(usual.split()) in commands else ""

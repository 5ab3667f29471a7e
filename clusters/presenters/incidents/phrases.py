"""Sentences with times and links in them. The browser writes the times, because only it knows the reader's clock."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

MAX_NAMES = 4
PLACEHOLDER = re.compile(r"%\((\w+)\)s")


@dataclass(frozen=True, slots=True)
class PhrasePart:
    """A text, which can be a link or bold, or a time of the cluster."""

    text: str = ""
    href: str = ""
    is_bold: bool = False
    at: datetime | None = None
    show: str = "clock"  # of `at`, for the template tag `moment`


Phrase = tuple[PhrasePart, ...]
"""The content of `clusters/incidents/phrase.html`."""


def phrase(template: str, /, **values: str | datetime | PhrasePart) -> Phrase:
    """Return a translated sentence with these values for its placeholders."""
    parts = []
    for place, piece in enumerate(PLACEHOLDER.split(template)):
        value = values[piece] if place % 2 else piece
        if isinstance(value, datetime):
            parts.append(PhrasePart(at=value))
        elif isinstance(value, PhrasePart):
            parts.append(value)
        else:
            parts.append(PhrasePart(value))
    return tuple(parts)


def plain(text: str) -> Phrase:
    return (PhrasePart(text),) if text else ()


def joined(*phrases: Phrase) -> Phrase:
    """Return the sentences one after the other."""
    parts = [part for one in phrases if one for part in (PhrasePart(" "), *one)]
    return tuple(parts[1:])


def named(names: Sequence[str]) -> str:
    """Return the first of these names, with a full stop."""
    text = ", ".join(names[:MAX_NAMES])
    if len(names) > MAX_NAMES:
        text += " " + _("and %(count)s more") % {"count": len(names) - MAX_NAMES}
    return f"{text}."

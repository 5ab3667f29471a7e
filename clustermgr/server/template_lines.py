"""Removes the line breaks that only make the source of a template readable.

A line break between two tags disappears with the spaces around it. Any other line break becomes one space, as in HTML.
Tags of Django count as tags, values such as `{{ name }}` as text. Where a space is wanted between two elements, they
stay on one line.
"""

import re

_LINE_BREAK = re.compile(r"[ \t]*\n\s*")


def join_lines(source: str) -> str:
    """Return the template as it is compiled."""
    first, *lines = _LINE_BREAK.split(source.strip())
    joined = [first]
    for line in lines:
        if not (ends_in_tag(joined[-1]) and starts_with_tag(line)):
            joined.append(" ")
        joined.append(line)
    return "".join(joined)


def ends_in_tag(text: str) -> bool:
    """Whether the text ends with a tag or a comment."""
    return text.endswith((">", "%}", "#}"))


def starts_with_tag(text: str) -> bool:
    """Whether the text begins with a tag or a comment."""
    return text.startswith(("<", "{%", "{#"))

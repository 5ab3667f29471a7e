"""The converter `key` of URLs, for the id of an object."""

import re

from django.urls.converters import PathConverter

DOTS = re.compile(r"(^|/)(~*\.\.?)(?=/|$)")
MARKED_DOTS = re.compile(r"(^|/)~(~*\.\.?)(?=/|$)")


class KeyConverter(PathConverter):
    """Any text but none: one line break in an id must not make every page that links to it fail. Browsers take parts of
    a URL that are only dots for the way to another page, so those are marked."""

    regex = r"[\s\S]+"

    def to_url(self, value: str) -> str:
        """As written in a URL."""
        return DOTS.sub(r"\1~\2", str(value))

    def to_python(self, value: str) -> str:
        """As the cluster calls it."""
        return MARKED_DOTS.sub(r"\1\2", value)

"""Event IDs as people type them in a query, such as "1135, 1177-1180, -1196"."""

import re
from dataclasses import dataclass

MAX_DIGITS = 9  # databases refuse larger numbers
DASHES = re.compile("[‐‑‒–—−]")  # word processors and web pages write them in place of "-"
# "1177 - 1180" is a range, but in "1135 -1180" the second ID is excluded, as in a web search.
PART = re.compile(r"(?P<excluded>-\s*)?(?P<first>\d+)(?:(?:-|\s+-\s+|-\s+)(?P<last>\d+))?(?=[\s,;]|$)")
SEPARATORS = re.compile(r"[\s,;]*")

IdRange = tuple[int, int]


class InvalidIds(ValueError):
    """A part of the text is neither an event ID nor a range. Its argument is that part."""


@dataclass(frozen=True, slots=True)
class EventIds:
    """Ranges of event IDs, both ends included. Without included ranges, all IDs match that are not excluded."""

    included: tuple[IdRange, ...] = ()
    excluded: tuple[IdRange, ...] = ()

    def contains(self, code: int) -> bool:
        """Return whether an event with this ID matches."""
        return (not self.included or _is_in(code, self.included)) and not _is_in(code, self.excluded)


def parse_ids(text: str) -> EventIds:
    """Return the event IDs of a text. Raises InvalidIds."""
    text = DASHES.sub("-", text)
    included: list[IdRange] = []
    excluded: list[IdRange] = []
    position = _skip_separators(text, 0)
    while position < len(text):
        part = PART.match(text, position)
        if part is None or max(len(part["first"]), len(part["last"] or "")) > MAX_DIGITS:
            raise InvalidIds(re.split(r"[\s,;]", text[position:])[0])
        first, last = sorted((int(part["first"]), int(part["last"] or part["first"])))
        (excluded if part["excluded"] else included).append((first, last))
        position = _skip_separators(text, part.end())
    return EventIds(tuple(included), tuple(excluded))


def _skip_separators(text: str, position: int) -> int:
    separators = SEPARATORS.match(text, position)
    return separators.end() if separators else position


def _is_in(code: int, ranges: tuple[IdRange, ...]) -> bool:
    return any(first <= code <= last for first, last in ranges)

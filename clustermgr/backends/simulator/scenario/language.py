"""Parses scenarios into a reason, blocks of lines, and the expected transcript of each block.

A block ends with `----`; its transcript ends with the next empty line (docs/reference/scenarios.md).
"""

import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from clusters.domain.commands.role_settings import MAX_INT
from clusters.domain.text.amounts import amount, is_between

RULE = "----"
DASHES = frozenset("-–—―")  # word processors replace two hyphens by a dash
CURLY = frozenset("“”„‘")
UNITS = {"ms": 1, "s": 1_000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}
DURATION = re.compile(r"(\d{1,15}(?:\.\d{1,15})?)(ms|s|m|h|d)?", re.ASCII)
QUOTED = re.compile(r"""'([^']*)'|"([^"\\]*)\"""")
USUAL_WORD = re.compile(r"""(?:[^ \t\r\n'"\\#]+|'[^']*'|"[^"\\]*")+""")
USUAL_LINE = re.compile(r"""[^'"\\#]*(?:(?:'[^']*'|"[^"\\]*")[^'"\\#]*)*""")
YEAR_MS = 366 * 86_400_000
MAX_DURATION_MS = 100 * YEAR_MS


class ScenarioError(ValueError):
    """The text cannot be parsed; says which line and why."""

    def __init__(self, number: int, why: str) -> None:
        super().__init__(f"line {number}: {why}")


@dataclass(frozen=True, slots=True)
class ScenarioLine:
    """One line: a verb, words, and name=value pairs."""

    number: int
    verb: str
    words: tuple[str, ...]
    values: Mapping[str, str]

    def word(self, place: int) -> str:
        """Return a required word."""
        if place >= len(self.words):
            raise ScenarioError(self.number, f"{self.verb} needs more words")
        return self.words[place]

    def has(self, flag: str) -> bool:
        """Return whether the line contains the word."""
        return flag in self.words

    def pairs(self) -> tuple[tuple[str, str], ...]:
        """Return all name=value pairs."""
        return tuple(self.values.items())

    def value(self, name: str) -> str:
        """Return a required value."""
        if name not in self.values:
            raise ScenarioError(self.number, f"{self.verb} needs {name}=")
        return self.values[name]

    def count(self, name: str, default: int, minimum: int = 0, maximum: int = MAX_INT) -> int:
        """Return a whole number within its range."""
        text = self.values.get(name, str(default))
        if not is_between(text, minimum, maximum):
            raise ScenarioError(self.number, f"{name}={text} is not a number from {minimum} to {maximum}")
        return int(text)

    def choice[Word: StrEnum](self, name: str, default: Word) -> Word:
        """Return one of the values of an enumeration, in any letter case."""
        text = self.values.get(name, default.value)
        among = type(default)
        choice = next((member for member in among if member.value.lower() == text.lower()), None)
        if choice is None:
            raise ScenarioError(self.number, f"{name}={text} is not one of {', '.join(among)}")
        return choice

    def switch(self, name: str, default: bool) -> bool:
        """Return whether a value is yes or on."""
        text = self.values.get(name, "on" if default else "off").lower()
        if text not in ("on", "off", "yes", "no"):
            raise ScenarioError(self.number, f"{name}={text} is neither on nor off")
        return text in ("on", "yes")

    def size(self, name: str, default: str) -> int:
        """Return memory or disk space in megabytes."""
        return size_mb(self.values.get(name, default), self.number)


@dataclass(frozen=True, slots=True)
class Block:
    """Lines and their expected transcript; `source` is their text with comments."""

    source: tuple[str, ...]
    lines: tuple[ScenarioLine, ...]
    transcript: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Scenario:
    """A whole file. The first block creates the cluster."""

    blocks: tuple[Block, ...] = field(default_factory=tuple)


def parse(text: str) -> Scenario:
    """Parse a scenario. Raises ScenarioError."""
    blocks: list[Block] = []
    source: list[str] = []
    lines: list[ScenarioLine] = []
    known: dict[str, list[ScenarioLine]] = {}
    expected: list[str] | None = None
    for number, raw in enumerate([*text.splitlines(), ""], start=1):
        if expected is None and _is_rule(raw):
            expected = []
        elif expected is not None and raw.strip():
            expected.append(raw.rstrip())
        elif expected is not None:
            blocks.append(Block(tuple(source), tuple(lines), tuple(expected)))
            source = []
            lines = []
            expected = None
        elif raw.strip() or source:
            source.append(raw.rstrip())
            # Thousands of lines of a copy are the same.
            same = [ScenarioLine(number, line.verb, line.words, line.values) for line in known.get(raw, ())]
            known[raw] = same or _line(number, raw)
            lines += known[raw]
    if lines:
        blocks.append(Block(tuple(source), tuple(lines)))
    return Scenario(tuple(blocks))


def duration_ms(text: str, number: int = 0) -> int:
    """Return 60s, 1500ms, 5m, 2h or 1d in milliseconds; a number without a unit means seconds."""
    written = DURATION.fullmatch(text.lower())
    if written is None:
        raise ScenarioError(number, f"{text!r} is not a duration; write 90s, 5m or 2h")
    duration = round(float(written[1]) * UNITS[written[2] or "s"])
    if duration > MAX_DURATION_MS:
        raise ScenarioError(number, f"{text!r} is longer than a hundred years")
    return duration


def size_mb(text: str, number: int = 0) -> int:
    """Return 4g or 512m in megabytes; a number without a unit means megabytes."""
    try:
        size = amount(text, "mb")
    except ValueError as error:
        raise ScenarioError(number, f"{text!r} is not a size; write 4g or 512m") from error
    if size > MAX_INT:
        raise ScenarioError(number, f"{text!r} is larger than {MAX_INT // 1024**2} terabytes")
    return size


def _is_rule(raw: str) -> bool:
    text = raw.strip()
    return len(text) > 1 and DASHES.issuperset(text)


def _line(number: int, raw: str) -> list[ScenarioLine]:
    try:
        # Text that was copied from a web page has spaces that `shlex` does not recognise.
        parts = _split(raw.replace("\xa0", " "))
    except ValueError as error:
        raise ScenarioError(number, f"{str(error).lower()}: a quotation mark is missing") from error
    if not parts:
        return []
    if not raw.isascii() and CURLY & set("".join(parts)) and not {'"', "'"} & set(raw):
        raise ScenarioError(number, 'curly quotation marks are not supported; write "web shop"')
    verb, *rest = parts
    if verb.lower() == "expect":
        return [ScenarioLine(number, "expect", tuple(rest), {})]
    return [_with_values(number, verb.lower(), rest)]


def _split(raw: str) -> list[str]:
    """Split as a shell does. `shlex` would need seconds for a large cluster, so it only gets unusual lines."""
    if not USUAL_LINE.fullmatch(raw):
        return shlex.split(raw, comments=True)
    words = USUAL_WORD.findall(raw)
    if '"' in raw:
        return [QUOTED.sub(r"\1\2", word) for word in words]
    return [word.replace("'", "") for word in words] if "'" in raw else words


def _with_values(number: int, verb: str, parts: list[str]) -> ScenarioLine:
    """Return the line with its pairs separated from its words. Raises ScenarioError."""
    words: list[str] = []
    values: dict[str, str] = {}
    for place, part in enumerate(parts):
        name, equals, value = part.partition("=")
        is_torn = bool(equals) and not value and place + 1 < len(parts) and "=" not in parts[place + 1]
        if equals and (not name or is_torn):
            raise ScenarioError(number, "there are no spaces around =; write memory=4g")
        if name in values:
            raise ScenarioError(number, f"{name}= is given twice")
        if equals:
            values[name] = value
        else:
            words.append(part)
    return ScenarioLine(number, verb, tuple(words), values)

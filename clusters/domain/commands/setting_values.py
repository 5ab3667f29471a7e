"""The kinds of values that settings have: how they are read, and their limits.

Commands contain each value as text, such as "16384" for 16 GB. People type it in other ways.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from clusters.domain.commands.values import setting_text
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.amounts import amount
from clusters.domain.text.name_lists import split_names

GB = 1024
ON = ("on", "yes", "true", "1")
OFF = ("off", "no", "false", "0", "")
NO_NUMBER = ("", "none", "-1")
FROM_SPREADSHEET = re.compile(r"\d(?:[.,]\d+)?[Ee]\+?0?\d", re.ASCII)


class WrongValue(ValueError):
    """What somebody has typed is no value of the setting."""

    def __init__(self, refusal: Message) -> None:
        super().__init__(refusal.code)
        self.refusal = refusal


class ValueKind:
    """Any text."""

    __slots__ = ()

    def read(self, text: str) -> Any:
        """Return the value of a command, also if it is beyond the limits. Raises ValueError."""
        return text

    def refusal(self, text: str) -> Message:
        """Return why no command may contain this value, or NOTHING."""
        try:
            return self.limit_refusal(self.read(text))
        except ValueError:
            return say("not-a-value", value=text)

    def typed(self, text: str) -> str:
        """Return what somebody has typed as commands contain it. Raises WrongValue."""
        plain = self.understood(text)
        if refusal := self.refusal(plain):
            raise WrongValue(refusal)
        return plain

    def understood(self, text: str) -> str:
        """Return the same without checking the limits. Raises WrongValue."""
        try:
            return setting_text(self.read(text.strip()))
        except ValueError:
            raise WrongValue(say("not-a-value", value=text.strip())) from None

    def limit_refusal(self, value: Any) -> Message:
        """Return which limit the value exceeds, or NOTHING."""
        return NOTHING


@dataclass(frozen=True, slots=True)
class Text(ValueKind):
    max_characters: int
    has_lines: bool = False

    def understood(self, text: str) -> str:
        return text.replace("\r\n", "\n").strip()

    def limit_refusal(self, value: str) -> Message:
        return _length_refusal(value, self.max_characters)


@dataclass(frozen=True, slots=True)
class Number(ValueKind):
    """A whole number. `unit` is a key of `amounts.UNITS`. If it `may_be_empty`, the cluster has a default."""

    least: int
    most: int
    unit: str = ""
    may_be_empty: bool = False

    def read(self, text: str) -> int | None:
        if self.may_be_empty and text.strip().lower() in NO_NUMBER:
            return None
        if (number := int(text)) < min(self.least, 1):
            raise ValueError(text)
        return number

    def typed(self, text: str) -> str:
        plain = self.understood(text)
        if refusal := self.limit_refusal(int(plain) if plain else None):
            raise WrongValue(refusal)
        return plain

    def understood(self, text: str) -> str:
        text = text.strip()
        if self.may_be_empty and not text:
            return ""
        if FROM_SPREADSHEET.fullmatch(text):
            text = format(Decimal(text.replace(",", ".")), ".2f")
        try:
            return str(amount(text, self.unit))
        except ValueError:
            raise WrongValue(self._range) from None

    @property
    def _range(self) -> Message:
        return say("enter-a-number", least=self.least, most=self.most)

    def limit_refusal(self, value: int | None) -> Message:
        return NOTHING if value is None or self.least <= value <= self.most else self._range


@dataclass(frozen=True, slots=True)
class Megabytes(Number):
    """An amount of memory or storage. A typed number without a unit is in GB. If it `may_be_zero`, 0 means none."""

    unit: str = "mb"
    may_be_zero: bool = False

    def read(self, text: str) -> int | None:
        return 0 if self.may_be_zero and int(text) == 0 else super().read(text)

    def understood(self, text: str) -> str:
        try:
            return str(amount(text if any(map(str.isalpha, text)) else f"{text.strip()} GB", self.unit))
        except ValueError:
            raise WrongValue(say("enter-an-amount")) from None

    def limit_refusal(self, value: int | None) -> Message:
        if value is None or (self.may_be_zero and not value):
            return NOTHING
        if value < self.least:
            return say("amount-too-small", least=self.least)
        return say("amount-too-large", most=self.most // GB) if value > self.most else NOTHING


class Flag(ValueKind):
    def read(self, text: str) -> bool:
        return text.strip().lower() in ON

    def refusal(self, text: str) -> Message:
        return NOTHING if text.strip().lower() in (*ON, *OFF) else say("not-a-value", value=text)

    def understood(self, text: str) -> str:
        if refusal := self.refusal(text):
            raise WrongValue(refusal)
        return super().understood(text)


@dataclass(frozen=True, slots=True)
class Choice(ValueKind):
    """People choose one of `offered`. A command may contain all that `reader` accepts, so that an undo is possible."""

    reader: Callable[[str], Any]
    offered: tuple[str, ...]

    def read(self, text: str) -> Any:
        return self.reader(text.lower())

    def typed(self, text: str) -> str:
        if (plain := super().typed(text)) not in self.offered:
            raise WrongValue(say("not-a-value", value=text.strip()))
        return plain


@dataclass(frozen=True, slots=True)
class Names(ValueKind):
    """Names with commas between them. `max_characters` is for all together, `longest` for each."""

    max_characters: int
    longest: int = 255
    ignores_case: bool = False
    is_ordered: bool = False

    def read(self, text: str) -> tuple[Any, ...]:
        """Of two spellings of a name, the first one stays, in the place of the last."""
        names = {self.compared(name): name for name in reversed(dict.fromkeys(split_names(text)))}
        if too_long := next((name for name in names.values() if len(name) > self.longest), ""):
            raise ValueError(too_long)
        return tuple(reversed(names.values()))

    def understood(self, text: str) -> str:
        return super().understood(text.replace("\n", ","))

    def compared(self, name: str) -> str:
        """Return what is equal for two spellings of one name."""
        return name.casefold() if self.ignores_case else name

    def limit_refusal(self, value: tuple[str, ...]) -> Message:
        return _length_refusal(",".join(value), self.max_characters)


@dataclass(frozen=True, slots=True)
class Nodes(Names):
    """Ids of nodes, so they belong to one cluster."""

    max_characters: int = 64 * 256


def _length_refusal(text: str, most: int) -> Message:
    return say("setting-too-long", length=len(text), most=most) if len(text) > most else NOTHING

"""What somebody wants to do with a setting, and the value that follows from it."""

from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.commands.setting_values import Megabytes, Names, Number, Text, ValueKind, WrongValue
from clusters.domain.messages import say
from clusters.domain.text.name_lists import split_names


class How(StrEnum):
    """The values are stored."""

    SET = "set"
    INCREASE = "increase"
    DECREASE = "decrease"
    ADD = "add"
    REMOVE = "remove"
    REPLACE = "replace"  # its text has two lines: the old names, and the new ones
    CLEAR = "clear"


ABSOLUTE = frozenset({How.SET, How.CLEAR})
"""These do not depend on the present value."""


@dataclass(frozen=True, slots=True)
class Wish:
    """The change of one setting that a user has asked for.

    `text` is as commands contain it. With `expected`, the role is left out if it has a third value by now.

    With `exported`, a third value is a conflict, which the user can decide.
    """

    setting: str
    how: How
    text: str = ""
    expected: str | None = None
    exported: str | None = None


def cleared(kind: ValueKind) -> str:
    """Return the value that stands for none."""
    return "0" if isinstance(kind, Megabytes) else ""


def wanted(kind: ValueKind, wish: Wish, present: str) -> str:
    """Return the new value. Its limits are not checked. Raises WrongValue."""
    if wish.how in ABSOLUTE:
        return wish.text if wish.how is How.SET else cleared(kind)
    if isinstance(kind, Number):
        if not present.isdecimal() or (isinstance(kind, Megabytes) and present == "0"):
            raise WrongValue(say("bulk-has-no-number"))
        step = int(wish.text) if wish.how is How.INCREASE else -int(wish.text)
        # Below the least value, the limit explains the refusal. 0 could mean "none".
        if (number := int(present) + step) < kind.least:
            raise WrongValue(kind.limit_refusal(kind.least - 1))
        return str(number)
    if isinstance(kind, Names):
        change = _replaced_names if wish.how is How.REPLACE else _changed_names
        return ",".join(change(kind, wish, split_names(present)))
    assert isinstance(kind, Text)
    has_line = f"\n{wish.text}\n" in f"\n{present}\n"
    return present if has_line else f"{present}\n{wish.text}".strip()


def _changed_names(kind: Names, wish: Wish, present: tuple[str, ...]) -> list[str]:
    named = {kind.compared(name): name for name in split_names(wish.text)}
    if wish.how is How.REMOVE:
        return [name for name in present if kind.compared(name) not in named]
    known = set(map(kind.compared, present))
    return [*present, *(name for compared, name in named.items() if compared not in known)]


def _replaced_names(kind: Names, wish: Wish, present: tuple[str, ...]) -> list[str]:
    """A list without one of the old names stays as it is."""
    old, new = map(split_names, wish.text.split("\n"))
    replaced = set(map(kind.compared, old))
    names: dict[str, str] = {}
    for name in present:
        in_its_place = new if kind.compared(name) in replaced else (name,)
        for kept in in_its_place:
            names.setdefault(kind.compared(kept), kept)
    return list(names.values())

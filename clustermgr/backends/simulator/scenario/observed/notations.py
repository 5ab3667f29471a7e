"""How the values of fields are written and read. Readers raise ValueError with the reason."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from enum import Enum, StrEnum
from functools import cache, lru_cache
from types import UnionType
from typing import Any, get_args, get_origin

from clustermgr.backends.simulator.scenario.language import size_mb
from clustermgr.backends.simulator.scenario.observed.names import Names
from clustermgr.backends.simulator.scenario.observed.texts import ALL, NONE, UNKNOWN, escaped, unescaped
from clusters.domain.commands.role_settings import MAX_INT
from clusters.domain.messages import NOTHING, Message
from clusters.domain.text.amounts import is_between

SEPARATORS = ",;:"
FLAGS = {"yes": True, "on": True, "true": True, "1": True, "no": False, "off": False, "false": False, "0": False}


@dataclass(frozen=True, slots=True)
class Notation:
    """Converts a value to a word without its quotes, and back."""

    write: Callable[[Any, Names], str]
    read: Callable[[str, Names], Any]


def simple(write: Callable[[Any], str], read: Callable[[str], Any]) -> Notation:
    """Return the notation of values that name no objects. Thousands of lines have the same words."""
    remembered = lru_cache(maxsize=256)(read)
    return Notation(lambda value, names: write(value), lambda word, names: remembered(word))


def number(maximum: int = MAX_INT, words: Mapping[str, int] | None = None) -> Notation:
    """Return the notation of whole numbers from 0, some of which have a word. Others are written as the nearest."""
    numbers = words or {}
    texts = {value: word for word, value in numbers.items()}

    def read(word: str) -> int:
        if word.lower() in numbers:
            return numbers[word.lower()]
        if not is_between(word, 0, maximum):
            raise ValueError(f"write {', '.join([*numbers, f'a number from 0 to {maximum}'])}")
        return int(word)

    return simple(lambda value: texts.get(value) or str(min(max(value, 0), maximum)), read)


def choice(words: Mapping[str, Any]) -> Notation:
    """Return the notation of values that each have a word; the first one is written."""
    texts = {value: word for word, value in reversed(list(words.items()))}

    def read(word: str) -> Any:
        if word.lower() not in words:
            raise ValueError(f"write one of {', '.join(texts[value] for value in dict.fromkeys(words.values()))}")
        return words[word.lower()]

    return simple(texts.__getitem__, read)


def optional(notation: Notation, *words: str) -> Notation:
    """Return the notation that also has words for None; the first one is written."""
    return Notation(
        lambda value, names: words[0] if value is None else notation.write(value, names),
        lambda word, names: None if word.lower() in words else notation.read(word, names),
    )


def listed(notation: Notation) -> Notation:
    """Return the notation of lists, which have commas."""

    def read(word: str, names: Names) -> tuple[Any, ...]:
        parts = () if word.lower() == NONE else word.split(",")
        return tuple([notation.read(part.strip(), names) for part in parts if part.strip()])

    return Notation(lambda values, names: ",".join([notation.write(value, names) for value in values]) or NONE, read)


def reference(kind: str, may_be_new: bool = False) -> Notation:
    """Return the notation of the id of an object."""
    return Notation(
        lambda value, names: names.word(kind, value, ",='"), lambda word, names: names.find(kind, word, may_be_new)
    )


def references(kind: str) -> Notation:
    return listed(reference(kind))


def _size(word: str) -> int:
    try:
        return 0 if word == "0" else size_mb(word)
    except ValueError:
        raise ValueError("write a size such as 4g or 512m") from None


def _size_text(size: int) -> str:
    size = min(max(size, 0), MAX_INT)
    if size % 1024:
        return f"{size}m"
    if size:
        return f"{size // 1024}g"
    return "0"


def _time(word: str) -> datetime:
    try:
        moment = datetime.fromisoformat(word)
        return moment.replace(tzinfo=UTC) if moment.tzinfo is None else moment.astimezone(UTC)
    except ValueError, OverflowError:
        raise ValueError("write a date and time such as 2026-01-05T08:00") from None


def time_text(moment: datetime) -> str:
    """Return a moment in UTC."""
    return moment.astimezone(UTC).replace(tzinfo=None).isoformat()


def _pair(word: str) -> tuple[str, str]:
    name, colon, value = word.partition(":")
    if not colon:
        raise ValueError("write name:value")
    return unescaped(name), unescaped(value)


def _pair_text(pair: tuple[str, str]) -> str:
    return f"{_part(pair[0], SEPARATORS)}:{_part(pair[1], ',;')}"


def _message(word: str) -> Message:
    code, *params = word.split(";")
    return Message(unescaped(code), tuple(map(_pair, params))) if unescaped(code) else NOTHING


def _message_text(message: Message) -> str:
    return ";".join([_part(message.code, SEPARATORS), *map(_pair_text, message.params)])


def _part(text: str, separators: str) -> str:
    """Return a part of a value. Another part may need single quotes, so none contains one."""
    return escaped(text, separators + "'")


TEXT = simple(escaped, unescaped)
TITLE = simple(lambda text: escaped(text, "="), unescaped)
SIZE = simple(_size_text, _size)
VOTE = number(1)
HOUR = optional(number(23), NONE, "-1")
OWNERS = optional(references("node"), ALL)
BY_TYPE: Mapping[Any, Notation] = {
    str: TEXT,
    bool: choice(FLAGS),
    int: number(),
    datetime: simple(time_text, _time),
    Message: simple(_message_text, _message),
    tuple[str, ...]: listed(simple(lambda text: _part(text, ","), unescaped)),
    tuple[str, str]: simple(_pair_text, _pair),
}


@cache
def of_type(hint: Any, is_size: bool = False) -> Notation:
    """Return the notation of a field with that annotation."""
    if isinstance(hint, UnionType):
        inner = get_args(hint)[0]
        has_empty_value = inner is str or get_origin(inner) is tuple
        words: tuple[str, ...]
        if has_empty_value:
            words = (UNKNOWN,)
        elif inner is int and not is_size:
            words = (NONE, UNKNOWN, "-1")
        else:
            words = (UNKNOWN, NONE)
        return optional(of_type(inner, is_size), *words)
    if hint in BY_TYPE:
        return SIZE if is_size else BY_TYPE[hint]
    if get_origin(hint) is tuple:
        return listed(of_type(get_args(hint)[0]))
    return choice({_word_of(member): member for member in hint})


def _word_of(member: Enum) -> str:
    return (member.value.lower() if isinstance(member, StrEnum) else "") or member.name.lower().replace("_", "-")

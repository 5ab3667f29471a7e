"""The values that a user enters for an action."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.commands.role_settings import MAX_INT
from clusters.domain.commands.setting_values import Number, Text, ValueKind
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.text.amounts import amount, is_between

MAX_DIGITS = 20
UNITS_OF = {"seconds": "s", "percent": "%"}
"""Units of the questions whose names do not end in theirs."""


class AnswerKind(StrEnum):
    """The kind of value that a question asks for."""

    NODE = "node"  # one node; placement.rank says which fit
    NODES = "nodes"  # several nodes
    RESOURCES = "resources"  # several other resources of the same role
    CHOICE = "choice"
    NUMBER = "number"
    HOUR = "hour"  # 0 to 23, or empty
    FLAG = "flag"  # "on" or "off"
    TEXT = "text"
    DISK = "disk"
    OBJECT = "object"  # one of the objects that the dialog lists


LISTS = frozenset({AnswerKind.NODES, AnswerKind.RESOURCES})
"""Answers with several values."""


class Unanswered(ValueError):
    """The answer to the question `name` is missing or invalid. For a setting, `why` is the reason of its spec."""

    def __init__(self, name: str, action: str = "", why: Message = NOTHING) -> None:
        super().__init__(f"{action} needs a valid answer for {name}")
        self.name = name
        self.why = why


@dataclass(frozen=True, slots=True)
class Question:
    """A value that the user enters for an action. `name` is also the name of the item's field, if there is one.

    `optional`: without an answer nothing changes. `clears`: an empty answer removes the value. A flag with `choices`
    is asked with a name for each answer, and can stay unanswered. `default` gets the other answers, and returns this
    one for a program that leaves it out. An empty answer then differs from none.
    """

    name: str
    answer: AnswerKind
    choices: tuple[str, ...] = ()
    optional: bool = False
    clears: bool = False
    least: int = 0  # of a number
    most: int = MAX_INT
    ordered: bool = False  # of nodes: the first is tried first
    kind: ValueKind | None = None  # of the setting that it asks for
    with_commas: bool = False  # of a text: it has several values, with commas between them
    value_for: Callable[[State, str], str] | None = None  # returns the answer that programs mean by another name
    applies: Callable[[State, Key], bool] | None = None  # dialogs leave it out for other objects
    default: Callable[[State, Key, Mapping[str, str]], Message | bool] | None = None

    @property
    def is_list(self) -> bool:
        """Whether the answer has several values."""
        return self.answer in LISTS or self.with_commas

    @classmethod
    def of_number(cls, name: str, kind: ValueKind) -> Question:
        """Return the question for a setting, with the limits of its spec."""
        assert isinstance(kind, Number)
        return cls(name, AnswerKind.NUMBER, clears=kind.may_be_empty, least=kind.least, most=kind.most, kind=kind)

    def refusal(self, text: str) -> Message:
        """Return which limit of its spec an answer exceeds, or NOTHING."""
        text = self.read(text)
        if isinstance(self.kind, Number):
            return self.kind.limit_refusal(int(text)) if text.isdecimal() and len(text) < MAX_DIGITS else NOTHING
        return self.kind.limit_refusal(text) if isinstance(self.kind, Text) else NOTHING

    def accepts(self, text: str) -> bool:
        """Return whether the text is a valid answer."""
        if not text:
            return self.clears or self.optional
        text = self.read(text)
        match self.answer:
            case AnswerKind.CHOICE:
                return text in self.choices
            case AnswerKind.NUMBER:
                return is_between(text, self.least, self.most)
            case AnswerKind.HOUR:
                return is_between(text, 0, 23)
            case AnswerKind.FLAG:
                return text in ("on", "off")
            case _:
                # The cluster checks whether the node or disk exists.
                return True

    def read(self, text: str) -> str:
        """Return the answer as commands need it: a number as digits, in the unit at the end of the question's name."""
        if self.answer not in (AnswerKind.NUMBER, AnswerKind.HOUR) or not text:
            return text
        try:
            return str(amount(text, UNITS_OF.get(self.name, self.name.rpartition("_")[2])))
        except ValueError:
            return text

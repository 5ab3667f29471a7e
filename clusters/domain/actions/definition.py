"""The class Action: a row with everything that pages, menus and the administration need to know about one action.

The modules beside this one contain the rows, `registry` finds them. Presenters have the texts, by the action's name.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum, StrEnum
from functools import cached_property

from clusters.domain.commands import Command, InjectFault, StartUpdating
from clusters.domain.commands.role_settings import MAX_INT
from clusters.domain.commands.setting_values import Number, Text, ValueKind
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.migration_networks import without_migration_network
from clusters.domain.state import State
from clusters.domain.text.amounts import amount, is_between
from clusters.domain.values.tables import Rows

GUARDS: Rows[Callable[[State, type, Key], Message]] = Rows()
"""Return why an object forbids a kind of command, whichever action makes it. `vms` adds those of replicas."""


class ActionContext:
    """The state in which actions are checked. Free capacity and limits are computed once, when a check needs them."""

    def __init__(self, state: State) -> None:
        self.state = state

    @cached_property
    def capacity(self) -> Capacity:
        return Capacity(self.state)

    @cached_property
    def refusals(self) -> Refusals:
        return Refusals(self.state)

    @cached_property
    def without_migration_network(self) -> frozenset[str]:
        return without_migration_network(self.state)

    def guard(self, command: type, key: Key) -> Message:
        for guard in GUARDS:
            if reason := guard(self.state, command, key):
                return reason
        return NOTHING


Check = Callable[[ActionContext, Key], Message]
"""Return why the action is not possible on that object now, or NOTHING."""
Effects = Callable[[State, Key], tuple[Message, ...]]
"""Return what the action does to the object, and what may be lost."""
Together = Callable[[State, Sequence[Key]], Message]
"""Return why the action is not possible on all these objects together, or NOTHING."""
Refuses = Callable[[State, Command], Message]
"""Return why the cluster's version cannot carry out the command with these answers, or NOTHING."""
Make = Callable[[Key, Mapping[str, str]], Command]
"""Return the command for an object and the user's answers. Raises ValueError for invalid answers."""


class Tier(IntEnum):
    """Permission on a cluster. Readers see everything, and why they cannot use an action."""

    READER = 1
    OPERATOR = 2
    SUPERUSER = 3  # may also change connections, and remove clusters (`clusters/access/permissions.py`)


class Risk(IntEnum):
    """What can be lost. It decides on the confirmation: a dialog, a plan with a reason, or typing the name."""

    HARMLESS = 0
    REVERSIBLE = 1
    INTERRUPTS = 2
    DESTROYS = 3


class Group(IntEnum):
    """Blocks of a menu, in FCM's order."""

    POWER = 1
    MOVE = 2
    CHANGE = 3
    MORE = 4
    DANGER = 5
    BREAK = 6  # the break panel of simulated clusters, not part of a menu


@dataclass(frozen=True, slots=True)
class Submenu:
    """A line of a menu that opens further actions. `group` and `place` say where the line is, as for actions."""

    name: str
    group: Group
    place: int
    icon: str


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
    """The answer to the question `name` is missing or invalid. For a setting, `why` is the reason of its row."""

    def __init__(self, name: str, action: str = "", why: Message = NOTHING) -> None:
        super().__init__(f"{action} needs a valid answer for {name}")
        self.name = name
        self.why = why


@dataclass(frozen=True, slots=True)
class Question:
    """A value that the user enters for an action. `name` is also the name of the item's field, if there is one.

    `optional`: without an answer nothing changes. `clears`: an empty answer removes the value.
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

    @classmethod
    def of_number(cls, name: str, kind: ValueKind) -> "Question":
        """Return the question for a setting, with the limits of its row."""
        assert isinstance(kind, Number)
        return cls(name, AnswerKind.NUMBER, clears=kind.may_be_empty, least=kind.least, most=kind.most, kind=kind)

    def refusal(self, text: str) -> Message:
        """Return which limit of its row an answer exceeds, or NOTHING."""
        text = self.read(text)
        if isinstance(self.kind, Number):
            return self.kind.against(int(text)) if text.isdecimal() and len(text) < MAX_DIGITS else NOTHING
        return self.kind.against(text) if isinstance(self.kind, Text) else NOTHING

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


def always(context: ActionContext, key: Key) -> Message:
    """Allow the action in every state."""
    return NOTHING


def any_selection(state: State, keys: Sequence[Key]) -> Message:
    """Allow the action on any combination of objects."""
    return NOTHING


def no_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return no effects."""
    return ()


def any_version(state: State, command: Command) -> Message:
    """Allow the command in every version."""
    return NOTHING


@dataclass(frozen=True, slots=True)
class Series:
    """How an action on one object becomes several commands. `make` gets the first command and the answers. `refuses`
    returns why not all of them are possible, or NOTHING."""

    make: Callable[[Command, Mapping[str, str]], tuple[Command, ...]]
    refuses: Callable[[State, Sequence[Command]], Message]


@dataclass(frozen=True, slots=True, kw_only=True)
class Action:
    """An action that users can do with an object. `letter` is the keyboard shortcut.
    `uses_migration_slot`: it counts as one of the live migrations that a node allows at the same time."""

    name: str
    kinds: frozenset[str]  # of objects that have this action
    group: Group
    place: int  # order in the group, in steps of ten, so that `vms` can insert actions
    risk: Risk
    icon: str
    command: type
    make: Make
    check: Check = always
    effects: Effects = no_effects
    failing: Effects = no_effects  # effects if it fails
    joint_effects: Callable[[State, Sequence[Key]], tuple[Message, ...]] = lambda state, keys: ()  # of the selection
    together: Together = any_selection  # checks the selection as a whole
    applies: Callable[[State, Key], bool] = lambda state, key: True
    questions: tuple[Question, ...] = ()
    refuses: Refuses = any_version
    series: Series | None = None
    submenu: Submenu | None = None  # `submenus` has them; without one, the action is a line of the menu itself
    letter: str = ""
    tier: Tier = Tier.OPERATOR
    may_move_roles: bool = False  # the cluster may move or stop roles because of this setting
    uses_migration_slot: bool = False
    in_console: Callable[[Command], bool] | None = None  # which of its commands also work on a read-only cluster

    @property
    def wants_reason(self) -> bool:
        """Return whether the form has a field for the reason."""
        return self.risk >= Risk.INTERRUPTS

    @property
    def has_forecast(self) -> bool:
        """Return whether the dialog shows a forecast."""
        if self.command is StartUpdating:  # its order and settings are unknown
            return False
        # Faults have a low risk because they can be removed, but users want to know how the cluster reacts to them.
        return self.risk >= Risk.INTERRUPTS or self.may_move_roles or self.command is InjectFault

    @property
    def wants_name(self) -> bool:
        """Return whether the user must type the object's name."""
        return self.risk is Risk.DESTROYS


def kinds(*names: str) -> frozenset[str]:
    return frozenset(names)


def first(*checks: Check) -> Check:
    """Combine checks: the first reason counts."""

    def check(context: ActionContext, key: Key) -> Message:
        for check in checks:
            if reason := check(context, key):
                return reason
        return NOTHING

    return check

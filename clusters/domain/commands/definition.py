"""What a command is: a frozen dataclass with its fields, and what `as_command` states about it."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from dataclasses import Field, dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, ClassVar, dataclass_transform

from clusters.domain.commands.values import Values
from clusters.domain.keys import Key
from clusters.domain.state import State


class Replay(StrEnum):
    """What a controller may do with a command that was in progress when the console stopped."""

    CONVERGE = "converge"  # may be sent again; succeeds if the goal is already reached
    ADOPT = "adopt"  # observe first, and follow it if it is in progress
    ONCE = "once"  # never sent twice; the result may stay unknown


class Command(ABC):
    """What the console sends to a cluster."""

    __slots__ = ()
    __dataclass_fields__: ClassVar[dict[str, Field[Any]]]
    name: ClassVar[str]
    replay: ClassVar[Replay]
    scenario: ClassVar[str]
    time_limit: ClassVar[timedelta]

    @property
    @abstractmethod
    def subject(self) -> Key:
        """The object that the command is about. It has one operation at a time."""

    def undo(self, before: State) -> Command | None:
        """Return the command that restores the state before this one, if that interrupts no role."""
        return None


@dataclass_transform(frozen_default=True)
def as_command[C: Command](
    name: str, replay: Replay, *, scenario: str = "", time_limit_h: int = 1
) -> Callable[[type[C]], type[C]]:
    """Make a class a command. Its name is stored with operations, so it must not change.

    `time_limit_h` is how long the console waits for the result. `scenario` is how scenarios write the command. After
    the objects comes a word for each further field, such as `pause <object>... [drain] [to=<node>]`.
    """

    def complete(fields: type[C]) -> type[C]:
        made = dataclass(frozen=True, slots=True)(fields)
        made.name = name
        made.replay = replay
        made.scenario = scenario
        made.time_limit = timedelta(hours=time_limit_h)
        return made

    return complete


CLUSTER = Key("cluster", "self")
"""The subject of commands for the whole cluster. Like other objects, it has one operation at a time."""


@dataclass(frozen=True, slots=True)
class OfRole(Command):
    """A command for a role; virtual machines are roles."""

    role: str

    @property
    def subject(self) -> Key:
        return Key("role", self.role)


class CopyOfRole(OfRole):
    """A command that only reads its role, and creates another one.

    A cluster gets one at a time, so that each finds the space that those before it have left.
    """

    __slots__ = ()

    @property
    @abstractmethod
    def copy(self) -> Key:
        """The role that will exist."""


class RestartOfRole(OfRole):
    """A command that the controller carries out as two: `stop`, and then a start of the role."""

    __slots__ = ()
    stops_with: ClassVar[type[OfRole]]

    @property
    def stop(self) -> Command:
        return self.stops_with(self.role)

    @abstractmethod
    def may_repeat_stop(self, state: State, sent_at: datetime, *, is_overdue: bool) -> bool | None:
        """Return whether sending the stop again cannot stop the role a second time; None if that is not known yet."""


@dataclass(frozen=True, slots=True)
class OfResource(Command):
    """A command for a resource."""

    resource: str

    @property
    def subject(self) -> Key:
        return Key("resource", self.resource)


@dataclass(frozen=True, slots=True)
class OfNode(Command):
    """A command for a node."""

    node: str

    @property
    def subject(self) -> Key:
        return Key("node", self.node)


@dataclass(frozen=True, slots=True)
class OfDisk(Command):
    """A command for a disk."""

    disk: str

    @property
    def subject(self) -> Key:
        return Key("disk", self.disk)


@dataclass(frozen=True, slots=True)
class OfNetwork(Command):
    """A command for a network."""

    network: str

    @property
    def subject(self) -> Key:
        return Key("network", self.network)


class OfCluster(Command):
    """A command for the cluster as a whole."""

    __slots__ = ()

    @property
    def subject(self) -> Key:
        return CLUSTER


@dataclass(frozen=True)
class WithValues(Command):
    """A command that changes settings. Name this base first, so that its field comes after that of the object."""

    __slots__ = ()  # only one base of a class can have slots
    values: Values


@dataclass(frozen=True)
class WithTarget(Command):
    """A command that moves its object; "" is the best possible target. Name this base first, like `WithValues`."""

    __slots__ = ()
    target: str = ""


@dataclass(frozen=True)
class WithNode(WithTarget):
    """A command that moves a role. `shown_node` is the node that a page has shown as the best possible one.

    The role goes there while that node can take it, and otherwise to the best one, whatever `target` says.
    """

    __slots__ = ()
    shown_node: str = ""

    @property
    def fixed_node(self) -> str:
        """The node that the user has chosen, or ""."""
        return "" if self.shown_node else self.target


def commands_in(names: Mapping[str, object]) -> tuple[type, ...]:
    """Return the commands among the names of a module."""
    return tuple(kind for kind in names.values() if isinstance(kind, type) and "replay" in vars(kind))

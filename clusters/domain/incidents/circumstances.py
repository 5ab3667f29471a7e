"""What `assess` needs to know besides the state of a cluster. Times are in cluster time."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple, Protocol

from clusters.domain.incidents.incident import Identity, ObjectProblem
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import Message
from clusters.domain.states import RoleType
from clusters.domain.values.role_statuses import UNKNOWN, RoleStatus
from clusters.domain.verdicts.margin import Margin

Last = Mapping[Key, Transition]
"""The last change of state of each object, if it is known."""
Latest = Callable[[Collection[Key]], Last]


@dataclass(frozen=True, slots=True)
class Departure:
    """When an object went out of service, and the number of the console's operation that did that, if any."""

    at: datetime
    operation: str = ""
    is_restart: bool = False  # the operation expects it back
    is_from_outside: bool = False  # the cluster or the console has noted that it was no operation


@dataclass(frozen=True, slots=True)
class Failure:
    """The last operation of an object, which has failed or whose result is unknown."""

    at: datetime
    action: str
    reason: Message


@dataclass(frozen=True, slots=True)
class Past:
    """What the history says about the nodes that are out of service, and about the cluster.

    `departures` has each node that is down, and the last stop of the cluster. `formed_at` is when the cluster got its
    quorum after that stop. `pauses` has each paused node, by id.
    """

    departures: Mapping[Key, Departure] = field(default_factory=dict)
    formed_at: datetime | None = None
    pauses: Mapping[str, Departure] = field(default_factory=dict)


class Records(Protocol):
    """The stored history. Only a cluster with problems needs it, so it can be read on demand."""

    @property
    def past(self) -> Past: ...

    @property
    def patched(self) -> Collection[str]:
        """The nodes that a patching run has taken out of service."""

    @property
    def starting(self) -> Collection[str]:
        """The roles whose start is an open operation."""

    def latest(self, keys: Collection[Key]) -> Last: ...

    def failures(self, keys: Collection[Key]) -> Mapping[Key, Failure]: ...

    def mode_requests(self, keys: Collection[Key]) -> Mapping[Key, Departure]:
        """Return the objects for which the console's last request was to begin a mode, or to take a disk offline."""


@dataclass(frozen=True, slots=True)
class Transitions:
    """The records of a cluster of which only the last changes are known, as in a scenario."""

    find: Latest
    past: Past = field(default_factory=Past)
    patched: Collection[str] = ()
    starting: Collection[str] = ()

    def latest(self, keys: Collection[Key]) -> Last:
        return self.find(keys) if keys else {}

    def failures(self, keys: Collection[Key]) -> Mapping[Key, Failure]:
        return {}

    def mode_requests(self, keys: Collection[Key]) -> Mapping[Key, Departure]:
        return {}


class OpenProblem(NamedTuple):
    """The cause of an open incident, with the highest level that it has had."""

    level: IncidentLevel
    summary: Message


@dataclass(frozen=True, slots=True)
class Circumstances:
    """`reported` are the problems that no state contains, such as failed operations.

    `waiting` are the problems of the previous assessment that were not due: they say since when each is seen. `losing`
    are the nodes that have just lost running roles. `margin` is None if it has not been calculated. `notable` has at
    least the roles for which `is_notable` is true, so that not all of them have to be searched.
    """

    records: Records
    reported: tuple[ObjectProblem, ...] = ()
    open: Mapping[Identity, OpenProblem] = field(default_factory=dict)
    waiting: Mapping[Identity, ObjectProblem] = field(default_factory=dict)
    losing: Collection[str] = ()
    margin: Margin | None = None
    notable: Collection[Role] | None = None


def is_notable(role: Role) -> bool:
    """Return whether the role can be part of a problem of the whole cluster."""
    return role.type is RoleType.CORE or hides_its_state(role)


def hides_its_state(role: Role) -> bool:
    return role.severity == UNKNOWN or role.status == RoleStatus.UNMONITORED

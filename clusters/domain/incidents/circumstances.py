"""What `assess` needs to know besides the state of a cluster. Times are in cluster time."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import NamedTuple, Protocol

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.incident import Identity, ObjectProblem
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import Message
from clusters.domain.placement.recovery import starts_by_itself
from clusters.domain.states import INTERNAL_ROLES, RoleType
from clusters.domain.values.role_statuses import CONNECTED_STATUSES, MOVING_STATUSES, UNKNOWN, RoleStatus
from clusters.domain.verdicts.margin import Margin

Last = Mapping[Key, Transition]
"""The last change of state of each object, if it is known."""
Latest = Callable[[Collection[Key]], Last]

SAME_MOMENT = timedelta(minutes=1)
"""The effects of one event are observed within this time, in any order."""
RUNNING = frozenset({
    *CONNECTED_STATUSES, *MOVING_STATUSES, RoleStatus.PAUSED, RoleStatus.PARTIAL, RoleStatus.UNMANAGED,
})  # fmt: skip
"""The statuses of a role that has been started."""
RUNNING_OR_STARTING = RUNNING | {RoleStatus.STARTING, RoleStatus.RESTORING, RoleStatus.ONLINE_PENDING}
"""A role with one of these statuses at a shutdown is expected back."""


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

    def left_with_cluster(self, departure: Departure) -> bool:
        """Return whether a node that left then has not joined since the cluster was formed again."""
        stop = self.departures.get(CLUSTER)
        return bool(stop and self.formed_at and departure.at <= min(stop.at + SAME_MOMENT, self.formed_at))


@dataclass(frozen=True, slots=True)
class PowerCycle:
    """A shutdown of the whole cluster, and the start after it. Neither has an operation if it was done outside.

    The cluster lost its quorum at `stopped_at`, and had it again at `formed_at`.
    """

    stop: Departure
    stopped_at: datetime | None = None
    start: Departure | None = None
    formed_at: datetime | None = None
    is_starting: bool = False  # the operation of the start is open

    def is_off_at(self, time: datetime) -> bool:
        """Return whether the shutdown had begun then, and the cluster had not formed again."""
        return self.stop.at <= time and (self.formed_at is None or time < self.formed_at)


class MissingRole(NamedTuple):
    """A role that ran before a shutdown of its cluster, and has not run since. The cluster may be trying again."""

    changed_at: datetime
    has_failed: bool = False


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

    @property
    def stopping(self) -> Departure | None:
        """The open operation that shuts the cluster down."""

    @property
    def power(self) -> PowerCycle | None:
        """The last stop of the cluster, unless that was a failure."""

    def not_back(self, roles: Collection[str]) -> Mapping[str, MissingRole]:
        """Return those of the roles that ran before that stop and not after it."""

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
    stopping: Departure | None = None
    power: PowerCycle | None = None

    def not_back(self, roles: Collection[str]) -> Mapping[str, MissingRole]:
        return {}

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
    return role.type is RoleType.CORE or hides_its_state(role) or is_awaited(role)


def is_awaited(role: Role) -> bool:
    """Return whether the role starts with its cluster, and does not run."""
    return role.status not in RUNNING and starts_by_itself(role) and role.type not in INTERNAL_ROLES


def hides_its_state(role: Role) -> bool:
    return role.severity == UNKNOWN or role.status == RoleStatus.UNMONITORED

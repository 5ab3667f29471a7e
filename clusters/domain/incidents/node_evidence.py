"""The stored facts about one absence of a node, from which its cause is decided. Times are in cluster time."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from clusters.domain.incidents.node_logs import NodeLog
from clusters.domain.messages import NOTHING, Message

FIRST_SIGNS = timedelta(minutes=10)
"""A cause can be so much older than the failure that the cluster noticed."""

FENCED = 90001
"""The cluster event of a successful fencing. Its parameters `origin` and `client` say who requested it."""
CONFIRMED = "confirmed"
"""A parameter of that event if no device has acted: a person has confirmed that the node is off."""
RESOURCE_FAILED = 1069
"""The cluster event of a failed resource. On Pacemaker, its parameter `task` is "stop" for a failed stop."""


@dataclass(frozen=True, slots=True)
class Peer:
    """A node that had not failed when another one left. `joined_at` is None if that was before the history."""

    name: str
    joined_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Absence:
    """The time in which a failed node was no member of its cluster, and what the console saw of it."""

    node: str
    name: str
    began_at: datetime
    returned_at: datetime | None = None
    joined_at: datetime | None = None  # its last join before, if that is known
    # If the console did not observe the failure, it happened between this time and `began_at`.
    unobserved_since: datetime | None = None
    peers: tuple[Peer, ...] = ()
    cut_off_at: datetime | None = None  # it responded to the console, but not to the other nodes
    condemned_at: datetime | None = None  # the cluster had decided to fence it, although it was still a member
    lacked_quorum: bool = False  # the cluster had no quorum without it
    stopped_at: datetime | None = None  # Pacemaker had been stopped there in order
    is_inquiry: bool = False  # no failure is known: the row only has the node's log read after a gap

    @property
    def evidence_since(self) -> datetime:
        """The time of the oldest evidence that can belong to this failure."""
        earliest = (self.unobserved_since or self.began_at) - FIRST_SIGNS
        return max(earliest, self.joined_at or earliest)


@dataclass(frozen=True, slots=True)
class NodeFencing:
    """A successful fencing of the node. `origin` is the node, and `client` the program, that requested it."""

    at: datetime
    origin: str = ""
    client: str = ""


@dataclass(frozen=True, slots=True)
class FailedStop:
    at: datetime
    role: str


@dataclass(frozen=True, slots=True)
class FenceRequest:
    """An operation of the console that has fenced the node."""

    at: datetime
    number: int
    key: str
    user: str
    reason: str


@dataclass(frozen=True, slots=True)
class NodeEvidence:
    """`unread` says why there is no `log` of the node, and `awaits_log` that it will still be read."""

    absence: Absence
    log: NodeLog | None = None
    unread: Message = NOTHING
    awaits_log: bool = False
    fencings: tuple[NodeFencing, ...] = ()  # the oldest first
    failed_stops: tuple[FailedStop, ...] = ()
    requests: tuple[FenceRequest, ...] = ()

"""The interface between reading a Windows cluster and understanding what was read."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from clustermgr.backends.windows.reads import Planned, Read, Reply
from clusters.contract.backend import Reading
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.values.replication import LastCopy


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The cluster as it was read. `state` is the same object while nothing changes."""

    state: State
    readings: Mapping[Key, Reading] = field(default_factory=dict)
    last_copies: Mapping[str, LastCopy] = field(default_factory=dict)


class Mirror(Protocol):
    """Keeps the replies of a cluster, and turns them into its state. It has no clock and no I/O, and one thread at a
    time uses it."""

    def take(self, reply: Reply) -> Sequence[Planned]:
        """Add a reply, and return the reads that are needed because of it. Raises Malformed, and then keeps what it
        had."""
        ...

    def miss(self, read: Read, reason: Message = NOTHING) -> Sequence[Planned]:
        """Note that a read has failed, and return other reads that can replace it."""
        ...

    def stop(self) -> None:
        """Note that the Cluster service runs on no node. The next reply with the part CLUSTER ends this."""
        ...

    def details(self, role: str, *, asks_guest: bool = False) -> Sequence[Read]:
        """Return the reads for what only the page of this role shows. `asks_guest` adds the monitored services."""
        ...

    def take_monitored(self, role: str, services: tuple[str, ...]) -> None:
        """Keep the services that are monitored in the guest of this role."""
        ...

    def group_name(self, group: str) -> str:
        """Return the name of the group with this id exactly as Windows has it, or ""."""
        ...

    def snapshot(self) -> Snapshot:
        """Return the cluster. Needs a reply with the part CLUSTER."""
        ...

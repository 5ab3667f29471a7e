"""Which nodes booted or failed during a gap, by their own logs and the cluster's events. Times are in cluster time."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from clusters.domain.incidents.incident import NodeBoot
from clusters.domain.incidents.node_logs import NodeEvent, NodeEventKind, NodeLog

ENDS = (NodeEventKind.SHUTDOWN, NodeEventKind.SHUTDOWN_REQUEST)
LEFT = (NodeEventKind.SERVICE_FAILURE, NodeEventKind.QUORUM_LOSS)


@dataclass(frozen=True, slots=True)
class NodeInGap:
    """A node with the logs that were read of it. `until` is the end of the gap, or the node's later return."""

    id: str
    name: str
    since: datetime
    until: datetime
    logs: tuple[NodeLog, ...] = ()
    awaits_log: bool = False
    was_absent: bool = False  # the console saw that it had failed

    def events(self, *kinds: NodeEventKind) -> list[NodeEvent]:
        """Return its events of these kinds in the gap, the oldest first."""
        logged = (event for log in self.logs for event in log.events if event.kind in kinds)
        return sorted((event for event in logged if self.since < event.at <= self.until), key=lambda event: event.at)

    @property
    def boot(self) -> NodeBoot | None:
        boots = self.events(NodeEventKind.BOOT)
        return NodeBoot(self.id, self.name, boots[-1].at) if boots else None

    @property
    def is_read(self) -> bool:
        """Whether a boot would be known. A node without a lasting journal still knows its last one."""
        has_boot = any(event.kind is NodeEventKind.BOOT for log in self.logs for event in log.events)
        return has_boot or self.shows_shutdowns

    @property
    def shows_shutdowns(self) -> bool:
        return any(not log.gap for log in self.logs)

    @property
    def has_crashed(self) -> bool:
        """Whether it has booted without a shutdown, as far as its log shows."""
        return bool(self.events(NodeEventKind.UNEXPECTED_BOOT) or (self.boot and not self.events(*ENDS)))

    @property
    def has_failed(self) -> bool:
        """A restart in order is no failure: the node's roles leave before it."""
        return self.was_absent or self.has_crashed or bool(self.events(*LEFT))


def were_all_off(nodes: Sequence[NodeInGap]) -> bool:
    """Return whether all nodes were off at the same time, and not one after the other, as during patching."""
    boots = [boot.at for node in nodes if (boot := node.boot)]
    if not boots or len(boots) < len(nodes):
        return False
    return all(at < min(boots) for at in _last_signs(nodes))


def _last_signs(nodes: Iterable[NodeInGap]) -> list[datetime]:
    """Return the times that show a node running before its last boot."""
    kinds = (*ENDS, NodeEventKind.LAST_ENTRY, NodeEventKind.BOOT)
    times = []
    for node in nodes:
        if boot := node.boot:
            times += [event.at for event in node.events(*kinds) if event.at < boot.at]
    return times

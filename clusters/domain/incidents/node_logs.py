"""What a node has logged about its own boots, shutdowns and cluster service. Times are in cluster time."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message, say

NODE_LOG = "node-log"
"""The kind of question with which a backend is asked for this log."""


class NodeEventKind(StrEnum):
    """The comments name the events in the System log of Windows."""

    BOOT = "boot"  # 12
    SHUTDOWN_REQUEST = "shutdown-request"  # 1074
    SHUTDOWN = "shutdown"  # 13
    UNEXPECTED_BOOT = "unexpected-boot"  # 41, which follows the boot
    SERVICE_FAILURE = "service-failure"  # 7024, 7031 or 7034, or an event with which the Cluster service ends itself
    NETWORK_HALT = "network-halt"  # 1006, 1553 or 1554: the Cluster service ends because it lacks connections
    PEER_LOSS = "peer-loss"  # 1135
    QUORUM_LOSS = "quorum-loss"  # 1177
    LAST_ENTRY = "last-entry"  # of any kind, before a boot: the node was still running at that time


@dataclass(frozen=True, slots=True)
class NodeEvent:
    """One entry of a node's log, without its message."""

    at: datetime
    kind: NodeEventKind
    event_id: int = 0  # on Windows
    name: str = ""  # of the program that requested the shutdown, of the failed unit, or of the lost node
    account: str = ""  # that requested the shutdown
    stop_code: int = 0


@dataclass(frozen=True, slots=True)
class NodeLog:
    """The events of a period, the oldest first, and the last boot before it if the node still knows that.

    `gap` says why the node does not show its shutdowns. Another attempt to read them would not help.
    """

    events: tuple[NodeEvent, ...] = ()
    is_journal: bool = False  # of systemd, which has no entry for an unexpected boot
    gap: Message = NOTHING


NOT_IN_ENDPOINT = say("node-log-not-in-endpoint")
NO_JOURNAL = say("node-log-no-journal")
"""Gaps that an administrator can close for the next failure."""

LONGEST_SHUTDOWN = timedelta(days=1)
"""A Windows node stays a member while its roles leave. ShutdownTimeoutInMinutes limits that, by default to 100 minutes
for each 64 GB of a Hyper-V host, and at most to this."""

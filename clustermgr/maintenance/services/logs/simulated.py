"""The logs of simulated nodes: the cluster events that the console has stored."""

from collections.abc import Sequence
from datetime import UTC, timedelta

from django.utils import timezone, translation

from clusters.contract.backend import Unreachable
from clusters.contract.log_sources import LogPart, Received
from clusters.domain.items import Node
from clusters.domain.log import Level
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.ledger.database.threads import in_database_thread
from clusters.models import Cluster, LogEntry
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.events import event_text
from clusters.presenters.words.names import names_of

FILE = "cluster.log"
ENTRIES_PER_PART = 1000
LEVELS: dict[int, str] = {Level.WARNING: "WARN", Level.ERROR: "ERR", Level.CRITICAL: "ERR"}  # as in Windows


class SimulatedLogs:
    """A LogSource. The period is in the cluster's time. A node that is down does not respond, as in a real cluster."""

    def __init__(self, cluster: Cluster, language: str) -> None:
        snapshot = snapshot_of(cluster)
        self._cluster = cluster
        self._language = language
        self._now = snapshot.at or timezone.now()
        self._names = names_of(snapshot.state)
        self._running = {node.name: node.id for node in snapshot.state.all(Node) if node.state is not NodeState.DOWN}

    async def read(self, node: str, minutes: int, received: Received) -> None:
        if node not in self._running:
            raise Unreachable(say("logs-simulated-node-down", node=node))
        others = [other for name, other in self._running.items() if name != node]
        after: int | None = 0
        while after is not None:
            data, after = await in_database_thread(self._lines, others, minutes, after)
            await received(LogPart(FILE, data))

    async def close(self) -> None:
        """Do nothing: there is no connection."""

    def _lines(self, others: Sequence[str], minutes: int, after: int) -> tuple[bytes, int | None]:
        """Return the next events that are in no other node's log, and the id to continue after, if there are more."""
        period = LogEntry.objects.filter(cluster=self._cluster, at__gte=self._now - timedelta(minutes=minutes))
        entries = list(period.exclude(node__in=others).filter(pk__gt=after).order_by("pk")[:ENTRIES_PER_PART])
        with translation.override(self._language):
            data = "".join(map(self._line, entries)).encode()
        return data, entries[-1].pk if len(entries) == ENTRIES_PER_PART else None

    def _line(self, entry: LogEntry) -> str:
        at = entry.at.astimezone(UTC)
        text = " ".join(event_text(entry, self._names).split())
        level = LEVELS.get(entry.level, "INFO")
        return f"{at:%Y/%m/%d-%H:%M:%S}.{at.microsecond // 1000:03} {level:5} [{entry.code}] {text}\r\n"

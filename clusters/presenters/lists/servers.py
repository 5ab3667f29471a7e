"""Which servers of a cluster that shuts down or starts respond. Times are in cluster time."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from clusters.contract.backend import PARTLY
from clusters.domain import codec
from clusters.domain.incidents.circumstances import SAME_MOMENT
from clusters.domain.incidents.lost_quorum import SERVICES_STOPPED, WITHOUT_QUORUM, is_missing
from clusters.domain.items import Node, key_of
from clusters.domain.messages import Message
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.incidents import history
from clusters.ledger.snapshots import cluster_time
from clusters.ledger.sources import MAIN
from clusters.models import Change, Cluster, Outage
from clusters.presenters.current_state import moment_of, snapshot_of
from clusters.presenters.lists.circumstances import sources_of

ELECTION = "no-coordinator-yet"
MAX_OUTAGES = 200
"""The error of a cluster changes with each server that is switched off or on."""
SHORTEST_BOOT = timedelta(seconds=10)
"""An outage that ends sooner after the stop is a part of the shutdown."""


class Service(StrEnum):
    """The state of the Cluster service, or of Pacemaker, on one server."""

    RUNNING = "running"
    WAITING = "waiting"  # for the quorum, or to join
    STOPPED = "stopped"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Server:
    node: Node
    responds: bool
    service: Service
    silent_since: datetime | None = None


class Silence(NamedTuple):
    """A time in which no server responded. The state still had their last answers then."""

    began_at: datetime
    ended_at: datetime | None

    def explains(self, change: datetime) -> bool:
        """Return whether a node's silence was only stored then because another server responded again."""
        return self.ended_at is not None and self.began_at <= change <= self.ended_at + SAME_MOMENT


def servers_of(cluster: Cluster, shutdown: datetime) -> tuple[Server, ...]:
    snapshot = snapshot_of(cluster)
    nodes = hosts_among(snapshot.state.nodes())
    missing = [key_of(node) for node in nodes if not _has_responded(node)]
    changed = history.unchanged_since(cluster.pk, snapshot.seq, missing)
    are_all_silent = _are_all_silent(cluster)
    silence = _last_silence(cluster, shutdown) if missing or are_all_silent else None
    servers = []
    for node in nodes:
        service = _service(node)
        if not _has_responded(node):
            since = changed.get(key_of(node))
            if since and silence and silence.explains(since):
                since = silence.began_at
            servers.append(Server(node, False, service, since))
        elif are_all_silent:
            last_known = service if service is Service.STOPPED else Service.UNKNOWN
            servers.append(Server(node, False, last_known, silence.began_at if silence else None))
        else:
            servers.append(Server(node, True, service))
    return tuple(servers)


def have_returned(cluster: Cluster, servers: Sequence[Server], stopped_at: datetime | None) -> bool:
    """Return whether a server responds that has been silent since the cluster stopped."""
    responding = [server.node.id for server in servers if server.responds]
    if stopped_at is None or not responding:
        return False
    if _last_silence(cluster, stopped_at + SHORTEST_BOOT):
        return True
    changes = Change.objects.filter(cluster=cluster, kind=Node.kind, key__in=responding)
    since_stop = changes.filter(at__gt=stopped_at, seq__lte=snapshot_of(cluster).seq)
    nodes = (codec.decode_as(Node, stored) for stored in since_stop.values_list("after", flat=True) if stored)
    return not all(map(_has_responded, nodes))


def _has_responded(node: Node) -> bool:
    """While Pacemaker elects a coordinator, all nodes are unknown. Their information names those that take part."""
    if node.information.code == ELECTION:
        return node.name in dict(node.information.params).get("nodes", "").split(", ")
    return node.state is NodeState.JOINING or not is_missing(node)


def _service(node: Node) -> Service:
    if node.state in IN_SERVICE:
        return Service.RUNNING
    if node.information.code in SERVICES_STOPPED:
        return Service.STOPPED
    if _has_responded(node):
        return Service.WAITING
    return Service.STOPPED if node.state is NodeState.DOWN else Service.UNKNOWN


def _are_all_silent(cluster: Cluster) -> bool:
    failing = (source for source in sources_of(cluster) if source.name == MAIN and source.failing_since)
    return any(_is_of_all(source.error) for source in failing)


def _is_of_all(stored_error: codec.Json) -> bool:
    error = codec.decode_as(Message, stored_error)
    return PARTLY not in error.params and error.code not in (*WITHOUT_QUORUM, ELECTION)


def _outages(cluster: Cluster) -> list[Outage]:
    """Return the last times in which the console asked the cluster and got no complete answer, the oldest first."""
    outages = Outage.objects.filter(cluster=cluster, name=MAIN)
    if moment := moment_of(cluster):
        outages = outages.filter(began_at__lt=moment.wall)
    newest = outages.order_by("-began_at", "-pk")[:MAX_OUTAGES]
    return [outage for outage in reversed(newest) if outage.error]


def _last_silence(cluster: Cluster, since: datetime) -> Silence | None:
    """Outages that follow each other at once differ only in their error."""
    snapshot, silence = snapshot_of(cluster), None
    for outage in _outages(cluster):
        began_at = cluster_time(snapshot, outage.began_at)
        ended_at = cluster_time(snapshot, outage.ended_at) if outage.ended_at else None
        if not _is_of_all(outage.error) or (ended_at and ended_at < since):
            continue
        if silence and silence.ended_at == began_at:
            began_at = silence.began_at
        silence = Silence(began_at, ended_at)
    return silence

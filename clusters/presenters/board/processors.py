"""The processor use of all nodes. Pages request it every few seconds, because it changes all the time."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.placement.failover_load import FailoverLoad, failover_loads
from clusters.domain.values.node_states import IN_SERVICE
from clusters.ledger.readings.stored import latest_at, mean_processor_use
from clusters.models import Cluster
from clusters.presenters.board.gauges import Gauge
from clusters.presenters.current_state import state_of
from clusters.presenters.details.readings import is_old
from clusters.presenters.lists.facts import Meter
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of

_latest: dict[int, tuple[datetime | None, dict[str, float]]] = {}
"""By cluster: the busy share of each node's processors, with the time of the reading. Every open page requests it."""


@dataclass(frozen=True, slots=True)
class NodeUse:
    """The processor use of one node."""

    node: str
    gauge: Gauge


def present_processors(cluster: Cluster, now: datetime) -> tuple[NodeUse, ...]:
    """Return the processor use of the nodes that are in service. `now` is wall time."""
    state = state_of(cluster)
    nodes = state.nodes()
    names = names_of(state)
    use = _use(cluster.pk, now)
    loads = failover_loads(nodes)
    by_id = {node.id: node for node in nodes}
    return tuple(
        NodeUse(node.id, _gauge(node, use, loads.get(node.id), by_id, names))
        for node in nodes
        if node.state in IN_SERVICE
    )


def _use(cluster_id: int, now: datetime) -> dict[str, float]:
    at = latest_at(cluster_id)
    if at is None or is_old(at, now):
        return {}
    known = _latest.get(cluster_id)
    if known is None or known[0] != at:
        measured = mean_processor_use(cluster_id, at)
        known = _latest[cluster_id] = at, {key.id: share for key, share in measured.items() if key.kind == Node.kind}
    return known[1]


def _gauge(
    node: Node, use: Mapping[str, float], load: FailoverLoad | None, nodes: Mapping[str, Node], names: Mapping[str, str]
) -> Gauge:
    if node.id not in use:
        return Gauge(Meter(_("Processor"), _("unknown"), 0))
    used = round(100 * use[node.id])
    source_cpus = nodes[load.source].cpus if load and load.source in use else None
    if load is None or not source_cpus or not node.cpus:
        return Gauge(Meter(_("Processor"), values.percentage(used), used))
    # The processor load of a failed node arrives with its roles.
    added = round(100 * use[load.source] * source_cpus * load.share / node.cpus)
    hint = _("About %(amount)s more if %(node)s fails") % {
        "amount": values.percentage(added),
        "node": names.get(load.source, load.source),
    }
    return Gauge(Meter(_("Processor"), values.percentage(used), used, added), hint)


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _latest.pop(cluster_id, None)

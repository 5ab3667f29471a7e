"""The latest processor use of clusters, of their nodes, and of the busiest machines."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from heapq import nsmallest
from statistics import fmean

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.outcomes import is_running
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.states import RoleType
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.ledger.readings.processors import latest_use, latest_use_by_cluster
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.dashboard.rankings import RankedLine, Ranking
from clusters.presenters.dashboard.shares import MAX_LINES, Fullness, Share, share_of
from clusters.presenters.lists.summary import summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.words.values import percentage


@dataclass(frozen=True, slots=True)
class ProcessorUse:
    """The content of `clusters/dashboard/processors.html`. `cells` are those of nodes or clusters, with their ids."""

    cells: tuple[tuple[str, Share], ...]
    meter: Fullness | None = None
    machines: Ranking | None = None


def has_machines(cluster: Cluster) -> bool:
    roles = state_of(cluster).kinds.get(Role.kind, {}).values()  # `all` would copy thousands after each change
    return any(isinstance(role, Role) and role.type is RoleType.VIRTUAL_MACHINE for role in roles)


def is_measured(cluster: Cluster) -> bool:
    """Return whether readings can be expected. Windows reports the use of machines only."""
    if moment_of(cluster) or all(node.cpus == 0 for node in state_of(cluster).nodes()):
        return False
    return not _counts_machines_only(cluster) or has_machines(cluster)


def present_use(cluster: Cluster, now: datetime) -> ProcessorUse:
    latest = latest_use(cluster.pk, now, (Node.kind, Role.kind))
    use = _of_serving_nodes(cluster, latest)
    cells = tuple((node.id, share_of(use.get(node))) for node in state_of(cluster).nodes())
    return ProcessorUse(cells, _meter(cluster, use), _busiest_machines(cluster, latest))


def present_means(clusters: Sequence[Cluster], now: datetime) -> ProcessorUse:
    use = latest_of_nodes(clusters, now)
    return ProcessorUse(tuple((slug, share_of(fmean(nodes) if nodes else None)) for slug, nodes in use.items()))


def latest_of_nodes(clusters: Sequence[Cluster], now: datetime) -> dict[str, list[int]]:
    """Return by the slug of each cluster the use of its nodes in service, as far as it is known."""
    latest = latest_use_by_cluster([cluster.pk for cluster in clusters], now, (Node.kind,))
    return {one.slug: list(_of_serving_nodes(one, latest.get(one.pk, {})).values()) for one in clusters}


def _counts_machines_only(cluster: Cluster) -> bool:
    info = summarize(cluster).info
    return info is not None and Trait.WINDOWS in info.traits


def _of_serving_nodes(cluster: Cluster, latest: Mapping[Key, int]) -> dict[Node, int]:
    serving = (node for node in state_of(cluster).nodes() if node.state in IN_SERVICE)
    return {node: latest[key_of(node)] for node in serving if key_of(node) in latest}


def _meter(cluster: Cluster, use: Mapping[Node, int]) -> Fullness:
    if not use:
        return Fullness(share_of(None), note=_("No current readings"))
    amount = ngettext("on %(count)s node", "mean of %(count)s nodes", len(use)) % {"count": len(use)}
    if _counts_machines_only(cluster):
        amount = _("%(amount)s, machines only") % {"amount": amount}
    busiest = max(use, key=use.__getitem__)
    note = _("Busiest node: %(node)s, %(percent)s") % {"node": busiest.name, "percent": percentage(use[busiest])}
    return Fullness(share_of(fmean(use.values())), amount, note)


def _busiest_machines(cluster: Cluster, latest: Mapping[Key, int]) -> Ranking:
    """The last reading of a machine that has stopped is from before the stop."""
    running = (role for role in state_of(cluster).all(Role) if key_of(role) in latest and is_running(role))
    lines = []
    for role in nsmallest(MAX_LINES, running, key=lambda role: (-latest[key_of(role)], role.name)):
        href = page_url("role", cluster.slug, role.id)
        lines.append(RankedLine(role.id, role.name, href, share_of(latest[key_of(role)])))
    return Ranking(tuple(lines))

"""The navigation tree: clusters and their pages, with badges and counts."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from heapq import nlargest

from django.utils.translation import gettext as _

from clusters.domain.items import Node, Role
from clusters.domain.keys import Key, dom_id
from clusters.domain.operations import OPEN
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.pools.items import StoragePool
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import cached_until_change, moment_of, state_of
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.operations.pane import count_by_status
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.places import CLUSTER_ENTRIES, Entry
from clusters.presenters.pages.recent_events import RECENT, WARNING, count_by_level, level_counts, recent_reset
from clusters.presenters.past_records import open_operations
from clusters.presenters.power.phase import explains_silence, is_of_phase, open_phase
from clusters.presenters.words import counts, states
from clusters.presenters.words.power import stage_mark
from clusters.presenters.words.states import StateMark

MAX_CLUSTERS = 6
MAX_COPIES = 2
MAX_NODES = 3
MAX_TROUBLED = 4
"""Of more clusters, the tree has only so many that need attention."""


@dataclass(frozen=True, slots=True)
class TreeItem:
    """One line of the tree, with its children. `badge` is None if the state is normal.

    `branch` is the URL of a cluster's children. Browsers load them from there when the cluster is opened.
    """

    dom_id: str
    level: int
    icon: str
    label: str
    href: str
    count: str = ""
    count_label: str = ""
    badge: StateMark | None = None
    tag: str = ""
    old: bool = False  # the cluster does not respond, so the badges show its last known state
    children: tuple[TreeItem, ...] = ()
    branch: str = ""
    number: int = 0  # the id of the cluster


@dataclass(frozen=True, slots=True)
class Tree:
    """The clusters and copies of the tree. `more` and `more_copies` count those that only the start page lists."""

    clusters: tuple[TreeItem, ...]
    more: int = 0
    copies: tuple[TreeItem, ...] = ()
    more_copies: int = 0
    has_replication: bool = False


def present_tree(readable: Sequence[Cluster], current: Cluster | None, last: str | None, node: str = "") -> Tree:
    """Return the tree of a page about `current`, and perhaps about one of its nodes.

    Outside clusters, the one whose line has the id `last` is open; for a new user (None) the first of a few.
    The tree of a copy has only that copy.
    """
    if current and current.is_copy:
        return Tree((), copies=(open_item(current, node),))
    clusters = all_clusters(readable)
    if last is None and 0 < len(clusters) <= MAX_CLUSTERS:
        last = f"tree-{clusters[0].slug}"
    opened = current or next((cluster for cluster in clusters if f"tree-{cluster.slug}" == last), None)
    listed = clusters if len(clusters) <= MAX_CLUSTERS else _of_many(clusters, opened)
    items = [open_item(cluster, node) if cluster == opened else cluster_line(cluster) for cluster in listed]
    if current and not current.enabled:
        items.append(open_item(current))
    tree = Tree(tuple(items), len(clusters) - len(listed), has_replication=any(map(has_replication, clusters)))
    copies = [cluster for cluster in readable if cluster.is_copy]
    if len(copies) > MAX_COPIES:
        return replace(tree, more_copies=len(copies))
    return replace(tree, copies=tuple(_without_state(copy, "cluster") for copy in copies))


@cached_until_change
def has_replication(cluster: Cluster) -> bool:
    """Return whether a machine of the cluster has a replica, or is one."""
    return any(role.replication_mode for role in state_of(cluster).all(Role))


def open_item(cluster: Cluster, node: str = "") -> TreeItem:
    """Return the open cluster, with a line for the node whose page is open."""
    if not cluster.enabled:
        return replace(_without_state(cluster, "connection"), tag=_("Disabled"))
    item = cluster_item(cluster)
    if not node:
        return item
    nodes = _nodes(summarize(cluster), node)
    parent = f"{item.dom_id}-nodes"
    lines = (replace(line, children=nodes) if line.dom_id == parent else line for line in item.children)
    return _as_acknowledged(replace(item, children=tuple(lines)), summarize(cluster))


def _without_state(cluster: Cluster, page: str) -> TreeItem:
    return TreeItem(f"link-{cluster.slug}", 1, _icon(cluster), cluster.name, page_url(page, cluster.slug))


def _icon(cluster: Cluster) -> str:
    return "copy" if cluster.is_copy else "topology-ring-3"


def _of_many(clusters: Sequence[Cluster], current: Cluster | None) -> list[Cluster]:
    """Return the current cluster, and the worst of those that need attention."""
    severities = {cluster: summarize(cluster).severity for cluster in clusters if cluster != current}
    troubled = (cluster for cluster, severity in severities.items() if severity >= NEEDS_ATTENTION)
    worst = nlargest(MAX_TROUBLED, troubled, key=severities.__getitem__)
    return [cluster for cluster in clusters if cluster == current or cluster in worst]


@cached_until_change
def cluster_line(cluster: Cluster) -> TreeItem:
    """Return the cluster without the lines below it."""
    summary = summarize(cluster)
    if cluster.is_copy:
        tag = ""
    elif summary.simulated:
        tag = _("sim")
    else:
        tag = _("real")
    line = TreeItem(
        f"tree-{cluster.slug}", 1, _icon(cluster), cluster.name, page_url("cluster", cluster.slug),
        badge=_cluster_badge(summary), tag=tag, old=summary.contact.old and not explains_silence(summary),
        branch=page_url("branch", cluster.slug), number=cluster.pk,
    )  # fmt: skip
    return _as_acknowledged(line, summary)


def _cluster_badge(summary: ClusterSummary) -> StateMark | None:
    power = open_phase(summary)
    if power is None or power.lost or (summary.issues and not is_of_phase(summary.issues[0])):
        return _badge(summary.severity)
    return stage_mark(power.stage, states.TONES[summary.severity])


def _severities(summary: ClusterSummary) -> dict[str, int]:
    """Return the severity of each kind of object. That everything stops with its cluster needs no further badges."""
    power = open_phase(summary)
    if power is None:
        return summary.worst_severity
    troubled = {issue.kind for issue in summary.issues}
    if power.lost:
        troubled.add(Role.kind)
    return {kind: severity if kind in troubled else 0 for kind, severity in summary.worst_severity.items()}


@cached_until_change
def cluster_item(cluster: Cluster) -> TreeItem:
    """Return the cluster with all lines below it."""
    summary = summarize(cluster)
    slug = cluster.slug
    bad = _severities(summary)
    lines = {entry.name: _line(slug, entry) for entry in CLUSTER_ENTRIES}
    lines |= {
        "roles": _counted(lines["roles"], "roles", summary.roles, bad["role"] if bad["role"] > 1 else 0),
        "nodes": replace(
            _counted(lines["nodes"], "nodes", len(hosts_among(summary.nodes)), bad["node"]), children=_nodes(summary)
        ),
        "storage": _storage(lines["storage"], cluster, summary),
        "networks": _counted(lines["networks"], "networks", summary.networks, bad["network"]),
        # The numbers above count all objects of a page. Recent errors and open operations are a badge instead.
        "events": replace(lines["events"], badge=_history_badge(cluster, summary)),
    }
    item = replace(cluster_line(cluster), children=tuple(lines.values()))
    return _as_acknowledged(item, summary)


def _storage(line: TreeItem, cluster: Cluster, summary: ClusterSummary) -> TreeItem:
    """Return the line of the disks. In a cluster with a pool, the line Pools is below it."""
    bad = _severities(summary)
    disks = _counted(line, "storage", summary.disks, max(bad["disk"], bad["pool"]))
    if not state_of(cluster).all(StoragePool):
        return disks
    href = page_url("pools", cluster.slug)
    pools = TreeItem(f"tree-{cluster.slug}-pools", 3, "stack-2", _("Pools"), href, badge=_badge(bad["pool"]))
    return replace(disks, children=(pools,))


def _as_acknowledged(item: TreeItem, summary: ClusterSummary) -> TreeItem:
    return item if summary.page_mark == summary.mark else _without_colour(item)


def _without_colour(item: TreeItem) -> TreeItem:
    """Return the item without the colours of failures, which users have acknowledged."""
    badge = item.badge if item.badge is None or item.badge.tone == "work" else replace(item.badge, tone="calm")
    return replace(item, badge=badge, children=tuple(map(_without_colour, item.children)))


def _open_operations(cluster: Cluster) -> int:
    if moment_of(cluster):
        return open_operations(cluster).count()
    return sum(count for status, count in count_by_status(cluster).items() if status in OPEN)


def _recent_errors(cluster: Cluster, summary: ClusterSummary) -> str:
    """Return the numbers of recent errors and critical events, in the words of the start page."""
    if (at := summary.contact.cluster_at) is None:
        return ""
    by_level = count_by_level(cluster, recent_reset(cluster, at) or at - RECENT)
    errors = ", ".join(level_counts({level: count for level, count in by_level.items() if level > WARNING}))
    return _("Events of the last 24 hours: %(count)s") % {"count": errors} if errors else ""


def _history_badge(cluster: Cluster, summary: ClusterSummary) -> StateMark | None:
    """Return what matters most. Recent errors without an open problem have been dealt with, and have no colour."""
    errors = _recent_errors(cluster, summary)
    if errors and summary.severity >= NEEDS_ATTENTION:
        return StateMark("crit", "crit", errors)
    if operations := _open_operations(cluster):
        return StateMark("moving", "work", counts.count_text("operations", operations))
    return StateMark("crit", "calm", errors) if errors else None


def _line(slug: str, entry: Entry) -> TreeItem:
    return TreeItem(f"tree-{slug}-{entry.name}", 2, entry.icon, str(entry.label), entry.url(slug))


def _counted(line: TreeItem, page: str, count: int, severity: int) -> TreeItem:
    """Return the line with the number of objects on its page, and the state of the worst one."""
    return replace(line, count=str(count), count_label=counts.count_text(page, count), badge=_badge(severity))


def flatten(item: TreeItem) -> Iterator[TreeItem]:
    """Yield the item and all items below it."""
    yield item
    for child in item.children:
        yield from flatten(child)


def _nodes(summary: ClusterSummary, opened: str = "") -> tuple[TreeItem, ...]:
    """Return the worst nodes that are not up, and the one whose page is open. The board has all of them."""
    notable = [node for node in summary.nodes if states.node_severity(node)]
    if open_phase(summary):
        named = {work.subject for work in summary.work} | {issue.problem.subject for issue in summary.issues}
        notable = [node for node in notable if Key(Node.kind, node.id) in named]
    worst = nlargest(MAX_NODES, notable, key=states.node_severity)
    shown = {opened, *(node.id for node in worst)}
    nodes = (node for node in summary.nodes if node.id in shown)
    return tuple(
        _node_item(summary.slug, node, summary.roles_on[node.id], summary.excused_nodes.get(node.id)) for node in nodes
    )


def _node_item(slug: str, node: Node, roles: int, excused: StateMark | None) -> TreeItem:
    return TreeItem(
        dom_id=dom_id(Key("node", node.id), f"tree-{slug}"),
        level=3,
        icon="server",
        label=node.name,
        href=page_url("node", slug, node.id),
        count=str(roles),
        count_label=counts.count_text("roles", roles),
        badge=excused or _node_badge(node),
    )


def _node_badge(node: Node) -> StateMark | None:
    return states.node_mark(node) if states.node_severity(node) else None


def _badge(severity: int) -> StateMark | None:
    if not severity:
        return None
    return StateMark({1: "drain", 2: "warn", 3: "unknown", 4: "crit"}[severity], states.TONES[severity], "")

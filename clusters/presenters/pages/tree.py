"""The navigation tree: clusters and their pages, with badges and counts."""

from collections.abc import Container, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.keys import Key, dom_id
from clusters.domain.operations import OPEN
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import cached_until_change, moment_of
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.operations.pane import count_by_status
from clusters.presenters.pages.recent_events import RECENT, WARNING, count_by_level
from clusters.presenters.past_records import open_operations
from clusters.presenters.words import counts, states
from clusters.presenters.words.states import StateMark

MAX_NODES = 64
MAX_CACHED_NODES = 4096


@dataclass(frozen=True, slots=True)
class TreeItem:
    """One line of the tree, with its children. `badge` is None if the state is normal.

    `branch` is the address of a cluster's children. Browsers load them from there when the cluster is opened.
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
    children: tuple["TreeItem", ...] = ()
    branch: str = ""


def present_tree(clusters: list[Cluster], current: Cluster, opened: Container[str]) -> tuple[TreeItem, ...]:
    """Return the tree of a page. Only the current cluster and those with an id in `opened` have their children, because
    those of many clusters would be most of the page."""
    lines = ((cluster, cluster_line(cluster)) for cluster in clusters)
    return tuple(
        cluster_item(cluster) if cluster.pk == current.pk or line.dom_id in opened else line for cluster, line in lines
    )


@cached_until_change
def cluster_line(cluster: Cluster) -> TreeItem:
    """Return the cluster without the lines below it."""
    summary = summarize(cluster)
    tag = _("copy") if cluster.is_copy else _("sim") if summary.simulated else _("real")
    line = TreeItem(
        f"tree-{cluster.slug}", 1, "topology-ring-3", cluster.name, page_address("cluster", cluster.slug),
        badge=_badge(summary.severity), tag=tag, old=summary.contact.old, branch=page_address("branch", cluster.slug),
    )  # fmt: skip
    return line if summary.page_mark == summary.mark else _without_colour(line)


@cached_until_change
def cluster_item(cluster: Cluster) -> TreeItem:
    """Return the cluster with all lines below it."""
    summary = summarize(cluster)
    slug = cluster.slug
    bad = summary.worst_severity
    children = [
        _item(slug, "roles", _("Roles"), "list-details", summary.roles, bad["role"] if bad["role"] > 1 else 0),
        _item(slug, "nodes", _("Nodes"), "server-2", len(summary.nodes), bad["node"], _nodes(slug, summary)),
        _item(slug, "storage", _("Storage"), "database", summary.disks, bad["disk"]),
        _item(slug, "networks", _("Networks"), "network", summary.networks, bad["network"]),
        # The numbers above count all objects of a page. Recent errors and open operations are badges instead.
        _item_with_badge(
            slug,
            "events",
            _("Cluster Events"),
            "calendar-event",
            _recent_errors(cluster, summary),
            _errors_tone(summary),
        ),
        _item_with_badge(slug, "operations", _("Operations"), "clipboard-list", _open_operations(cluster), "work"),
    ]
    if summary.simulated:
        children.append(_item(slug, "break", _("Break panel"), "bug", None))
    item = replace(cluster_line(cluster), children=tuple(children))
    return item if summary.page_mark == summary.mark else _without_colour(item)


def _without_colour(item: TreeItem) -> TreeItem:
    """Return the item without the colours of failures, which users have acknowledged."""
    badge = item.badge if item.badge is None or item.badge.tone == "work" else replace(item.badge, tone="calm")
    return replace(item, badge=badge, children=tuple(map(_without_colour, item.children)))


def _open_operations(cluster: Cluster) -> int:
    if moment_of(cluster):
        return open_operations(cluster).count()
    return sum(count for status, count in count_by_status(cluster).items() if status in OPEN)


def _recent_errors(cluster: Cluster, summary: ClusterSummary) -> int:
    """Return the number of errors in the last 24 hours of cluster time, like Recent Cluster Events in FCM."""
    if summary.contact.cluster_at is None:
        return 0
    by_level = count_by_level(cluster, summary.contact.cluster_at - RECENT)
    return sum(count for level, count in by_level.items() if level > WARNING)


def _errors_tone(summary: ClusterSummary) -> str:
    """Return the colour of recent errors. Without an open problem, they have been dealt with."""
    return "crit" if summary.severity >= NEEDS_ATTENTION else "calm"


def _item(
    slug: str, page: str, label: str, icon: str, count: int | None, bad: int = 0, children: tuple[TreeItem, ...] = ()
) -> TreeItem:
    """Return the item of a page. `page` is the URL name, and `count` the number of objects on the page."""
    number, count_label = ("", "") if count is None else (str(count), counts.count_text(page, count))
    href = page_address(page, slug)
    badge = _badge(bad)
    return TreeItem(
        dom_id=f"tree-{slug}-{page}",
        level=2,
        icon=icon,
        label=label,
        href=href,
        count=number,
        count_label=count_label,
        badge=badge,
        children=children,
    )


def _item_with_badge(slug: str, page: str, label: str, icon: str, count: int, tone: str) -> TreeItem:
    """Return the item of a page with a badge that contains the count as text. Without a count there is no badge."""
    shape = "moving" if tone == "work" else "crit"
    badge = StateMark(shape, tone, counts.count_text(page, count)) if count else None
    return TreeItem(f"tree-{slug}-{page}", 2, icon, label, page_address(page, slug), badge=badge)


def flatten(item: TreeItem) -> Iterator[TreeItem]:
    """Yield the item and all items below it."""
    yield item
    for child in item.children:
        yield from flatten(child)


def _nodes(slug: str, summary: ClusterSummary) -> tuple[TreeItem, ...]:
    language = get_language()
    return tuple(_node_item(slug, node, summary.roles_on[node.id], language) for node in summary.nodes[:MAX_NODES])


@lru_cache(maxsize=MAX_CACHED_NODES)
def _node_item(slug: str, node: Node, roles: int, _language: str | None) -> TreeItem:
    # Cached, because each update of the tree has every node, and few of them have changed.
    return TreeItem(
        dom_id=dom_id(Key("node", node.id), f"tree-{slug}"),
        level=3,
        icon="server",
        label=node.name,
        href=page_address("node", slug, node.id),
        count=str(roles),
        count_label=counts.count_text("roles", roles),
        badge=_node_badge(node),
    )


def _node_badge(node: Node) -> StateMark | None:
    return states.node_mark(node) if states.node_severity(node) else None


def _badge(severity: int) -> StateMark | None:
    if not severity:
        return None
    return StateMark({1: "drain", 2: "warn", 3: "unknown", 4: "crit"}[severity], states.TONES[severity], "")

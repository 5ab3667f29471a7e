"""The short lists of nodes and volumes on the overview."""

from dataclasses import dataclass

from clusters.domain.items import Disk, Node, key_of
from clusters.domain.states import DiskState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster
from clusters.presenters.dashboard.meters import size
from clusters.presenters.dashboard.shares import MAX_LINES, Share, full_objects, present_volumes, share_of
from clusters.presenters.details.places import selected
from clusters.presenters.lists.node_order import name_rank
from clusters.presenters.lists.summary import summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states
from clusters.presenters.words.states import StateMark

LONG_NAME = 14
"""A list with a longer name has no room for bars."""


@dataclass(frozen=True, slots=True)
class RankedLine:
    """An object with its figures. With a `mark`, its state takes their place."""

    id: str
    name: str
    href: str
    share: Share | None = None
    mark: StateMark | None = None
    free: str = ""


@dataclass(frozen=True, slots=True)
class Ranking:
    lines: tuple[RankedLine, ...]
    has_processors: bool = False

    @property
    def has_figures(self) -> bool:
        return any(line.share for line in self.lines)

    @property
    def has_long_names(self) -> bool:
        return any(len(line.name) > LONG_NAME for line in self.lines)


def ranked_nodes(cluster: Cluster, has_processors: bool) -> Ranking:
    """Return the nodes in the order of their names. Of many, return those that are not up, and then the fullest."""
    chosen = sorted(summarize(cluster).nodes, key=_importance)[:MAX_LINES]
    chosen.sort(key=lambda node: name_rank(node.name))
    return Ranking(tuple(_node_line(cluster, node) for node in chosen), has_processors)


def ranked_volumes(cluster: Cluster) -> Ranking:
    """Return the volumes that have failed, and then the fullest."""
    volumes = present_volumes(cluster)
    volumes.sort(key=lambda disk: disk.state is not DiskState.FAILED)
    return Ranking(tuple(_volume_line(cluster, disk) for disk in volumes[:MAX_LINES]))


def _importance(node: Node) -> tuple[bool, bool, float, str]:
    percent = memory.percent if (memory := node.memory) else 100
    return node.state in IN_SERVICE, states.node_word(node) == "up", -percent, name_rank(node.name)


def _node_line(cluster: Cluster, node: Node) -> RankedLine:
    href = page_url("node", cluster.slug, node.id)
    if states.node_word(node) != "up" or node.memory_mb == 0:
        return RankedLine(node.id, node.name, href, mark=summarize(cluster).node_mark(node))
    share = share_of(node.memory.percent if node.memory else None, full_objects(cluster).get(key_of(node), ""))
    return RankedLine(node.id, node.name, href, share)


def _volume_line(cluster: Cluster, disk: Disk) -> RankedLine:
    href = selected("storage", cluster.slug, disk.id)
    if disk.state in (DiskState.FAILED, DiskState.OFFLINE, DiskState.UNKNOWN):
        return RankedLine(disk.id, disk.name, href, mark=states.mark(states.DISK, disk.state))
    if disk.space is None:
        return RankedLine(disk.id, disk.name, href, share_of(None), free="–")
    share = share_of(disk.space.percent, full_objects(cluster).get(key_of(disk), ""))
    return RankedLine(disk.id, disk.name, href, share, free=size(disk.space.free_mb))

"""The clusters on the map of a wall. The browser arranges and draws them, because only it knows its screen."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import IntEnum

from django.utils.translation import gettext as _

from clustermgr.walls.presenters.columns import Piece, columns, moves, node_looks, role_names
from clustermgr.walls.presenters.findings import Finding
from clustermgr.walls.presenters.problems import named_down
from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.situation import of_cluster
from clusters.domain.incidents.harm import Harm
from clusters.domain.items import Disk, Role
from clusters.domain.states import DiskState
from clusters.domain.values.role_statuses import CRITICAL
from clusters.domain.verdicts.totals import volumes_by_fullness
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.down import down_or_unknown
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.cluster_counts import nodes_up
from clusters.presenters.pages.power_line import is_silent, roles_text
from clusters.presenters.power.phase import open_phase
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.power import WORDS, power_headline
from clusters.presenters.words.states import failed_volumes_text, node_word

MAX_NODES = 130
"""No screen has room for the columns of more nodes."""
MAX_NAMED_NODES = 16
MAX_NAMED_ROLES = 320
TONES = ("calm", "work", "warning", "unknown", "critical")
"""By severity."""


class Detail(IntEnum):
    """The most that the browser can draw of a cluster."""

    CARD = 0
    SQUARES = 1
    NAMES = 2


@dataclass(frozen=True, slots=True)
class Map:
    """The content of `walls/display/_map.html`: each cluster, followed by its nodes unless it is a card."""

    pieces: tuple[Piece, ...]


def present_map(clusters: Sequence[Cluster], settings: WallSettings) -> Map:
    details = details_of(clusters)
    return Map(tuple(piece for cluster in clusters for piece in _pieces(cluster, settings, details[cluster.pk])))


def details_of(clusters: Sequence[Cluster]) -> dict[int, Detail]:
    """Return by id what is sent of each cluster. The largest ones get the most."""
    details = {}
    nodes = named_nodes = named_roles = 0
    sizes = {cluster.pk: (summarize(cluster).roles, len(summarize(cluster).nodes)) for cluster in clusters}
    for number, (roles, count) in sorted(sizes.items(), key=lambda item: item[1], reverse=True):
        details[number] = Detail.CARD
        if count and nodes + count <= MAX_NODES:
            nodes += count
            details[number] = Detail.SQUARES
            if named_nodes + count <= MAX_NAMED_NODES and named_roles + roles <= MAX_NAMED_ROLES:
                named_nodes, named_roles = named_nodes + count, named_roles + roles
                details[number] = Detail.NAMES
    return details


@cached_until_change
def _pieces(cluster: Cluster, settings: WallSettings, detail: Detail) -> tuple[Piece, ...]:
    summary, names = summarize(cluster), settings.names(cluster)
    has_names = detail is Detail.NAMES and settings.shows_roles and names.may_name(Role.kind)
    first = next(iter(of_cluster(cluster, settings).findings), None)
    down = down_roles(cluster)
    caption, tone = _caption(summary)
    if summary.is_shut_down:
        down = ()  # the caption says that all are
    counted = down_or_unknown(len(down), summary.unknown_roles)
    names_all = down and not summary.unknown_roles and names.may_name(Role.kind)
    data = {
        "id": cluster.pk,
        "name": names.of_cluster,
        "look": first.look if first else "calm",
        "tone": tone,
        "caption": f"{counted}. {caption}" if counted else caption,
        "named": f"{named_down(down, names)} {caption}" if names_all else "",
        "short": _short(summary, first) if first else "",
        "sign": "power" if first and first.stage else "",
        "isOld": is_silent(summary) or summary.never_responded,
        "roles": summary.roles if settings.shows_roles else 0,
        "nodes": node_looks(cluster),
        "longestName": _longest_name(cluster, settings) if has_names else "",
    }
    if detail:
        data |= {"aside": next(_asides(summary, names, settings), None), "moves": moves(cluster, settings)}
    own = Piece(f"wall-cluster-{cluster.pk}", json.dumps(data), f"{names.of_cluster}: {data['caption']}")
    return (own, *(columns(cluster, settings, has_names) if detail else ()))


def _caption(summary: ClusterSummary) -> tuple[str, str]:
    """Return the nodes that are not at work and the verdict, with their look."""
    margin = summary.quorum.margin
    verdict = margin.short if margin else summary.quorum.sentence
    if (power := open_phase(summary)) and not is_silent(summary):
        words = ". ".join(filter(None, (power_headline(power.stage, 0), roles_text(power))))
        return words, TONES[CRITICAL if summary.down_roles else summary.severity]
    if summary.contact.old or summary.never_responded:
        return verdict, "unknown"
    up = [] if all(node_word(node) == "up" for node in summary.nodes) else [nodes_up(summary)]
    severity = CRITICAL if summary.down_roles else max(summary.quorum.severity, summary.worst_severity["node"])
    # A narrow caption keeps its first part.
    parts = (verdict, *up) if summary.quorum.severity else (*up, verdict)
    return ". ".join(parts), TONES[severity]


def _short(summary: ClusterSummary, first: Finding) -> str:
    """Return the few words of a card."""
    if first.stage:
        return str(WORDS[first.stage])
    words = {
        Harm.ROLES_DOWN: summary.headline,
        Harm.CRITICAL: _("Critical"),
        Harm.UNKNOWN: _("No response") if is_silent(summary) else _("Unknown"),
        Harm.WARNING: _("Warning"),
        Harm.PLANNED: _("Planned work"),
    }
    return words[first.harm]


def _longest_name(cluster: Cluster, settings: WallSettings) -> str:
    shown = role_names(cluster, settings).values()
    return max(shown, key=lambda name: (len(name), name), default="")


def _asides(summary: ClusterSummary, names: WallNames, settings: WallSettings) -> Iterator[dict[str, object]]:
    """Yield what could stand at the end of the caption, the most important first."""
    if summary.is_shut_down:
        return
    disks = sorted(state_of(names.cluster).all(Disk), key=lambda disk: disk.name)
    failed = [names.of_object(Disk.kind, disk.id, disk.name) for disk in disks if disk.state is DiskState.FAILED]
    if failed and settings.shows_problems:
        yield {"text": failed_volumes_text(failed), "isAlarm": True}
    if open_phase(summary):
        return
    known = {node.id for node in summary.nodes}
    if settings.shows_roles and (count := sum(n for node, n in summary.roles_on.items() if node not in known)):
        yield {"text": _("Without a node: %(roles)s") % {"roles": count_text("roles", count)}}
    fullest = next(iter(volumes_by_fullness(disks)), None)
    if settings.shows_capacity and fullest and fullest.space:
        percent = round(fullest.space.percent)
        figures = {"volume": names.of_object(Disk.kind, fullest.id, fullest.name), "percent": percent}
        yield {"text": _("Fullest volume: %(volume)s, %(percent)s %%") % figures, "percent": percent}

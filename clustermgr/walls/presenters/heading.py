"""The heading of a wall. It also brings the settings that the browser needs."""

from collections.abc import Sequence
from dataclasses import dataclass

from clustermgr.walls.presenters.settings import WallSettings
from clusters.models import Cluster
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words import counts


@dataclass(frozen=True, slots=True)
class Heading:
    settings: WallSettings
    counts: str


def present_heading(clusters: Sequence[Cluster], settings: WallSettings) -> Heading:
    """Return the heading with the numbers of nodes and roles."""
    summaries = [summarize(cluster) for cluster in clusters]
    nodes = sum(len(summary.nodes) for summary in summaries)
    roles = sum(summary.roles for summary in summaries)
    return Heading(settings, f"{counts.count_text('nodes', nodes)}, {counts.count_text('roles', roles)}")

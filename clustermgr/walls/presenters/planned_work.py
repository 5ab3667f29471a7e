"""The next planned work on a wall: silences, which administrators enter for maintenance.

The page hides those that are over, because it is not rendered again when time passes.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.alerts.models import Silence
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import Node
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import state_of

MAX_SILENCES = 5
"""Screens have room for about one. The others are there for when it is over."""


@dataclass(frozen=True, slots=True)
class PlannedWork:
    text: str
    begins_at: datetime
    ends_at: datetime


def present_planned(clusters: Sequence[Cluster], settings: WallSettings) -> tuple[PlannedWork, ...]:
    """Return the silences of these clusters that are not over, the earliest first."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    silences = Silence.objects.filter(cluster__in=by_id, ends_at__gt=timezone.now()).order_by("begins_at", "id")
    return tuple(_planned(silence, by_id[silence.cluster_id], settings.masked) for silence in silences[:MAX_SILENCES])


def _planned(silence: Silence, cluster: Cluster, masked: bool) -> PlannedWork:
    names = WallNames(cluster, masked)
    node = state_of(cluster).find(Node, silence.node)
    reason = _("Maintenance") if masked or not silence.reason else silence.reason
    where = names.of_object("node", node.id, node.name) if node else names.of_cluster
    return PlannedWork(f"{reason}, {where}", silence.begins_at, silence.ends_at)

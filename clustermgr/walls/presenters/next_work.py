"""The work that is planned next: silences, which administrators enter for maintenance, and scheduled patching.

The page hides what is over, because it is not rendered again when time passes.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.alerts.models import Silence
from clustermgr.maintenance.models import PatchingSchedule
from clustermgr.maintenance.services.schedules import schedule_of
from clustermgr.walls.presenters.clocks import wall_time
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import Node
from clusters.models import Cluster
from clusters.presenters.current_state import state_of

MAX_ENTRIES = 5
"""The wall shows one. The others are there for when it is over."""


@dataclass(frozen=True, slots=True)
class NextWork:
    text: str
    begins_at: datetime
    ends_at: datetime


def next_work(clusters: Sequence[Cluster], settings: WallSettings) -> tuple[NextWork, ...]:
    """Return what is not over, the earliest first."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    found = (*_silences(by_id, settings), *_patching(by_id, settings))
    return tuple(sorted(found, key=lambda work: work.begins_at)[:MAX_ENTRIES])


def _silences(clusters: Mapping[int, Cluster], settings: WallSettings) -> Iterator[NextWork]:
    silences = Silence.objects.filter(cluster__in=clusters, ends_at__gt=timezone.now()).order_by("begins_at", "id")
    for silence in silences[:MAX_ENTRIES]:
        names = settings.names(clusters[silence.cluster_id])
        node = state_of(names.cluster).find(Node, silence.node)
        reason = _("Maintenance") if settings.masked or not silence.reason else silence.reason
        where = names.of_object(Node.kind, node.id, node.name) if node else names.of_cluster
        yield NextWork(f"{where}, {reason}", silence.begins_at, silence.ends_at)


def _patching(clusters: Mapping[int, Cluster], settings: WallSettings) -> Iterator[NextWork]:
    for row in PatchingSchedule.objects.filter(cluster__in=clusters, ended_at=None).order_by("pk"):
        cluster, schedule = clusters[row.cluster_id], schedule_of(row)
        if not schedule.obstacle:
            begins_at, ends_at = (wall_time(cluster, at) for at in schedule.window(ZoneInfo(cluster.time_zone)))
            yield NextWork(f"{settings.names(cluster).of_cluster}, {_('Patching')}", begins_at, ends_at)

"""The next window of each patching schedule, as planned work."""

from collections.abc import Iterator, Mapping
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from clustermgr.maintenance.models import PatchingSchedule
from clustermgr.maintenance.services.schedules import schedule_of
from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.planned_work import PlannedWork


def planned_patching(clusters: Mapping[int, Cluster]) -> Iterator[PlannedWork]:
    for row in PatchingSchedule.objects.filter(cluster__in=clusters, ended_at=None).order_by("pk"):
        cluster, schedule = clusters[row.cluster_id], schedule_of(row)
        if not schedule.obstacle:
            begins_at, ends_at = (wall_time(cluster, at) for at in schedule.window(ZoneInfo(cluster.time_zone)))
            href = page_address("patching", cluster.slug)
            yield PlannedWork(cluster=cluster, title=_("Patching"), href=href, begins_at=begins_at, ends_at=ends_at)

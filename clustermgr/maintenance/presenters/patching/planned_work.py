"""Patching as planned work: runs that begin later, and the next window of each schedule."""

from collections.abc import Iterator, Mapping
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.services.patching import run_of
from clustermgr.maintenance.services.schedules import schedule_of
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.planned_work import PlannedWork
from clusters.presenters.page_urls import page_url


def planned_patching(clusters: Mapping[int, Cluster]) -> Iterator[PlannedWork]:
    yield from _later_runs(clusters)
    yield from _next_windows(clusters)


def _later_runs(clusters: Mapping[int, Cluster]) -> Iterator[PlannedWork]:
    """A run is planned until it begins. From then on, pages show its progress."""
    for row in PatchingRun.objects.filter(cluster__in=clusters, ended_at=None).order_by("pk"):
        cluster, run = clusters[row.cluster_id], run_of(row)
        observed_at = snapshot_of(cluster).at
        if observed_at and run.begins_at > observed_at:
            begins_at = wall_time(cluster, run.begins_at)
            href = page_url("patching-run", cluster.slug, str(row.pk))
            yield PlannedWork(cluster=cluster, title=_("Patching"), href=href, begins_at=begins_at, ends_at=begins_at)


def _next_windows(clusters: Mapping[int, Cluster]) -> Iterator[PlannedWork]:
    for row in PatchingSchedule.objects.filter(cluster__in=clusters, ended_at=None).order_by("pk"):
        cluster, schedule = clusters[row.cluster_id], schedule_of(row)
        if not schedule.obstacle:
            begins_at, ends_at = (wall_time(cluster, at) for at in schedule.window(ZoneInfo(cluster.time_zone)))
            href = page_url("patching", cluster.slug)
            yield PlannedWork(cluster=cluster, title=_("Patching"), href=href, begins_at=begins_at, ends_at=ends_at)

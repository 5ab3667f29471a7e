"""Finds the runs that are deleted with the old history of a cluster."""

from datetime import datetime

from django.db.models import QuerySet

from clustermgr.maintenance.models import PatchingRun, PatchingSchedule, ValidationRun


def old_patching_runs(cluster_id: int, before: datetime) -> QuerySet[PatchingRun]:
    """Return the patching runs that ended before that moment."""
    return PatchingRun.objects.filter(cluster_id=cluster_id, ended_at__lt=before)


def old_schedules(cluster_id: int, before: datetime) -> QuerySet[PatchingSchedule]:
    """Return the schedules that were stopped or replaced before that moment."""
    return PatchingSchedule.objects.filter(cluster_id=cluster_id, ended_at__lt=before)


def old_reports(cluster_id: int, before: datetime) -> QuerySet[ValidationRun]:
    """Return the validation reports that ended before that moment. The newest one is kept, however old it is."""
    reports = ValidationRun.objects.filter(cluster_id=cluster_id, ended_at__isnull=False)
    return reports.filter(ended_at__lt=before).exclude(pk__in=[report.pk for report in reports[:1]])

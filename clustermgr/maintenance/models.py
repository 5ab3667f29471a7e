"""Runs that take several steps: of patching, and of validation. A run that has ended is its report."""

from django.db import models

from clusters.models.cluster import Cluster
from clusters.models.run import StoredRun

OPEN = models.Q(ended_at__isnull=True)


class PatchingRun(StoredRun):
    """A run over several nodes: a stored `clustermgr.maintenance.domain.patching.run.Run`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="patching_runs")

    class Meta(StoredRun.Meta):
        constraints = [models.UniqueConstraint(fields=["cluster"], condition=OPEN, name="one_open_patching_run")]
        indexes = [models.Index(fields=["cluster", "seq"], name="patching_since")]


class PatchingSchedule(StoredRun):
    """Repeats a run until it is stopped: a stored `clustermgr.maintenance.domain.patching.schedule.Schedule`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="patching_schedules")
    token = models.ForeignKey("clusters.ApiToken", null=True, on_delete=models.SET_NULL, related_name="+")

    class Meta(StoredRun.Meta):
        constraints = [models.UniqueConstraint(fields=["cluster"], condition=OPEN, name="one_patching_schedule")]
        indexes = [models.Index(fields=["cluster", "seq"], name="patching_schedule_since")]


class ValidationRun(StoredRun):
    """A validation report: a stored `clustermgr.maintenance.domain.validation.run.Validation`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="validation_runs")

    class Meta(StoredRun.Meta):
        constraints = [models.UniqueConstraint(fields=["cluster"], condition=OPEN, name="one_open_validation_run")]
        indexes = [models.Index(fields=["cluster", "seq"], name="validation_since")]

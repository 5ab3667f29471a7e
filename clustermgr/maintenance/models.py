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


class ValidationRun(StoredRun):
    """A validation report: a stored `clustermgr.maintenance.domain.validation.run.Validation`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="validation_runs")

    class Meta(StoredRun.Meta):
        constraints = [models.UniqueConstraint(fields=["cluster"], condition=OPEN, name="one_open_validation_run")]
        indexes = [models.Index(fields=["cluster", "seq"], name="validation_since")]

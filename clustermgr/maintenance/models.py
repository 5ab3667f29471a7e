"""Runs that take several steps: of patching, and of validation. A run that has ended is its report."""

from django.conf import settings
from django.db import models

from clusters.models.cluster import Cluster

OPEN = models.Q(ended_at__isnull=True)


class StoredRun(models.Model):
    """What all runs have in common: a value of the domain, and who started it. Each kind adds its `cluster`."""

    cluster: "models.ForeignKey[Cluster, Cluster]"
    cluster_id: int
    run = models.JSONField()
    reason = models.CharField(max_length=500, blank=True)
    requested_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    requested_by_name = models.CharField(max_length=255)
    token_name = models.CharField(max_length=100, blank=True, db_default="")  # if it was started through the API
    requested_at = models.DateTimeField()  # wall time
    ended_at = models.DateTimeField(null=True)  # wall time; null while the run is open
    seq = models.BigIntegerField()

    class Meta:
        app_label = "clusters"
        abstract = True
        ordering = ["-id"]

    def __str__(self) -> str:
        return f"{self.cluster} {self.requested_at:%Y-%m-%d %H:%M}"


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

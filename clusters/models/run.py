"""What the core knows of runs: work in several steps that a user starts, such as patching. An app adds each kind."""

from django.conf import settings
from django.db import models

from clusters.domain.values.registries import ListRegistry, Registry
from clusters.models.cluster import Cluster


class StoredRun(models.Model):
    """What all runs have in common: a value of the domain, and who started it. Each kind adds its `cluster`."""

    cluster: models.ForeignKey[Cluster, Cluster]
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


RUN_MODELS: Registry[str, type[StoredRun]] = Registry()
"""By the kind under which pages and programs hear of their changes."""
SCHEDULE_MODELS: ListRegistry[type[StoredRun]] = ListRegistry()
"""Their rows start runs in the name of their users, until they have ended."""


def open_runs() -> list[models.QuerySet[StoredRun]]:
    """Return the runs of all clusters that have not ended: one query for each kind."""
    return [model._default_manager.filter(ended_at=None) for model in RUN_MODELS.values()]


def open_schedules() -> list[models.QuerySet[StoredRun]]:
    """Return the same for schedules."""
    return [model._default_manager.filter(ended_at=None) for model in SCHEDULE_MODELS]

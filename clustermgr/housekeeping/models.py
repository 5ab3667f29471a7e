"""The tables of housekeeping. Findings themselves are not stored."""

from django.db import models

from clusters.models import Cluster

MAX_REASON = 200


class KeptFinding(models.Model):
    """A finding that is hidden up to and including the day `until`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    finding = models.CharField(max_length=20)  # its id
    kind = models.CharField(max_length=20)
    name = models.TextField()
    reason = models.CharField(max_length=MAX_REASON)
    until = models.DateField()
    kept_by_name = models.CharField(max_length=255)

    class Meta:
        app_label = "clusters"
        constraints = [models.UniqueConstraint(fields=["cluster", "finding"], name="finding_kept_once")]

    def __str__(self) -> str:
        return self.name


class FileCheck(models.Model):
    """The last check of a real cluster for unused files."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="+")
    result = models.JSONField()  # `CheckedFiles`

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return str(self.cluster)

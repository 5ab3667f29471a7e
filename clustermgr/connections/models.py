"""The latest self-test of a cluster, and its action tests."""

from django.db import models

from clusters.models.cluster import Cluster
from clusters.models.run import StoredRun


class SelfTestRun(models.Model):
    """A self-test that waits, runs or has ended. A new one replaces it. All times are wall times."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="self_test")
    requested_by_name = models.CharField(max_length=255)
    requested_at = models.DateTimeField()
    process = models.CharField(max_length=100, blank=True)  # that runs it
    seen_at = models.DateTimeField(null=True)  # the last sign of life of that process
    attempts = models.PositiveSmallIntegerField(default=0)
    progress = models.PositiveSmallIntegerField(default=0)  # percent
    ended_at = models.DateTimeField(null=True)
    sections = models.JSONField(default=list)
    error = models.JSONField(default=dict)  # why there are no sections, as a message
    recording = models.BinaryField(default=b"")  # compressed with gzip

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return f"{self.cluster} {self.requested_at:%Y-%m-%d %H:%M}"


class ActionTestRun(StoredRun):
    """A stored `clustermgr.connections.domain.action_test.ActionTest`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="action_tests")

    class Meta(StoredRun.Meta):
        constraints = [
            models.UniqueConstraint(fields=["cluster"], condition=models.Q(ended_at=None), name="one_open_action_test")
        ]

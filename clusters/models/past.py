"""What pages of earlier moments need besides the changes: stored states, and the times without a response."""

from django.db import models

from clusters.models.cluster import Cluster


class StoredState(models.Model):
    """All objects of a cluster after one change, so that an earlier moment needs only the changes since then.

    The rows are made from the changes, and are made again if they are all deleted.
    """

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    seq = models.BigIntegerField()
    earliest = models.DateTimeField()  # cluster time of the earliest change since the previous row; clocks can go back
    layout = models.CharField(max_length=16)  # differs between versions whose objects have other fields
    body = models.BinaryField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "layout", "seq"], name="one_stored_state_per_seq")]
        indexes = [models.Index(fields=["cluster", "layout", "seq", "earliest"], name="stored_state_by_time")]

    def __str__(self) -> str:
        return f"{self.cluster} at {self.seq}"


class Outage(models.Model):
    """A time in which a data source did not respond, or no process observed the cluster. Times are wall time."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=255)  # of the source
    error = models.JSONField(default=dict, blank=True)  # empty if no process observed the cluster
    failing_since = models.DateTimeField()  # earlier than `began_at` if the source had another error before
    began_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True)

    class Meta:
        indexes = [models.Index(fields=["cluster", "ended_at"], name="outage_by_end")]

    def __str__(self) -> str:
        return f"{self.cluster}: {self.name}"

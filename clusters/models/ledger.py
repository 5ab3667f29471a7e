"""Tables of the ledger: sequence number and lease of each cluster, its data sources, and stored simulations."""

from django.db import models

from clusters.models.cluster import Cluster


class Ledger(models.Model):
    """The sequence number and the controller lease of a cluster."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="ledger")
    epoch = models.CharField(max_length=32)  # changes when a new history starts
    seq = models.BigIntegerField(default=0)
    horizon = models.BigIntegerField(default=0)  # pages with an older position have to reload
    at = models.DateTimeField(null=True)  # cluster time of the last commit
    read_at = models.DateTimeField(null=True)  # wall time at which the cluster's clock showed it
    cursor = models.TextField(blank=True)  # the position up to which the backend's log was read
    incidents_seq = models.BigIntegerField(null=True)  # the last change for which incidents were evaluated
    lease_holder = models.CharField(max_length=64, blank=True)
    lease_until = models.DateTimeField(null=True)
    term = models.BigIntegerField(default=0)  # increases with each new lease
    cleaned_at = models.DateTimeField(null=True)  # wall time of the last clean-up of old records
    keep_until = models.DateTimeField(null=True)  # nothing is deleted before, because the clock jumped
    history_since = models.DateTimeField(null=True)  # wall time; the clean-up has deleted earlier changes
    history_seq = models.BigIntegerField(default=0, db_default=0)  # of the first change since then

    def __str__(self) -> str:
        return f"{self.cluster} at {self.seq}"


class Source(models.Model):
    """A data source of a cluster, and when it last responded."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="sources")
    name = models.CharField(max_length=255)
    seen_at = models.DateTimeField(null=True)
    error = models.JSONField(default=dict, blank=True)
    failing_since = models.DateTimeField(null=True)
    every_s = models.FloatField(null=True)  # seconds between two observations without events
    pushed = models.BooleanField(default=False)  # the source also reports events by itself
    seq = models.BigIntegerField(default=0)  # of its last change, except `seen_at`

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "name"], name="one_source_per_name")]

    def __str__(self) -> str:
        return self.name


class Blob(models.Model):
    """Data of a backend, such as the checkpoint of a simulated cluster."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="blobs")
    name = models.CharField(max_length=40)
    at = models.DateTimeField()
    body = models.BinaryField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "name"], name="one_blob_per_name")]

    def __str__(self) -> str:
        return f"{self.cluster}: {self.name}"

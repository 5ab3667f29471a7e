"""Readings of processor, memory, storage and network in the last hour, day and week, without history and sequence
numbers.

A cluster has one row for the latest readings, and one for each minute of the hour, quarter of the day and two hours of
the week. Each row contains a few bytes for each object, at the slot that the object's gauge names.
"""

from django.db import models

from clusters.models.cluster import Cluster


class Gauge(models.Model):
    """The slot of an object in the samples. Samples from before `since` belong to an earlier object."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="gauges")
    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=255)
    slot = models.IntegerField()
    since = models.DateTimeField()  # wall time

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["cluster", "kind", "key"], name="one_gauge_per_object"),
            models.UniqueConstraint(fields=["cluster", "slot"], name="one_gauge_per_slot"),
        ]

    def __str__(self) -> str:
        return f"{self.kind}/{self.key}"


class Sample(models.Model):
    """All readings of a cluster: the latest if `minute` is NOW, otherwise the mean of a minute or a longer time."""

    NOW = 60

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="samples")
    minute = models.SmallIntegerField()  # of the hour; higher numbers are those of longer times (`readings.spans`)
    at = models.DateTimeField()  # wall time; the start of the minute or the longer time
    body = models.BinaryField()  # processor and memory
    rates = models.BinaryField(default=b"")  # storage and network; empty if the cluster does not report them
    peaks = models.BinaryField(default=b"")  # of the memory, in a minute or a quarter of an hour (`readings.peaks`)
    summary = models.BinaryField(default=b"")  # of the quarters in a row of the week
    coarse = models.BinaryField(default=b"")  # which processor figures prove no idleness (`readings.rows`)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "minute"], name="one_sample_per_minute")]

    def __str__(self) -> str:
        return f"{self.cluster} at {self.at}"

"""Counts of changes, from which the time bar is drawn."""

from django.db import models

from clusters.models.cluster import Cluster


class ChangeCount(models.Model):
    """The changes or moves of a cluster in one period: a stored `clusters.domain.times.timebar.counts.Tally`."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="change_counts", db_index=False)
    seconds = models.IntegerField()  # the length of the period
    slot = models.BigIntegerField()  # the number of such periods since 1970, in cluster time
    kind = models.CharField(max_length=20)
    count = models.BigIntegerField()
    weight = models.SmallIntegerField()  # of the worst change
    first_at = models.DateTimeField()
    last_at = models.DateTimeField()
    first_seq = models.BigIntegerField()
    last_seq = models.BigIntegerField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["cluster", "seconds", "slot", "kind"], name="one_count_per_period")
        ]

    def __str__(self) -> str:
        return f"{self.kind} since {self.first_at:%Y-%m-%d %H:%M}: {self.count}"

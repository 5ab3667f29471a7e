"""Runs of the ready-made rehearsals, their nightly schedule, and the losses that users have accepted."""

from django.db import models

from clusters.models.cluster import Cluster


class DrillRun(models.Model):
    """A run that waits, is in progress or has ended. One that has ended has a report or an error. Times are wall
    times."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="drill_runs")
    is_nightly = models.BooleanField(default=False)
    requested_by_name = models.CharField(max_length=255, blank=True)
    requested_at = models.DateTimeField()
    process = models.CharField(max_length=100, blank=True)  # that runs it
    seen_at = models.DateTimeField(null=True)  # the last sign of life of that process
    attempts = models.PositiveSmallIntegerField(default=0)
    progress = models.PositiveSmallIntegerField(default=0)  # percent
    ended_at = models.DateTimeField(null=True)
    report = models.JSONField(null=True)
    error = models.JSONField(default=dict)  # a message
    earlier = models.JSONField(default=list)  # the outcomes that the report is compared with
    earlier_at = models.DateTimeField(null=True)  # the end of their run
    seq = models.BigIntegerField(default=0, db_default=0)  # of its result, or of the last decision about that

    class Meta:
        app_label = "clusters"
        ordering = ["-id"]
        constraints = [
            models.UniqueConstraint(
                fields=["cluster"], condition=models.Q(ended_at__isnull=True), name="one_open_drill_run"
            )
        ]

    def __str__(self) -> str:
        return f"{self.cluster} {self.requested_at:%Y-%m-%d %H:%M}"


class NightlyDrill(models.Model):
    """The rehearsals of this cluster run every night. The hour and the date are in the cluster's time zone."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="nightly_drill")
    hour = models.PositiveSmallIntegerField()
    last_night = models.DateField()  # the last one that needs no further run

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return f"{self.cluster} {self.hour:02}:00"


class AcceptedLoss(models.Model):
    """The result of one rehearsal that causes no alert until it gets worse."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="accepted_losses")
    key = models.CharField(max_length=300)  # of its case
    outcome = models.JSONField()
    reason = models.CharField(max_length=500, blank=True)
    accepted_by_name = models.CharField(max_length=255)
    accepted_at = models.DateTimeField()

    class Meta:
        app_label = "clusters"
        constraints = [models.UniqueConstraint(fields=["cluster", "key"], name="one_accepted_loss")]

    def __str__(self) -> str:
        return f"{self.cluster} {self.key}"

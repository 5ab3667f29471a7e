"""Rehearsals that were recorded in the break panel."""

from django.db import models

from clusters.models.cluster import Cluster


class Recording(models.Model):
    """What was done in a simulated cluster between two moments. It is saved when it has a name.

    `cluster` is the one that the steps are repeated on. Saving changes it from a copy to its original, so that the
    rehearsal stays when the copy is removed. Use `defer(*LARGE_FIELDS)` unless they are needed.
    """

    class Job(models.TextChoices):
        EVALUATE = "evaluate", "evaluate"
        REPEAT = "repeat", "repeat"

    LARGE_FIELDS = ("first_state", "numbers", "scenario")

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="recordings")
    recorded_on = models.ForeignKey(Cluster, on_delete=models.SET_NULL, null=True, related_name="+")
    recorded_on_name = models.CharField(max_length=255)
    name = models.CharField(max_length=100, blank=True)
    started_by_name = models.CharField(max_length=255)
    started_at = models.DateTimeField()  # wall time
    stopped_at = models.DateTimeField(null=True)  # wall time
    began = models.DateTimeField()  # cluster time
    duration_ms = models.BigIntegerField(default=0)  # cluster time
    time_zone = models.CharField(max_length=64)
    after_operation = models.BigIntegerField()  # the id of the last operation before it
    first_seq = models.BigIntegerField()
    last_seq = models.BigIntegerField(default=0)
    first_state = models.BinaryField()  # compressed JSON
    numbers = models.JSONField(default=dict)  # those of a copy with replaced names; they contain the real ids
    has_random_events = models.BooleanField(default=False)
    steps = models.JSONField(default=list)  # stored when it stops, because operations are deleted later
    scenario = models.TextField(blank=True)
    evaluation = models.JSONField(null=True)
    repetition = models.JSONField(null=True)  # the latest one
    repeated_at = models.DateTimeField(null=True)  # wall time
    job = models.CharField(max_length=20, choices=Job.choices, blank=True)  # what remains to be calculated
    job_seen_at = models.DateTimeField(null=True)  # wall time; renewed by the process that calculates it
    has_job_failed = models.BooleanField(default=False)

    class Meta:
        app_label = "clusters"
        ordering = ["-id"]
        constraints = [
            models.UniqueConstraint(
                fields=["recorded_on"], condition=models.Q(stopped_at=None), name="one_open_recording"
            )
        ]

    def __str__(self) -> str:
        return self.name or f"recording {self.pk}"

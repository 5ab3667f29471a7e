"""The history: changed objects, transitions with their cause, and cluster events."""

from django.db import models

from clusters.models.cluster import Cluster
from clusters.models.operation import Operation


class Change(models.Model):
    """The value of an object after a change. Together, the rows can show the cluster at any time in the past."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="changes")
    seq = models.BigIntegerField()
    at = models.DateTimeField()  # cluster time
    recorded_at = models.DateTimeField()  # wall time
    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=255)
    after = models.JSONField(null=True)  # None: the object was deleted

    class Meta:
        indexes = [
            models.Index(fields=["cluster", "seq"], name="change_by_seq"),
            models.Index(fields=["cluster", "at"], name="change_by_time"),
            models.Index(fields=["cluster", "kind", "key", "seq"], name="change_by_object"),
        ]

    def __str__(self) -> str:
        return f"{self.kind}/{self.key} at {self.seq}"


class Transition(models.Model):
    """A change of state or owner with its cause. Answers questions such as "why did this virtual machine move"."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="transitions")
    seq = models.BigIntegerField()
    at = models.DateTimeField()
    recorded_at = models.DateTimeField()
    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=255)
    what = models.CharField(max_length=40)
    before = models.CharField(max_length=255, blank=True)
    after = models.CharField(max_length=255, blank=True)
    cause = models.CharField(max_length=20)
    evidence = models.JSONField(default=dict)
    # Operations and transitions are deleted independently.
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="transitions")

    class Meta:
        # Backends report the same transition several times. This constraint stores it once.
        constraints = [models.UniqueConstraint(fields="cluster at kind key what after".split(), name="one_fact")]
        indexes = [
            models.Index(fields=["cluster", "kind", "key", "-at"], name="transition_by_object"),
            models.Index(fields=["cluster", "seq"], name="transition_since"),
            models.Index(fields=["cluster", "what", "-recorded_at"], name="transition_by_time"),
        ]

    def __str__(self) -> str:
        return f"{self.kind}/{self.key} {self.what}: {self.before} -> {self.after}"


class LogEntry(models.Model):
    """A cluster event, as a code with parameters. Pages translate it."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="log")
    seq = models.BigIntegerField()
    at = models.DateTimeField()
    level = models.SmallIntegerField()
    code = models.IntegerField()
    subject_kind = models.CharField(max_length=40, blank=True)
    subject = models.CharField(max_length=255, blank=True)
    node = models.CharField(max_length=255, blank=True)
    params = models.JSONField(default=dict)
    text = models.TextField(blank=True)  # the text of the cluster, in its language
    native_id = models.CharField(max_length=255)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "native_id"], name="one_log_entry_per_native_id")]
        indexes = [
            # Contains all that the page Events filters by, so that the database reads only the rows that it shows.
            models.Index(
                fields=["cluster", "-at", "-id", "level", "code", "node", "subject_kind", "subject"],
                name="log_newest_first",
            ),
            models.Index(fields=["cluster", "-at"], condition=models.Q(level__gte=3), name="log_errors_newest_first"),
            models.Index(fields=["cluster", "seq"], name="log_since"),
            models.Index(fields=["cluster", "subject_kind", "subject", "-at"], name="log_by_subject"),
        ]

    def __str__(self) -> str:
        return f"{self.code} {self.subject}"

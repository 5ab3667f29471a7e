"""The audit log."""

from django.db import models


class AuditEntry(models.Model):
    """One event. Names are stored as text, so that the entry stays the same when their objects are deleted."""

    at = models.DateTimeField()
    event = models.CharField(max_length=40)
    person = models.CharField(max_length=255, blank=True)
    cluster = models.CharField(max_length=255, blank=True)
    subject = models.CharField(max_length=255, blank=True)
    details = models.JSONField(default=dict)

    def __str__(self) -> str:
        return f"{self.event} {self.subject}"

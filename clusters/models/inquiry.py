"""Requests for forecasts: a page stores them, and the process that controls the cluster answers them."""

from django.conf import settings
from django.db import models

from clusters.models.cluster import Cluster


class Inquiry(models.Model):
    """A request to forecast the effects of commands. Kept for an hour, without a sequence number.

    `epoch` and `as_of` are the position of the ledger on which the forecast is based.
    """

    key = models.CharField(max_length=43, unique=True)  # cannot be guessed
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="inquiries")
    commands = models.JSONField()
    # None: the console asks for its rehearsals.
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    asked_at = models.DateTimeField()  # wall time
    answered_at = models.DateTimeField(null=True)  # wall time
    epoch = models.CharField(max_length=32, blank=True)
    as_of = models.BigIntegerField(default=0)
    answer = models.JSONField(null=True)  # a forecast; null before the answer and after an error
    error = models.JSONField(default=dict)  # why there is none, as a message

    class Meta:
        indexes = [models.Index(fields=["cluster", "answered_at"], name="inquiry_unanswered")]

    def __str__(self) -> str:
        return f"inquiry {self.pk} to {self.cluster}"

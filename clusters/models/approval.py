"""Approval by a second person: the clusters that need it, and the requests."""

from django.conf import settings
from django.db import models

from clusters.domain.requests.approvals import Outcome
from clusters.models.api_token import ApiToken
from clusters.models.cluster import Cluster


class ApprovalRule(models.Model):
    """Which actions of a cluster need approval. Without a row, only `GeneralApprovalRule` applies."""

    cluster = models.OneToOneField(Cluster, primary_key=True, on_delete=models.CASCADE, related_name="approval_rule")
    level = models.CharField(max_length=20)  # a value of `clusters.domain.requests.approvals.ApprovalLevel`

    def __str__(self) -> str:
        return f"{self.cluster}: {self.level}"


class GeneralApprovalRule(models.Model):
    """The one level that all clusters have at least, also new ones. It does not apply to copies."""

    level = models.CharField(max_length=20)  # a value of `clusters.domain.requests.approvals.ApprovalLevel`

    def __str__(self) -> str:
        return self.level


class Approval(models.Model):
    """A request that is carried out only after a second person has approved it.

    Names are stored as text, too, so that it stays readable when the cluster, an account or the token is deleted.
    """

    key = models.CharField(max_length=40, unique=True)
    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.SET_NULL, related_name="approvals")
    cluster_name = models.CharField(max_length=255)
    topic = models.CharField(max_length=20)  # a value of `clusters.domain.requests.approvals.Topic`
    content = models.JSONField()  # what is needed to carry it out; depends on the topic
    digest = models.CharField(max_length=64)  # the same for a repeated request
    risk = models.PositiveSmallIntegerField()
    names = models.JSONField(default=list)  # of its objects
    effects = models.JSONField(default=list)  # messages, as they were at the time of the request
    setting_lines = models.JSONField(null=True)  # by language, likewise
    effect_lines = models.JSONField(null=True)
    reason = models.CharField(max_length=500, blank=True)
    requested_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    requested_by_name = models.CharField(max_length=255)
    token = models.ForeignKey(ApiToken, null=True, on_delete=models.SET_NULL, related_name="+")
    token_name = models.CharField(max_length=100, blank=True)  # if it was requested through the API
    requested_at = models.DateTimeField()  # wall time
    outcome = models.CharField(max_length=20, default=Outcome.WAITING.value)
    decided_by_name = models.CharField(max_length=255, blank=True)
    decided_at = models.DateTimeField(null=True)
    answer = models.CharField(max_length=500, blank=True)  # why it was rejected, or carried out without approval
    result = models.JSONField(default=dict)  # the number of the run that it started, or the objects that were refused
    is_seen = models.BooleanField(default=False)  # the requester has seen the outcome

    class Meta:
        ordering = ["-id"]
        indexes = [
            models.Index(fields=["outcome", "requested_at"], name="approval_waiting"),
            models.Index(fields=["requested_by", "is_seen"], name="approval_unseen"),
        ]

    def __str__(self) -> str:
        return self.key

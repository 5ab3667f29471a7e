"""Operations, and the objects that are reserved for them."""

from django.conf import settings
from django.db import models

from clusters.domain.operations import OPEN, Status
from clusters.models.cluster import Cluster

CLONING = "clone-vm"
"""The command of which an object can have several open operations, one for each copy."""


class Operation(models.Model):
    """A command that a user requested. After the request, only the controller changes it, except `cancel_requested`."""

    key = models.CharField(max_length=60, unique=True)  # its id in the backend
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="operations")
    subject_kind = models.CharField(max_length=40)
    subject = models.CharField(max_length=255)
    subject_name = models.CharField(max_length=255)  # at the time of the request
    action = models.CharField(max_length=40)  # the command's name
    command = models.JSONField()
    undo = models.JSONField(null=True)  # the command that reverses it
    setting_lines = models.JSONField(null=True)  # by language, as they were at the time of the request
    # The role of its subject was deleted, or another one has its id: it can be neither undone nor repeated.
    is_outdated = models.BooleanField(default=False, db_default=False)
    # The risk at the request, with and without what a stored setting does later. It is not sent with a higher one.
    accepted_risk = models.SmallIntegerField(null=True)
    accepted_immediate_risk = models.SmallIntegerField(null=True)
    impact = models.JSONField(null=True)  # what a person has confirmed. It is not sent if it would do more
    # It is only sent while the verdict on its request is yes.
    only_if_safe = models.BooleanField(default=False, db_default=False)
    # The limits of the verdict that its requester has accepted. Null if it is not judged, as the steps of a run.
    accepted_limits = models.JSONField(null=True)
    reason = models.CharField(max_length=500, blank=True)
    status = models.CharField(max_length=20, choices=[(s.value, s.value) for s in Status], default=Status.QUEUED)
    progress = models.SmallIntegerField(null=True)
    message = models.JSONField(default=dict)
    has_stopped = models.BooleanField(default=False, db_default=False)  # of a restart: it has come to its start
    # A value of `UsedOfflineAction`, from the moment when a command that takes a virtual machine offline is sent.
    offline_action = models.CharField(max_length=20, blank=True, default="", db_default="")
    cancel_requested = models.BooleanField(default=False)
    cancellable = models.BooleanField(default=True)  # as last reported by the cluster
    requested_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    requested_by_name = models.CharField(max_length=255)
    token_name = models.CharField(max_length=100, blank=True, db_default="")  # if it was requested through the API
    requested_at = models.DateTimeField()  # wall time
    submitted_at = models.DateTimeField(null=True)  # cluster time
    cancel_sent_at = models.DateTimeField(null=True)  # cluster time
    ended_at = models.DateTimeField(null=True)  # wall time
    deadline = models.DateTimeField(null=True)  # cluster time
    token = models.CharField(max_length=64)  # repeated requests have the same token
    batch = models.CharField(max_length=40, blank=True)  # operations that were requested together
    seq = models.BigIntegerField()

    class Meta:
        constraints = [
            # The services check this, too, but two simultaneous requests could pass that check. One request can change
            # several settings of an object; otherwise, claims allow only one open operation for each object.
            # Clones only read their object. Each claims the name of its copy.
            models.UniqueConstraint(
                fields=["cluster", "subject_kind", "subject", "action"],
                condition=models.Q(status__in=[status.value for status in sorted(OPEN)]) & ~models.Q(action=CLONING),
                name="one_open_operation_per_action",
            ),
            models.UniqueConstraint(fields=["cluster", "token"], name="one_operation_per_click"),
        ]
        indexes = [
            models.Index(fields=["cluster", "seq"], name="operation_since"),
            models.Index(fields=["cluster", "status"], name="operation_open"),
            models.Index(fields=["cluster", "subject", "-requested_at"], name="operation_by_subject"),
            models.Index(fields=["cluster", "submitted_at"], name="operation_by_time"),
        ]
        ordering = ["-id"]

    def __str__(self) -> str:
        return f"{self.action} {self.subject_name}"


class Claim(models.Model):
    """An object that an open operation affects besides its subject, such as the roles of a drained node.

    No other operation can start for it meanwhile, except further changes of settings in the same request.
    """

    operation = models.ForeignKey(Operation, on_delete=models.CASCADE, related_name="claims")
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    kind = models.CharField(max_length=40)
    key = models.CharField(max_length=255)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["operation", "kind", "key"], name="one_claim_per_operation")]
        indexes = [models.Index(fields=["cluster", "key"], name="claim_by_object")]

    def __str__(self) -> str:
        return f"{self.kind}/{self.key}"

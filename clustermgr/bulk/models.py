"""The table of bulk edits."""

from django.conf import settings
from django.db import models

from clusters.models import Approval, Cluster


class BulkEdit(models.Model):
    """The part of a bulk edit for one cluster. All parts have the same key. Until `confirmed_at`, it is a preview."""

    key = models.CharField(max_length=32)
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    batch = models.CharField(max_length=40)  # of its operations
    kind = models.CharField(max_length=10)  # "vm" or "role": the list on which it began
    action = models.CharField(max_length=40, blank=True)  # a move or a power action; "" for settings
    answers = models.JSONField(default=dict)  # of that action
    wishes = models.JSONField(default=list)  # as they were entered in the form
    origin = models.CharField(max_length=20)  # a value of `Origin`
    source = models.CharField(max_length=255, blank=True)  # the name of the file, or the key of the earlier edit
    remarks = models.JSONField(default=list)  # about parts of the file that belong to no role
    notices = models.JSONField(default=list)  # messages of `domain.notices`
    list_query = models.TextField(blank=True, default="")  # the search and the filters of the list on which it began
    unread = models.IntegerField(default=0, db_index=True)  # so many roles are still to be read from the cluster
    selection = models.JSONField(default=list)  # the roles with their wishes, until the lines are planned after that
    lines = models.JSONField(default=list)  # as `domain.lines` writes them
    requested_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    requested_by_name = models.CharField(max_length=255)
    created_at = models.DateTimeField()

    confirmed_at = models.DateTimeField(null=True)
    reason = models.CharField(max_length=500, blank=True)
    address = models.CharField(max_length=255, blank=True)  # of the browser, for the audit log
    impact = models.JSONField(null=True)  # the harms of the preview that was confirmed
    accepted_limits = models.JSONField(null=True)  # of its verdict. None: an earlier version has confirmed it
    accepted = models.JSONField(default=dict)  # version 1.4.0 has stored this instead
    approval = models.ForeignKey(Approval, null=True, on_delete=models.SET_NULL, related_name="+")
    stopped_by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    stop_reason = models.JSONField(default=dict)  # a message: why no further line is sent
    sent = models.IntegerField(default=0)  # the number of lines whose operations are stored
    outcomes = models.JSONField(default=list)  # one for each line
    counts = models.JSONField(default=dict)  # of the outcomes

    idle_since = models.DateTimeField(null=True)  # None while the worker has something to do
    process = models.CharField(max_length=255, blank=True)
    seen_at = models.DateTimeField(null=True)

    class Meta:
        app_label = "clusters"
        constraints = [models.UniqueConstraint(fields=["key", "cluster"], name="one_part_of_an_edit_per_cluster")]
        indexes = [models.Index(fields=["idle_since"], name="bulk_edit_open")]

    def __str__(self) -> str:
        return self.key

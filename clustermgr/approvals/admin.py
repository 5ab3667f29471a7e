"""Lists the requests for approval and the levels of clusters. Both are changed on the page Requests only."""

from django.contrib import admin
from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers

TEXTS = (
    model_names(models.Approval, lazy("request for approval"), lazy("requests for approval")),
    model_names(models.ApprovalRule, lazy("cluster with approval"), lazy("clusters with approval")),
    model_names(models.GeneralApprovalRule, lazy("approval for all clusters"), lazy("approval for all clusters")),
)


@admin.register(models.Approval)
class ApprovalAdmin(ReadOnly, SeenBySuperusers):
    """Only superusers can see them here."""

    list_display = ("key", "cluster", "requested_by_name", "requested_at", "reason")
    list_filter = ("cluster",)
    fields = list_display
    readonly_fields = fields


@admin.register(models.ApprovalRule)
class ApprovalRuleAdmin(ReadOnly, SeenBySuperusers):
    """Only superusers can see them here."""

    list_display = ("cluster",)
    fields = list_display
    readonly_fields = fields


@admin.register(models.GeneralApprovalRule)
class GeneralApprovalRuleAdmin(ReadOnly, SeenBySuperusers):
    """Only superusers can see it here."""

    list_display = ("level",)
    list_select_related = ()
    fields = list_display
    readonly_fields = fields

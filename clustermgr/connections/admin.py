"""Lists the latest self-test of each cluster. Its results are on its own page."""

from django.contrib import admin
from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers

TEXTS = (model_names(models.SelfTestRun, lazy("self-test"), lazy("self-tests")),)


@admin.register(models.SelfTestRun)
class SelfTestRunAdmin(ReadOnly, SeenBySuperusers):
    """Like the Connection page, only superusers can see them."""

    list_display = ("cluster", "requested_by_name", "requested_at", "ended_at")
    list_filter = ("cluster",)
    fields = list_display
    readonly_fields = fields

"""Lists the processes of the console, their shared static files and retentions. Console health shows their state."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers, show
from clusters.presenters.words.fields import FIELDS


class ProcessAdmin(ReadOnly, SeenBySuperusers):
    """These rows belong to no cluster."""

    list_select_related = ()

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        rows: QuerySet[Any] = self.model.objects.all()
        return rows if self.has_view_permission(request) else rows.none()


TEXTS = (
    model_names(models.Process, lazy("process"), lazy("processes")),
    model_names(models.StaticFile, lazy("shared static file"), lazy("shared static files")),
    FIELDS.register({"days": lazy("days")}),
    model_names(models.Retention, lazy("retention"), lazy("retentions")),
)

show(models.Process, ProcessAdmin, "computer pid address version stored_format started_at seen_at")
show(models.StaticFile, ProcessAdmin, "name used_at", exclude=("body",))
show(models.Retention, ProcessAdmin, "name days")

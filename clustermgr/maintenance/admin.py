"""Lists patching runs and validation reports."""

from django.contrib import admin
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly

TEXTS = (
    model_names(models.PatchingRun, lazy("patching run"), lazy("patching runs")),
    model_names(models.PatchingSchedule, lazy("patching schedule"), lazy("patching schedules")),
    model_names(models.ValidationRun, lazy("validation report"), lazy("validation reports")),
)


class RunAdmin(ReadOnly):
    """What the pages of all runs have in common. The run itself has a page in the console."""

    list_filter = ("cluster", "requested_at")
    fields = tuple("cluster reason requested_by requested_by_name requested_at ended_at seq".split())


@admin.register(models.PatchingRun, models.PatchingSchedule)
class PatchingRunAdmin(RunAdmin):
    """Patching runs and schedules."""

    list_display = ("id", "cluster", "requested_by_name", "requested_at", "ended_at", "reason")
    search_fields = ("requested_by_name", "reason")


@admin.register(models.ValidationRun)
class ValidationRunAdmin(RunAdmin):
    """Validation reports."""

    list_display = ("id", "cluster", "requested_by_name", "requested_at", "ended_at")
    search_fields = ("requested_by_name",)

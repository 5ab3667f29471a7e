"""Read-only pages for operations, history, events and internal tables."""

from typing import Any

from django.contrib import admin, messages
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from clusters import models
from clusters.access.permissions import Denied
from clusters.admin.readonly import ConsoleRecords, ReadOnly, SeenBySuperusers, WithoutCopies, show
from clusters.operations import services
from clusters.presenters.words.sentences import sentence


@admin.register(models.Operation)
class OperationAdmin(ReadOnly):
    """Operations with their user, reason and result."""

    cluster_filter = WithoutCopies
    list_display = (
        *"id cluster action subject_name status progress".split(),
        *"requested_by_name token_name requested_at ended_at reason".split(),
    )
    list_filter = ("status", "action", "cluster", "requested_at")
    search_fields = ("subject_name", "=subject", "requested_by_name", "token_name", "reason", "=batch", "=key")
    date_hierarchy = "requested_at"
    actions = ("cancel",)  # requests a cancellation like the console's pages do

    @admin.action(description=gettext_lazy("Cancel the selected operations"))
    def cancel(self, request: HttpRequest, queryset: QuerySet[Any]) -> None:
        """Request the cancellation of these operations. Their clusters decide whether it is still possible."""
        requested = 0
        for operation in queryset.select_related("cluster"):
            try:
                services.cancel(operation, request.user)
                requested += 1
            except (Denied, services.Refused) as refused:
                self.message_user(request, f"{operation}: {sentence(refused.message)}", messages.WARNING)
        self.message_user(request, _("Cancellations requested: %(count)s") % {"count": requested})


@admin.register(models.Incident)
class IncidentAdmin(ReadOnly):
    """Problems of clusters, with who acknowledged them."""

    list_display = tuple("id cluster summary name level began_at ended_at acknowledged_by_name note".split())
    list_filter = ("level", "cluster", "began_at")
    search_fields = ("name", "=key", "acknowledged_by_name", "note")
    exclude = ("roles",)


@admin.register(models.NodeAbsence)
class NodeAbsenceAdmin(ReadOnly):
    """When failed nodes left and returned. Their logs are left out, because they name accounts."""

    list_display = ("node", "cluster", "began_at", "returned_at")
    list_filter = ("cluster",)
    fields = list_display


@admin.register(models.Inquiry)
class InquiryAdmin(ReadOnly):
    """Forecasts that users requested in the last hour."""

    list_display = ("id", "cluster", "asked_by", "asked_at", "answered_at", "as_of", "error")
    list_filter = ("cluster", "asked_at")
    search_fields = ("asked_by__username",)
    list_select_related = ("cluster", "asked_by")


@admin.register(models.Transition)
class TransitionAdmin(ReadOnly):
    """Changes of state and owner, with their cause."""

    list_display = ("at", "cluster", "kind", "key", "what", "before", "after", "cause", "operation")
    list_filter = ("cause", "kind", "what", "cluster", "at")
    search_fields = ("key", "before", "after")
    list_select_related = ("cluster", "operation")


@admin.register(models.LogEntry)
class LogEntryAdmin(ReadOnly):
    list_display = ("at", "cluster", "level", "code", "subject", "node", "text")
    list_filter = ("level", "code", "cluster", "at")
    search_fields = ("subject", "node", "text")


# Internal tables. Content that people cannot read is left out.
show(models.Change, ReadOnly, "seq cluster at kind key", "kind cluster at", search_fields=("key",))
show(
    models.Claim, ReadOnly, "kind key cluster operation", "kind cluster",
    search_fields=("key",), list_select_related=("cluster", "operation"),
)  # fmt: skip
show(models.Source, ReadOnly, "name cluster seen_at failing_since error", "cluster", search_fields=("name",))
show(models.Ledger, ReadOnly, "cluster epoch seq horizon at lease_holder lease_until term")
show(models.ChangeCount, ReadOnly, "kind cluster first_at seconds count", "kind cluster")
show(models.Total, ReadOnly, "name cluster count seconds", "name cluster")
show(models.StoredState, ReadOnly, "cluster seq earliest", "cluster", exclude=("body",))
show(models.Outage, ReadOnly, "name cluster began_at ended_at error", "cluster")


@admin.register(models.ListOrder)
class ListOrderAdmin(ConsoleRecords, SeenBySuperusers):
    list_display = fields = ("key", "at")


class CopyAdmin(ReadOnly, SeenBySuperusers):
    """The readers of a copy with replaced names may not know its original."""


show(models.Copy, CopyAdmin, "cluster original_name taken_at names_replaced file_name", exclude=("setup", "numbers"))
show(models.Blob, ReadOnly, "name cluster at", "name cluster", exclude=("body",))
show(models.Gauge, ReadOnly, "key kind cluster slot since", "kind cluster", search_fields=("key",))
show(models.Sample, ReadOnly, "cluster minute at", "cluster", exclude=("body", "rates", "peaks", "summary", "coarse"))
show(models.MaskedNumber, ReadOnly, "number kind key cluster", "cluster", search_fields=("number", "key"))

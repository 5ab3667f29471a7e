"""The tables of the audit log, for superusers. Nothing can be changed here; the page Audit log is made for reading."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clusters.admin.names import model_names
from clusters.admin.readonly import SeenBySuperusers
from clusters.models import AuditChain, AuditEntry, AuditReceiver, RefusalCount

TEXTS = (
    model_names(AuditEntry, lazy("audit entry"), lazy("audit entries")),
    model_names(AuditChain, lazy("last seal"), lazy("last seals")),
    model_names(AuditReceiver, lazy("receiver of the audit log"), lazy("receivers of the audit log")),
    model_names(RefusalCount, lazy("counter of refusals"), lazy("counters of refusals")),
)


@admin.register(AuditEntry, AuditChain, RefusalCount)
class AuditTableAdmin(SeenBySuperusers):
    """Rows that only the console writes."""

    show_full_result_count = False

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


@admin.register(AuditReceiver)
class AuditReceiverAdmin(AuditTableAdmin):
    """Receivers, without their paths, which may contain a key."""

    fields = ("name", "host", "port", "position")

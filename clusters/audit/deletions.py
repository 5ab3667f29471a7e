"""Records the action "Delete selected" of the administration, for which Django sends no signal."""

from functools import wraps
from typing import Any

from django.contrib.admin import ModelAdmin, actions
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse

from clusters.audit.changes import RECORDED
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent


@wraps(actions.delete_selected)
def delete_selected(page: ModelAdmin[Any], request: HttpRequest, chosen: QuerySet[Any]) -> HttpResponse | None:
    """Ask for the confirmation, or delete the rows."""
    table = page.model._meta
    names = [str(row) for row in chosen] if request.POST.get("post") and table.label not in RECORDED else []
    with transaction.atomic():
        response: HttpResponse | None = actions.delete_selected(page, request, chosen)
        # For a single row, Django stores its own record with a signal.
        for name in names if response is None and len(names) > 1 else ():
            record(AuditEvent.ADMINISTRATION_CHANGED, request.user, name, object=table.model_name, change="removed")
    return response

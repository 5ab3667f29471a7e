"""The list of recent bulk edits, and the URLs of each."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import URLPattern, re_path
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clustermgr.bulk.admin import frame, pages, selecting
from clustermgr.bulk.admin.cards import ByConsoleRights
from clustermgr.bulk.domain.lines import EditSource
from clustermgr.bulk.forms.changes import fields_of
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.presenters.parts import edit_url
from clustermgr.bulk.presenters.result import recent_edits
from clustermgr.bulk.services import edits
from clusters.domain.text.amounts import is_between
from clusters.models import Role
from vms.models import VirtualMachine

MAX_EDITS = 100


@admin.register(BulkEdit)
class BulkEditAdmin(ByConsoleRights):
    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return edits.visible(request.user)

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        recent = recent_edits(request.user, MAX_EDITS)
        return frame.render(request, "vm", "recent", _("Recent bulk edits"), {"recent": recent})

    def change_view(self, request: HttpRequest, object_id: str, *others: Any, **options: Any) -> HttpResponse:
        number = int(object_id) if is_between(object_id, 1, 2**63 - 1) else 0
        return redirect(edit_url(get_object_or_404(self.get_queryset(request), pk=number).key))

    def get_urls(self) -> list[URLPattern]:
        views: dict[str, Any] = {
            "form": back_to_form, "lines": pages.lines, "progress": pages.progress, "leave-out": pages.leave_out,
            "stop": pages.stop, "reading": pages.read_progress, "stop-waiting": pages.stop_waiting,
            "use-file": pages.use_file,
        }  # fmt: skip
        guarded, key = self.admin_site.admin_view, r"^(?P<key>[0-9a-f]{32})/"
        return [
            re_path(f"{key}$", guarded(require_safe(pages.page)), name="bulk_page"),
            *(re_path(f"{key}{name}/$", guarded(view), name=f"bulk_{name}") for name, view in views.items()),
            *(
                re_path(f"{key}{origin}/$", guarded(pages.follow_up), {"origin": origin}, name=f"bulk_{origin}")
                for origin in (EditSource.AGAIN, EditSource.UNDO)
            ),
            *super().get_urls(),
        ]


@require_safe
def back_to_form(request: HttpRequest, key: str) -> HttpResponse:
    """Show the form with the roles and the wishes of an edit."""
    parts = pages.parts_or_404(request, key)
    row = parts[0].row
    model = VirtualMachine if row.kind == "vm" else Role
    roles = {(part.row.cluster_id, line.role) for part in parts for line in part.lines}
    rows = model.objects.filter(cluster__in=[part.row.cluster_id for part in parts], gone=False)
    ids = [number for number, cluster, role in rows.values_list("pk", "cluster", "key") if (cluster, role) in roles]
    if not ids:
        return redirect(edit_url(key))
    fields = fields_of(edits.wishes_of(row), parts[0].nodes)
    return selecting.settings_form(request, row.kind, selecting.Chosen(rows.filter(pk__in=ids)), fields)

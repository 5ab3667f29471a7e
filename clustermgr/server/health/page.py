"""The health of the console, for administrators. `/health/` itself only says whether the database responds."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_safe

from clustermgr.server.health.parts import check_parts
from clustermgr.server.health.processes import check_processes
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.superusers import superusers_only


@require_safe
@superusers_only(
    lazy("Only superusers can see the health of the console"),
    lazy("Contact the console's administrator."),
)
def health(request: UserRequest) -> HttpResponse:
    """Show each part of the console with its state."""
    parts = check_parts()
    processes = check_processes()
    page: dict[str, object] = {
        "crumbs": (Crumb(_("Console health")),),
        "themes": themes(),
        "parts": parts,
        "processes": processes,
        "has_several_versions": len({process.version for process in processes if not process.has_fault}) > 1,
        "faults": sum(part.has_fault for part in parts) + sum(process.has_fault for process in processes),
    }
    return render(request, "server/health.html", page)

"""The health of the console, for administrators. `/health/` itself only says whether the database responds."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_safe

from clustermgr.server.health.parts import check_parts, silent_faults
from clustermgr.server.health.processes import check_processes
from clusters.presenters.pages.added_panels import AddedPanel
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.superusers import superusers_only

for_superusers = superusers_only(
    lazy("Only superusers can see the health of the console"),
    lazy("Contact the console's administrator."),
)


@require_safe
@for_superusers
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


@require_safe
@for_superusers
def fault_line(request: UserRequest) -> HttpResponse:
    """Return the line about faults again, for a start page that stays open."""
    return render(request, "server/_faults.html", dict(faults_panel().context))


def faults_panel() -> AddedPanel:
    names = [part.name for parts in silent_faults().values() for part in parts]
    return AddedPanel("server/faults.html", {"console_faults": ", ".join(names)})

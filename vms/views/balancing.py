"""The panel "Load balancing" of a cluster. Pages request it every few seconds."""

from hashlib import sha256

from django.http import HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.html import format_html
from django.views.decorators.http import require_safe

from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.presenters.balancing import present_balancing


@require_safe
@cluster_view
def panel(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the panel, or no content if the page already shows the same."""
    shown = present_balancing(access.cluster, access.rights, timezone.now())
    version = sha256(repr(shown).encode()).hexdigest()[:16]
    if version == request.GET.get("at"):
        return HttpResponse(status=204)
    if "brief" in request.GET and not shown.moves:
        return HttpResponse(format_html('<i data-at="{}" hidden></i>', version))
    return render(request, "vms/_balancing.html", {"balancing": shown, "version": version})

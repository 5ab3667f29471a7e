"""Pages that can be printed: the audit of a cluster, and the handover to the next shift."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.models.cluster import all_clusters
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.pages.audit import present_audit
from clusters.presenters.pages.handover import present_handover
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, context_of_all_clusters, render_page
from clusters.views.login_required import signed_in


@signed_in
@require_safe
def handover(request: UserRequest) -> HttpResponse:
    """Show what the next shift must know about all clusters. The failures of copies are only rehearsed."""
    clusters, context = context_of_all_clusters(request)
    context |= {
        "handover": present_handover(all_clusters(clusters)),
        "crumbs": (Crumb(_("Handover")),),
    }
    return render(request, "clusters/reports/handover.html", context)


@require_safe
@cluster_page
def audit(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the operations of a period with old and new values."""
    context = {"audit": present_audit(access.cluster, parse_spec("operation", request.GET))}
    return render_page(request, access, "clusters/reports/audit.html", (Crumb(_("Audit")),), context)

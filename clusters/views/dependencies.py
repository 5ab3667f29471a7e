"""The dependency report of a role."""

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.presenters.pages.dependency_report import present_dependencies
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page


@require_safe
@cluster_page
def report(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Show the resources of the role, and what each depends on."""
    shown = present_dependencies(access.cluster, key)
    crumbs = [Crumb(_("Roles"), reverse("roles", args=[access.cluster.slug]))]
    crumbs += [Crumb(shown.name, shown.href)] if shown else []
    crumbs.append(Crumb(_("Dependencies")))
    status = 200 if shown else 404
    return render_page(request, access, "clusters/roles/dependencies.html", crumbs, {"report": shown}, status)

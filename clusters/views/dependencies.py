"""The dependency report of a role."""

from django.http import HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.presenters.pages.dependency_report import present_dependencies
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page
from clusters.views.visit import Visit


@require_safe
@cluster_page
def report(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Show the resources of the role, and what each depends on."""
    shown = present_dependencies(visit.cluster, key)
    crumbs = [Crumb(_("Roles"), reverse("roles", args=[visit.cluster.slug]))]
    crumbs += [Crumb(shown.name, shown.href)] if shown else []
    crumbs.append(Crumb(_("Dependencies")))
    status = 200 if shown else 404
    return render_page(request, visit, "clusters/roles/dependencies.html", crumbs, {"report": shown}, status)

"""The tab Properties of a cluster."""

from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.commands import CLUSTER
from clusters.presenters.actions.links import properties_url
from clusters.presenters.pages.configuration import present_properties, protection_note
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the properties. Their dialog changes them."""
    slug = access.cluster.slug
    context = {
        "properties": present_properties(access.state),
        "note": protection_note(slug, access.state),
        "dialog": properties_url(slug, [CLUSTER]),
    }
    return render_page(request, access, "clusters/overview/configuration.html", (Crumb(_("Properties")),), context)

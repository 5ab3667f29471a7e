"""The page Pools, and its physical disks as a CSV file."""

from django.http import HttpResponse, StreamingHttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.pools.items import PhysicalDisk
from clusters.presenters.pages.pools import present_pools
from clusters.presenters.pools.drives import drive_table
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.sheets import sheet_response


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the pools with their virtual disks, physical disks and repairs."""
    crumbs = Crumb(_("Storage"), reverse("storage", args=[access.cluster.slug])), Crumb(_("Pools"))
    context = {"storage": present_pools(access.cluster, request.GET.get("disks", ""))}
    return render_page(request, access, "clusters/pools/pools.html", crumbs, context)


@require_safe
@cluster_view
def sheet(request: UserRequest, access: ClusterAccess) -> StreamingHttpResponse:
    """Return the physical disks of all pools."""
    table = drive_table(access.state, access.state.all(PhysicalDisk))
    rows = [tuple(cell.mark.word if cell.mark else cell.text for cell in row.cells) for row in table.rows]
    return sheet_response(request, f"{access.cluster.slug}-physical-disks", [table.heads, *rows])

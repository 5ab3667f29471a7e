"""The page Pools, and its physical disks as a CSV file."""

from django.http import HttpResponse, StreamingHttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.pools.items import PhysicalDisk
from clusters.presenters.pages.pools import present_pools
from clusters.presenters.pools.drives import drive_table
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.sheets import sheet_response
from clusters.views.visit import Visit


@require_safe
@cluster_page
def page(request: UserRequest, visit: Visit) -> HttpResponse:
    """Show the pools with their virtual disks, physical disks and repairs."""
    crumbs = Crumb(_("Storage"), reverse("storage", args=[visit.cluster.slug])), Crumb(_("Pools"))
    context = {"storage": present_pools(visit.cluster, request.GET.get("disks", ""))}
    return render_page(request, visit, "clusters/pools/pools.html", crumbs, context)


@require_safe
@cluster_view
def sheet(request: UserRequest, visit: Visit) -> StreamingHttpResponse:
    """Return the physical disks of all pools."""
    table = drive_table(visit.state, visit.state.all(PhysicalDisk))
    rows = [tuple(cell.mark.word if cell.mark else cell.text for cell in row.cells) for row in table.rows]
    return sheet_response(request, f"{visit.cluster.slug}-physical-disks", [table.heads, *rows])

"""The plan for the evacuation of a volume: what moves where, before anything is changed."""

from uuid import uuid4

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.items import Disk
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page
from vms.presenters.evacuation import present_evacuation
from vms.services.disk_sizes import request_sizes


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Show the plan for one volume. `volume` in the URL selects the volume that receives all disks."""
    disk = access.state.find(Disk, key)
    if disk is None:
        raise Http404
    if request.headers.get("X-Requested-With") != "live":  # the open page loads itself again after each change
        request_sizes(access.cluster, disk)
    crumbs = Crumb(_("Storage"), reverse("storage", args=[access.cluster.slug])), Crumb(_("Evacuate the volume"))
    context = {
        "disk": disk,
        "plan": present_evacuation(access.cluster, disk, request.GET.get("volume", ""), access.rights),
        "request_href": f"{reverse('do', args=[access.cluster.slug, 'evacuate-volume'])}?kind=disk",
        "token": uuid4().hex,
    }
    return render_page(request, access, "vms/evacuation.html", crumbs, context)

"""The plan for the evacuation of a volume: what moves where, before anything is changed."""

from uuid import uuid4

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.actions import registry
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.presenters.details.places import selected
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page
from vms.presenters.evacuation import present_evacuation


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Show the plan for one volume. `volume` in the URL selects the volume that receives all disks."""
    disk = access.state.find(Disk, key)
    if disk is None:
        raise Http404
    entry = registry.check_action(registry.ACTIONS["evacuate-volume"], access.state, [Key("disk", key)], access.rights)
    crumbs = Crumb(_("Storage"), reverse("storage", args=[access.cluster.slug])), Crumb(_("Evacuate the volume"))
    context = {
        "disk": disk,
        "plan": present_evacuation(access.state, disk, request.GET.get("volume", "")),
        "refusal": sentence(entry.refusal, access.names),
        "back": selected("storage", access.cluster.slug, key),
        "request_href": f"{reverse('do', args=[access.cluster.slug, 'evacuate-volume'])}?kind=disk",
        "token": uuid4().hex,
    }
    return render_page(request, access, "vms/evacuation.html", crumbs, context)

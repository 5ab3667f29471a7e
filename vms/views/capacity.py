"""The page "Forecast": will everything still run with more machines, or without some nodes?"""

from hashlib import sha256

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.unread import is_marked_as_old
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, render_page
from vms.forms.capacity import CapacityForm
from vms.forms.capacity_answer import present_capacity


@require_safe
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the page, or only the answer if the page requests it for changed fields, and again every few seconds."""
    cluster = access.cluster
    snapshot = access.snapshot
    query = request.GET.copy()
    query.pop("version", None)
    query.pop("detailed", None)
    state = state_with_age(cluster)
    # Without the answer itself, because it takes up to a second to calculate for thousands of machines.
    version = sha256(
        repr((snapshot.epoch, snapshot.seq, is_marked_as_old(state), query.urlencode())).encode()
    ).hexdigest()[:16]
    if request.htmx and version == request.GET.get("version"):
        return HttpResponse(status=204)
    form = CapacityForm(state, query)
    context: dict[str, object] = {
        "cluster": cluster,
        "form": form,
        "capacity": present_capacity(cluster.slug, form),
        "version": version,
    }
    context["lost_node"] = None if access.refusal else form.only_lost_node
    if not request.htmx:
        return render_page(request, access, "vms/capacity.html", (Crumb(_("Forecast")),), context)
    answer = render(request, "vms/capacityupdate.html", context | {"is_update": True})
    answer["HX-Replace-Url"] = f"{request.path}?{query.urlencode()}"
    return answer

"""The way into the past of a cluster, and the present state for the band of its pages."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from clusters.domain.times.moments import with_moment
from clusters.ledger.past import states as past
from clusters.presenters.current_state import load_state_once
from clusters.presenters.pages.earlier_moment import present_state
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_page, cluster_view


@require_safe
@cluster_page
def begin(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Open the roles at the latest moment, from which the time bar leads back."""
    at = past.present_moment(access.cluster.pk) or timezone.now()
    return redirect(with_moment(reverse("roles", args=[access.cluster.slug]), at))


@require_safe
@cluster_view
def now(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the state of the cluster now."""
    return render(request, "clusters/past/present.html", {"present": present_state(load_state_once(access.cluster))})

"""Resets the recent events of a cluster: the overview counts them from now on. The events themselves stay."""

import json

from django.http import HttpResponse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from clusters.operations import services
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view


@require_POST
@cluster_view
def reset(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Count the recent events from now on, for all users."""
    services.reset_events(access.cluster, access.user, timezone.now())
    response = HttpResponse(status=204)
    response["HX-Trigger"] = json.dumps({"asked": {"text": _("Recent events were reset.")}})
    return response

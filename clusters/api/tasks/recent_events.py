"""Resets the count of recent events."""

from django.http import HttpResponse
from django.utils import timezone

from clusters.api.caller import ApiRequest
from clusters.api.routes import route
from clusters.domain.requests.scopes import Scope
from clusters.operations import services


@route("POST", "clusters/{cluster}/recent-events/reset", Scope.ACT, response={204: None}, tag="Settings")
def reset_recent_events(request: ApiRequest, cluster: str) -> HttpResponse:
    """Let the overview count the recent events from now on.

    The events themselves stay.
    """
    services.reset_events(request.caller.cluster(cluster), request.caller.user, timezone.now())
    return HttpResponse(status=204)

"""The small picture of a machine's screen."""

from django.http import HttpResponse, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.domain.screens import picture_refusal, refusal


@require_GET
@never_cache
@cluster_view
def current(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Return why there is no picture."""
    reason = refusal(access.state, key, access.rights) or picture_refusal(access.state, key)
    return JsonResponse({"reason": sentence(reason, access.names)}, status=403)

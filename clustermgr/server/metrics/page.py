"""The address that Prometheus reads. Without a token in the settings, it does not exist."""

import logging

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from django.views.decorators.http import require_safe
from prometheus_client import CONTENT_TYPE_PLAIN_0_0_4

from clustermgr.server.metrics.rendering import render

log = logging.getLogger(__name__)


@require_safe
def metrics(request: HttpRequest) -> HttpResponse:
    """Return the metrics of all clusters to programs that send the token."""
    if not settings.METRICS_TOKEN:
        raise Http404
    if not _has_token(request):
        log.warning("A request for the metrics was refused, because it did not contain the token")
        text = "This address needs the token from CLUSTERMGR_METRICS_TOKEN.\n"
        return HttpResponse(text, "text/plain", 401, headers={"WWW-Authenticate": "Bearer"})
    page = render(timezone.now(), with_roles=settings.METRICS_PER_ROLE)
    return HttpResponse(page, CONTENT_TYPE_PLAIN_0_0_4, headers={"Cache-Control": "no-store"})


def _has_token(request: HttpRequest) -> bool:
    """Only in a header: addresses appear in logs."""
    scheme, _, token = request.headers.get("Authorization", "").partition(" ")
    return scheme.lower() == "bearer" and constant_time_compare(token.strip(), settings.METRICS_TOKEN)

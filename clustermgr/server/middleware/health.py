"""Responds to monitoring, before a session would have to be read from the database."""

import logging
from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils import timezone

from clustermgr.server.upgrades import watch
from clusters.ledger import sources
from clusters.ledger.database.faults import ERRORS
from clusters.ledger.database.threads import renew_connections

log = logging.getLogger(__name__)


def report_health(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: respond whether the console works. It needs no sign-in, so the response contains nothing else."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if request.path.rstrip("/") != "/health":
            return respond(request)
        request.get_host()  # raises DisallowedHost
        text, status = ("ok\n", 200) if _is_healthy() else ("not ok\n", 503)
        return HttpResponse(text, "text/plain", status, headers={"Cache-Control": "no-store"})

    return answer


def _is_healthy() -> bool:
    """Return whether this process can use its database, and the data of no cluster is old without a reason."""
    if watch.mismatch():
        log.error("The database has another stored format than this process. Run `manage.py checkupgrade`.")
        return False
    try:
        neglected = sources.neglected(timezone.now())
    except ERRORS as error:
        log.error("The health check cannot reach the database: %s", error)
        renew_connections()
        return False
    if neglected:
        log.error("No process of the console updates the data of these clusters: %s", ", ".join(neglected))
    return not neglected

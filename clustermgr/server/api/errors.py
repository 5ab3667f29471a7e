"""Turns each error of a request to the API into a problem."""

import logging

from django.core.exceptions import DisallowedHost, RequestDataTooBig, TooManyFieldsSent
from django.http import Http404, HttpRequest
from ninja.errors import HttpError, ValidationError

from clustermgr.approvals.api import describe_approval
from clustermgr.server.api.invalid_input import invalid_input
from clustermgr.server.error_pages import RETRY_SECONDS, database_fault
from clusters.access.permissions import Denied
from clusters.api.problems import ApiProblem
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.messages import say
from clusters.domain.text.similar_names import similar_names
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import renew_connections
from clusters.operations.approvals import AwaitsApproval
from clusters.operations.services import Refused

log = logging.getLogger(__name__)


def as_problem(request: HttpRequest, error: Exception) -> ApiProblem:
    """Return the problem that the caller receives. A fault of the console is logged."""
    match error:
        case ApiProblem():
            return error
        case Denied():
            return ApiProblem(403, error.message)
        case Refused():
            return ApiProblem(409, error.message)
        case AwaitsApproval():
            # Not 202: clients that do not know approvals would report success.
            waiting = error.approval
            return ApiProblem(409, say("approval-required", id=waiting.key), approval=describe_approval(waiting))
        case Http404():
            return _unknown_endpoint(request.path_info)
        case ValidationError():
            return invalid_input(error.errors)
        case HttpError() | RecursionError() | TooManyFieldsSent() | RequestDataTooBig():
            return ApiProblem(400, say("api-unreadable-request"))
        case DisallowedHost():
            return ApiProblem(400, say("api-host-not-allowed"))
        case _ if is_outage(error):
            log.error("A request to the API cannot use the database: %s", error)
            renew_connections()
            return ApiProblem(503, say("api-unavailable", text=database_fault(error)), retry_seconds=RETRY_SECONDS)
        case _:
            log.error("A request to the API failed: %s %r", request.method, request.path, exc_info=error)
            return ApiProblem(500, say("api-internal-error"))


def _unknown_endpoint(path: str) -> ApiProblem:
    similar = ", ".join(similar_names(path.partition("/actions/")[2], ACTIONS))
    return ApiProblem(404, say("not-found", similar=similar) if similar else say("not-found"))

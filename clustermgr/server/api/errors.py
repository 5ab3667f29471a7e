"""Turns each error of a request to the API into a problem."""

import logging

from django.core.exceptions import DisallowedHost, RequestDataTooBig, TooManyFieldsSent
from django.db import InterfaceError, OperationalError
from django.http import Http404, HttpRequest
from ninja.errors import HttpError, ValidationError

from clustermgr.approvals.api import describe_approval
from clustermgr.server.error_pages import RETRY_SECONDS, database_fault
from clusters.access.permissions import Denied
from clusters.api.problems import ApiProblem
from clusters.domain.messages import say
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
            return ApiProblem(404, say("not-found"))
        case ValidationError():
            return _invalid_value(error)
        case HttpError() | RecursionError() | TooManyFieldsSent() | RequestDataTooBig():
            return ApiProblem(400, say("api-unreadable-request"))
        case DisallowedHost():
            return ApiProblem(400, say("api-host-not-allowed"))
        case OperationalError() | InterfaceError() if "no such" not in str(error):
            log.error("A request to the API cannot use the database: %s", error)
            renew_connections()
            return ApiProblem(503, say("api-unavailable", text=database_fault(error)), retry_seconds=RETRY_SECONDS)
        case _:
            log.error("A request to the API failed: %s %r", request.method, request.path, exc_info=error)
            return ApiProblem(500, say("api-internal-error"))


def _invalid_value(error: ValidationError) -> ApiProblem:
    first = error.errors[0]
    source, *place = first["loc"]
    if source == "query":  # without the name of a class of parameters, and the number of a repeated one
        place = [name for name in place if isinstance(name, str)][-1:]
    # The place of a field of the body begins with the name of the view's parameter.
    field = ".".join(map(str, place[1:] if source == "body" else place))
    return ApiProblem(422, say("api-invalid-value", field=field or source, text=first["msg"]), field=field or None)

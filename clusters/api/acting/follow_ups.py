"""Cancels, undoes and repeats operations."""

from django.http import HttpResponse
from django.utils import timezone

from clusters.api.acting.operation_values import OperationValue, command_in
from clusters.api.acting.operations import TAG, find_operations, operation_response
from clusters.api.caller import ApiRequest
from clusters.api.problems import Problem
from clusters.api.routes import route
from clusters.domain import codec
from clusters.domain.actions.origins import destroys
from clusters.domain.scopes import Scope
from clusters.models import Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.operations.actions import undo_reason
from clusters.presenters.words.names import names_of

PATH = "clusters/{cluster}/operations/{operation}"


@route("POST", f"{PATH}/cancel", Scope.ACT, response=OperationValue, tag=TAG, accepts_limits=True)
def cancel_operation(request: ApiRequest, cluster: str, operation: str) -> HttpResponse:
    """Cancel an operation.

    The cluster decides whether that is still possible: wait for the operation to see how it ends.
    """
    found = _find(request, cluster, operation)
    services.cancel(found, request.caller.user)
    return operation_response(_find(request, cluster, operation))


@route("POST", f"{PATH}/undo", Scope.ACT, response={202: OperationValue}, tag=TAG, accepts_limits=True)
def undo_operation(request: ApiRequest, cluster: str, operation: str) -> HttpResponse:
    """Undo an operation that has succeeded in the last ten minutes.

    The answer is the new operation, also if the request is repeated. If that destroys something, it needs the scope
    `destroy`.
    """
    found = _find(request, cluster, operation)
    _require_scope(request, found, found.undo)
    names = names_of(state_of(found.cluster))
    try:
        undoing = services.request_undo(found, request.caller.user, undo_reason(found, names), timezone.now())
    except services.Refused as refused:
        raise Problem(409, refused.message, names=names) from None
    return operation_response(undoing, 202)


@route("POST", f"{PATH}/repeat", Scope.ACT, response={202: OperationValue}, tag=TAG, accepts_limits=True)
def repeat_operation(request: ApiRequest, cluster: str, operation: str) -> HttpResponse:
    """Request a failed or refused operation again.

    The answer is the new operation, also if the request is repeated. If that destroys something, it needs the scope
    `destroy`.
    """
    found = _find(request, cluster, operation)
    _require_scope(request, found, found.command)
    try:
        repetition = services.repeat(found, request.caller.user)
    except services.Refused as refused:
        raise Problem(409, refused.message, names=names_of(state_of(found.cluster))) from None
    return operation_response(repetition, 202)


def _find(request: ApiRequest, cluster: str, key: str) -> Operation:
    return find_operations(request.caller.cluster(cluster), [key])[0]


def _require_scope(request: ApiRequest, operation: Operation, stored: codec.Json) -> None:
    command = command_in(stored)
    if command and destroys(command, state_of(operation.cluster)):
        request.caller.require(Scope.DESTROY, operation.cluster)

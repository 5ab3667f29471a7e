"""Cancels, undoes and repeats operations."""

from typing import Annotated, Any

from django.http import HttpResponse
from django.utils import timezone
from pydantic import Field, WithJsonSchema

from clusters.access import permissions
from clusters.api.acting import idempotency
from clusters.api.acting.bodies import ACCEPT
from clusters.api.acting.fencing_consent import require_no_fencing
from clusters.api.acting.impact_values import ImpactFields, SentImpact, difference_from, impact_fields, sent_impact
from clusters.api.acting.operation_values import OperationValue, command_in
from clusters.api.acting.operations import TAG, find_operations, operation_response
from clusters.api.acting.risk_values import RISK, RiskName, risk_name
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.routes import route
from clusters.api.schemas import Input, MessageOut, json_response, message_json
from clusters.domain import codec
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.origins import destroys
from clusters.domain.commands import Command
from clusters.domain.messages import Message, say
from clusters.domain.requests.accepted_limits import objection_refusal
from clusters.domain.requests.scopes import Scope
from clusters.domain.values.impact import Impact
from clusters.domain.verdicts.verdict import Limit
from clusters.models import Cluster, Operation
from clusters.operations import approvals, repeating, services, undoing
from clusters.operations.verdicts import objection_now
from clusters.presenters.current_state import state_of
from clusters.presenters.operations.actions import undo_reason
from clusters.presenters.words.names import names_of

PATH = "clusters/{cluster}/operations/{operation}"


class FollowUpCheck(ImpactFields):
    """What the undo or the repetition would do. Nothing was requested."""

    risk: Annotated[RiskName, Field(description=RISK)]
    needs_approval: Annotated[bool, Field(description="The request would wait for the approval of a second person.")]
    effects: list[MessageOut]


class FollowUp(Input):
    """The limits of an undo or a repetition. The body may be left out."""

    impact: SentImpact = ""
    accept: Annotated[list[Limit], Field(default_factory=list), WithJsonSchema(ACCEPT)]


NO_BODY = FollowUp(accept=[])
FOLLOW_UP: dict[str, Any] = {
    "response": {200: FollowUpCheck, 202: OperationValue},
    "can_check": True,
    "accepts_limits": True,
    "extra": {"parameters": [idempotency.PARAMETER]},  # a repeated request finds its operation with any key
}


@route("POST", f"{PATH}/cancel", Scope.ACT, response=OperationValue, tag=TAG, accepts_limits=True)
def cancel_operation(request: ApiRequest, cluster: str, operation: str) -> HttpResponse:
    """Cancel an operation.

    The cluster decides whether that is still possible: wait for the operation to see how it ends.
    """
    found = _find(request, cluster, operation)
    services.cancel(found, request.caller.user)
    return operation_response(_find(request, cluster, operation))


@route("POST", f"{PATH}/undo", Scope.ACT, tag=TAG, **FOLLOW_UP)
def undo_operation(
    request: ApiRequest, cluster: str, operation: str, body: FollowUp = NO_BODY, check: bool = False
) -> HttpResponse:
    """Undo an operation that has succeeded in the last ten minutes.

    The answer is the new operation, also if the request is repeated. If that destroys something, it needs the scope
    `destroy`.
    """
    found = _find(request, cluster, operation)
    confirmed, accept = sent_impact(body.impact), frozenset(body.accept)
    if check:
        return _check(request, found, found.undo, undoing.refusal(found, timezone.now()), confirmed, accept)
    _require_scope(request, found, found.undo)
    names = names_of(state_of(found.cluster))
    try:
        if not undoing.refusal(found, timezone.now()):
            _require_consent(request, found, found.undo, confirmed, accept)
        opposite = services.request_undo(
            found, request.caller.user, undo_reason(found, names), timezone.now(), confirmed, accept
        )
    except services.Refused as refused:
        raise ApiProblem(409, refused.message, names=names) from None
    return operation_response(opposite, 202)


@route("POST", f"{PATH}/repeat", Scope.ACT, tag=TAG, **FOLLOW_UP)
def repeat_operation(
    request: ApiRequest, cluster: str, operation: str, body: FollowUp = NO_BODY, check: bool = False
) -> HttpResponse:
    """Request a failed or refused operation again.

    The answer is the new operation, also if the request is repeated. If that destroys something, it needs the scope
    `destroy`.
    """
    found = _find(request, cluster, operation)
    confirmed, accept = sent_impact(body.impact), frozenset(body.accept)
    if check:
        return _check(request, found, found.command, repeating.refusal(found), confirmed, accept)
    _require_scope(request, found, found.command)
    try:
        if not repeating.refusal(found):
            if not confirmed and (command := command_in(found.command)):
                require_no_fencing([command], state_of(found.cluster))
            _require_consent(request, found, found.command, confirmed, accept)
        repetition = services.repeat(found, request.caller.user, confirmed, accept)
    except services.Refused as refused:
        raise ApiProblem(409, refused.message, names=names_of(state_of(found.cluster))) from None
    return operation_response(repetition, 202)


def _find(request: ApiRequest, cluster: str, key: str) -> Operation:
    return find_operations(request.caller.cluster(cluster), [key])[0]


def _check(
    request: ApiRequest,
    operation: Operation,
    stored: codec.Json,
    refusal: Message,
    confirmed: Impact | None,
    accept: frozenset[Limit],
) -> HttpResponse:
    """Answer `?check=yes`. Raises ApiProblem or Denied if the request would be refused."""
    cluster = operation.cluster
    command = command_in(stored)
    state = state_of(cluster)
    names = names_of(state)
    if refusal or command is None:
        raise ApiProblem(409, refusal or say("cannot-be-undone"), names=names)
    if request.caller.is_limited(cluster):
        permissions.require_command(request.caller.user, cluster, command, state)
    if refusal := services.expected_refusal(cluster, command, state) or _consent_refusal(
        cluster, command, confirmed, accept
    ):
        raise ApiProblem(409, refusal, names=names)
    assessed = Assessment([command], state)
    checked: FollowUpCheck = {
        "risk": risk_name([command], state),
        "needs_approval": approvals.is_needed_for(cluster, [command]),
        "effects": [message_json(effect, names) for effect in assessed.effects],
        **impact_fields(assessed.impact, state),
    }
    return json_response(checked)


def _require_consent(
    request: ApiRequest, operation: Operation, stored: codec.Json, confirmed: Impact | None, accept: frozenset[Limit]
) -> None:
    """Raise Refused if the command would do more. A repeated request must not get here: it has changed the state."""
    cluster = operation.cluster
    command = command_in(stored)
    if command and (refusal := _consent_refusal(cluster, command, confirmed, accept)):
        permissions.require_command(request.caller.user, cluster, command, state_of(cluster))
        raise services.Refused(refusal)


def _consent_refusal(cluster: Cluster, command: Command, confirmed: Impact | None, accept: frozenset[Limit]) -> Message:
    state = state_of(cluster)
    if difference := difference_from(confirmed, [command], state):
        return difference
    return objection_refusal(objection_now(cluster, state, [command], accept, timezone.now()), is_for_program=True)


def _require_scope(request: ApiRequest, operation: Operation, stored: codec.Json) -> None:
    command = command_in(stored)
    if command is None:
        return
    state = state_of(operation.cluster)
    request.caller.require_powers_for([command], state)
    if destroys(command, state):
        request.caller.require(Scope.DESTROY, operation.cluster)
    request.caller.require_scope_for(command, state)

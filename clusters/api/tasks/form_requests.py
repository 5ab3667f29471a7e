"""Requests the command of a form, or only checks it. The answer has the shape of that of an action."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Annotated, Any, NotRequired, Protocol

from django.http import HttpResponse
from django.utils import timezone
from pydantic import Field

from clusters.access import permissions
from clusters.api.acting import idempotency
from clusters.api.acting.impact_values import (
    CHECKED,
    INTERRUPTIONS,
    InterruptedRoles,
    difference_from,
    impact_text,
    interruptions_json,
    sent_impact,
)
from clusters.api.acting.operation_values import OperationValue, operations_json
from clusters.api.acting.risk_values import RISK, RiskName, risk_name
from clusters.api.caller import ApiRequest
from clusters.api.problems import ApiProblem
from clusters.api.reading.moments import LatestMoment, moment_of
from clusters.api.schemas import MessageOut, Output, json_response, message_json
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.actions import admission
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.impact import Impact, combined, of_entries
from clusters.domain.verdicts.verdict import Verdict, join
from clusters.models import Claim, Operation
from clusters.operations import approvals, services
from clusters.operations.verdicts import verdict_now
from clusters.presenters.words.names import names_of


class FormBody(Protocol):
    """The fields that the bodies of all forms have."""

    reason: str
    impact: str


class RequestedChange(Output):
    label: str
    text: str
    at_next_start: Annotated[bool, Field(description="A virtual machine gets it when it starts again.")]


class ChangeFields(Output):
    changed: Annotated[bool, Field(description="Something differs. With `check`: something would be requested.")]
    operations: list[OperationValue]
    changes: Annotated[
        list[RequestedChange], Field(description="For people. Empty in the answer to a repeated request.")
    ]


class OnlyWithCheck(Output):
    verdict: NotRequired[Annotated[VerdictValue | None, Field(None, description="Only with `check`.")]]
    risk: NotRequired[Annotated[RiskName | None, Field(None, description=f"Only with `check`. {RISK}")]]
    needs_approval: NotRequired[
        Annotated[bool | None, Field(None, description="Only with `check`: the request would wait for approval.")]
    ]
    effects: NotRequired[
        Annotated[
            list[MessageOut] | None, Field(None, description="Only with `check`: what it interrupts or destroys.")
        ]
    ]
    impact: NotRequired[Annotated[str | None, Field(None, description=f"Only with `check`. {CHECKED}")]]
    interruptions: NotRequired[
        Annotated[list[InterruptedRoles] | None, Field(None, description=f"Only with `check`. {INTERRUPTIONS}")]
    ]


class RequestedChanges(ChangeFields, OnlyWithCheck):
    pass


@dataclass(frozen=True, slots=True)
class ChangeLine:
    """The values of `RequestedChange`."""

    label: str
    text: str
    at_next_start: bool = False


Wanted = tuple[Command | Key, Sequence[ChangeLine]]
"""The command with its summary. Instead of a command: the object, if it has these settings already."""

FORM_ROUTE: dict[str, Any] = {
    "response": {200: RequestedChanges, 202: RequestedChanges},
    "can_check": True,
    "extra": {"parameters": [idempotency.PARAMETER]},
}
"""Arguments of `route` for an endpoint that calls `request_form`."""


def request_form(
    request: ApiRequest, slug: str, content: object, body: FormBody, check: bool, wanted: Callable[[State], Wanted]
) -> HttpResponse:
    """Store the command as an operation, unless `check` is set. Raises ApiProblem.

    `content` tells this request from others with the same Idempotency-Key. It must contain no secret.
    """
    cluster = request.caller.cluster(slug)
    moment = moment_of(cluster)
    state = moment.state
    confirmed = sent_impact(body.impact)
    token, earlier = ("", {}) if check else idempotency.earlier_operations(request, cluster, [request.path, content])
    if earlier:  # first, because the form would now find that the name is in use
        return _answer(state, list(earlier.values()), (), changed=True)
    if not state.nodes():
        raise ApiProblem(409, say("found-never-observed"))
    command, lines = wanted(state)
    if isinstance(command, Key):
        if doubt := _doubt(moment, command):
            raise ApiProblem(409, doubt, names=names_of(state))
        return _answer(state, [], (), changed=False, checked=_checked(moment, []) if check else None)
    confirmed = _with_unchanged_values(confirmed, Assessment([command], state))
    difference = difference_from(confirmed, [command], state)
    if check:
        if request.caller.is_limited(cluster):
            permissions.require_command(request.caller.user, cluster, command, state)
        refusal = services.unavailable_reason(cluster) or admission.refusal(command, ActionContext(state)) or difference
        if refusal:
            raise ApiProblem(409, refusal, names=names_of(state))
        return _answer(state, [], lines, changed=True, checked=_checked(moment, [command]))
    request.caller.require_scope_for(command, state)
    try:
        if difference:
            raise services.Refused(difference)
        operation = services.request(
            cluster, command, request.caller.user, body.reason.strip(), f"{token}-0", impact=confirmed
        )
    except services.Refused as refused:
        raise ApiProblem(409, refused.message, names=names_of(state)) from None
    return _answer(state, [operation], lines, changed=True)


def _with_unchanged_values(confirmed: Impact | None, now: Assessment) -> Impact | None:
    """A form sends only what differs. So a setting that the check does not name had the wanted value then."""
    if confirmed is None:
        return None
    wanted = ((key, one.setting, one.wanted) for key, one in now.overwritten if one.present is not None)
    return combined(confirmed, of_entries(wanted))


def _doubt(moment: LatestMoment, key: Key) -> Message:
    """Return why the known settings of the object do not count: they are outdated, or about to change. Or NOTHING."""
    if unavailable := services.unavailable_reason(moment.cluster):
        return unavailable
    if moment.stale:
        return say("state-is-outdated")
    claim = Claim.objects.filter(cluster=moment.cluster, kind=key.kind, key=key.id).first()
    return services.Busy(claim.operation, key).message if claim else NOTHING


def _checked(moment: LatestMoment, commands: Sequence[Command]) -> OnlyWithCheck:
    names = names_of(moment.state)
    assessed = Assessment(commands, moment.state)
    verdict = verdict_now(moment.cluster.pk, moment.state, commands, timezone.now())
    return {
        "verdict": verdict_json(join((verdict, Verdict(remarks=assessed.weakenings))), names),
        "risk": risk_name(commands, moment.state),
        "needs_approval": approvals.is_needed_for(moment.cluster, commands),
        "effects": [message_json(effect, names) for effect in assessed.content_effects],
        "impact": impact_text(assessed.impact),
        "interruptions": interruptions_json(assessed.impact, moment.state),
    }


def _answer(
    state: State,
    operations: list[Operation],
    lines: Sequence[ChangeLine],
    *,
    changed: bool,
    checked: OnlyWithCheck | None = None,
) -> HttpResponse:
    fields: RequestedChanges = {
        "changed": changed,
        **(checked or OnlyWithCheck()),
        "operations": operations_json(operations, state),
        "changes": [{"label": one.label, "text": one.text, "at_next_start": one.at_next_start} for one in lines],
    }
    return json_response(fields, 202 if operations else 200)

"""Answers `?check=yes`: what an action would do, and for which objects it would be refused."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Annotated

from django.http import HttpResponseBase
from django.utils import timezone
from pydantic import Field

from clusters.api.acting import forecasts, plans
from clusters.api.acting.bodies import ActionBody
from clusters.api.acting.forecasts import ForecastFields
from clusters.api.acting.menu import permission_refusal
from clusters.api.acting.plans import Step
from clusters.api.acting.requesting import confirmation, require_confirmation
from clusters.api.acting.results import RefusedObject, UnchangedObject, refused_json, unchanged_json
from clusters.api.acting.risk_values import RISK, RiskName, risk_name
from clusters.api.caller import ApiRequest
from clusters.api.reading.moments import LatestMoment
from clusters.api.schemas import MessageOut, Output, message_json
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Action
from clusters.domain.editing.weakening import weakenings
from clusters.domain.verdicts.verdict import Limit, Verdict, join, no
from clusters.operations import approvals, services
from clusters.operations.verdicts import verdict_now
from clusters.presenters.words.names import names_of


class CheckFields(Output):
    changed: Annotated[bool, Field(description="The request would create at least one operation.")]
    may_request: Annotated[
        bool, Field(description="This token has the scope and the permission for the request itself.")
    ]
    needs_approval: Annotated[bool, Field(description="The request would wait for the approval of a second person.")]
    risk: Annotated[RiskName, Field(description=RISK)]
    confirm: Annotated[str | None, Field(description="The text that the request needs as `confirm`.")]
    effects: list[MessageOut]
    unchanged: list[UnchangedObject]
    refused: list[RefusedObject]


class ActionCheck(ForecastFields, CheckFields):
    """What would happen. Nothing was requested."""

    verdict: Annotated[
        VerdictValue, Field(description="Whether anything is lost that the request does not ask for. No, if refused.")
    ]


def check_action(request: ApiRequest, moment: LatestMoment, action: Action, body: ActionBody) -> HttpResponseBase:
    """Return the answer, as soon as the forecast is known. Raises ApiProblem for a wrong answer."""
    state = moment.state
    names = names_of(moment.state)
    steps = plans.plan(moment, action, body)
    denied = plans.denials(request.caller, moment, steps)
    steps = _as_if_requested(moment, plans.without_denied(steps, denied))
    keys = [step.key for step in steps if step.key]
    may_request = not permission_refusal(request.caller, moment.cluster, action, moment.state, keys)
    if getattr(body, "confirm", ""):
        require_confirmation(moment, action, body, steps)
    needed = [step for step in steps if step.is_needed]
    keys = [step.key for step in needed if step.key]
    commands = [step.command for step in needed if step.command]
    effects = (*Assessment(commands, state).content_effects, *registry.consequences(action, state, keys))
    fields: CheckFields = {
        "changed": bool(needed),
        "may_request": may_request and not plans.are_all_denied(steps, denied),
        "needs_approval": approvals.is_needed_for(moment.cluster, commands),
        "risk": risk_name(commands, state),
        "confirm": confirmation(moment, action, steps) or None,
        "effects": [message_json(effect, names) for effect in dict.fromkeys(effects)],
        "unchanged": unchanged_json(steps, state),
        "refused": refused_json(steps, state),
    }

    def complete(forecast: ForecastFields) -> ActionCheck:
        # After the forecast, so that the plan of the cluster counts.
        verdict = verdict_now(moment.cluster.pk, state, commands, timezone.now())
        if body.only_if_safe and not verdict.is_yes:
            fields["changed"] = False
            fields["refused"] = refused_json(plans.without_unsafe(steps, verdict), state)
        whole = join((verdict, *_refusals(steps), Verdict(remarks=weakenings(commands, state))))
        return ActionCheck(**fields, **forecast, verdict=verdict_json(whole, names))

    return forecasts.answer_with_forecast(request, moment, commands if action.has_forecast else [], complete)


def _refusals(steps: Sequence[Step]) -> Iterator[Verdict]:
    """What is refused was not judged. A script must not take that for a yes."""
    return (no(Limit.REQUEST, step.refusal) for step in steps if step.refusal)


def _as_if_requested(moment: LatestMoment, steps: Sequence[Step]) -> list[Step]:
    return [
        replace(step, refusal=services.expected_refusal(moment.cluster, step.command, moment.state))
        if step.command and step.is_needed
        else step
        for step in steps
    ]

"""Answers `?check=yes`: what an action would do, and for which objects it would be refused."""

from collections.abc import Iterator, Sequence
from typing import Annotated

from django.http import HttpResponseBase
from django.utils import timezone
from pydantic import Field

from clusters.api.acting import forecasts, plans
from clusters.api.acting.bodies import ActionBody
from clusters.api.acting.forecasts import ForecastFields
from clusters.api.acting.impact_values import ImpactFields, impact_fields, sent_impact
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
from clusters.domain.forecast import Forecast
from clusters.domain.requests.forecast_impact import added_by
from clusters.domain.values.impact import Impact, combined, of_entries
from clusters.domain.verdicts.verdict import Limit, Verdict, join, no
from clusters.operations import approvals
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


class ActionCheck(ForecastFields, CheckFields, ImpactFields):
    """What would happen. Nothing was requested."""

    verdict: Annotated[
        VerdictValue, Field(description="Whether anything is lost that the request does not ask for. No, if refused.")
    ]


def check_action(request: ApiRequest, moment: LatestMoment, action: Action, body: ActionBody) -> HttpResponseBase:
    """Return the answer, as soon as the forecast is known. Raises ApiProblem for a wrong answer."""
    state = moment.state
    names = names_of(moment.state)
    confirmed = sent_impact(body.impact)
    steps = plans.plan(moment, action, body)
    denied = plans.denials(request.caller, moment, steps)
    steps = plans.without_impossible(moment, plans.without_denied(steps, denied))
    keys = [step.key for step in steps if step.key]
    may_request = not permission_refusal(request.caller, moment.cluster, action, moment.state, keys)
    if may_request:  # the steps stay, so that any token learns their effects
        denied |= plans.scope_denials(request.caller, moment, steps)
        denied |= plans.discarding_denials(request.caller, moment, steps)
    if getattr(body, "confirm", ""):
        require_confirmation(moment, action, body, steps)
    keys = [step.key for step in steps if step.key and step.is_needed]
    commands = plans.needed_commands(steps)
    assessed = Assessment(commands, state)
    # Only now, so that the new impact also has the objects that an outdated one refuses.
    steps = plans.without_unconfirmed(moment, action, body.kind, steps, confirmed)
    effects = (*assessed.content_effects, *registry.consequences(action, state, keys))
    fields: CheckFields = {
        "changed": any(step.is_needed for step in steps),
        "may_request": may_request and not plans.are_all_denied(steps, denied),
        "needs_approval": approvals.is_needed_for(moment.cluster, commands),
        "risk": risk_name(commands, state),
        "confirm": confirmation(moment, action, steps) or None,
        "effects": [message_json(effect, names) for effect in dict.fromkeys(effects)],
        "unchanged": unchanged_json(steps, state),
        "refused": refused_json(steps, state),
    }

    def complete(described: ForecastFields, forecast: Forecast | None) -> ActionCheck:
        # After the forecast, so that the plan of the cluster counts.
        verdict = verdict_now(moment.cluster.pk, state, commands, timezone.now())
        judged = plans.without_unsafe(moment, body, steps)
        fields["changed"] = any(step.is_needed for step in judged)
        fields["refused"] = refused_json(judged, state)
        whole = join((verdict, *_refusals(steps), Verdict(remarks=assessed.weakenings)))
        impact = _impact(assessed, steps, forecast)
        return ActionCheck(**fields, **described, **impact_fields(impact, state), verdict=verdict_json(whole, names))

    return forecasts.answer_with_forecast(request, moment, commands if action.has_forecast else [], complete)


def _impact(assessed: Assessment, steps: Sequence[Step], forecast: Forecast | None) -> Impact:
    """Values that are as wanted already count too: the request would overwrite them if somebody changed them."""
    reached = Assessment((step.command for step in steps if step.command and step.is_reached), assessed.state)
    values = ((key, one.setting, one.present) for key, one in reached.overwritten if one.present is not None)
    impact = combined(assessed.impact, of_entries(values))
    return combined(impact, added_by(forecast, assessed)) if forecast else impact


def _refusals(steps: Sequence[Step]) -> Iterator[Verdict]:
    """What is refused was not judged. A script must not take that for a yes."""
    return (no(Limit.REQUEST, step.refusal) for step in steps if step.refusal)

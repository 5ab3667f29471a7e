"""How far the forecast of a request is: awaited, there, failed or out of date."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import target_in
from clusters.domain.forecast import NOTHING_TO_PLAN, Forecast
from clusters.domain.messages import Message
from clusters.domain.requests.forecast_impact import added_by, foreseen_by
from clusters.domain.requests.judged_forecasts import planned_verdict
from clusters.domain.values.impact import NO_HARM, Impact
from clusters.domain.verdicts.forecasts import NOT_SAFE
from clusters.domain.verdicts.verdict import Reason
from clusters.models import Cluster, Inquiry
from clusters.operations import inquiries
from clusters.presenters.current_state import state_of
from clusters.presenters.forecasts import plan
from clusters.presenters.impacts import ShownImpact
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.verdict import NO_SUBJECT, ForecastSubject, forecast_subject

PLANNERS: dict[str, Promise] = {"simulator": lazy("simulator"), "pacemaker": lazy("Pacemaker's scheduler")}
"""What calculates the forecasts of a backend. For Windows, which cannot, the console's simulator does."""
WITHOUT_ESTIMATE = frozenset({"forecast-needs-memory-of-nodes", "forecast-needs-memory-of-roles"})
"""Reasons against a forecast that also hold for an estimate."""
MAX_PAUSE_MS = 400


@dataclass(frozen=True, slots=True)
class Foresight:
    """With an `error`, the `forecast` is the console's own estimate. `key` is that of the inquiry, if there is one."""

    slug: str = ""
    key: str = ""
    subject: ForecastSubject = NO_SUBJECT
    is_awaited: bool = False
    ask_again_ms: int = 0
    error: str = ""
    forecast: Forecast | None = None
    planner: str = ""
    at: datetime | None = None
    is_outdated: bool = False
    assessed: Assessment | None = None  # its commands
    foreseen: Impact = NO_HARM
    added: ShownImpact | None = None  # to the impact of its form
    reasons: Sequence[Reason] = ()  # of the verdict; the stored findings do not name their roles

    @property
    def chooses_nodes(self) -> bool:
        """Whether a role goes to a node that no command has named for it."""
        commands = self.assessed.commands if self.assessed else ()
        named = {command.subject.id: target_in(command) for command in commands}
        outcomes = self.forecast.outcomes if self.forecast else ()
        return any(one.target not in ("", one.source, named.get(one.role)) for one in outcomes)

    @property
    def has_durations(self) -> bool:
        """Whether it says how long the change of a role takes."""
        return any(one.seconds for one in self.forecast.outcomes) if self.forecast else False


NO_FORECAST = Foresight()


def present_forecast(cluster: Cluster, inquiry: Inquiry, now: datetime) -> Foresight:
    """Return the current state of a forecast."""
    error = inquiries.failure_reason(inquiry, now)
    commands = inquiries.commands_of(inquiry)
    subject = forecast_subject(commands)
    if error.code == NOTHING_TO_PLAN:
        return NO_FORECAST
    if error:
        return failed_forecast(cluster, error, subject, inquiry.key)
    forecast = inquiries.shown_forecast(inquiry, now)
    if forecast is None:
        # So the forecast appears at most a quarter later than it is ready, and a slow one causes few requests.
        waited_ms = (now - inquiry.asked_at) // timedelta(milliseconds=1)
        pause_ms = min(max(waited_ms // 4, 10), MAX_PAUSE_MS)
        return Foresight(cluster.slug, inquiry.key, subject, is_awaited=True, ask_again_ms=pause_ms)
    return replace(
        ready_forecast(forecast, Assessment(commands, state_of(cluster))),
        slug=cluster.slug,
        key=inquiry.key,
        planner=str(PLANNERS.get(cluster.backend, "")),
        at=inquiry.answered_at,
        is_outdated=inquiries.is_shown_as_outdated(inquiry, forecast),
    )


def ready_forecast(forecast: Forecast, assessed: Assessment) -> Foresight:
    """Return the forecast with what it means for the impact of these commands."""
    reasons: Sequence[Reason] = ()
    if any(finding.code == NOT_SAFE for finding in forecast.findings):
        reasons = planned_verdict(assessed.state, assessed.commands, (), forecast).reasons
    return Foresight(
        subject=forecast_subject(assessed.commands),
        forecast=forecast,
        assessed=assessed,
        foreseen=foreseen_by(forecast, assessed),
        added=ShownImpact(added_by(forecast, assessed)),
        reasons=reasons,
    )


def failed_forecast(
    cluster: Cluster, error: Message | str, subject: ForecastSubject = NO_SUBJECT, key: str = ""
) -> Foresight:
    """Return why there is no forecast. For a drain, the console's own estimate is added."""
    if isinstance(error, str):
        text = error
    elif cluster.backend in PLANNERS:
        text = _("The cluster cannot make a forecast now. %(why)s") % {"why": _why(cluster, error)}
    else:
        text = _("The console cannot make a forecast now. %(why)s") % {"why": _why(cluster, error)}
    is_drain = subject.node and not subject.lost
    has_estimate = is_drain and (isinstance(error, str) or error.code not in WITHOUT_ESTIMATE)
    estimate = plan.estimate(cluster, subject.node) if has_estimate else None
    return Foresight(cluster.slug, key, subject, error=text, forecast=estimate)


def _why(cluster: Cluster, error: Message) -> str:
    return sentence(error, names_of(state_of(cluster)))

"""Joins the forecast of a cluster's planner with the verdict, so that the worse answer wins.

The planner knows where roles go. The verdict knows the worst moment on the way, and what no planner sees.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from clusters.domain.forecast import Forecast, RoleEffect
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict

QUORUM_LOST = say("forecast-quorum-lost")
NOT_SAFE = "forecast-not-safe"
SAFETY_UNKNOWN = "forecast-safety-unknown"
LOSSES = frozenset({RoleEffect.STOPS, RoleEffect.UNWATCHED, RoleEffect.STAYS})
MAX_REASONS = 4


def joined(forecast: Forecast, verdict: Verdict) -> Forecast:
    """Return the forecast with a finding for each loss or doubt that it does not show itself."""
    added = (finding for finding in _findings(forecast, verdict) if finding and finding not in forecast.findings)
    findings = (*added, *forecast.findings)
    if len(findings) > 1:
        findings = tuple(finding for finding in findings if finding.code != "forecast-nothing")
    return replace(forecast, findings=findings)


def _findings(forecast: Forecast, verdict: Verdict) -> Iterator[Message]:
    if any(reason.limit is Limit.QUORUM for reason in verdict.reasons):
        yield QUORUM_LOST
        return
    shown = {outcome.role for outcome in forecast.outcomes if outcome.effect in LOSSES}
    unseen = [reason for reason in verdict.reasons if not (reason.roles and shown.issuperset(reason.roles))]
    yield say("forecast-not-safe", why=_as_parameter(unseen)) if unseen else NOTHING
    if verdict.missing and not verdict.reasons:
        yield say("forecast-safety-unknown", why=_as_parameter(verdict.missing))


def _as_parameter(reasons: Iterable[Reason]) -> str:
    return to_parameter([reason.message for reason in reasons][:MAX_REASONS])

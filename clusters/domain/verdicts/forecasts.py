"""Joins the forecast of a cluster's planner with the verdict, so that the worse answer wins.

The planner knows where roles go. The verdict knows the worst moment on the way, and what no planner sees.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast, ForecastOutcome, RemainingCluster, RoleEffect
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.can_run import limit_of
from clusters.domain.verdicts.failure_plans import without_planned_doubts
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.margin import margin_of
from clusters.domain.verdicts.of_commands import outages_of
from clusters.domain.verdicts.outage import restart
from clusters.domain.verdicts.overfilling import without_room
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict, join, no

QUORUM_LOST = say("forecast-quorum-lost")
NOT_SAFE = "forecast-not-safe"
SAFETY_UNKNOWN = "forecast-safety-unknown"
WOULD_BE_REFUSED = "would-be-refused"
"""The code with which a planner says that the checks of the operation itself would end it."""
LOSSES = frozenset({RoleEffect.STOPS, RoleEffect.UNWATCHED, RoleEffect.STAYS})
WAYS = {Method.LIVE: ArrivalMethod.LIVE, Method.QUICK: ArrivalMethod.SAVED}
MAX_REASONS = 4


def with_plan(verdict: Verdict, forecast: Forecast, state: State, commands: Sequence[Command]) -> Verdict:
    """Return the verdict with what only the planner knows. It decides on the constraints of its cluster."""
    has_outage = any(outages_of(command, state) for command in commands)
    known = set(verdict.lost_roles)
    unseen = (outcome for outcome in forecast.outcomes if outcome.role not in known and outcome.effect in LOSSES)
    is_stopped = any(reason.limit is Limit.QUORUM for reason in verdict.reasons)
    planned = _planned_losses(forecast, unseen) if has_outage and not is_stopped else ()
    verdict = without_planned_doubts(verdict, knows_order=Trait.PLACES_CONTINUOUSLY in state.cluster.traits)
    refused = (no(Limit.REQUEST, finding) for finding in forecast.findings if finding.code == WOULD_BE_REFUSED)
    return join((verdict, *planned, *wrong_targets(forecast, state), *refused))


def _planned_losses(forecast: Forecast, outcomes: Iterable[ForecastOutcome]) -> Iterator[Verdict]:
    if QUORUM_LOST in forecast.findings:
        yield no(Limit.QUORUM, QUORUM_LOST)
    elif lost := [one for one in outcomes if one.priority or one.effect is RoleEffect.STAYS]:  # 0 is No Auto Start
        names = ", ".join(outcome.name for outcome in lost[:MAX_REASONS]) + (", …" if lost[MAX_REASONS:] else "")
        yield no(Limit.OWNERS, say("verdict-plan-loses-roles", roles=names), (outcome.role for outcome in lost))


def wrong_targets(forecast: Forecast, state: State) -> Iterator[Verdict]:
    """Yield the roles that the planner sends to a node which lacks something. Pacemaker knows no switches."""
    if not any(one.effect in (RoleEffect.MOVES, RoleEffect.STARTS) for one in forecast.outcomes):
        return
    capacity = Capacity(state)
    for outcome, why in (*_lacking(forecast, capacity), *without_room(forecast, capacity)):
        message = say("verdict-wrong-target", role=outcome.role, node=outcome.target, why=to_parameter([why]))
        yield no(limit_of(why), message, [outcome.role])


def _lacking(forecast: Forecast, capacity: Capacity) -> Iterator[tuple[ForecastOutcome, Message]]:
    for move in (one for one in forecast.outcomes if one.effect is RoleEffect.MOVES and one.method is not Method.OWNER):
        if role := capacity.state.find(Role, move.role):
            why = capacity.lacks(role, WAYS.get(move.method, ArrivalMethod.STARTS)).refusal(move.target)
            if why and why not in role.failed_nodes:  # these are the planner's own business
                yield move, why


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
    unseen = [reason for reason in unseen if reason.message not in forecast.findings]
    yield say("forecast-not-safe", why=_as_parameter(unseen)) if unseen else NOTHING
    yield from stopping_other_machines(verdict)
    if verdict.missing and not verdict.reasons:
        yield say("forecast-safety-unknown", why=_as_parameter(verdict.missing))


def stopping_other_machines(verdict: Verdict) -> list[Message]:
    """Return which machines outside the cluster fail with their nodes. The cluster survives that, but they do not."""
    return [remark for remark in verdict.remarks if remark.code == "verdict-other-machines-stop"]


def _as_parameter(reasons: Iterable[Reason]) -> str:
    return to_parameter([reason.message for reason in reasons][:MAX_REASONS])


def with_margins(forecast: Forecast, analysis: OutageAnalysis, node: str) -> Forecast:
    """Return the forecast with what the cluster can still lose. The analysis includes the outage of the node."""
    if forecast.afterwards is None:
        return forecast
    left = margin_of(analysis)
    afterwards = replace(forecast.afterwards, survives=left.nodes, is_upper_limit=bool(left.missing))
    return replace(forecast, afterwards=_during_restart(afterwards, analysis.copy(), node))


def _during_restart(afterwards: RemainingCluster, analysis: OutageAnalysis, node: str) -> RemainingCluster:
    if afterwards.gone:
        return replace(afterwards, away=afterwards.survives)
    verdict = analysis.apply_outage(restart(node))
    if any(reason.limit is Limit.QUORUM for reason in verdict.reasons):
        return replace(afterwards, away=None)
    if verdict.reasons:
        return replace(afterwards, away=0, restart_loses=verdict.reasons[0].message)
    left = margin_of(analysis)
    is_upper_limit = afterwards.is_upper_limit or bool(verdict.missing or left.missing)
    return replace(afterwards, away=left.nodes, is_upper_limit=is_upper_limit)

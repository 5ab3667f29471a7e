"""Lets the analysis add to a forecast what the planner of the cluster does not see."""

from collections.abc import Sequence
from dataclasses import replace

from clusters.domain.commands import Command, PauseNode, StopNode
from clusters.domain.forecast import Forecast, RoleEffect
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.apart import meetings
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.placement.role_needs import without_paths
from clusters.domain.requests.claims import drained_node, switched_off_node
from clusters.domain.requests.next_loss import judged_next_loss, remaining_nodes
from clusters.domain.requests.open_commands import may_change_plan, verdict_beside
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.forecasts import joined, with_margins, with_plan
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.of_commands import together
from clusters.domain.verdicts.verdict import Limit, Verdict, join


def analysis_after(state: State, commands: Sequence[Command]) -> OutageAnalysis:
    analysis = OutageAnalysis(state)
    for outage in together(commands, state):
        analysis.apply_outage(outage)
    return analysis


def next_loss_after(state: State, predicted: State, commands: Sequence[Command]) -> Message:
    """Return what the loss of one more node would mean; NOTHING unless one node goes, and the cluster still runs."""
    nodes = remaining_nodes(predicted, commands) if predicted.cluster.has_quorum else ()
    if not nodes:
        return NOTHING
    analysis = analysis_after(state, commands)
    not_emptied = (node for node in state.nodes() if node.id in analysis.drained and analysis.failover.hosted[node.id])
    return judged_next_loss(analysis, (*nodes, *not_emptied))


def planned_verdict(
    state: State, commands: Sequence[Command], open_commands: Sequence[Command], forecast: Forecast | None
) -> Verdict:
    """Return the verdict on a request beside the open ones, with the plan of the cluster if there is one."""
    verdict = verdict_beside(state, commands, open_commands)
    if forecast is None:
        return verdict
    planned = with_plan(verdict, forecast, state, commands)
    # The planner knows nothing of open operations, so it removes no doubt while they may change its plan.
    return join((verdict, planned)) if may_change_plan(state, open_commands) else planned


def judged(
    forecast: Forecast, state: State, commands: Sequence[Command], open_commands: Sequence[Command] = ()
) -> Forecast:
    """Return the forecast with the verdict, and with what the cluster can still lose."""
    verdict = planned_verdict(state, commands, open_commands, forecast)
    # The forecast itself shows what a simulated fault does.
    missing = tuple(reason for reason in verdict.missing if reason.limit is not Limit.REQUEST)
    # The dialog for a role says itself which data is lost.
    said = [] if together(commands, state) else [loss.message for loss in data_losses(state)]
    reasons = tuple(reason for reason in verdict.reasons if reason.message not in said)
    forecast = joined(forecast, replace(verdict, reasons=reasons, missing=missing))
    shown = {reason.limit.value for reason in verdict.reasons or missing}
    if _drain_stops_roles(forecast, state, commands):
        shown.add(Limit.OWNERS.value)
    forecast = replace(forecast, limits=tuple(sorted(shown)))
    moved = {outcome.role: outcome.target for outcome in forecast.outcomes if outcome.effect is RoleEffect.MOVES}
    slow = (
        say("access-redirected-there", node=node) for node in sorted(without_paths(state).intersection(moved.values()))
    )
    remarks = *slow, *meetings(state, moved)
    forecast = replace(forecast, findings=(*forecast.findings[:1], *remarks, *forecast.findings[1:]))
    if forecast.afterwards is None:
        return forecast
    node = next(filter(None, (drained_node(command) or switched_off_node(command) for command in commands)), "")
    return with_margins(forecast, analysis_after(state, commands), node)


def _drain_stops_roles(forecast: Forecast, state: State, commands: Sequence[Command]) -> bool:
    """Pacemaker's backend needs `owners` for that, whichever limit the verdict gives these roles."""
    is_drain = any(isinstance(command, PauseNode | StopNode) for command in commands)
    stops = any(outcome.effect is RoleEffect.STOPS for outcome in forecast.outcomes)
    return is_drain and stops and Trait.PLACES_CONTINUOUSLY in state.cluster.traits

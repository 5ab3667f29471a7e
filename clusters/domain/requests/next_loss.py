"""The loss of one more node while a command keeps one node out of service.

The analysis answers immediately. The scheduler of a cluster needs a run for each node, so a forecast that waits for it
is stored first, with PENDING in the place of this finding.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import Command
from clusters.domain.forecast import Forecast
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.claims import drained_node, switched_off_node
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.pools import POOL_STOPS
from clusters.domain.verdicts.verdict import Limit, Reason

PENDING = say("forecast-next-failure-pending")
UNKNOWN = say("forecast-next-failure-unknown")
FITS = say("forecast-next-failure-fits")
NEXT_LOSS_CODES = frozenset({"forecast-next-failure", FITS.code, PENDING.code, UNKNOWN.code})
"""The codes of all findings about the loss of one more node."""


def remaining_nodes(after: State, commands: Sequence[Command]) -> tuple[Node, ...]:
    """Return the nodes that could fail next, by name; none if the commands do not take one node out of service."""
    out = drained_node(commands[0]) or switched_off_node(commands[0]) if len(commands) == 1 else ""
    return tuple(node for node in after.nodes() if out and node.state in IN_SERVICE and node.id != out)


def worst_next_loss(after: State, losses: Mapping[str, State]) -> Message:
    """Return the effect of the worst loss of one more node, or NOTHING without `losses`.

    `losses` contains the state after the loss of each node, starting from the state `after`.
    """
    # Sorted, so that the same state always gives the same node.
    run = _running_roles(after)
    stopped = [(len(run - _running_roles(later)), node) for node, later in sorted(losses.items())]
    if not stopped:
        return NOTHING
    count, node = max(stopped, key=lambda loss: loss[0])
    return say("forecast-next-failure", count=count, node=node) if count else FITS


def judged_next_loss(analysis: OutageAnalysis, nodes: Sequence[Node]) -> Message:
    """Return the effect of the worst loss of one of these nodes, after the outages that the analysis has applied."""
    verdicts = {node.id: analysis.copy().apply_outage(failure(node.id)) for node in nodes}
    running = sum(map(len, analysis.failover.hosted.values()))
    stopped = {
        node: running if any(map(_stops_all, verdict.reasons)) else len(verdict.lost_roles)
        for node, verdict in sorted(verdicts.items())
    }
    worst = max(stopped, key=stopped.__getitem__, default="")
    if worst and stopped[worst]:
        return say("forecast-next-failure", count=stopped[worst], node=worst)
    return FITS if all(verdict.is_yes for verdict in verdicts.values()) else UNKNOWN


def _stops_all(reason: Reason) -> bool:
    return reason.limit is Limit.QUORUM or reason.message.code == POOL_STOPS


def worse_next_loss(judged: Message, planned: Message) -> Message:
    """Return the worse of the findings of the analysis and of the scheduler."""
    lost = [finding for finding in (judged, planned) if finding.code == "forecast-next-failure"]
    unharmed = planned if judged == FITS else judged
    return max(lost, key=lambda finding: int(dict(finding.params)["count"]), default=unharmed)


def is_pending(forecast: Forecast) -> bool:
    """Return whether the loss of one more node is still being calculated."""
    return PENDING in forecast.findings


def with_next_loss(forecast: Forecast, finding: Message) -> Forecast:
    """Return the forecast with this finding in the place of PENDING; NOTHING counts as unknown."""
    findings = (finding or UNKNOWN if earlier == PENDING else earlier for earlier in forecast.findings)
    return replace(forecast, findings=tuple(findings))


def _running_roles(state: State) -> set[str]:
    return {role.id for role in state.all(Role) if role.is_workload and role.state not in INACTIVE}

"""Reasons why a role would move to one node and not to the others.

Forecasts name the target without a reason. The reasons come from the console's own placement rules and the current
state, after the moves of roles with a higher priority.
"""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.bookings import INACTIVE
from clusters.domain.forecast import Forecast, ForecastOutcome
from clusters.domain.items import Role
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import NodeCandidate
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.verdicts.can_run import judged_ranking
from clusters.models import Cluster
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words import values
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class NodeReason:
    """One node, with the reason why it is selected, possible or refused."""

    mark: StateMark
    reason: str


@dataclass(frozen=True, slots=True)
class PlacementReasons:
    """The content of `clusters/forecasts/_placementreasons.html`."""

    role: str
    dom_id: str
    nodes: tuple[NodeReason, ...]


def placement_reasons(cluster: Cluster, forecast: Forecast, role: str) -> PlacementReasons | None:
    """Return every node except the current one; None if the role is not in the forecast or no longer exists."""
    state = state_with_age(cluster)
    outcome = next((outcome for outcome in forecast.outcomes if outcome.role == role), None)
    moving = state.find(Role, role)
    if outcome is None or moving is None:
        return None
    capacity = _room_before(state, forecast, outcome)
    way = ArrivalMethod.LIVE if outcome.method is Method.LIVE else ArrivalMethod.STARTS
    ranking = judged_ranking(state, moving, {outcome.source}, way, capacity)
    names = names_of(state)
    possible = [_possible(candidate, outcome, names) for candidate in ranking.candidates]
    refused = [
        NodeReason(StateMark("warn", "warn", names.get(refusal.node, refusal.node)), sentence(refusal.reason, names))
        for refusal in ranking.refusals
        if refusal.node != outcome.source
    ]
    number = forecast.outcomes.index(outcome)
    return PlacementReasons(outcome.name, f"why-{number}", (*possible, *refused))


def _room_before(state: State, forecast: Forecast, outcome: ForecastOutcome) -> Capacity:
    """Return the free memory when this role moves, after the roles with a higher priority."""
    capacity = Capacity(state)
    for other in sorted(forecast.outcomes, key=lambda other: (-other.priority, other.name)):
        if other is outcome:
            break
        role = state.find(Role, other.role)
        if role is not None and role.state not in INACTIVE and other.target != other.source:
            capacity.add_role(role, other.target)
    return capacity


def _possible(candidate: NodeCandidate, outcome: ForecastOutcome, names: Names) -> NodeReason:
    name = names.get(candidate.node, candidate.node)
    notes = [sentence(note, names) for note in candidate.notes]
    is_known = candidate.free_after_mb is not None
    figures = {"free": values.free_memory(candidate.free_after_mb)}
    free = _("%(free)s free afterwards") % figures if outcome.memory_mb and is_known else ""
    verdict = _("Would fit") if is_known and candidate.is_certain else _("Possible")
    selected = candidate.node == outcome.target != outcome.source
    text = " · ".join(part for part in (_("Chosen") if selected else verdict, *notes, free) if part)
    return NodeReason(StateMark("good" if selected else "running", "good" if selected else "calm", name), text)

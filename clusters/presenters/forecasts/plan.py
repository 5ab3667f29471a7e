"""An estimate of a drain by the console's own placement rules, for clusters without a forecast."""

from dataclasses import replace

from clusters.domain.bookings import INACTIVE
from clusters.domain.forecast import Forecast, compare
from clusters.domain.impacts.grades import Treatment, grade_of
from clusters.domain.items import Role, key_of
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement import choice as placement
from clusters.domain.state import State
from clusters.domain.values.impact import Down
from clusters.domain.verdicts.forecasts import joined, with_margins
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import drain
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.summary import shown_roles


def estimate(cluster: Cluster, node: str) -> Forecast:
    """Return where each role of the node would move, the most important first."""
    state = state_of(cluster)
    analysis = OutageAnalysis(state)
    placing = OutageAnalysis(state, counts_votes=False)  # also without quorum
    placing.failover.end_moves(but=[node])
    placing.failover.moved.clear()  # other drains take room, but are no effect of this one
    placing.apply_outage(drain(node))
    verdict = analysis.apply_outage(drain(node))
    after = placing.state_afterwards()
    roles = [role for role in shown_roles(state) if role.owner == node]
    # Roles that do not run only get another owner.
    idle = (
        (role, placement.best(replace(role, memory_mb=0), placing.failover.capacity))
        for role in roles
        if role.state in INACTIVE
    )
    after = after.with_changes(
        (key_of(role), replace(role, owner=target, target="")) for role, target in idle if target
    )
    forecast = compare(state, after, {role.id: _method(state, role) for role in roles}, {node})
    return with_margins(joined(forecast, verdict), analysis, node)


def _method(state: State, role: Role) -> Method:
    grade = grade_of(state, role, Treatment.DRAINED)
    if grade is None:
        return Method.LIVE
    return Method.QUICK if grade.down is Down.PAUSED else Method.MOVE

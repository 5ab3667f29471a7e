"""An estimate of a drain by the console's own placement rules, for clusters without a forecast."""

from collections.abc import Callable
from dataclasses import replace

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.bookings import INACTIVE
from clusters.domain.forecast import Forecast, compare
from clusters.domain.items import ClusterInfo, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.observing.move_methods import Method
from clusters.domain.placement import choice as placement
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.verdicts.forecasts import joined, with_margins
from clusters.domain.verdicts.loses import Judge
from clusters.domain.verdicts.outage import drain
from clusters.domain.versions.profiles import number
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.summary import shown_roles


def estimate(cluster: Cluster, node: str) -> Forecast:
    """Return where each role of the node would move, the most important first."""
    state = state_of(cluster)
    judge = Judge(state)
    placing = Judge(state, counts_votes=False)  # also without quorum
    placing.suffer(drain(node))
    verdict = judge.suffer(drain(node))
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
    method = _method_of(state)
    forecast = compare(state, after, {role.id: method(role) for role in roles}, {node})
    return with_margins(joined(forecast, verdict), judge, node)


def _method_of(state: State) -> Callable[[Role], Method]:
    """Return the function that returns how a role leaves.

    FCM has a threshold for the priority. Other clusters migrate live if possible, and restart the other roles.
    """
    threshold = _threshold(state.find(ClusterInfo, "self"))
    refusals = Refusals(state)
    live_migration = ACTIONS["live-migrate"].command

    def method(role: Role) -> Method:
        if role.type != RoleType.VIRTUAL_MACHINE or refusals.reason(live_migration, Key("role", role.id)):
            return Method.MOVE
        if role.priority < threshold:
            return Method.QUICK
        return Method.LIVE

    return method


def _threshold(info: ClusterInfo | None) -> int:
    return number(info.properties, "MoveTypeThreshold", 0) if info else 0

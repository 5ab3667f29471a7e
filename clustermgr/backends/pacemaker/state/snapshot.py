"""Creates the state of a cluster from one view. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state import drained_roles, quorum_device
from clustermgr.backends.pacemaker.state.affinity_rules import read_rules
from clustermgr.backends.pacemaker.state.moves import read_moves
from clustermgr.backends.pacemaker.state.networks import networks
from clustermgr.backends.pacemaker.state.nodes import cluster_item, node_items
from clustermgr.backends.pacemaker.state.roles import unit_items
from clustermgr.backends.pacemaker.state.start_sets import read_sets
from clustermgr.backends.pacemaker.state.storage import storage
from clusters.domain.items import Item, Node, Role
from clusters.domain.state import State
from clusters.domain.states import DrainState, RoleState
from clusters.domain.values.role_statuses import RoleStatus


def build_state(chosen: ChosenView, answers: Mapping[str, View], fallback_name: str, before: State) -> State:
    """Return the state of the cluster. If the view is not trusted, objects that it does not contain are kept from
    `before`."""
    items: list[Item] = [cluster_item(chosen, fallback_name), *node_items(chosen, answers)]
    for unit in chosen.view.monitor.units:
        items.extend(unit_items(unit, chosen))
    items.extend(read_rules(chosen.view.cib))
    items.extend(read_sets(chosen.view.cib))
    items.extend(storage(chosen))
    items.extend(networks(chosen, answers))
    items.extend(quorum_device.witness(chosen))
    state = State.of(_with_moves(items, chosen))
    return state if chosen.trusted else State({**before, **state})


def _with_moves(items: Iterable[Item], chosen: ChosenView) -> Iterable[Item]:
    """Add to roles the target of a move and the node that a drain took them from, and to nodes the progress of
    drains."""
    ids = {name: identity for identity, name in chosen.view.cib.node_names.items()}
    moves = read_moves(chosen.view.cib)
    targets = {move.role: ids.get(move.node, "") for move in moves if not (move.away or move.withdrawn)}
    live_moves = {move.role for move in moves if move.live}
    drained = drained_roles.drained_from(chosen.view)
    for item in items:
        if isinstance(item, Role):
            target = targets.get(item.id, "")
            is_waiting = target not in ("", item.owner) and item.state is RoleState.ONLINE
            status = RoleStatus.QUEUED if is_waiting and item.id in live_moves else item.status
            target = target if target != item.owner else ""
            yield replace(item, target=target, status=status, home=drained.get(item.id, ""))
        elif isinstance(item, Node) and item.drain is not DrainState.NONE:
            done, total = drained_roles.progress(item.id, chosen.view)
            yield replace(item, drain_done=done, drain_total=total)
        else:
            yield item

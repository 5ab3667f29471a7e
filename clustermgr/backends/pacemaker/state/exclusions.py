"""The nodes that cannot run a role, by everything that Pacemaker considers for a single node. Pure.

The reasons of stopped roles, the targets of moves, drains and forecasts use this. `node_refusal` tells whether a node
accepts roles at all.
"""

from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Ban, ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_attributes import STRATEGY
from clustermgr.backends.pacemaker.parsing.node_bans import is_node_ban
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import agent_errors, allowed_nodes, capacity, failure_policy
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.moves import is_console_move
from clustermgr.backends.pacemaker.state.promotions import PROMOTED
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.mirrors import CopyState, Mirror
from clusters.domain.values.scores import INFINITY

Reasons = Iterator[tuple[str, Message]]
"""Names of nodes, each with a reason why it cannot run the role."""
SPREAD = frozenset({"clone", "bundle"})  # kinds of roles that run on several nodes
Test = Callable[[str], bool]


def exclusions(unit: Unit, view: View, ignores: Test = is_console_move) -> dict[str, Message]:
    """Return the nodes that cannot run the role, by name, each with the first reason. Constraints whose id `ignores`
    accepts do not count."""
    reasons: dict[str, Message] = {}
    own = tuple(_own_reasons(unit, view, ignores))
    for node, reason in (*own, *_reasons_of_partners(_deciding_partners(unit, view, dict(own)), view)):
        reasons.setdefault(node, reason)
    return reasons


def refusing_nodes(unit: Unit, view: View) -> tuple[Message, ...]:
    """Return a message for each node that cannot take the role, with the id of the node. Nodes that are no possible
    owners are left out."""
    ids = {node.name: node.id for node in view.monitor.nodes}
    failed = failure_policy.unusable_nodes(unit, view)
    named = {dict(node.params)["node"] for node in failed} | _impossible_owners(unit, view)
    reasons = ((ids[node], reason) for node, reason in exclusions(unit, view).items() if node in ids)
    return (
        *failed,
        *(_with_node(reason, node) for node, reason in reasons if node not in named),
        *_without_data(unit, view),
    )


def _without_data(unit: Unit, view: View) -> Iterator[Message]:
    """Return the other nodes whose copy of the role's mirror is not current. Pacemaker itself may accept them."""
    for mirror in mirrors_of(unit, view):
        behind = (copy for copy in mirror.copies if copy.state is CopyState.BEHIND)
        yield from (copy.remark for copy in behind if copy.node not in unit.nodes)


def mirrors_of(unit: Unit, view: View) -> list[Mirror]:
    """Return the DRBD mirrors that the role needs."""
    if not view.mirrors:
        return []
    needed = {name for partner in _partners(unit, view, with_stopped_followers=False) for name in names_of(partner)}
    return [mirror for mirror in view.mirrors if any(copy.mirror in needed for copy in mirror.copies)]


def node_refusal(node: ReportedNode) -> Message:
    """Return why the node accepts no roles, or NOTHING."""
    if node.online is not True or node.unclean is not False or node.pending is not False:
        return say("why-node-offline", node=node.name)
    if node.shutdown is True:
        return say("node-shutting-down", node=node.name)
    if node.standby is not False:
        return say("why-node-standby", node=node.name)
    if node.closed_for:
        return say("why-node-paused", node=node.name)
    return say("why-node-maintenance", node=node.name) if node.maintenance is not False else NOTHING


def _with_node(reason: Message, node: str) -> Message:
    """Return the message with the id of its node instead of the name."""
    return replace(reason, params=tuple((name, node if name == "node" else value) for name, value in reason.params))


def names_of(unit: Unit) -> frozenset[str]:
    """Return the ids of the role and its resources in the configuration."""
    return frozenset({unit.id, *(member.id for member in unit.members), *map(configured_id, unit.members)})


def bans(names: frozenset[str], view: View) -> Iterator[Ban]:
    """Return the forbidden nodes from Pacemaker's list, without constraints that only make a node less preferred."""
    found = (ban for ban in view.monitor.bans if ban.resource in names and not ban.promoted and not is_node_ban(ban.id))
    return (ban for ban in found if ban.weight is None or ban.weight <= -INFINITY)


def _own_reasons(unit: Unit, view: View, ignores: Test) -> Reasons:
    names = names_of(unit)
    yield from _forbidden(names, view, ignores)
    yield from _locked(unit, view)
    yield from _never_promoted(names, view)
    yield from failure_policy.nodes_with_too_many_failures(unit, view)
    yield from agent_errors.excluded_nodes(unit, view)
    yield from _unhealthy(names, view)
    yield from allowed_nodes.others(unit, view)
    yield from capacity.too_small_nodes(unit, view)
    yield from (
        (node.name, say("why-node-inside", node=node.name))
        for node in view.monitor.nodes
        if node.guest_resource and node.guest_resource in names
    )


def _forbidden(names: frozenset[str], view: View, ignores: Test) -> Reasons:
    locations = (location for location in view.locations(sorted(names)) if location.score <= -INFINITY)
    configured = ((location.node, location.id) for location in locations if location.node)
    for node, constraint in (*configured, *((ban.node, ban.id) for ban in bans(names, view))):
        if not ignores(constraint):
            yield node, say("why-node-forbidden", node=node, constraint=constraint)


def _never_promoted(names: frozenset[str], view: View) -> Reasons:
    """Return the nodes on which the clone that the role follows may run, but may not be promoted."""
    for colocation in constraints_of(names, view.cib.constraints.colocations):
        if colocation.score >= INFINITY and colocation.leader_role in PROMOTED and colocation.follower in names:
            for ban in view.monitor.bans:
                is_forbidden = ban.promoted and (ban.weight is None or ban.weight <= -INFINITY)
                if is_forbidden and ban.resource == colocation.leader:
                    yield ban.node, say("why-partner-excluded", node=ban.node, role=colocation.leader)


def _locked(unit: Unit, view: View) -> Reasons:
    owner = next((member.locked_to for member in unit.members if member.locked_to and not member.nodes), "")
    if owner:
        others = (node.name for node in view.monitor.nodes if node.name != owner)
        yield from ((node, say("why-node-locked-out", node=node, owner=owner)) for node in others)


def _unhealthy(names: frozenset[str], view: View) -> Reasons:
    ill = [view.cib.node_names.get(node, node) for node, score in view.health.items() if score <= -INFINITY]
    if ill and not all(parse_bool(view.cib.meta(name, "allow-unhealthy-nodes")) for name in names):
        option = f"{STRATEGY}={view.cib.options.get(STRATEGY, '')}"
        yield from ((node, say("why-node-unhealthy", node=node, option=option)) for node in ill)


def _deciding_partners(unit: Unit, view: View, excluded: Container[str]) -> list[Unit]:
    """Return the partners that keep the role from nodes. `excluded` are the nodes that it cannot use anyway.

    Followers that are stopped count only if they leave the role a node: otherwise Pacemaker starts it without them.
    Running ones always count, because they would stop if the role moved to a node that they cannot use."""
    partners = list(_partners(unit, view, with_stopped_followers=True))
    if all(partner.nodes for partner in partners):
        return partners
    shared = dict(_reasons_of_partners(partners, view))
    left = (node for node in view.monitor.nodes if node.name not in excluded and node.name not in shared)
    return list(_partners(unit, view, with_stopped_followers=False)) if all(map(node_refusal, left)) else partners


def _reasons_of_partners(partners: Iterable[Unit], view: View) -> Reasons:
    """Return the nodes where one of these roles cannot run."""
    for partner in partners:
        if partner.id not in view.excluded:
            view.excluded[partner.id] = frozenset()  # ends circles of clones
            is_spread = partner.kind in SPREAD
            reasons = exclusions(partner, view) if is_spread else _own_reasons(partner, view, is_console_move)
            view.excluded[partner.id] = frozenset(dict(reasons))
        for node in sorted(view.excluded[partner.id]):
            yield node, say("why-partner-excluded", node=node, role=partner.id)


def _partners(unit: Unit, view: View, *, with_stopped_followers: bool) -> Iterator[Unit]:
    """Return the roles that must run on the same node, directly or through others.

    A role also stays away from nodes where those that follow it cannot run. The instances of a clone do not."""
    seen = {unit.id}
    waiting = [unit]
    while waiting:
        present = waiting.pop()
        names = names_of(present)
        for colocation in constraints_of(names, view.cib.constraints.colocations):
            is_follower = colocation.follower in names
            if colocation.score < INFINITY or colocation.follower_role or colocation.attribute:
                continue
            other = view.unit_of(colocation.leader if is_follower else colocation.follower)
            if other is None or other.id in seen or (not is_follower and {present.kind, other.kind} & SPREAD):
                continue
            if not (is_follower or other.nodes or with_stopped_followers):
                continue
            seen.add(other.id)
            yield other
            if other.kind not in SPREAD:  # thousands of roles may follow a clone
                waiting.append(other)


def _impossible_owners(unit: Unit, view: View) -> set[str]:
    """Return the ids of the nodes that are no possible owners of all resources."""
    ids = set(view.cib.node_names)
    possible = [allowed_nodes.possible_owners(name, view) for name in set(map(configured_id, unit.members))]
    return {node for owners in possible if owners is not None for node in ids - set(owners)}

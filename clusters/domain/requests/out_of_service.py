"""Says why nodes cannot be taken out of service, and why a patching run cannot begin."""

from collections.abc import Collection
from dataclasses import replace

from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.actions.upkeep import is_unmanaged
from clusters.domain.bookings import Bookings
from clusters.domain.commands import PatchNode
from clusters.domain.items import Item, Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import best
from clusters.domain.quorum import MEMBER_STATES, survives_without
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, NodeState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import windows_version

NO_DRAIN = "drain-not-in-version"


def refusal(state: State, node: str, leaving: Collection[str] = (), bookings: Bookings | None = None) -> Message:
    """Return why the node cannot be taken out of service now, or NOTHING. The `leaving` nodes are counted as down,
    because they may restart at any moment. `bookings` of the state make the check of many nodes faster."""
    left = _without(state, leaving)
    if reason := ACTIONS["pause-drain"].check(ActionContext(left), Key("node", node)):
        # A node that was drained before the run is ready, if its restart does not stop the cluster.
        member = state.find(Node, node)
        is_empty = reason.code == NO_DRAIN and member is not None and is_emptied(state, member)
        return against_restart(state, node, leaving) if is_empty or reason.code == "already-drained" else reason
    if reason := against_restart(state, node, leaving):
        return reason
    if held := held_roles(state, node):
        return say("patching-roles-held", node=node, role=held[0].name, count=len(held))
    if stranded := stranded_roles(left, node, leaving, bookings):
        return say("patching-roles-without-target", node=node, role=stranded[0].name, count=len(stranded))
    return NOTHING


def against_restart(state: State, node: str, leaving: Collection[str] = ()) -> Message:
    """Return why the cluster would stop without this node and the `leaving` ones, or NOTHING."""
    if state.cluster.has_quorum is not True:
        return say("no-quorum")
    costs_quorum = survives_without(_without(state, leaving), node) is None
    return say("patching-costs-quorum", node=node) if costs_quorum else NOTHING


def against_restart_now(state: State, node: Node) -> Message:
    """Return why a drained node must not be restarted by a person now, or NOTHING."""
    if node.state not in IN_SERVICE:
        return NOTHING  # it is restarting already
    return against_restart(state, node.id) if node.paused else say("patching-resumed", node=node.id)


def against_start(state: State, nodes: Collection[str]) -> Message:
    """Return why a run over these nodes could never continue, or NOTHING."""
    version = version_without_drain(state)
    can_begin = all(is_emptied(state, node) for node in state.nodes() if node.id in nodes)
    return say("patching-without-drain", version=version) if version and not can_begin else NOTHING


def version_without_drain(state: State) -> str:
    """Return the name of the cluster's version if it cannot drain nodes, as Windows Server 2008 R2, otherwise ""."""
    version = windows_version(state.cluster)
    return version.label if version and not version.drain else ""


def against_command(state: State, nodes: Collection[str]) -> Message:
    """Return why the patch command can run on none of these nodes, or NOTHING."""
    refusals = Refusals(state)
    reasons = [refusals.reason(PatchNode, Key("node", node)) for node in nodes]
    return reasons[0] if reasons and all(reasons) else NOTHING


def _without(state: State, nodes: Collection[str]) -> State:
    """Return the state in which these nodes are down. Their roles are still assigned to them."""
    members = [node for node in state.nodes() if node.id in nodes and node.state in MEMBER_STATES]
    if not members:
        return state
    votes = state.cluster.votes_present - sum(node.current_vote for node in members)
    changed: list[Item] = [replace(node, state=NodeState.DOWN) for node in members]
    changed.append(replace(state.cluster, votes_present=votes))
    return state.with_changes((key_of(item), item) for item in changed)


def held_roles(state: State, node: str) -> tuple[Role, ...]:
    """Return the roles that stop a drain of the node, because Pacemaker leaves them alone: unmanaged or blocked."""
    if Trait.MAINTENANCE not in state.cluster.traits:
        return ()
    present = (role for role in state.roles_on(node) if role.state is not RoleState.OFFLINE)
    return tuple(role for role in present if role.type not in INTERNAL_ROLES and is_unmanaged(state, key_of(role)))


def stranded_roles(
    state: State, node: str, leaving: Collection[str] = (), bookings: Bookings | None = None
) -> tuple[Role, ...]:
    """Return the running roles of the node that no other node could take, after those of the `leaving` nodes."""
    capacity = Capacity(state, bookings)
    capacity.stop_accepting(node, say("node-down"))
    stranded = []
    for checked in (*leaving, node):
        for role in sorted(state.roles_on(checked), key=lambda role: -role.known_memory_mb):
            if role.state is not RoleState.ONLINE:
                continue
            if target := best(role, capacity, {node, *leaving}):
                capacity.add_role(role, target)
            elif checked == node:
                stranded.append(role)
    return tuple(stranded)


def is_emptied(state: State, node: Node) -> bool:
    """Return whether a user has paused the node and moved its roles away, as versions without a drain need it."""
    own = (role for role in state.roles_on(node.id) if role.type not in INTERNAL_ROLES)
    return node.paused and all(role.state is RoleState.OFFLINE for role in own)

"""Conditions of actions. Each function returns why an action is not possible on an object now, or NOTHING.

Conditions of an item return GONE if it no longer exists.
"""

from collections.abc import Callable

from clusters.domain.actions.definition import ActionContext, Check
from clusters.domain.commands import PauseNode
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Disk, Item, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.placement.choice import fits, rank
from clusters.domain.placement.start_order import is_starting
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, DrainState, NodeState, ResourceState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import MISPLACED_STATUSES, MOVING_STATUSES
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import not_in_version

GONE = say("no-such-object")
# A paused node is a member: it keeps and runs what it owns (D08).


def condition_of[T: Item](kind: type[T]) -> Callable[[Callable[[T], Message]], Check]:
    """Turn a function of an item into a condition."""

    def decorate(reason: Callable[[T], Message]) -> Check:
        def check(context: ActionContext, key: Key) -> Message:
            item = context.state.find(kind, key.id)
            return GONE if item is None else reason(item)

        return check

    return decorate


# --- nodes ---


@condition_of(Node)
def node_in_service(node: Node) -> Message:
    """The Cluster service is running on the node, and the node is a member."""
    return NOTHING if node.state in IN_SERVICE else say(f"node-{node.state}")


@condition_of(Node)
def node_not_paused(node: Node) -> Message:
    if node.drain is DrainState.DRAINING:
        return say("drain-running")
    return say("already-paused") if node.paused or node.state is NodeState.PAUSED else NOTHING


@condition_of(Node)
def node_not_draining(node: Node) -> Message:
    return say("drain-running") if node.drain is DrainState.DRAINING else NOTHING


@condition_of(Node)
def node_not_drained(node: Node) -> Message:
    """A paused node can still be drained, unless it is drained already."""
    if node.drain is DrainState.DRAINING:
        return say("drain-running")
    return say("already-drained") if node.drain is DrainState.DRAINED and node.paused else NOTHING


@condition_of(Node)
def node_paused(node: Node) -> Message:
    return NOTHING if node.paused or node.state is NodeState.PAUSED else say("not-paused")


@condition_of(Node)
def node_stopped(node: Node) -> Message:
    """The node is down, so its service can be started."""
    if node.state is NodeState.QUARANTINED:
        return say("node-quarantined")
    return NOTHING if node.state in (NodeState.DOWN, NodeState.UNKNOWN) else say("already-started")


@condition_of(Node)
def node_not_member(node: Node) -> Message:
    """The node is not a member of the cluster."""
    return say("already-started") if node.state in (*IN_SERVICE, NodeState.JOINING) else NOTHING


@condition_of(Node)
def node_started(node: Node) -> Message:
    return say("already-stopped") if node.state in (NodeState.DOWN, NodeState.QUARANTINED) else NOTHING


@condition_of(Node)
def node_quarantined(node: Node) -> Message:
    return NOTHING if node.state is NodeState.QUARANTINED else say("not-quarantined")


def drain_in_version(context: ActionContext, key: Key) -> Message:
    """Windows Server 2008 R2 can pause a node, but not drain it."""
    return not_in_version(context.state, PauseNode(key.id))


def cluster_has(trait: Trait) -> Callable[[State, Key], bool]:
    """Return the condition that the cluster behaves in that way."""
    return lambda state, key: trait in state.cluster.traits


def can_pause_without_drain(context: ActionContext, key: Key) -> Message:
    return say("pause-always-drains") if Trait.ALWAYS_DRAINS in context.state.cluster.traits else NOTHING


def has_start_options(context: ActionContext, key: Key) -> Message:
    """A start can force quorum, or prevent that the node forms a cluster."""
    return say("only-normal-start") if Trait.NORMAL_START_ONLY in context.state.cluster.traits else NOTHING


def node_has_power(context: ActionContext, key: Key) -> Message:
    """The node has power. Only known for simulated clusters."""
    broken = context.state.find(ActiveFault, fault_id(Fault(FaultType.POWER, key.id)))
    return say("node-has-no-power", node=key.id) if broken else NOTHING


def no_quorum_yet(context: ActionContext, key: Key) -> Message:
    """The cluster has stopped, so quorum can be forced (Q13)."""
    return say("already-quorum") if context.state.cluster.has_quorum else NOTHING


def another_member_up(context: ActionContext, key: Key) -> Message:
    """Another node can take the drained roles, or fence the node."""
    others = [node for node in context.state.all(Node) if node.id != key.id and node.state is NodeState.UP]
    return NOTHING if others else say("no-other-node-up")


def not_the_last_node(context: ActionContext, key: Key) -> Message:
    """The last node cannot be evicted."""
    return NOTHING if len(context.state.all(Node)) > 1 else say("last-node")


# --- roles ---


@condition_of(Role)
def role_not_running(role: Role) -> Message:
    if role.status in MISPLACED_STATUSES:
        return role.information  # a second copy would destroy the data of the first one
    if role.state is RoleState.PENDING and not is_starting(role):
        return say("busy", doing=role.status)
    return say("already-running") if role.state is RoleState.ONLINE else NOTHING


@condition_of(Role)
def role_not_offline(role: Role) -> Message:
    return say("already-offline") if role.state is RoleState.OFFLINE else NOTHING


@condition_of(Role)
def role_not_moving(role: Role) -> Message:
    """The role is not moving, starting or stopping."""
    if role.status in MOVING_STATUSES:
        return say("already-moving", target=role.target)
    return say("busy", doing=role.status) if role.state is RoleState.PENDING else NOTHING


@condition_of(Role)
def role_not_backed_up(role: Role) -> Message:
    return backups.move_refusal(role)


def volume_not_backed_up(context: ActionContext, key: Key) -> Message:
    return backups.volume_move_refusal(context.state, key.id)


def owner_in_service(context: ActionContext, key: Key) -> Message:
    """A planned move needs a working source node (F04, F09)."""
    role = context.state.find(Role, key.id)
    owner = context.state.find(Node, role.owner) if role else None
    if role is None:
        return GONE
    if owner is None or owner.state not in IN_SERVICE:
        return say("node-down-planned-only", node=owner.name if owner else role.owner)
    return NOTHING


def another_node_fits(context: ActionContext, key: Key) -> Message:
    """At least one other node can take the role."""
    role = context.state.find(Role, key.id)
    if role is None:
        return GONE
    # `fits` stops at the first suitable node. The slower `rank` is only needed for the reasons.
    if fits(role, context.capacity, exclude={role.owner}):
        return NOTHING
    return rank(context.state, role.id, exclude={role.owner}, capacity=context.capacity).reason


def has_quorum(context: ActionContext, key: Key) -> Message:
    """The cluster has quorum (Q12)."""
    # If this is unknown (None), the cluster itself decides.
    return say("no-quorum") if context.state.cluster.has_quorum is False else NOTHING


# --- resources ---


@condition_of(Resource)
def resource_not_online(resource: Resource) -> Message:
    if resource.locked:
        return say("resource-locked")
    return say("already-online") if resource.state is ResourceState.ONLINE else NOTHING


@condition_of(Resource)
def resource_not_offline(resource: Resource) -> Message:
    if resource.locked:
        return say("resource-locked")
    return say("already-offline") if resource.state is ResourceState.OFFLINE else NOTHING


@condition_of(Resource)
def resource_online(resource: Resource) -> Message:
    return NOTHING if resource.state is ResourceState.ONLINE else say("not-online")


def owner_not_paused(context: ActionContext, key: Key) -> Message:
    """On a paused node, roles and resources can be taken offline but not brought online (D08), unless the cluster then
    chooses another node."""
    resource = context.state.find(Resource, key.id) if key.kind == Resource.kind else None
    role = context.state.find(Role, resource.role if resource else key.id)
    owner = context.state.find(Node, role.owner) if role else None
    if owner is not None and owner.paused and Trait.PLACES_CONTINUOUSLY not in context.state.cluster.traits:
        return say("node-paused-no-online", node=owner.name)
    return NOTHING


def owner_starts_resources(context: ActionContext, key: Key) -> Message:
    """A single resource comes online where its role is, so that node must be a member, unless the cluster chooses."""
    resource = context.state.find(Resource, key.id)
    role = context.state.find(Role, resource.role) if resource else None
    owner = context.state.find(Node, role.owner) if role else None
    if owner is None or Trait.PLACES_CONTINUOUSLY in context.state.cluster.traits:
        return NOTHING
    return node_in_service(context, Key("node", owner.id))


# --- disks ---


@condition_of(Disk)
def disk_not_in_maintenance(disk: Disk) -> Message:
    """The disk is not in maintenance mode, and not the disk witness, which has none (Q16)."""
    if disk.use is DiskUse.WITNESS:
        return say("witness-no-maintenance")
    return say("already-in-maintenance") if disk.state is DiskState.MAINTENANCE else NOTHING


@condition_of(Disk)
def disk_in_maintenance(disk: Disk) -> Message:
    return NOTHING if disk.state is DiskState.MAINTENANCE else say("not-in-maintenance")


@condition_of(Disk)
def disk_shared(disk: Disk) -> Message:
    return NOTHING if disk.use is DiskUse.SHARED_VOLUME else say("not-a-shared-volume")


@condition_of(Disk)
def disk_available(disk: Disk) -> Message:
    """The disk is unused, so it can become a shared volume."""
    reasons = {
        DiskUse.SHARED_VOLUME: say("already-shared-volume"),
        DiskUse.WITNESS: say("disk-is-witness"),
        DiskUse.ROLE: say("disk-belongs-to-role", role=disk.role),
        DiskUse.AVAILABLE: NOTHING,
    }
    return reasons[disk.use]


@condition_of(Disk)
def disk_not_redirected(disk: Disk) -> Message:
    return say("already-redirected") if disk.state is DiskState.REDIRECTED else NOTHING


@condition_of(Disk)
def disk_redirected(disk: Disk) -> Message:
    return NOTHING if disk.state is DiskState.REDIRECTED else say("not-redirected")


def disk_moves_alone(context: ActionContext, key: Key) -> Message:
    """A disk of a role moves with its role only, unless the cluster moves the role when its disk is moved."""
    disk = context.state.find(Disk, key.id)
    if disk is None or disk.use is not DiskUse.ROLE or Trait.DISKS_MOVE_ROLES in context.state.cluster.traits:
        return NOTHING
    return say("disk-belongs-to-role", role=disk.role)


def another_node_up(context: ActionContext, key: Key) -> Message:
    """Another node can own the disk."""
    disk = context.state.find(Disk, key.id)
    if disk is None:
        return GONE
    others = [node for node in context.state.all(Node) if node.id != disk.owner and node.state is NodeState.UP]
    return NOTHING if others else say("no-other-node-up")


def is_maintained(state: State, key: Key) -> bool:
    node = state.find(Node, key.id)
    return node is not None and any(note.code == "node-maintenance" for note in (node.information, *node.remarks))


def is_cluster_maintained(state: State, key: Key) -> bool:
    return state.cluster.hint.code == "cluster-maintenance-mode"


def is_unmanaged(state: State, key: Key) -> bool:
    return any(resource.locked for resource in state.resources_of(key.id))

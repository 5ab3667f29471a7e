"""What happens to the roles of a node that has left, lost contact, or returned after a restart."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import RoleChange, Service
from clustermgr.backends.simulator.nodes import drains
from clustermgr.backends.simulator.roles import failures, moves, placing, role_changes, start_order, status, transfers
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.placement.recovery import MoveMethod, starts_by_itself
from clusters.domain.states import ResourceState, RoleState

GRACE_TIMER = "grace"


def resiliency_ms(engine: Engine) -> int:
    """Return how long machines continue to run without contact to the cluster (R01); 0 in versions without that."""
    if not engine.setting("ResiliencyLevel", 0):  # versions before 2016 have no such property
        return 0
    return engine.setting("ResiliencyDefaultPeriod", 0) * 1000


def node_lost(engine: Engine, node: str) -> None:
    """Start the roles of the node on others by priority; offline roles only change their owner (F16, D14)."""
    _stop_processes(engine, node)
    # Read first, because the owners change below.
    roles = engine.facts.roles_on(node)
    drains.node_lost(engine, node)
    transfers.node_lost(engine, node)
    _redirect_moves(engine, node)
    why = ChangeReason(Cause.FAILOVER, say("node-lost", node=node))
    with engine.caused_by(why):
        for role in roles:
            _abandon_role(engine, role, node)
    # Only a cluster with quorum can change owners; otherwise that follows when the cluster forms again.
    if not engine.facts.cluster.has_quorum:
        return
    to_start = tuple(role for role in map(engine.facts.role, (role.id for role in roles)) if starts_by_itself(role))
    placing.place(engine, placing.StartRequest(to_start, why))
    started = {role.id for role in to_start}
    # Offline roles get an owner that is available, so that they can be started.
    placing.move_offline_roles(engine, [engine.facts.role(role.id) for role in roles if role.id not in started], why)


def node_isolated(engine: Engine, node: str) -> None:
    """Let the node's machines run without monitoring; roles that do not support that fail over (R01)."""
    drains.node_lost(engine, node)
    transfers.node_lost(engine, node)
    _redirect_moves(engine, node)
    to_start = []
    for role in engine.facts.roles_on(node):
        if _survives_isolation(engine, role):
            status.refresh(engine, role.id)
            continue
        # The isolated node stops the role before another node starts it, so that it never runs twice.
        for resource in engine.facts.resources_of(role.id):
            engine.world.stop(node, resource.id)
        _abandon_role(engine, role, node)
        if starts_by_itself(engine.facts.role(role.id)):
            to_start.append(engine.facts.role(role.id))
    why = ChangeReason(Cause.FAILOVER, say("node-was-isolated", node=node))
    placing.place(engine, placing.StartRequest(tuple(to_start), why))


def cancel_moves(engine: Engine) -> None:
    """Cancel all moves, because quorum is being lost."""
    for role in list(engine.transfers):
        transfers.abort(engine, role, say("quorum-lost"))


def quorum_lost(engine: Engine) -> None:
    """Mark everything as not online; since 2016 machines continue to run for the resiliency period (Q12)."""
    grace = resiliency_ms(engine)
    # They are placed again when the cluster forms.
    engine.waiting.clear()
    engine.timeline.stop("sets")
    for role in engine.facts.all(Role):
        if change := start_order.stop_waiting(engine, role.id):
            role_changes.release(engine, change, say("quorum-lost"))
        running = bool(grace) and _survives_isolation(engine, role)
        _abandon_role(engine, role, role.owner, ResourceState.UNKNOWN if running else ResourceState.OFFLINE)
    drains.quorum_lost(engine)
    if grace:
        engine.after(grace, GRACE_TIMER, "grace-over")


def grace_over(engine: Engine) -> None:
    """Timer: the cluster was without quorum for too long; the nodes stop their machines."""
    why = ChangeReason(Cause.CLUSTER, say("quorum-lost"))
    with engine.caused_by(why):
        for resource in engine.facts.all(Resource):
            if resource.state is ResourceState.UNKNOWN:
                role = engine.facts.role(resource.role)
                engine.world.stop(role.owner, resource.id)
                _set_ended(engine, resource, ResourceState.OFFLINE)
                status.refresh(engine, role.id)


def cluster_formed(engine: Engine) -> None:
    """Monitor what continued to run, and start all other roles that should run, by priority."""
    engine.timeline.stop(GRACE_TIMER)
    roles = engine.facts.all(Role)
    for role in roles:
        _monitor_again(engine, role)
        status.refresh(engine, role.id)
    why = ChangeReason(Cause.CLUSTER, say("cluster-formed"))
    start = tuple(
        engine.facts.role(role.id)
        for role in roles
        if starts_by_itself(engine.facts.role(role.id)) and engine.facts.role(role.id).state is RoleState.OFFLINE
    )
    placing.place(engine, placing.StartRequest(start, why, keep_owner=True))


def check_processes(engine: Engine, node: str) -> None:
    """Fail the resources that no longer run on a node that has returned, for example after a restart."""
    running = engine.world.running.get(node, set())
    for role in engine.facts.roles_on(node):
        for resource in engine.facts.resources_of(role.id):
            if resource.state is ResourceState.ONLINE and resource.id not in running:
                failures.fail(engine, resource.id, say("not-running"))


def is_running_roles(engine: Engine, node: str) -> bool:
    """Return whether the cluster expects something to run on the node."""
    return any(role.state not in INACTIVE for role in engine.facts.roles_on(node))


def drain_quarantined(engine: Engine, node: str) -> None:
    """Live migrate the machines away from a quarantined node that responds again (R04)."""
    why = ChangeReason(Cause.CLUSTER, say("node-was-quarantined", node=node))
    for role in engine.facts.roles_on(node):
        if role.state is RoleState.ONLINE:
            moves.move_away(engine, role, why, MoveMethod.LIVE)


def _survives_isolation(engine: Engine, role: Role) -> bool:
    resources = engine.facts.resources_of(role.id)
    settled = role.state is RoleState.ONLINE and role.id not in engine.role_changes
    return settled and all(engine.type_of(resource.type).survives_isolation for resource in resources)


def _abandon_role(engine: Engine, role: Role, node: str, state: ResourceState = ResourceState.OFFLINE) -> None:
    """End all changes of a role whose node is lost, and mark its resources."""
    wait = start_order.stop_waiting(engine, role.id)
    if wait is not None:
        role_changes.release(engine, wait, say("node-lost", node=node))
    role_changes.abandon(engine, role.id, say("node-lost", node=node))
    for resource in engine.facts.resources_of(role.id):
        if resource.state is not ResourceState.OFFLINE or state is ResourceState.UNKNOWN:
            if state is ResourceState.OFFLINE:
                engine.world.stop(role.owner, resource.id)
            _set_ended(engine, resource, state)
    status.refresh(engine, role.id)


def _set_ended(engine: Engine, resource: Resource, state: ResourceState) -> None:
    resource = engine.change(resource, state=state)
    if state is ResourceState.OFFLINE:
        engine.type_of(resource.type).ended(engine, resource)


def _monitor_again(engine: Engine, role: Role) -> None:
    """Set the state of unmonitored resources: still running, or not."""
    running = engine.world.running.get(role.owner, set())
    # A node that is not a member cannot confirm that the resource runs, so it ends there and starts elsewhere.
    is_member = engine.services.get(role.owner) is Service.MEMBER
    for resource in engine.facts.resources_of(role.id):
        if resource.state is not ResourceState.UNKNOWN:
            continue
        if is_member and resource.id in running:
            engine.change(resource, state=ResourceState.ONLINE)
        else:
            engine.world.stop(role.owner, resource.id)
            _set_ended(engine, resource, ResourceState.OFFLINE)


def _stop_processes(engine: Engine, node: str) -> None:
    """End all clustered processes on the node, because they depend on the Cluster service."""
    engine.world.running.pop(node, None)


def _redirect_moves(engine: Engine, node: str) -> None:
    """Let roles that are moving to the node stay where they are, or return."""
    for change in [change for change in engine.role_changes.values() if change.node == node]:
        role = engine.facts.role(change.role)
        if role.owner != node:
            # Not `abandon`, which would end the timers of a role that stays.
            del engine.role_changes[role.id]
            reason = say("target-lost", node=node)
            role_changes.release(engine, change, reason)
            role_changes.begin(engine, RoleChange(role.id, role.owner, ChangeReason(Cause.FAILOVER, reason)))

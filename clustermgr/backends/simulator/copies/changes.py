"""Continues in a copy what was in progress when the cluster was observed: starts, stops, moves, drains, failovers."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import AS_CONFIGURED, Drain, RoleChange, Service
from clustermgr.backends.simulator.nodes import drains, lost_roles
from clustermgr.backends.simulator.roles import moves, role_changes, start_order
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.leaving_nodes import SHUTTING_DOWN
from clusters.domain.placement.recovery import MoveMethod, by_priority
from clusters.domain.states import DrainState, ResourceState, RoleState
from clusters.domain.values.role_statuses import LIVE_STATUSES, WAITING_STATUSES, RoleStatus

REST_MS = 5_000  # until a pending resource is online or offline
INTERRUPTING = frozenset({RoleStatus.QUICK_MIGRATING, RoleStatus.MOVING})
IN_PROGRESS = ChangeReason(Cause.CLUSTER)


def resume(engine: Engine) -> None:
    """Start the timers, moves and drains that lead to the end of each change."""
    if not engine.facts.cluster.has_quorum:
        if any(role.state is RoleState.UNKNOWN for role in engine.facts.all(Role)):
            engine.after(lost_roles.resiliency_ms(engine), lost_roles.GRACE_TIMER, "grace-over")
        return
    roles = [role for role in engine.facts.all(Role) if role.id not in engine.role_changes]
    _resume_moves(engine, [role for role in roles if _is_changing(engine, role)])
    _resume_waiting(engine, [role for role in roles if role.status in WAITING_STATUSES and role.state in INACTIVE])
    for resource in engine.facts.all(Resource):
        if resource.state is ResourceState.FAILED and engine.wanted.get(resource.id):
            _resume_attempts(engine, resource)
    for node in engine.facts.nodes():
        service = engine.services[node.id]
        if service is Service.MEMBER and node.information.code == SHUTTING_DOWN:
            drains.begin(engine, Drain(node.id, ChangeReason(Cause.DRAIN), afterwards="stop", remember=False))
        elif service is Service.MEMBER and node.drain is DrainState.DRAINING:
            drains.begin(engine, Drain(node.id, ChangeReason(Cause.DRAIN)))
        elif service in (Service.OFF, Service.STOPPED) and any(map(_may_run, engine.facts.roles_on(node.id))):
            engine.after(0, f"outsider:{node.id}", "outsider-lost", node.id)


def is_leaving(role: Role) -> bool:
    """Return whether the role is on its way to another node. One that stops but should be online is."""
    is_stopping = (
        role.status in (RoleStatus.SAVING, RoleStatus.STOPPING)
        and role.state is RoleState.PENDING
        and role.persistent_online
    )
    return bool(role.target) or role.status in LIVE_STATUSES or is_stopping


def _resume_attempts(engine: Engine, resource: Resource) -> None:
    """Try again after the retry period. When the resource failed is unknown; its last restart is near that moment."""
    if resource.retry_period_s is not None and resource.restart_action:
        passed_s = (engine.moment() - max(resource.restarts, default=engine.moment())).total_seconds()
        left_s = resource.retry_period_s - passed_s % max(resource.retry_period_s, 1)
        engine.after(int(left_s * 1000), f"retry:{resource.id}", "resource-retry", resource.id)


def _may_run(role: Role) -> bool:
    return role.state not in (RoleState.OFFLINE, RoleState.FAILED)


def _is_changing(engine: Engine, role: Role) -> bool:
    is_served = engine.services[role.owner] in (Service.MEMBER, Service.TRYING)
    return is_served and (role.state is RoleState.PENDING or is_leaving(role))


def _resume_moves(engine: Engine, roles: list[Role]) -> None:
    capacity = free_capacity(engine)
    # Migrations that have begun keep their places in the queue.
    for role in sorted(by_priority(roles), key=lambda role: role.status == RoleStatus.QUEUED):
        target = _target(role, capacity)
        is_live = role.state is RoleState.ONLINE and role.status not in INTERRUPTING and engine.migration_of(role)
        if target and is_live:
            moves.move(engine, role, target, IN_PROGRESS, MoveMethod.LIVE)
        else:
            _resume_change(engine, role, target)


def _target(role: Role, capacity: Capacity) -> str:
    """Return where the role goes, or "". If the cluster does not say that, it is the best node."""
    if role.target or not is_leaving(role):
        return role.target
    if target := placement.best(role, capacity, {role.owner}):
        capacity.add_role(role, target)
    return target


def _resume_change(engine: Engine, role: Role, target: str) -> None:
    for resource in engine.facts.resources_of(role.id):
        if resource.state is ResourceState.ONLINE_PENDING:
            engine.after(REST_MS, f"resource:{resource.id}", "resource-online", resource.id)
        elif resource.state is ResourceState.OFFLINE_PENDING:
            engine.after(REST_MS, f"resource:{resource.id}", "resource-offline", resource.id, AS_CONFIGURED)
    is_quick = role.status in (RoleStatus.SAVING, RoleStatus.QUICK_MIGRATING)
    manner, word = moves.MOVING[MoveMethod.QUICK if is_quick else MoveMethod.MOVE]
    change = RoleChange(role.id, target or role.owner, IN_PROGRESS, manner)
    change.word = word if target or role.status in INTERRUPTING else ""
    role_changes.begin(engine, change, clears_failures=False)


def _resume_waiting(engine: Engine, roles: list[Role]) -> None:
    """Let roles wait for their providers, or for a node. A role that waits for a reason that the simulator does not
    know stays offline."""
    capacity = free_capacity(engine)
    for role in roles:
        if not start_order.ready(engine, role.id) and role.information.code == "waits-for-providers":
            start_order.wait(engine, RoleChange(role.id, role.owner, IN_PROGRESS))
            start_order.check_soon(engine)
        elif not placement.fits(role, capacity):
            engine.waiting.add(role.id)
            engine.after(0, "reconsider", "reconsider")

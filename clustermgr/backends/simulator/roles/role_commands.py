"""Commands for roles and resources: start, stop, move, bring online, take offline, simulate a failure."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange
from clustermgr.backends.simulator.roles import failures, moves, placing, role_changes, start_order, transfers
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import ActionContext, Check
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands import BringOnline, MoveRole, SimulateFailure, StartRole, StopRole, TakeOffline
from clusters.domain.commands.definition import WithNode
from clusters.domain.editing import dependencies
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.placement.start_order import is_starting
from clusters.domain.states import NodeState, ResourceState, RoleState


def by_user(key: str) -> ChangeReason:
    """Return the cause of a change that a user requested."""
    return ChangeReason(Cause.USER, NOTHING, key)


def first_refusal(engine: Engine, kind: str, identity: str, *checks: Check) -> Message:
    """Return the first reason why it is impossible now, or NOTHING."""
    context = ActionContext(engine.facts)
    key = Key(kind, identity)
    return next((reason for check in checks if (reason := check(context, key))), NOTHING)


def busy(engine: Engine, role: str) -> Message:
    """Return which change of the role is in progress, or NOTHING."""
    if role in engine.transfers:
        return say("already-moving", target=engine.transfers[role].target)
    if role in engine.awaiting_providers:
        return say("waits-for-providers")
    if job := engine.jobs.get(f"role/{role}"):
        return say(f"busy-{job.work}")
    change = engine.role_changes.get(role)
    return say("busy", doing=engine.facts.role(role).status) if change else NOTHING


@handles(StartRole)
def start(engine: Engine, key: str, command: StartRole) -> None:
    """Bring the role online on its owner or another node, after its providers (C07, C09)."""
    if reason := first_refusal(engine, "role", command.role, when.has_quorum) or _unknown_role(engine, command.role):
        engine.finish(key, reason)
        return
    role = engine.facts.role(command.role)
    in_progress = engine.role_changes if is_starting(role) else engine.awaiting_providers
    if change := in_progress.get(role.id):
        change.tasks.append(key)
        return
    reason = busy(engine, role.id)
    if role.state is RoleState.ONLINE or reason:
        engine.finish(key, reason)
        return
    capacity = free_capacity(engine)
    node = role.owner if not placement.refusal(role, role.owner, capacity) else placement.best(role, capacity)
    if engine.facts.node(role.owner).paused and engine.facts.node(role.owner).state is NodeState.PAUSED:
        engine.finish(key, say("node-paused-no-online", node=role.owner))
    elif node:
        engine.waiting.discard(role.id)
        with engine.caused_by(by_user(key)):
            failures.reset_failures(engine, role.id)
        placing.start(engine, RoleChange(role.id, node, by_user(key), tasks=[key]))
    else:
        reasons = tuple(placement.refusal(role, member.id, capacity) for member in capacity.nodes)
        engine.finish(key, placement.no_node(reasons))


@handles(StopRole)
def stop(engine: Engine, key: str, command: StopRole) -> None:
    """Take the role offline in order, a virtual machine with its offline action (F17)."""
    if reason := _unknown_role(engine, command.role) or first_refusal(engine, "role", command.role, when.has_quorum):
        engine.finish(key, reason)
        return
    engine.waiting.discard(command.role)
    # It was stopped on purpose, so it must not start by itself when memory is free.
    engine.timeline.stop(f"preempted:{command.role}")
    if command.role in engine.transfers and not transfers.cancel(engine, command.role):
        engine.finish(key, busy(engine, command.role))
        return
    if change := start_order.stop_waiting(engine, command.role):
        role_changes.release(engine, change, say("interrupted-by-operation", by=Cause.USER))
    role = engine.facts.role(command.role)
    take_role_offline(engine, role, by_user(key), key)


def take_role_offline(engine: Engine, role: Role, why: ChangeReason, key: str = "", manner: str = "") -> None:
    """Take all resources of the role offline on its node."""
    with engine.caused_by(why):
        for resource in engine.facts.resources_of(role.id):
            engine.timeline.stop(f"restart:{resource.id}")
            engine.timeline.stop(f"retry:{resource.id}")
            # A failed resource has nothing to stop, and would keep the role in the failed state.
            if resource.state is ResourceState.FAILED:
                engine.change(resource, state=ResourceState.OFFLINE, information=NOTHING)
            elif resource.state is ResourceState.ONLINE_PENDING:
                role_changes.interrupt(engine, resource)
    change = RoleChange(role.id, role.owner, why, manner, tasks=[key] if key else [])
    role_changes.begin(engine, change, online=False)


@handles(MoveRole)
def move(engine: Engine, key: str, command: MoveRole) -> None:
    """Take the role offline with its offline action, change its owner and bring it online again. An offline role only
    changes its owner (F10-F13)."""
    reason = _unknown_role(engine, command.role) or move_refusal(engine, command.role, command.fixed_node)
    if reason:
        engine.finish(key, reason)
        return
    role = engine.facts.role(command.role)
    target = wanted_node(engine, command)
    reason = moves.move_away(engine, role, by_user(key), MoveMethod.MOVE, target=target, task=key)
    if reason:
        engine.finish(key, reason)


def wanted_node(engine: Engine, command: WithNode, way: ArrivalMethod = ArrivalMethod.STARTS) -> str:
    """Return the node that the user has chosen, or the shown one while it fits. "" is the best node."""
    if not command.shown_node:
        return command.target
    return placement.still_fitting(
        engine.facts.role(command.subject.id), command.shown_node, free_capacity(engine), way
    )


def move_refusal(engine: Engine, role_id: str, target: str) -> Message:
    """Return why the role cannot move to that node ("" for any), or NOTHING."""
    checks = when.has_quorum, when.owner_in_service, when.role_not_backed_up
    reason = first_refusal(engine, "role", role_id, *checks) or busy(engine, role_id)
    role = engine.facts.role(role_id)
    if reason or not target:
        return reason
    if target == role.owner:
        return say("already-owner")
    return placement.refusal(role, target, free_capacity(engine))


@handles(BringOnline)
def bring_online(engine: Engine, key: str, command: BringOnline) -> None:
    """Bring a resource online, and those that it depends on."""
    resource = engine.facts.find(Resource, command.resource)
    checks = (when.has_quorum, when.owner_not_paused, when.owner_starts_resources)
    reason = first_refusal(engine, "resource", command.resource, *checks) or _migration_in_progress(engine, resource)
    if resource is None or reason or resource.locked:
        engine.finish(key, reason or say("resource-locked" if resource else "no-such-object"))
        return
    role = engine.facts.role(resource.role)
    # An offline role needs memory on its node, like at every start.
    if role.state in INACTIVE and (reason := placement.refusal(role, role.owner, free_capacity(engine))):
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        failures.reset_failures(engine, resource.role)
    for identity in dependencies.needed_by(resource.id, engine.facts.resources_of(role.id)):
        engine.wanted[identity] = True
    owner = engine.facts.role(resource.role).owner
    role_changes.begin(engine, RoleChange(resource.role, owner, by_user(key), tasks=[key]))


@handles(TakeOffline)
def take_offline(engine: Engine, key: str, command: TakeOffline) -> None:
    """Take a resource offline, and those that depend on it."""
    resource = engine.facts.find(Resource, command.resource)
    reason = first_refusal(engine, "resource", command.resource, when.has_quorum)
    reason = reason or _migration_in_progress(engine, resource)
    if resource is None or reason or resource.locked:
        engine.finish(key, reason or say("resource-locked" if resource else "no-such-object"))
        return
    # All are marked before the change begins, so that it takes them offline in order.
    dependents = dependencies.dependents(resource.id, engine.facts.resources_of(resource.role))
    stopping = [resource.id, *(dependent.id for dependent in dependents)]
    starts = any(engine.wanted.get(identity) for identity in stopping)
    for identity in stopping:
        engine.wanted[identity] = False
        engine.timeline.stop(f"restart:{identity}")
    if resource.state is ResourceState.OFFLINE:
        if starts:
            _end_request_to_start(engine, engine.facts.role(resource.role))
        _no_longer_wanted(engine, resource.role, by_user(key))
        engine.finish(key)
        return
    owner = engine.facts.role(resource.role).owner
    change = RoleChange(resource.role, owner, by_user(key), tasks=[key])
    role_changes.begin(engine, change, clears_failures=False)


def _end_request_to_start(engine: Engine, role: Role) -> None:
    """End a request to start the resource as failed, although other resources of the role continue to start."""
    change = engine.awaiting_providers.get(role.id) or engine.role_changes.get(role.id)
    # A role that is moving can still arrive without the resource.
    if change and (role.id in engine.awaiting_providers or change.node == role.owner):
        for key in change.tasks:
            engine.finish(key, say("interrupted-by-operation", by=Cause.USER))


def _no_longer_wanted(engine: Engine, role: str, why: ChangeReason) -> None:
    """Stop waiting for the start of unwanted resources. A new change would start the role's other resources."""
    if not any(engine.wanted.get(resource.id) for resource in engine.facts.resources_of(role)):
        engine.waiting.discard(role)
        if waiting := start_order.stop_waiting(engine, role):
            role_changes.release(engine, waiting, say("interrupted-by-operation", by=why.cause))
    with engine.caused_by(why):
        role_changes.settle(engine, role)


@handles(SimulateFailure)
def simulate_failure(engine: Engine, key: str, command: SimulateFailure) -> None:
    """Let a resource fail, like `Test-ClusterResourceFailure`, and apply its policy."""
    resource = engine.facts.find(Resource, command.resource)
    if resource is None or resource.state is not ResourceState.ONLINE:
        engine.finish(key, say("not-online" if resource else "no-such-object"))
        return
    # The task ends with the failure. What the policy does afterwards has no defined end.
    failures.fail(engine, resource.id, say("failure-simulated"))
    engine.finish(key)


def _unknown_role(engine: Engine, role: str) -> Message:
    return NOTHING if engine.facts.find(Role, role) else say("no-such-object")


def _migration_in_progress(engine: Engine, resource: Resource | None) -> Message:
    """Return why the resource cannot change while its role is migrated, or NOTHING."""
    transfer = engine.transfers.get(resource.role) if resource else None
    return say("already-moving", target=transfer.target) if transfer else NOTHING

"""Brings the resources of a role online or offline, in the order of their dependencies.

A `RoleChange` contains the intended node of the role. `settle` compares the intended state with the resources, and
starts the next steps. It is called again after each step. Dependent resources go offline first and come online last.
"""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import KILL, RoleChange, Service
from clustermgr.backends.simulator.roles import status
from clusters.domain.editing.dependencies import depends_on, is_satisfied
from clusters.domain.items import ActiveFault, Resource
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import ResourceState, RoleState

PENDING = frozenset({ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING})


def begin(engine: Engine, change: RoleChange, online: bool | None = None, clears_failures: bool = True) -> None:
    """Start a change. An earlier change of the role ends, and its tasks fail.

    `online` is the wanted state of all resources of the role; None keeps the present one. `clears_failures`: failed
    resources that should be online start again.
    """
    # Register the new change before the tasks of the earlier one end, because their handlers may read it.
    earlier = engine.role_changes.pop(change.role, None)
    engine.role_changes[change.role] = change
    if earlier is not None:
        release(engine, earlier, say("interrupted-by-operation", by=change.why.cause))
    engine.waiting.discard(change.role)
    for resource in engine.facts.resources_of(change.role):
        if online is not None:
            engine.wanted[resource.id] = online
        # A new request clears the failure, and cancels the restart that would have followed.
        if clears_failures and resource.state is ResourceState.FAILED and engine.wanted.get(resource.id):
            engine.timeline.stop(f"restart:{resource.id}")
            engine.timeline.stop(f"retry:{resource.id}")
            with engine.caused_by(change.why):
                engine.change(resource, state=ResourceState.OFFLINE, information=NOTHING)
    settle(engine, change.role)


def settle(engine: Engine, role: str) -> None:
    """Start the steps that are possible now, and end the change if none is left."""
    change = engine.role_changes.get(role)
    if change is None:
        status.refresh(engine, role)
        return
    with engine.caused_by(change.why):
        while _step(engine, change):
            pass
        status.refresh(engine, role)
        if not _is_in_progress(engine, role):
            _end(engine, change)


def release(engine: Engine, change: RoleChange, failure: Message) -> None:
    """End the tasks that wait for the change."""
    for key in change.tasks:
        engine.finish(key, failure)
    engine.role_ended(change.role, failure)


def abandon(engine: Engine, role: str, failure: Message) -> None:
    """Stop changing the role, because its node or quorum is lost."""
    change = engine.role_changes.pop(role, None)
    for resource in engine.facts.resources_of(role):
        for timer in ("resource", "restart", "retry"):
            engine.timeline.stop(f"{timer}:{resource.id}")
    engine.timeline.stop(f"start:{role}")
    if change is not None:
        release(engine, change, failure)


def change_owner(engine: Engine, role_id: str, node: str) -> None:
    """Give the role to another node while it is offline."""
    for resource in engine.facts.resources_of(role_id):
        engine.timeline.stop(f"restart:{resource.id}")
        if resource.state is ResourceState.FAILED:
            engine.change(resource, state=ResourceState.OFFLINE, information=NOTHING)
    role = engine.facts.role(role_id)
    engine.log(1641, Key("role", role.id), node, role=role.name, source=role.owner, target=node)
    role = engine.change(role, owner=node, target="")
    if migration := engine.migration_of(role):
        migration.changed(engine, role)


def interrupt(engine: Engine, resource: Resource) -> None:
    """Count a resource that is starting as online, so that it is taken offline in order."""
    engine.timeline.stop(f"resource:{resource.id}")
    resource = engine.change(resource, state=ResourceState.ONLINE)
    engine.type_of(resource.type).started(engine, resource, engine.facts.role(resource.role).owner)


def stop_again(engine: Engine, resource: Resource) -> None:
    """Take a resource that is already going offline there in the manner of its role's present change."""
    change = engine.role_changes.get(resource.role)
    if change and resource.state is ResourceState.OFFLINE_PENDING:
        with engine.caused_by(change.why):
            _take_offline(engine, change, resource, change.manner)
            status.refresh(engine, resource.role)


def resource_online(engine: Engine, resource_id: str) -> None:
    """Timer: a resource has come online."""
    resource = engine.facts.resource(resource_id)
    role = engine.facts.role(resource.role)
    with engine.caused_by(_reason(engine, role.id)):
        resource = engine.change(resource, state=ResourceState.ONLINE, information=NOTHING)
        engine.type_of(resource.type).started(engine, resource, role.owner)
    settle(engine, role.id)


def resource_offline(engine: Engine, resource_id: str, manner: str) -> None:
    """Timer: a resource has gone offline as requested."""
    resource = engine.facts.resource(resource_id)
    role = engine.facts.role(resource.role)
    if role.owner not in engine.world.powered and engine.services.get(role.owner) is Service.MEMBER:
        return  # the node finishes nothing, and the role fails over when the cluster misses the heartbeats
    with engine.caused_by(_reason(engine, role.id)):
        engine.world.stop(role.owner, resource.id)
        resource = engine.change(resource, state=ResourceState.OFFLINE, information=NOTHING)
        engine.type_of(resource.type).stopped(engine, resource, manner)
    settle(engine, role.id)


def _reason(engine: Engine, role: str) -> ChangeReason:
    change = engine.role_changes.get(role)
    return change.why if change else ChangeReason()


def _step(engine: Engine, change: RoleChange) -> bool:
    """Start the next changes; True if one ended immediately, so that more may be possible."""
    role = engine.facts.role(change.role)
    resources = engine.facts.resources_of(role.id)
    moving = role.owner != change.node
    online = [resource for resource in resources if resource.state is ResourceState.ONLINE]
    ready = set() if moving else _can_stay(engine, online)
    stopping = [resource for resource in online if resource.id not in ready]
    # One layer at a time, from the top: `settle` is called again when a layer is offline.
    for resource in stopping:
        if not any(_is_active(other) and _waits_for(resource, other, ready) for other in resources):
            _take_offline(engine, change, resource, _manner(engine, change, resource))
    # Nothing starts while something stops: both nodes would use the same disk.
    if stopping or any(resource.state in PENDING for resource in resources):
        return False
    if moving:
        change_owner(engine, role.id, change.node)
        return True
    for resource in resources:
        if resource.state is ResourceState.OFFLINE and engine.wanted.get(resource.id) and is_satisfied(resource, ready):
            _bring_online(engine, resource, role.owner)
    return False


def _can_stay(engine: Engine, online: list[Resource]) -> set[str]:
    """Return the resources that may stay online: wanted, and without a failed or unwanted dependency."""
    ready = {resource.id for resource in online if engine.wanted.get(resource.id)}
    while lost := {resource.id for resource in online if resource.id in ready and not is_satisfied(resource, ready)}:
        ready -= lost
    return ready


def _waits_for(resource: Resource, other: Resource, ready: set[str]) -> bool:
    """Return whether a resource goes offline only after the other one, which depends on it and cannot stay online."""
    return other.id not in ready and depends_on(other, resource.id)


def _is_active(resource: Resource) -> bool:
    return resource.state is ResourceState.ONLINE or resource.state in PENDING


def _manner(engine: Engine, change: RoleChange, resource: Resource) -> str:
    """Return how the resource goes offline: immediately if a dependency failed, otherwise as the change requires."""
    # In a failed role only the dependencies of the failed resource are left, unless one of several was enough. Stopping
    # them in order would use memory again.
    resources = engine.facts.resources_of(change.role)
    if engine.facts.role(change.role).state is RoleState.FAILED and not any(part.depends_on_any for part in resources):
        return KILL
    failed = {part.id for part in resources if part.state is ResourceState.FAILED}
    online = {part.id for part in resources if part.state is ResourceState.ONLINE}
    has_failed = any(depends_on(resource, part) for part in failed) and not is_satisfied(resource, online)
    return KILL if has_failed else change.manner


def _take_offline(engine: Engine, change: RoleChange, resource: Resource, manner: str) -> None:
    kind = engine.type_of(resource.type)
    if manner == KILL:
        engine.world.stop(engine.facts.role(resource.role).owner, resource.id)
        kind.ended(engine, engine.change(resource, state=ResourceState.OFFLINE))
        # Not at once, because other resources may depend on it within this step.
        engine.after(0, f"resource:{resource.id}", "settle", change.role)
        return
    outcome = kind.stop(engine, resource, manner)
    engine.change(engine.facts.resource(resource.id), state=ResourceState.OFFLINE_PENDING)
    limit = resource.pending_timeout_s * 1000
    if outcome.ms > limit and outcome.at_limit:
        engine.after(limit, f"resource:{resource.id}", outcome.at_limit, resource.id)
    else:
        engine.after(engine.with_jitter(outcome.ms), f"resource:{resource.id}", "resource-offline", resource.id, manner)


def _bring_online(engine: Engine, resource: Resource, node: str) -> None:
    engine.timeline.stop(f"retry:{resource.id}")
    engine.world.start(node, resource.id)
    outcome = engine.type_of(resource.type).start(engine, resource, node)
    broken = _start_fails(engine, resource.id, node)
    engine.change(engine.facts.resource(resource.id), state=ResourceState.ONLINE_PENDING)
    # The resource monitor cannot distinguish a late failure from a slow start, so both end at the time limit.
    failure = broken or outcome.failure
    limit = resource.pending_timeout_s * 1000
    timer = f"resource:{resource.id}"
    ms = engine.with_jitter(outcome.ms)
    if ms > limit:
        engine.after(limit, timer, "resource-timeout", resource.id)
    elif failure:
        engine.after(ms, timer, "resource-failed", resource.id, failure.code)
    else:
        engine.after(ms, timer, "resource-online", resource.id)


def _start_fails(engine: Engine, resource: str, node: str) -> Message:
    """Return why a fault prevents the resource from starting on this node, or NOTHING."""
    fault = engine.facts.find(ActiveFault, f"start-fails:{resource}")
    if fault is not None and dict(fault.params).get("node", "") in ("", node):
        return say("start-failed")
    return say("resource-broken") if engine.facts.find(ActiveFault, f"resource-fails:{resource}") else NOTHING


def _is_in_progress(engine: Engine, role: str) -> bool:
    """Return whether a change is in progress or will start by itself."""
    resources = engine.facts.resources_of(role)
    return any(
        resource.state in PENDING
        or engine.timeline.is_running(f"restart:{resource.id}")
        or engine.timeline.is_running(f"resource:{resource.id}")
        for resource in resources
    )


def _end(engine: Engine, change: RoleChange) -> None:
    del engine.role_changes[change.role]
    status.refresh(engine, change.role)
    failed = [r for r in engine.facts.resources_of(change.role) if _is_not_as_wanted(engine, r)]
    role = engine.facts.role(change.role)
    failure = (failed[0].information or say("resource-failed", resource=failed[0].name)) if failed else NOTHING
    if failed:
        engine.log(1205, Key("role", role.id), role.owner, role=role.name)
    elif change.why.cause is not Cause.UNKNOWN:
        engine.log(1201 if role.persistent_online else 1204, Key("role", role.id), role.owner, role=role.name)
    # Roles may be waiting for memory that is free now.
    release(engine, change, failure)
    engine.after(0, "reconsider", "reconsider")


def _is_not_as_wanted(engine: Engine, resource: Resource) -> bool:
    wanted = ResourceState.ONLINE if engine.wanted.get(resource.id) else ResourceState.OFFLINE
    return resource.state is not wanted

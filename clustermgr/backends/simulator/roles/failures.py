"""Restarts failed resources and fails over their roles, as `clusters.domain.placement.recovery` decides."""

from datetime import timedelta

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import KILL, RoleChange
from clustermgr.backends.simulator.roles import placing, role_changes, transfers
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.editing.dependencies import depends_on, is_satisfied
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import recovery
from clusters.domain.placement.choice import best
from clusters.domain.placement.recovery import RecoveryDecision, RecoveryStep
from clusters.domain.states import ResourceState

DEPENDENTS_STOP_MS = 500  # how often a restart checks whether dependent resources have stopped


def resource_failed(engine: Engine, resource_id: str, code: str) -> None:
    """Timer: a resource failed, or could not come online."""
    fail(engine, resource_id, say(code))


def resource_timeout(engine: Engine, resource_id: str) -> None:
    """Timer: a resource was pending for too long, and the resource monitor ends it (P07)."""
    resource = engine.facts.resource(resource_id)
    engine.log(1230, Key("resource", resource_id), engine.facts.role(resource.role).owner, resource=resource.name)
    stopping = resource.state is ResourceState.OFFLINE_PENDING
    reason = say("offline-timeout" if stopping else "online-timeout", seconds=resource.pending_timeout_s)
    fail(engine, resource_id, reason)


def resource_restart(engine: Engine, resource_id: str) -> None:
    """Timer: the delay before a restart is over."""
    resource = engine.facts.resource(resource_id)
    # It was started or moved meanwhile, or should no longer run.
    if resource.state is not ResourceState.FAILED:
        return
    role = engine.facts.role(resource.role)
    others = [other for other in engine.facts.resources_of(role.id) if other.state is not ResourceState.FAILED]
    online = {other.id for other in others if other.state is ResourceState.ONLINE}
    dependents = (other for other in others if depends_on(other, resource_id))
    if any(other.state is not ResourceState.OFFLINE and not is_satisfied(other, online) for other in dependents):
        engine.after(DEPENDENTS_STOP_MS, f"restart:{resource_id}", "resource-restart", resource_id)
        return
    if not placing.has_memory(engine, role, role.owner):
        _start_elsewhere(engine, role)
        return
    # Not `role_changes.begin`, because a restart continues the present change instead of replacing it.
    change = engine.role_changes.setdefault(role.id, RoleChange(role.id, role.owner, engine.why))
    with engine.caused_by(change.why):
        engine.change(resource, state=ResourceState.OFFLINE)
    role_changes.settle(engine, role.id)


def resource_retry(engine: Engine, resource_id: str) -> None:
    """Timer: a new series of restarts begins, on whatever node the role is (P06)."""
    resource = engine.facts.resource(resource_id)
    role = engine.facts.role(resource.role)
    if resource.state is ResourceState.FAILED and engine.wanted.get(resource_id) and engine.facts.cluster.has_quorum:
        # Without this, the first failure of the new series would already exceed the limit.
        engine.change(resource, restarts=())
        if not placing.has_memory(engine, role, role.owner):
            _start_elsewhere(engine, role)
            return
        why = ChangeReason(Cause.RESTART, say("retry-period", seconds=resource.retry_period_s))
        role_changes.begin(engine, RoleChange(role.id, role.owner, why))


def fail(engine: Engine, resource_id: str, reason: Message) -> None:
    """Mark the resource as failed, and start what its policy says."""
    # A failed role cannot continue its migration. Cancelling that may change the resource, so it is read afterwards.
    transfers.abort(engine, engine.facts.resource(resource_id).role, reason)
    resource = engine.facts.resource(resource_id)
    role = engine.facts.role(resource.role)
    stopping = resource.state is ResourceState.OFFLINE_PENDING
    engine.timeline.stop(f"resource:{resource_id}")
    engine.world.stop(role.owner, resource_id)
    why = engine.role_changes[role.id].why if role.id in engine.role_changes else ChangeReason(Cause.CLUSTER, reason)
    with engine.caused_by(why):
        resource = engine.change(resource, state=ResourceState.FAILED, information=reason)
        engine.type_of(resource.type).ended(engine, resource)
    engine.log(1069, Key("resource", resource_id), role.owner, resource=resource.name, role=role.name)
    if stopping:
        _end_change(engine, role.id, reason)
    if engine.wanted.get(resource_id):
        _recover(engine, resource, reason)
    role_changes.settle(engine, role.id)


def _end_change(engine: Engine, role: str, reason: Message) -> None:
    """End the change that needed the resource to go offline; the role stays where it is."""
    change = engine.role_changes.pop(role, None)
    if change is not None:
        owner = engine.facts.role(role).owner
        engine.role_changes[role] = RoleChange(role, owner, ChangeReason(Cause.RESTART, reason))
        role_changes.release(engine, change, reason)


def _recover(engine: Engine, resource: Resource, reason: Message) -> None:
    role = engine.facts.role(resource.role)
    nodes = len(engine.facts.all(Node))
    decision = recovery.next_step(resource, role, nodes, engine.moment())
    change = engine.role_changes.get(role.id)
    if change is None:
        change = engine.role_changes[role.id] = RoleChange(role.id, role.owner, ChangeReason(Cause.RESTART, reason))
    if decision.step is RecoveryStep.RESTART:
        _restart(engine, resource, decision)
    elif decision.step is RecoveryStep.FAIL_OVER:
        _fail_over(engine, resource, change, decision)
    else:
        if decision.step is RecoveryStep.GIVE_UP:
            engine.log(1254, Key("role", role.id), role.owner, role=role.name)
        _retry_later(engine, resource, decision)


def _restart(engine: Engine, resource: Resource, decision: RecoveryDecision) -> None:
    period = timedelta(seconds=resource.restart_period_s)
    tried = (*recovery.recent(resource.restarts, engine.moment(), period), engine.moment())
    engine.change(resource, restarts=tried)
    # Counted when it is decided, because an attempt that fails is an attempt, too (P01).
    delay = int((decision.at - engine.moment()).total_seconds() * 1000)
    engine.after(delay, f"restart:{resource.id}", "resource-restart", resource.id)


def _fail_over(engine: Engine, resource: Resource, change: RoleChange, decision: RecoveryDecision) -> None:
    """Move the role to another node; its resources end immediately, without their offline action (F16)."""
    role = engine.facts.role(resource.role)
    target = best(role, free_capacity(engine, role.id), {role.owner})
    if not target:
        _retry_later(engine, resource, decision)
        return
    placing.count_failover(engine, role)
    engine.log(1153, Key("role", role.id), role.owner, role=role.name, target=target)
    if change.word:  # the role was being moved to another node, which has failed now
        for key in change.tasks:
            engine.finish(key, resource.information)
    change.node = target
    change.manner = KILL
    change.word = ""
    change.why = ChangeReason(Cause.FAILOVER, decision.reason, change.why.operation)


def _start_elsewhere(engine: Engine, role: Role) -> None:
    """Start the role on another node, because other roles use the memory of its own. If none has enough, it waits."""
    full = say("not-enough-memory-anywhere")
    starts: list[str] = []
    change = engine.role_changes.get(role.id)
    if change and not change.word:  # a requested start may still succeed, but a move has missed its target
        starts, change.tasks = change.tasks, []
    role_changes.abandon(engine, role.id, full)
    placing.place(engine, placing.StartRequest((role,), ChangeReason(Cause.RESTART, full), keep_owner=True))
    if placed := engine.role_changes.get(role.id) or engine.awaiting_providers.get(role.id):
        placed.tasks.extend(starts)
        return
    for key in starts:
        engine.finish(key, full)


def _retry_later(engine: Engine, resource: Resource, decision: RecoveryDecision) -> None:
    if decision.retry_at is not None:
        delay = int((decision.retry_at - engine.moment()).total_seconds() * 1000)
        engine.after(delay, f"retry:{resource.id}", "resource-retry", resource.id)


def reset_failures(engine: Engine, role: str) -> None:
    """Forget earlier failures, because a user starts the role (event 1254 reports it)."""
    engine.change(engine.facts.role(role), failovers=())
    for resource in engine.facts.resources_of(role):
        engine.timeline.stop(f"restart:{resource.id}")
        engine.timeline.stop(f"retry:{resource.id}")
        failed = resource.state is ResourceState.FAILED
        state = ResourceState.OFFLINE if failed else resource.state
        engine.change(resource, restarts=(), state=state, information=NOTHING if failed else resource.information)

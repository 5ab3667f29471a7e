"""Places roles on nodes: those of a lost node, those that start with the cluster, and those that had to wait.

Roles that are placed together share one `Capacity`, which is quick for thousands of roles. A role that fits on no node
waits, and is placed again when memory may be free.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import timedelta

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import AS_CONFIGURED, RoleChange
from clustermgr.backends.simulator.roles import free_memory, role_changes, start_order, status
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import GroupSet, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.placement.preemption import preempt
from clusters.domain.placement.recovery import by_priority, recent
from clusters.domain.placement.start_order import roles_before
from clusters.domain.states import ResourceState

RETRY_MS = 60_000  # until a preempted role tries to start again


@dataclass(frozen=True, slots=True)
class StartRequest:
    """A request to bring roles online, in the order of their priority."""

    roles: tuple[Role, ...]
    why: ChangeReason
    keep_owner: bool = False  # where that is possible


def place(engine: Engine, request: StartRequest) -> None:
    """Start each role on the best possible node; those without one wait."""
    capacity = free_capacity(engine)
    for requested in by_priority(request.roles):
        role = engine.facts.role(requested.id)
        if role.id in engine.role_changes or role.id in engine.awaiting_providers:
            continue  # started already, because an earlier role depends on it
        node = _node_for(role, capacity, request)
        if node and not has_memory(engine, role, node):  # a provider has used the memory meanwhile
            capacity = free_capacity(engine)
            node = _node_for(role, capacity, request)
        if not node:
            _wait(engine, role, capacity, request.why)
            continue
        engine.waiting.discard(role.id)
        free_memory.release(engine, role.id)
        capacity.add_role(role, node)
        start(engine, RoleChange(role.id, node, request.why))


def start(engine: Engine, change: RoleChange) -> None:
    """Bring a role online when all roles that it depends on are ready; those that are offline are started, too."""
    if start_order.ready(engine, change.role):
        role_changes.begin(engine, change, online=True)
        return
    start_order.wait(engine, change)
    for provider in start_order.idle_providers(engine, change.role):
        why = ChangeReason(Cause.CLUSTER, say("provider-of", role=change.role))
        place(engine, StartRequest((provider,), why, keep_owner=True))
    start_order.check_soon(engine)


def start_ready_roles(engine: Engine) -> None:
    """Timer: start the roles whose providers are ready now."""
    for role, change in sorted(engine.awaiting_providers.items()):
        if engine.facts.cluster.has_quorum and start_order.is_done_waiting(engine, role):
            start_order.stop_waiting(engine, role)
            if node := _usable_node(engine, engine.facts.role(role), change.node):
                role_changes.begin(engine, replace(change, node=node), online=True)
            else:
                role_changes.release(engine, change, say("no-node-can-host"))
                place(engine, StartRequest((engine.facts.role(role),), change.why))
    if engine.awaiting_providers:
        start_order.check_soon(engine)


def move_offline_roles(engine: Engine, roles: Iterable[Role], why: ChangeReason) -> None:
    """Give roles that stay offline to other nodes."""
    capacity = free_capacity(engine)
    for role in roles:
        node = placement.best(role, capacity)
        if node and node != role.owner:
            role_changes.begin(engine, RoleChange(role.id, node, why), online=False)


def reconsider(engine: Engine) -> None:
    """Timer: place the roles that wait, because memory may be free now."""
    if not engine.waiting or not engine.facts.cluster.has_quorum:
        return
    # All together and by priority. Otherwise a small role could use the memory that an important one needs.
    roles = tuple(engine.facts.role(identity) for identity in sorted(engine.waiting))
    place(engine, StartRequest(roles, ChangeReason(Cause.CLUSTER, say("memory-available-again")), keep_owner=True))


def has_memory(engine: Engine, role: Role, node: str) -> bool:
    """Return whether the node has enough free memory for a role that is offline."""
    host = engine.facts.node(node)
    needed = role.known_memory_mb if role.state in INACTIVE else 0
    others = (machine for machine in other_machines(engine.facts) if machine.node == node and machine.is_certain)
    used = (host.memory_used_mb or 0) + sum(machine.memory_mb or 0 for machine in others)
    used += free_memory.reserved_mb(engine, role, node)
    return host.memory_mb is None or used + needed <= host.memory_for_machines_mb


def count_failover(engine: Engine, role: Role) -> None:
    """Count a failover after a failed resource. The loss of a node does not count."""
    moments = recent(role.failovers, engine.moment(), timedelta(hours=role.failover_period_h))
    engine.change(role, failovers=(*moments, engine.moment()))


def _usable_node(engine: Engine, role: Role, node: str) -> str:
    """Return the given node if it can still host the role, otherwise the best one, or ""."""
    capacity = free_capacity(engine)
    return placement.best(role, capacity) if placement.refusal(role, node, capacity) else node


def _node_for(role: Role, capacity: Capacity, request: StartRequest) -> str:
    if request.keep_owner and not placement.refusal(role, role.owner, capacity):
        return role.owner
    return placement.best(role, capacity)


def _wait(engine: Engine, role: Role, capacity: Capacity, why: ChangeReason) -> None:
    """Let the role wait, and preempt less important roles for it if that helps (C08)."""
    engine.waiting.add(role.id)
    engine.change(engine.facts.role(role.id), information=placement.why_nowhere(role, capacity))
    for resource in engine.facts.resources_of(role.id):
        engine.wanted[resource.id] = True
    with engine.caused_by(why):
        status.refresh(engine, role.id)
    if engine.profile.priorities:
        _preempt(engine, role, capacity)


def _preempt(engine: Engine, role: Role, capacity: Capacity) -> None:
    if free_memory.stopping_for(engine, role.id):
        return  # memory is already being freed
    free_memory.release(engine, role.id)
    capacity.reserved.pop(role.id, None)
    if free_memory.will_fit(engine, role, capacity):
        return
    never_from = engine.setting("MinimumNeverPreemptPriority", 3000)
    running = [other for other in engine.facts.all(Role) if other.state not in INACTIVE and not other.target]
    # A provider of the role is never preempted: it would be started again for the same role, without end.
    providers = {*roles_before(role.id, engine.facts.all(GroupSet))}
    others = [other for other in running if f"preempted:{other.id}" not in engine.memo and other.id not in providers]
    may_from = engine.setting("MinimumPreemptorPriority", 1)
    preemption = preempt(role, others, capacity, never_from=never_from, may_from=may_from)
    if preemption is None:
        return
    for victim in preemption.victims:
        engine.log(1251, Key("role", victim.id), preemption.node, role=victim.name, by=role.name)
        why = ChangeReason(Cause.PRIORITY, say("preempted", by=role.id))
        role_changes.begin(engine, RoleChange(victim.id, preemption.node, why, AS_CONFIGURED), online=False)
        _start_again_later(engine, victim, role.id)
    capacity.reserve(free_memory.reserve(engine, role, preemption.node))


def _start_again_later(engine: Engine, other: Role, by: str) -> None:
    """Let the preempted role start again by itself when memory is free (C08)."""
    engine.memo[f"preempted:{other.id}"] = by
    engine.after(RETRY_MS, f"preempted:{other.id}", "preempted-retry", other.id)


def preempted_retry(engine: Engine, role_id: str) -> None:
    """Timer: a preempted role tries to start again."""
    if role_id in engine.role_changes:  # it has not stopped yet
        engine.after(RETRY_MS, f"preempted:{role_id}", "preempted-retry", role_id)
        return
    engine.memo.pop(f"preempted:{role_id}", None)
    resources = engine.facts.resources_of(role_id)
    if any(resource.state is not ResourceState.OFFLINE for resource in resources):
        return
    why = ChangeReason(Cause.PRIORITY, say("memory-available-again"))
    place(engine, StartRequest((engine.facts.role(role_id),), why, keep_owner=True))

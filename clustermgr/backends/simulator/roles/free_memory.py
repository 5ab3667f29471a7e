"""Free memory on nodes, without reservations: memory that preemption freed for a role is kept until it starts (C08)."""

from collections.abc import Iterator

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity, Reservation, reserved_from


def free_capacity(engine: Engine, except_role: str = "") -> Capacity:
    """Return the free capacity, without reserved memory and without the memory of starting roles.

    The memory of `except_role` counts as free even if that role is starting.
    """
    capacity = Capacity(engine.facts, engine.facts.bookings, reservations(engine))
    for change in engine.role_changes.values():
        role = engine.facts.role(change.role)
        if role.id != except_role and role.state in INACTIVE and role.persistent_online:
            capacity.add_role(role, change.node)
    return capacity


def reserve(engine: Engine, role: Role, node: str) -> Reservation:
    """Reserve memory on the node, where roles were preempted for this one."""
    engine.reserved[role.id] = node
    return _reservation(engine, role, node)


def release(engine: Engine, role: str) -> None:
    """End the reservation."""
    engine.reserved.pop(role, None)


def reservations(engine: Engine) -> Iterator[Reservation]:
    """Return the reservations of roles that still wait."""
    for identity, node in engine.reserved.items():
        if identity in engine.waiting:
            yield _reservation(engine, engine.facts.role(identity), node)


def reserved_mb(engine: Engine, role: Role, node: str) -> int:
    """Return how much free memory of the node the role must leave to others."""
    return reserved_from(role, node, reservations(engine))


def stopping_for(engine: Engine, role: str) -> list[Role]:
    """Return the roles that were preempted for this one and still use memory."""
    preempted = [identity for identity in engine.role_changes if engine.memo.get(f"preempted:{identity}") == role]
    return [other for other in map(engine.facts.role, preempted) if other.state not in INACTIVE]


def will_fit(engine: Engine, role: Role, capacity: Capacity) -> bool:
    """Return whether a node will have enough memory for the role when the roles that are leaving it have left."""
    return any(
        placement.refusal(role, node.id, capacity).code == "not-enough-memory"
        and capacity.free_for(role, node) + _coming_mb(engine, node.id) >= role.known_memory_mb
        for node in capacity.nodes
    )


def _coming_mb(engine: Engine, node: str) -> int:
    """Return the memory of the node that becomes free soon, without what is kept for roles that wait for it."""
    leaving = sum(role.known_memory_mb for role in _leaving(engine) if role.owner == node)
    waiting = [engine.facts.role(role) for role, kept_on in engine.reserved.items() if kept_on == node]
    return leaving - sum(min(role.known_memory_mb, _preempted_mb(engine, role, node)) for role in waiting)


def _preempted_mb(engine: Engine, role: Role, node: str) -> int:
    """Return the memory of the roles that are stopping on the node to make room for this one."""
    return sum(other.known_memory_mb for other in stopping_for(engine, role.id) if other.owner == node)


def _leaving(engine: Engine) -> Iterator[Role]:
    """Yield the roles that are stopping, or moving to another node."""
    for change in engine.role_changes.values():
        role = engine.facts.role(change.role)
        stops = not any(engine.wanted.get(resource.id) for resource in engine.facts.resources_of(role.id))
        if role.state not in INACTIVE and (stops or change.node != role.owner):
            yield role
    for transfer in engine.transfers.values():
        if transfer.running:
            yield engine.facts.role(transfer.role)


def _reservation(engine: Engine, role: Role, node: str) -> Reservation:
    # The memory of preempted roles that are still stopping is only for this role, so less has to be reserved.
    coming_mb = _preempted_mb(engine, role, node)
    return Reservation(role.id, role.priority, node, max(role.known_memory_mb - coming_mb, 0))

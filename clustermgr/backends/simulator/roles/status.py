"""The state of a role, computed from its resources, and the status that lists show.

The order is: failed, pending, partially online, online, offline.
"""

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.editing.dependencies import role_state_of
from clusters.domain.items import Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.observing.move_steps import general_step
from clusters.domain.states import DrainState, NodeState, ResourceState, RoleState
from clusters.domain.values.item_copies import changed
from clusters.domain.values.role_statuses import RoleStatus, role_severity

UNFINISHED = frozenset({DrainState.DRAINING, DrainState.FAILED})


def refresh(engine: Engine, role_id: str) -> None:
    """Update the state, the status and the information of the role."""
    role = engine.facts.role(role_id)
    resources = engine.facts.resources_of(role_id)
    quorum = engine.facts.cluster.has_quorum
    state = role_state_of(resources) if quorum else _without_quorum(resources)
    change = engine.role_changes.get(role_id)
    transfer = engine.transfers.get(role_id)
    if transfer:
        target = transfer.target
    elif change and change.node != role.owner:
        target = change.node
    else:
        target = ""
    status = _status(engine, role, state)
    engine.change(
        role, state=state, status=status, severity=role_severity(status), target=target,
        progress=transfer.percent if transfer else None,
        persistent_online=any(engine.wanted.get(resource.id) for resource in resources),
        information=_information(engine, role, resources, status),
    )  # fmt: skip
    _record_times(engine, role_id, state)


def _without_quorum(resources: tuple[Resource, ...]) -> RoleState:
    """Return the state without quorum: offline, or unknown if the role may still run without monitoring (Q12)."""
    running = any(resource.state is ResourceState.UNKNOWN for resource in resources)
    return RoleState.UNKNOWN if running else RoleState.OFFLINE


def _status(engine: Engine, role: Role, state: RoleState) -> str:
    transfer = engine.transfers.get(role.id)
    if transfer:
        return RoleStatus.LIVE_MIGRATING if transfer.running else RoleStatus.QUEUED
    change = engine.role_changes.get(role.id)
    # After a failure, do not show the role as moving.
    if change and change.word and state is not RoleState.FAILED:
        return change.word
    if role.id in engine.awaiting_providers:
        return RoleStatus.WAITING
    if role.id in engine.waiting and state is not RoleState.FAILED:
        return RoleStatus.ANTI_AFFINITY_CONFLICT if "affinity" in role.information.code else RoleStatus.WAITING
    if state is RoleState.UNKNOWN or (state is RoleState.ONLINE and not _is_monitored(engine, role)):
        return RoleStatus.UNMONITORED
    # The machine's own state says more than the resource's: "saving" instead of "offline pending".
    migration = engine.migration_of(role)
    if migration and state is not RoleState.FAILED:
        present = role if role.state is state else changed(role, state=state)
        if own := migration.status(engine, present):
            return own
    if state is RoleState.PENDING:
        states = {resource.state for resource in engine.facts.resources_of(role.id)}
        return RoleStatus.STOPPING if ResourceState.OFFLINE_PENDING in states else RoleStatus.STARTING
    return ROLE_STATUSES[state]


def _is_monitored(engine: Engine, role: Role) -> bool:
    return engine.facts.node(role.owner).state not in (NodeState.ISOLATED, NodeState.QUARANTINED)


def _information(engine: Engine, role: Role, resources: tuple[Resource, ...], status: str) -> Message:
    # The reason why no node can take the role was recorded when it began to wait.
    if role.id in engine.waiting:
        return role.information
    if role.id in engine.awaiting_providers:
        return say("waits-for-providers")
    transfer = engine.transfers.get(role.id)
    if transfer and not transfer.running:
        return transfer.behind
    job = engine.jobs.get(f"role/{role.id}")
    if job and job.volume:
        return say(job.work, disk=job.volume)
    failed = [resource for resource in resources if resource.state is ResourceState.FAILED]
    if failed:
        return failed[0].information or say("resource-failed", resource=failed[0].name)
    if status == RoleStatus.PARTIAL:
        return say("resources-offline")
    migration = engine.migration_of(role)
    change = engine.role_changes.get(role.id)
    if change and change.word == status:
        has_arrived = change.node == role.owner
        return migration.move_step(engine, role, has_arrived) if migration else general_step(has_arrived)
    # After a drain, the role says why it is still there.
    is_drained = role.id in engine.stayed and engine.facts.node(role.owner).drain in UNFINISHED
    if is_drained:
        return engine.stayed[role.id]
    return migration.information(engine, role) if migration else NOTHING


def _record_times(engine: Engine, role: str, state: RoleState) -> None:
    """Record since when the role has been starting and online, which start order needs."""
    # Kept from pending to online, because a delay counts from the beginning of the start.
    if state in (RoleState.PENDING, RoleState.ONLINE):
        engine.began.setdefault(role, engine.now)
    else:
        engine.began.pop(role, None)
    if state is RoleState.ONLINE:
        engine.online.setdefault(role, engine.now)
    else:
        engine.online.pop(role, None)

"""Creates the items of roles and resources from one view. Pure.

A primitive is a role with one resource, a group a role with several, and a clone a role that runs on several nodes. The
state of resources on unreliable nodes is unknown, whatever Pacemaker reports.
"""

from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.document import parse_number
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.parsing.providers import is_storage
from clustermgr.backends.pacemaker.state import (
    allowed_nodes,
    anti_affinity,
    exclusions,
    failure_policy,
    owners,
    promotions,
)
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.failure_policy import Limits
from clustermgr.backends.pacemaker.state.incomplete_clones import incomplete_members
from clustermgr.backends.pacemaker.state.instances import HELD_STOPPED, MIGRATING, InstanceStatus, instance_status
from clustermgr.backends.pacemaker.state.joins import about_to_start
from clustermgr.backends.pacemaker.state.placement_reasons import explain_placement
from clusters.domain.items import Resource, Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.states import Priority, ResourceState, RoleState, RoleType
from clusters.domain.values.role_statuses import CHANGING, CRITICAL, NORMAL, UNKNOWN, WARNING, RoleStatus
from clusters.domain.values.scores import INFINITY

REMOTE = "ocf:pacemaker:remote"  # the connection to a remote node, a virtual machine or a container
CONTAINERS = frozenset({"docker", "podman", "rkt"})
VIRTUAL_MACHINE_AGENTS = frozenset({"VirtualDomain", "VirtualMachine", "Xen", "KVM"})
TYPES = {
    "Filesystem": "disk", "LVM-activate": "disk", "LVM": "disk", "IPaddr2": "ip-address", "IPaddr": "ip-address",
    "nfsserver": "file-server", "exportfs": "file-share", "systemd": "generic-service", "service": "generic-service",
    "lsb": "generic-service",
}  # fmt: skip


SEVERITY = {
    RoleState.ONLINE: NORMAL,
    RoleState.OFFLINE: NORMAL,
    RoleState.PENDING: CHANGING,
    RoleState.PARTIAL: WARNING,
    RoleState.UNKNOWN: UNKNOWN,
    RoleState.FAILED: CRITICAL,
}


def is_virtual_machine(agent: str) -> bool:
    """Return whether the agent runs virtual machines."""
    return agent.rpartition(":")[2] in VIRTUAL_MACHINE_AGENTS


def resource_type(agent: str) -> str:
    """Return the usual name for what the agent manages, or the agent's name."""
    if is_virtual_machine(agent):
        return "virtual-machine"
    return TYPES.get(agent.rpartition(":")[2]) or TYPES.get(agent.partition(":")[0]) or agent


def role_type(unit: Unit) -> RoleType:
    agents = [member.agent for member in unit.members]
    if any(agent.startswith("stonith:") for agent in agents) or agents == [REMOTE]:
        return RoleType.CORE
    if unit.kind in ("resource", "group") and any(is_virtual_machine(agent) for agent in agents):
        return RoleType.VIRTUAL_MACHINE
    kinds = {resource_type(agent) for agent in agents}
    if unit.kind == "clone" and kinds == {"disk"}:
        return RoleType.SHARED_VOLUME
    if "file-server" in kinds or "file-share" in kinds:
        return RoleType.FILE_SERVER
    return RoleType.GENERIC_SERVICE if kinds == {"generic-service"} else RoleType.OTHER


def is_wanted(unit: Unit, cib: Cib, member: Instance) -> bool:
    """Return whether the resource should run, by its own target-role or that of its group or clone."""
    target = member.target_role or cib.meta(configured_id(member), "target-role") or cib.meta(unit.id, "target-role")
    return target.lower() != "stopped" if target else not unit.disabled


def instance_statuses(unit: Unit, chosen: ChosenView) -> list[InstanceStatus]:
    spread = unit.kind in ("clone", "bundle")
    return [instance_status(one, chosen, is_wanted(unit, chosen.view.cib, one), spread) for one in unit.members]


def unit_items(unit: Unit, chosen: ChosenView) -> tuple[Role | Resource, ...]:
    """Return the items of a role and its resources."""
    cib = chosen.view.cib
    unit = with_container_nodes(unit)
    spread = unit.kind in ("clone", "bundle")
    parts = instance_statuses(unit, chosen)
    is_group = unit.kind == "group"
    resources = tuple(
        _resource_item(part, unit, parts[index - 1].instance.id if is_group and index else "", chosen.view)
        for index, part in enumerate(parts)
        if part.owner or not spread
    )
    role = _role_item(unit, parts, any(is_wanted(unit, cib, member) for member in unit.members), chosen)
    return role, *(replace(item, owner="" if item.owner == role.owner else item.owner) for item in resources)


def with_container_nodes(unit: Unit) -> Unit:
    """Return a bundle with the nodes of its containers as the nodes of the resources in them."""
    hosts = {member.replica: member.nodes for member in unit.members if member.agent.rpartition(":")[2] in CONTAINERS}
    inside = frozenset(member.id for member in unit.members if member.agent == REMOTE)
    members = (
        replace(member, nodes=hosts.get(member.replica, member.nodes)) if inside & set(member.nodes) else member
        for member in unit.members
    )
    return replace(unit, members=tuple(members)) if unit.kind == "bundle" else unit


def _role_item(unit: Unit, parts: list[InstanceStatus], wanted: bool, chosen: ChosenView) -> Role:
    cib = chosen.view.cib
    spread = unit.kind in ("clone", "bundle")
    state = clone_state(parts, chosen, unit) if spread else combined_state([part.state for part in parts])
    # Ignore instances without a node if the clone is running or starting on all available nodes.
    is_complete = spread and state in (RoleState.ONLINE, RoleState.PENDING) and bool(unit.nodes)
    relevant = [part for part in parts if part.owner or not is_complete]
    worst = max((part for part in relevant if part.information), key=lambda part: _weight(part.state), default=None)
    information = worst.information if worst else NOTHING
    if state is RoleState.PARTIAL and unit.kind == "clone" and information == HELD_STOPPED:
        information = say("clone-lacks", resources=", ".join(_incomplete_members(unit, parts, chosen.view)))
    if state is RoleState.ONLINE and promotions.lacks_promoted_instance(unit, cib):
        state = RoleState.PARTIAL
        information = say("no-instance-promoted")
    failed_nodes = exclusions.refusing_nodes(unit, chosen.view) if chosen.trusted and not spread else ()
    if state is RoleState.ONLINE and not information:
        information = failure_policy.failover_refusal(failed_nodes)
    migrating = any(part.instance.role == MIGRATING for part in parts) and state is RoleState.PENDING
    limits = failure_policy.limits(unit.id, cib)
    type_ = role_type(unit)
    status = _status(state, parts, type_, migrating)
    least_severity = WARNING if information else NORMAL
    return Role(
        id=unit.id,
        name=unit.id,
        type=type_,
        state=state,
        status=status,
        severity=WARNING if status == RoleStatus.MOVE_BLOCKED else max(SEVERITY[state], least_severity),
        owner="" if spread else next((part.owner for part in parts if part.owner), ""),
        priority=priority(unit.id, cib),
        preferred_owners=owners.preferred(unit.id, cib),
        failback=owners.has_failback(unit, cib),
        anti_affinity=anti_affinity.PREFERRED.read(unit.id, cib),
        apart_always=anti_affinity.STRICT.read(unit.id, cib),
        failover_period_h=-(-(limits.failure_timeout_s or 0) // 3600),
        failover_threshold=limits.threshold if limits.threshold != INFINITY else None,
        retry_period_s=limits.failure_timeout_s or None,
        persistent_online=wanted,
        information=information,
        placement_reasons=explain_placement(unit, chosen.view, wanted) if chosen.trusted else (),
        failing=failure_policy.of_role(unit, chosen.view),
        failed_nodes=failed_nodes,
        machines=tuple(one.id for one in unit.members if is_virtual_machine(one.agent)) if unit.kind == "group" else (),
        is_storage=spread and bool(unit.members) and all(is_storage(member.agent) for member in unit.members),
    )


def combined_state(states: list[ResourceState]) -> RoleState:
    """Return the state of a role from those of its resources. Unknown comes first."""
    kinds = set(states)
    if not kinds or ResourceState.UNKNOWN in kinds:
        return RoleState.UNKNOWN
    if ResourceState.FAILED in kinds:
        return RoleState.FAILED
    if kinds & {ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING}:
        return RoleState.PENDING
    if kinds == {ResourceState.ONLINE}:
        return RoleState.ONLINE
    return RoleState.OFFLINE if kinds == {ResourceState.OFFLINE} else RoleState.PARTIAL


def clone_state(parts: list[InstanceStatus], chosen: ChosenView, unit: Unit) -> RoleState:
    """Return the state of a clone or bundle. A clone is online if it is running on all available nodes. A bundle
    needs its configured number of replicas."""
    active = _active(parts)
    if not active:
        return combined_state([part.state for part in parts])
    state = combined_state([part.state for part in active])
    if state is RoleState.FAILED and any(part.state is ResourceState.ONLINE for part in active):
        return RoleState.PARTIAL
    full = len(active) == len(parts) if unit.kind == "bundle" else not _incomplete_members(unit, parts, chosen.view)
    if full or state is not RoleState.ONLINE:
        return state
    expected = [*(part.instance for part in active), *about_to_start(unit, parts, chosen)]
    is_starting = len(expected) > len(active) and not incomplete_members(unit, expected, chosen.view)
    return RoleState.PENDING if is_starting else RoleState.PARTIAL


def _active(parts: list[InstanceStatus]) -> list[InstanceStatus]:
    return [part for part in parts if part.owner or part.state is ResourceState.FAILED]


def _incomplete_members(unit: Unit, parts: list[InstanceStatus], view: View) -> list[str]:
    return incomplete_members(unit, [part.instance for part in _active(parts)], view)


def _weight(state: ResourceState) -> int:
    return {ResourceState.FAILED: 3, ResourceState.UNKNOWN: 2}.get(state, 1)


def _status(state: RoleState, parts: list[InstanceStatus], type_: RoleType, migrating: bool) -> str:
    """Return the status for lists."""
    if migrating:
        return RoleStatus.LIVE_MIGRATING
    if state is RoleState.PENDING:
        stopping = any(part.state is ResourceState.OFFLINE_PENDING for part in parts)
        return RoleStatus.STOPPING if stopping else RoleStatus.STARTING
    failed = [part.information.code for part in parts if part.state is ResourceState.FAILED]
    if state is RoleState.FAILED and {*failed} == {"migration-blocked"}:
        return RoleStatus.MOVE_BLOCKED  # the role still runs
    off = RoleStatus.OFF if type_ is RoleType.VIRTUAL_MACHINE else RoleStatus.OFFLINE
    return {RoleState.ONLINE: RoleStatus.RUNNING, RoleState.OFFLINE: off}.get(state, state.value)


def _resource_item(part: InstanceStatus, unit: Unit, previous: str, view: View) -> Resource:
    instance = part.instance
    cib = view.cib
    identity = configured_id(instance)
    spread = unit.kind in ("clone", "bundle")
    resource = Resource(
        id=f"{instance.id}@{instance.replica or part.owner}" if spread else instance.id,
        name=instance.id,
        role=unit.id,
        type=resource_type(instance.agent),
        state=part.state,
        owner=part.owner,
        depends_on=(previous,) if previous else (),
        possible_owners=allowed_nodes.possible_owners(identity, view),
        locked=instance.managed is False,
        information=part.information,
        failing=failure_policy.of_resource(identity, view),
    )
    definition = cib.definitions.get(identity)
    return _with_settings(resource, definition, failure_policy.limits(identity, cib)) if definition else resource


def _with_settings(resource: Resource, definition: Definition, limits: Limits) -> Resource:
    """Add the settings that correspond to those of FCM."""
    return replace(
        resource,
        restart_threshold=limits.threshold if limits.threshold is not None else resource.restart_threshold,
        retry_period_s=limits.failure_timeout_s or None,
        is_alive_ms=definition.monitor_s * 1000 if definition.monitor_s else resource.is_alive_ms,
    )


def priority(role: str, cib: Cib) -> int:
    """Return the start priority in FCM's levels."""
    score = parse_number(cib.meta(role, "priority")) or 0
    if score > 0:
        return Priority.HIGH
    if score < 0:
        return Priority.LOW
    return Priority.MEDIUM

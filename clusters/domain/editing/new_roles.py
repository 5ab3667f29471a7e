"""Checks new roles and resources, and returns the resources that they get, with their dependencies."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from clusters.domain.commands import AddResource, Command, CreateRole, NewResource, SetRole
from clusters.domain.editing import client_access, disk_changes
from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DiskUse, RoleType
from clusters.domain.values.priorities import PRIORITIES
from clusters.domain.versions.features import not_in_version

ROLE_TYPES = (
    RoleType.FILE_SERVER, RoleType.GENERIC_SERVICE, RoleType.GENERIC_APPLICATION, RoleType.GENERIC_SCRIPT,
)  # fmt: skip
"""The types of roles that can be created, apart from virtual machines."""
NAME = re.compile(r"\w[\w .()-]{0,63}")
MAX_RUNS = 200
RUNS_MISSING = {
    "generic-service": say("service-missing"),
    "generic-application": say("command-line-missing"),
    "generic-script": say("script-missing"),
}


@dataclass(frozen=True, slots=True)
class Problem:
    """Why a field of a new role cannot stay as it is."""

    field: str
    message: Message


def problems(state: State, command: CreateRole) -> tuple[Problem, ...]:
    """Return everything that prevents the new role, in the order of the fields."""
    checks = {
        "new_role": _name_refusal(state, command.new_role),
        "role_type": NOTHING if command.role_type in ROLE_TYPES else say("not-a-value", value=command.role_type),
        "runs": runs_refusal(command.role_type, command.runs),
        "disk": _disk_refusal(state, command),
        "access_name": client_access.name_refusal(state, access_name(command)),
        "address": client_access.address_refusal(state, command.address),
        "node": _node_refusal(state, command),
        "priority": _priority_refusal(state, command),
    }
    return tuple(Problem(field, message) for field, message in checks.items() if message)


def refusal(state: State, command: Command) -> Message:
    """Return the first problem of a new role or resource, or NOTHING."""
    if isinstance(command, CreateRole):
        return next((problem.message for problem in problems(state, command)), NOTHING)
    reasons = _addition_refusals(state, command) if isinstance(command, AddResource) else ()
    return next(filter(None, reasons), NOTHING)


def access_name(command: CreateRole) -> str:
    """Return the name with which clients find the role."""
    return command.access_name or command.new_role


def runs_refusal(kind: str, runs: str) -> Message:
    """Return that the service, command line or script is missing or too long, or NOTHING."""
    if len(runs) > MAX_RUNS or not runs.isprintable():
        return say("text-too-long", most=MAX_RUNS)
    return NOTHING if runs.strip() else RUNS_MISSING.get(kind, NOTHING)


def role_of(command: CreateRole) -> Role:
    """Return the new role, without its owner node."""
    preferred = (command.node,) if command.node else ()
    name = command.new_role
    return Role(name, name, command.role_type, priority=command.priority, preferred_owners=preferred)


def resources_of(state: State, command: CreateRole) -> tuple[Resource, ...]:
    """Return the resources of the new role: what it needs comes first."""
    role = command.new_role
    own_name = access_name(command)
    point = _access_point(role, own_name, command.address, f"{role}.ip", f"{role}.name")
    disk = state.find(Disk, command.disk) if command.disk else None
    disks = (Resource(disk.id, disk.name, role, "physical-disk"),) if disk else ()
    is_file_server = command.role_type is RoleType.FILE_SERVER
    main = Resource(
        f"{role}.service",
        f"File Server ({own_name})" if is_file_server else command.runs,
        role,
        command.role_type,
        depends_on=(f"{role}.name", *(disk.id for disk in disks)),
        setting="" if is_file_server else command.runs,
    )
    return (*disks, *point, main)


def added_resources(state: State, command: AddResource) -> tuple[Resource, ...]:
    """Return the resources that the command adds. Only the name of a client access point has a dependency."""
    role = command.role
    runs = command.runs
    match command.resource_type:
        case NewResource.DISK:
            disk = state.find(Disk, runs)
            return (Resource(runs, disk.name if disk else runs, role, "physical-disk"),)
        case NewResource.ACCESS_POINT:
            return _access_point(role, runs, command.address, *(_free_id(state, role, part) for part in ("ip", "name")))
        case _:
            return (Resource(_free_id(state, role, "service"), runs, role, command.resource_type, setting=runs),)


def _access_point(role: str, name: str, address: str, address_id: str, name_id: str) -> tuple[Resource, ...]:
    return (
        Resource(address_id, f"IP Address {address or f'of {name}'}", role, "ip-address", setting=address),
        Resource(name_id, name, role, "network-name", depends_on=(address_id,), setting=name),
    )


def _free_id(state: State, role: str, part: str) -> str:
    """Return an id that no resource has: "files.ip", or "files.ip2" after it."""
    number = 1
    identity = f"{role}.{part}"
    while state.find(Resource, identity):
        number += 1
        identity = f"{role}.{part}{number}"
    return identity


def rename_refusal(state: State, command: Command) -> Message:
    """Return why a role cannot get its new name, or NOTHING."""
    if not isinstance(command, SetRole):
        return NOTHING
    role = state.find(Role, command.role)
    name = dict(command.values).get("name")
    is_same = role is not None and name is not None and name.casefold() in (role.name.casefold(), role.id.casefold())
    return NOTHING if name is None or is_same else _name_refusal(state, name)


def _name_refusal(state: State, name: str) -> Message:
    if not NAME.fullmatch(name) or name != name.strip():
        return say("role-name-invalid")
    # Also those of virtual machines that were removed from the cluster, because they can become roles again.
    kinds = (state.kinds.get(kind, {}) for kind in ("role", "unclustered-vm"))
    used = {text.casefold() for items in kinds for item in items.values() for text in (item.id, item.name)}
    return say("role-name-in-use", name=name) if name.casefold() in used else NOTHING


def _disk_refusal(state: State, command: CreateRole) -> Message:
    if not command.disk:
        return say("file-server-needs-disk") if command.role_type is RoleType.FILE_SERVER else NOTHING
    return disk_refusal(state, command.disk)


def disk_refusal(state: State, identity: str) -> Message:
    """Return why the disk cannot be assigned to a role, or NOTHING."""
    disk = state.find(Disk, identity)
    if disk is None:
        return say("no-disk-named", name=identity)
    if disk.use is not DiskUse.AVAILABLE:
        return say("disk-not-available", disk=disk.name)
    return disk_changes.assignment_refusal(state, disk)


def free_disks(state: State) -> tuple[Disk, ...]:
    """Return the disks that can be assigned to a role, by name."""
    disks = (disk for disk in state.all(Disk) if not disk_refusal(state, disk.id))
    return tuple(sorted(disks, key=lambda disk: disk.name))


def _node_refusal(state: State, command: CreateRole) -> Message:
    role = role_of(command)
    capacity = Capacity(state)
    if command.node:
        is_known = state.find(Node, command.node) is not None
        return placement.refusal(role, command.node, capacity) if is_known else say("no-such-node", node=command.node)
    return NOTHING if placement.fits(role, capacity) else say("no-node-can-host")


def _priority_refusal(state: State, command: CreateRole) -> Message:
    if command.priority not in PRIORITIES:
        return say("not-a-value", value=command.priority)
    return not_in_version(state, command)


def _addition_refusals(state: State, command: AddResource) -> Iterator[Message]:
    role = state.find(Role, command.role)
    if role is None:
        yield say("no-such-object")
    elif role.type is RoleType.VIRTUAL_MACHINE or role.type in INTERNAL_ROLES:
        yield say("not-for-this-role")
    elif command.resource_type is NewResource.DISK:
        yield disk_refusal(state, command.runs)
    elif command.resource_type is NewResource.ACCESS_POINT:
        yield client_access.name_refusal(state, command.runs)
        yield client_access.address_refusal(state, command.address)
    else:
        yield runs_refusal(command.resource_type, command.runs)

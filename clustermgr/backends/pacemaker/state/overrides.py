"""Temporary settings of a resource during an operation: no live migration, or another action when it stops. Pure.

An override is a separate set of attributes with a higher score than the resource's own sets, which do not change. Its
id contains the operation's key. It is written together with the constraint of the move, and expires if no console is
running. Parameters of a stop are meta attributes of the operation, because Pacemaker stops a resource with the
parameters of its start.

A setting that makes Pacemaker leave a running resource alone never expires: see `supervision.left_roles`.
"""

import re
from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.document import format_time, parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_bans import STEERING_PREFIX, Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, cancel_mark, read_moves
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine

LABEL = re.compile(
    r"(console-(?:live|move|quick|off|keep|steer|shutdown)-(?:to|from|at)-([A-Za-z0-9_.-]{1,100}))--[a-z]+-\d+(?:-.+)?"
)
KEEP_PREFIX = "console-keep-at-"
STOP_PREFIX = "console-off-at-"
SHUTDOWN_PREFIX = "console-shutdown-at-"
ADDING = "console-adding"
"""The meta attribute of a machine that is unmanaged only because the console has not finished adding it."""
STRONGEST = "1000000"
UNUSED_OBSERVATIONS = 5  # an override is deleted after being unused for more observations than this
Argv = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Override:
    """Temporary meta attributes of a resource, of its stop operation, and of its own monitor operations."""

    resource: str
    meta: Mapping[str, str] = field(default_factory=dict)
    stop: Mapping[str, str] = field(default_factory=dict)
    monitor: Mapping[str, str] = field(default_factory=dict)


def of_move(move: MoveConstraint, unit: Unit, cib: Cib, stopping: Mapping[str, str]) -> tuple[Override, ...]:
    """Return the overrides for a move without live migration. `stopping` are parameters for virtual machines."""
    created = []
    for member in unit.members if not move.live else ():
        meta = {"allow-migrate": "false"} if parse_bool(cib.meta(member.id, "allow-migrate").lower()) else {}
        stop_parameters = stopping if is_virtual_machine(member.agent) else {}
        if meta or stop_parameters:
            created.append(Override(member.id, meta, stop_parameters))
    return tuple(created)


def of_stop(unit: Unit, stopping: Mapping[str, str]) -> tuple[Override, ...]:
    """Return the overrides for stopping a role with other parameters."""
    return tuple(Override(member.id, stop=stopping) for member in unit.members if is_virtual_machine(member.agent))


def stop_label(key: str) -> str:
    """Return the label for the overrides of a stop."""
    return f"{STOP_PREFIX}{key}"


Labelled = tuple[str, Iterable[Override], datetime | None, Element | None]
"""A label, its overrides, their expiry, and the constraint of the move."""


def create(changes: Iterable[Labelled], cib: Cib) -> Argv:
    """Return the program that writes everything in one change."""
    top = Element("configuration")
    resources = SubElement(top, "resources")
    constraints = SubElement(top, "constraints")
    for label, wanted, until, constraint in changes:
        for number, override in enumerate(wanted):
            primitive = resource_element(resources, override.resource, cib)
            if override.meta:
                primitive.append(attribute_set(f"{label}--meta-{number}", override.meta, until))
            if override.stop:
                primitive.append(_stop_operation(f"{label}--stop-{number}", override, cib, until))
            if override.monitor:
                primitive.append(_monitor_operations(f"{label}--monitor-{number}", override, cib, until))
        if constraint is not None:
            constraints.append(constraint)
    return merge(top)


def delete(label: str) -> Argv:
    """Return the program that deletes the constraint and the overrides with that label, if they exist."""
    path = f"//rsc_location[@id='{label}'] | //*[starts-with(@id, '{label}--')]"
    return ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", path)


def renew(date_expression: str, until: datetime) -> Argv:
    """Return the program that changes an expiry. It fails if the setting was deleted meanwhile."""
    date = Element("date_expression", {"id": date_expression, "end": format_time(until)})
    text = tostring(date, encoding="unicode")
    return ("cibadmin", "--modify", "--sync-call", "-o", "configuration", "--xml-text", text)


def cancel(move: MoveConstraint, cib: Cib) -> Argv:
    """Return the program that marks a move as cancelled. Pacemaker ignores the mark; the hypervisor then cancels the
    live migration."""
    top = Element("configuration")
    role = resource_element(SubElement(top, "resources"), move.role, cib)
    role.append(attribute_set(cancel_mark(move), {"console-cancelled": "true"}, move.until))
    return merge(top)


def keep_orphans(key: str, role: str, maintained: str = "") -> Argv:
    """Return the program that keeps a removed role running, by a temporary cluster option.

    Some versions ignore the option. For them, the node `maintained` is in maintenance mode meanwhile.
    """
    label = f"{KEEP_PREFIX}{key}--keep-0"
    top = Element("configuration")
    options = SubElement(SubElement(top, "crm_config"), "cluster_property_set", {"id": label, "score": STRONGEST})
    SubElement(options, "nvpair", {"id": f"{label}-{role}", "name": "stop-orphan-resources", "value": "false"})
    if maintained:
        # After it has fenced such a node, Pacemaker fails its roles over only at the next recheck: 15 minutes later.
        recheck = {"id": f"{label[:-1]}2", "name": "cluster-recheck-interval", "value": "20s"}
        SubElement(options, "nvpair", recheck)
        node = SubElement(SubElement(top, "nodes"), "node", {"id": maintained})
        node.append(attribute_set(f"{label[:-1]}1", {"maintenance": "true"}, None, "instance_attributes"))
    return merge(top)


def is_removed_here(role: str, cib: Cib) -> bool:
    """Return whether a console is removing the role, or has just removed it."""
    return any(identity.startswith(KEEP_PREFIX) and identity.endswith(f"--keep-0-{role}") for identity in cib.temporary)


def is_being_shut_down(resource: str, cib: Cib) -> bool:
    """Return whether a console waits for the guest to shut down, so that its monitor is expected to fail."""
    definition = cib.definitions.get(resource)
    endings = tuple(f"--monitor-0-{monitor}" for monitor in definition.monitor_ids) if definition else ()
    return any(identity.startswith(SHUTDOWN_PREFIX) and identity.endswith(endings) for identity in cib.temporary)


def labels(cib: Cib) -> dict[str, str]:
    """Return the overrides in the configuration, and constraints that empty a node until its Cluster service has
    stopped: label -> operation key."""
    matches = (LABEL.fullmatch(identity) for identity in cib.temporary)
    stops = {ban.id: ban.key for ban in cib.node_bans if ban.purpose is Purpose.STOP}
    return stops | {match[1]: match[2] for match in matches if match}


def unneeded_labels(cib: Cib, needed: Container[str], units: Iterable[Unit], is_own: Callable[[str], bool]) -> set[str]:
    """Return the labels of this console's ended operations. While the cluster still knows a removed virtual machine,
    its label stays, so that the machine is not stopped."""
    removed = (member for unit in units for member in unit.members if member.orphaned)
    orphans = {member.id for member in removed if is_virtual_machine(member.agent)}
    if orphans:
        orphans.add("stop")  # older ids do not contain the name of the machine
    ended = _ended(cib, needed, is_own)
    return {label for label in ended if not any(f"{label}--keep-0-{role}" in cib.temporary for role in orphans)}


def ended_steering(cib: Cib, ended: Container[str]) -> list[str]:
    """Return the labels of the targets of ended drains and starts. They would keep a role from its next move."""
    return [label for label, key in labels(cib).items() if key in ended and label.startswith(STEERING_PREFIX)]


def ended_stops(cib: Cib, needed: Container[str], is_own: Callable[[str], bool]) -> list[str]:
    """Return the labels of ended stops. They must be deleted before the next stop, because the older one counts."""
    stops = (label for label in _ended(cib, needed, is_own) if label.startswith(STOP_PREFIX))
    return [label for label in stops if not is_maintenance(label, cib)]


def is_maintenance(label: str, cib: Cib) -> bool:
    """Return whether the setting puts a role into maintenance. A stop has no meta attributes."""
    return label.startswith(STOP_PREFIX) and f"{label}--meta-0" in cib.temporary


def pauses(role: str, cib: Cib) -> dict[str, str]:
    """Return the temporary maintenance of a role, by any console: label -> operation key."""
    matches = (LABEL.fullmatch(identity) for identity in cib.pauses(role))
    return {match[1]: match[2] for match in matches if match}


def _ended(cib: Cib, needed: Container[str], is_own: Callable[[str], bool]) -> list[str]:
    return [label for label, key in labels(cib).items() if is_own(key) and key not in needed]


class UnusedOverrides:
    """Finds overrides to delete. They must have been unused for several observations, because their operation may
    just be starting."""

    def __init__(self) -> None:
        self._unused: dict[str, int] = {}
        self._until: dict[str, float] = {}

    def find(self, view: View, goals: Iterable[str], is_own: Callable[[str], bool]) -> list[str]:
        """Return the labels to delete. Call this once per observation."""
        needed = {move.key for move in read_moves(view.cib)} | set(goals)
        self._until = {key: until for key, until in self._until.items() if key in needed}
        unneeded = unneeded_labels(view.cib, needed, view.monitor.units, is_own)
        self._unused = {label: self._unused.get(label, 0) + 1 for label in unneeded}
        return [label for label, count in self._unused.items() if count > UNUSED_OBSERVATIONS]

    def keep_until(self, key: str, default: float) -> float:
        """Return until when the constraint of an ended move stays. The first call for a move sets it to `default`."""
        return self._until.setdefault(key, default)


def merge(configuration: Element) -> Argv:
    text = tostring(configuration, encoding="unicode")
    return ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "configuration", "--xml-text", text)


def resource_element(resources: Element, identity: str, cib: Cib) -> Element:
    """Return the element of the resource, inside those of its group and clone, so that cibadmin finds the existing
    one."""
    chain: list[Definition] = []
    ancestor = cib.definitions.get(identity)
    while ancestor is not None and ancestor not in chain:
        chain.append(ancestor)
        ancestor = cib.definitions.get(ancestor.parent)
    element = resources
    for definition in reversed(chain):
        same = next((child for child in element if child.get("id") == definition.id), None)
        element = SubElement(element, definition.kind, {"id": definition.id}) if same is None else same
    return element


def attribute_set(
    identity: str, values: Mapping[str, str], until: datetime | None, tag: str = "meta_attributes"
) -> Element:
    created = Element(tag, {"id": identity, "score": STRONGEST})
    if until:
        _add_expiry(created, until)
    for name, value in values.items():
        SubElement(created, "nvpair", {"id": f"{identity}-{name}", "name": name, "value": value})
    return created


def _add_expiry(created: Element, until: datetime) -> None:
    """Add an expiry date."""
    identity = created.get("id")
    rule = SubElement(created, "rule", {"id": f"{identity}-rule", "score": STRONGEST, "boolean-op": "and"})
    end = {"operation": "lt", "end": format_time(until)}
    SubElement(rule, "date_expression", {"id": f"{identity}-until", **end})


def _monitor_operations(identity: str, override: Override, cib: Cib, until: datetime | None) -> Element:
    operations = Element("operations")
    for monitor in cib.definitions[override.resource].monitor_ids:
        attributes = attribute_set(f"{identity}-{monitor}", override.monitor, until)
        SubElement(operations, "op", {"id": monitor}).append(attributes)
    return operations


def _stop_operation(identity: str, override: Override, cib: Cib, until: datetime | None) -> Element:
    """Return the stop operation with other parameters.

    If the resource has none of its own, a temporary one is added. It needs the timeout of the template's operation,
    because a failed stop leads to fencing.
    """
    definition = cib.definitions.get(override.resource)
    own = definition.stop_id if definition else ""
    operations = Element("operations")
    new = {"name": "stop", "interval": "0", **(definition.template_stop if definition else {})}
    new["id"] = identity.replace("--stop-", "--op-")
    SubElement(operations, "op", {"id": own} if own else new).append(attribute_set(identity, override.stop, until))
    return operations

"""Adds configured roles that `crm_mon` does not report. Pure.

Version 2.1.5 leaves out a group whose node left the cluster while the group was running. Roles that are missing for
other reasons were just added or removed, and are not added here.
"""

from collections.abc import Iterator
from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition, ResourceOperation
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Monitor, Unit

UNIT_KINDS = {"primitive": "resource", "group": "group", "clone": "clone", "master": "clone", "bundle": "bundle"}
RUNNING_TASKS = frozenset({"start", "migrate_from", "promote", "demote", "monitor"})


def add_unreported_roles(monitor: Monitor, cib: Cib) -> Monitor:
    """Return the view with roles that last ran on a node that has left. Nothing else is known of them."""
    unreported = [definition for definition in cib.definitions.values() if definition.id not in monitor.by_id]
    top = (definition for definition in unreported if not definition.parent and definition.kind in UNIT_KINDS)
    added = tuple(unit for definition in top if (unit := _unit(definition, monitor, cib)).nodes)
    return replace(monitor, units=(*monitor.units, *added)) if added else monitor


def _unit(definition: Definition, monitor: Monitor, cib: Cib) -> Unit:
    members = tuple(_member(primitive, monitor, cib) for primitive in _primitives(definition, cib))
    return Unit(definition.id, UNIT_KINDS[definition.kind], None, members)


def _primitives(definition: Definition, cib: Cib) -> Iterator[Definition]:
    if definition.kind == "primitive":
        yield definition
    for child in cib.definitions.values():
        if child.parent == definition.id:
            yield from _primitives(child, cib)


def _member(definition: Definition, monitor: Monitor, cib: Cib) -> Instance:
    nodes = _last_node(definition.id, monitor, cib)
    managed = False if parse_bool(cib.options.get("maintenance-mode", "")) else None
    return Instance(
        id=definition.id,
        agent=definition.agent,
        role="",
        target_role="",
        managed=managed,
        failed=None,
        blocked=None,
        orphaned=None,
        pending="",
        nodes=nodes,
    )


def _last_node(resource: str, monitor: Monitor, cib: Cib) -> tuple[str, ...]:
    """Return the id of the last node that ran the role, if it has left."""
    ids = {node.name: node.id for node in monitor.nodes}
    latest: dict[str, ResourceOperation] = {}
    for operation in sorted(cib.operations.get(resource, ()), key=lambda operation: operation.call or 0):
        latest[operation.node] = operation
    successes = (operation for operation in latest.values() if operation.task in RUNNING_TASKS and operation.rc == 0)
    running = [operation for operation in successes if operation.node in ids]
    last = max(running, key=lambda operation: operation.at.timestamp() if operation.at else 0.0, default=None)
    offline = {node.name for node in monitor.nodes if node.online is False}
    return (ids[last.node],) if last and last.node in offline else ()

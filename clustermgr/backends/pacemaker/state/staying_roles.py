"""Finds the roles of a node that a drain cannot move, and those that must stay with them. Pure."""

from collections.abc import Iterable

from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.parsing.monitor import Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.values.scores import INFINITY

MOVABLE = ("resource", "group")


def is_movable(unit: Unit) -> bool:
    """Return whether a drain moves the role. Clones and fencing devices stay until the node is empty."""
    return unit.kind in MOVABLE and not any(member.agent.startswith("stonith:") for member in unit.members)


def is_movable_on(unit: Unit, node: str) -> bool:
    """Return whether a role that can move is on that node."""
    return node in unit.nodes and is_movable(unit)


def roles_on(node: str, view: View) -> list[Unit]:
    """Return the roles that have to leave the node."""
    return [unit for unit in view.monitor.units if is_movable_on(unit, node)]


def held_roles(node: str, view: View) -> list[str]:
    """Return the roles on the node that Pacemaker does not move: they are unmanaged or blocked."""
    return [unit.id for unit in roles_on(node, view) if any(map(_is_held, unit.members))]


def staying_roles(node: str, view: View) -> frozenset[str]:
    """Return the held roles, and those that must stay with them, such as the file system of a virtual machine."""
    present = roles_on(node, view)
    open_ = held_roles(node, view)
    staying = set[str]()
    while open_:
        role = open_.pop()
        staying.add(role)
        partners = _partners(next(unit for unit in present if unit.id == role), view)
        open_ += [unit.id for unit in present if unit.id not in staying and partners & _names(unit)]
    return frozenset(staying)


def endangered_roles(node: str, view: View) -> list[str]:
    """Return the held roles that would be harmed if the rest of the node stopped. In maintenance mode, nothing else
    stops."""
    held = held_roles(node, view)
    blocked = [unit.id for unit in roles_on(node, view) if any(member.blocked for member in unit.members)]
    stopping = [unit for unit in view.monitor.units if any(_would_stop(member, node) for member in unit.members)]
    staying = staying_roles(node, view)
    is_harmful = any(unit.kind not in MOVABLE or unit.id in staying for unit in stopping)
    return held if is_harmful else blocked


def resources_to_stop(node: str, view: View) -> list[Instance]:
    """Return the resources that Pacemaker stops when the node goes into standby."""
    return [member for unit in view.monitor.units for member in unit.members if _would_stop(member, node)]


def really_on(node: str, roles: Iterable[str], view: View) -> str:
    """Return the names of those of the roles that run on the node. After a failed live migration, Pacemaker also counts
    a role on its target, until the failure is cleaned up."""
    name = view.cib.node_names.get(node, node)
    absent = (unit for unit in roles_on(node, view) if all(_has_not_arrived(one, name, view) for one in unit.members))
    return ", ".join(sorted({*roles} - {unit.id for unit in absent}))


def _has_not_arrived(member: Instance, node: str, view: View) -> bool:
    failed_on = {fail.node for fail in view.monitor.failures if (fail.resource, fail.task) == (member.id, "migrate_to")}
    return member.blocked is True and len(member.nodes) > 1 and bool(failed_on) and node not in failed_on


def _is_held(member: Instance) -> bool:
    return member.managed is False or member.blocked is True


def _would_stop(member: Instance, node: str) -> bool:
    return node in member.nodes and not _is_held(member) and not member.agent.startswith("stonith:")


def _partners(unit: Unit, view: View) -> set[str]:
    """Return the resources that must be on the same node, or that must start first."""
    names = frozenset(_names(unit))
    partners = set[str]()
    for colocation in constraints_of(names, view.cib.constraints.colocations):
        if colocation.score >= INFINITY:
            partners |= set(colocation.resources)
    for order in constraints_of(names, view.cib.constraints.orders):
        if order.mandatory and (order.is_symmetrical or order.names_stop):
            partners.update(order.before(names), order.after(names))
    return partners


def _names(unit: Unit) -> set[str]:
    return {unit.id, *(member.id for member in unit.members)}

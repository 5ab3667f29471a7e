"""Finds the roles whose temporary maintenance must not end. Pure.

Pacemaker stops on a node without stopping a role that is in maintenance. It fences that node when the maintenance ends.
The rule of a setting can test the time, but not whether a node has left. So a maintenance has no expiry, and only a
console that has looked at the nodes ends it.
"""

from collections.abc import Callable

from clustermgr.backends.pacemaker.acting import maintenance
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import half_stopped, overrides
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.domain.commands import ManageRole


def leaving_owner(unit: Unit, view: View) -> ReportedNode | None:
    """Return a node of the role on which Pacemaker has stopped in order, or is stopping."""
    owners = (node for node in view.monitor.nodes if node.id in unit.nodes)
    return next((node for node in owners if node.shutdown or half_stopped.is_without_pacemaker(node)), None)


def stays_unmanaged(unit: Unit, view: View) -> bool:
    """Return whether the role is unmanaged also without temporary settings."""
    return all(half_stopped.is_set_unmanaged(member.id, view) for member in unit.members)


def unmanage(role: str, view: View) -> tuple[Argv, ...]:
    """Return the programs that keep the role unmanaged until a user manages it again."""
    return tuple(maintenance.manage_role(ManageRole(role, on=False), view))


def paused_roles(view: View) -> list[Unit]:
    """Return the roles that Pacemaker leaves alone, although they have no lasting setting for that."""
    return [unit for unit in view.monitor.units if _is_left_alone(unit) and not stays_unmanaged(unit, view)]


def _is_left_alone(unit: Unit) -> bool:
    return any(member.managed is False and not member.blocked for member in unit.members)


def holds(view: View, is_own: Callable[[str], bool]) -> list[Argv]:
    """Return the programs that must run before a temporary maintenance of this console's roles is deleted."""
    keys = (key for label, key in overrides.labels(view.cib).items() if overrides.is_maintenance(label, view.cib))
    if not any(map(is_own, keys)):
        return []
    return [program for unit in _left_roles(view) for program in unmanage(unit.id, view)]


def would_fence(label: str, view: View) -> bool:
    """Return whether deleting the temporary setting could get a node fenced."""
    if label.startswith(overrides.KEEP_PREFIX):
        owners = (leaving_owner(unit, view) for unit in view.monitor.units)
        return any(owner and _is_maintained_temporarily(owner, view) for owner in owners)
    return overrides.is_maintenance(label, view.cib) and bool(_left_roles(view))


def _left_roles(view: View) -> list[Unit]:
    """Return the paused roles on nodes that are leaving, unless a maintenance mode protects them."""
    if half_stopped.is_cluster_maintained(view):
        return []
    left = []
    for unit in paused_roles(view):
        owner = leaving_owner(unit, view)
        if owner and not owner.maintenance:
            left.append(unit)
    return left


def _is_maintained_temporarily(node: ReportedNode, view: View) -> bool:
    settings = (view.cib.attributes, view.cib.transient)  # without those of the console
    is_lasting = any(parse_bool(values.get((node.id, "maintenance"), "")) for values in settings)
    return node.maintenance is True and not is_lasting

"""Finds the roles whose temporary maintenance must not end. Pure.

Pacemaker stops on a node without stopping a role that is in maintenance. It fences that node when the maintenance ends.
"""

from collections.abc import Callable

from clustermgr.backends.pacemaker.acting import maintenance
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


def holds(view: View, is_own: Callable[[str], bool]) -> list[Argv]:
    """Return the programs that must run before a temporary maintenance of this console is deleted, or expires."""
    if not any(map(is_own, _maintenance_keys(view))) or half_stopped.is_cluster_maintained(view):
        return []
    programs: list[Argv] = []
    for unit in view.monitor.units:
        is_paused = any(member.managed is False and not member.blocked for member in unit.members)
        owner = leaving_owner(unit, view) if is_paused else None
        if owner and not owner.maintenance and not stays_unmanaged(unit, view):
            programs += unmanage(unit.id, view)
    return programs


def _maintenance_keys(view: View) -> list[str]:
    """Return the keys of the operations that have put a role into maintenance. A stop has no meta attributes."""
    stops = (one for one in overrides.labels(view.cib).items() if one[0].startswith(overrides.STOP_PREFIX))
    return [key for label, key in stops if f"{label}--meta-0" in view.cib.temporary]

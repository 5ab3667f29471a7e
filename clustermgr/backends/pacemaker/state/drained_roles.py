"""Roles that a drain moved away, for failback (D11). Pure.

Pacemaker does not remember them, so the console stores them in a permanent attribute of the node until it is resumed.
If the node is resumed outside the console, the attribute is left behind and ignored.
"""

from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.moves import parent_key, read_moves
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.staying_roles import is_movable_on

ATTRIBUTE = "console-drained"  # name of the attribute, which contains roles separated by spaces


def store_roles(node: str, view: View) -> Argv:
    """Return the program that stores the roles on a node, and those that this drain has already moved."""
    present = [unit.id for unit in view.monitor.units if is_movable_on(unit, node)]
    roles = dict.fromkeys([*_drained_roles(node, view), *present])
    return _attribute_command(node, view, f"--update={' '.join(roles)}")


def delete_roles(node: str, view: View) -> Argv:
    """Return the program that deletes the attribute, if it exists."""
    return _attribute_command(node, view, "--delete")


def drained_from(view: View) -> dict[str, str]:
    """Return the id of the paused node that each role was moved from, by role."""
    nodes = [node for node, name in view.cib.attributes if name == ATTRIBUTE]
    return {role: node for node in nodes for role in _drained_roles(node, view) if _is_away(role, node, view)}


def progress(node: str, view: View) -> tuple[int, int]:
    """Return how many roles have left the node, and how many there were."""
    present = [unit.id for unit in view.monitor.units if is_movable_on(unit, node)]
    moved = [role for role in _drained_roles(node, view) if role not in present]
    return len(moved), len(moved) + len(present)


def roles_to_fail_back(node: str, view: View) -> list[str]:
    """Return the roles for the failback to that node. The attribute also counts if the pause has ended already, as
    in the second step of a resume."""
    return [role for role in _stored_roles(node, view) if _is_away(role, node, view)]


def _stored_roles(node: str, view: View) -> list[str]:
    return view.cib.attributes.get((node, ATTRIBUTE), "").split()


def _drained_roles(node: str, view: View) -> list[str]:
    """Return the stored roles if the node is still paused or being resumed."""
    reported = find_node(node, view)
    stored = _stored_roles(node, view)
    resuming = any(parent_key(move.key) and move.role in stored for move in read_moves(view.cib))
    return [] if reported and reported.standby is False and not reported.is_paused and not resuming else stored


def _is_away(role: str, node: str, view: View) -> bool:
    return any(unit.id == role and not is_movable_on(unit, node) for unit in view.monitor.units)


def _attribute_command(node: str, view: View, change: str) -> Argv:
    reported = find_node(node, view)
    return ("crm_attribute", f"--node={reported.name if reported else node}", f"--name={ATTRIBUTE}", change)

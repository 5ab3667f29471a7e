"""The steps that pause a node, or stop its Cluster service, when its roles have left. Pure.

The constraint in the cluster's configuration says what follows (see `state.emptying`).
"""

from collections.abc import Iterator, Mapping
from datetime import datetime

from clustermgr.backends.pacemaker.acting import maintenance
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode
from clustermgr.backends.pacemaker.parsing.node_bans import NodeBan, Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state import emptying
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, lease_end
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.probes import unprobed_roles
from clustermgr.backends.pacemaker.state.staying_roles import endangered_roles, roles_on, staying_roles
from clusters.domain.commands import Command, PauseNode, StopNode


def first_step(
    key: str, command: Command, view: View, now: datetime, targets: Mapping[str, str] = frozendict()
) -> Iterator[Argv]:
    """Return the program that lets the roles leave, for commands that need an empty node. `targets` are by role."""
    if has_begun(key, command, view):
        return
    steering = emptying.steering(key, emptying.usable_targets(targets, view), view, now + EXPIRES_AFTER)
    match command:
        case PauseNode(node=node):
            yield emptying.write(emptying.plan_ban(key, node, Purpose.PAUSE, view), steering)
        case StopNode(node=node):
            yield emptying.write(emptying.plan_ban(key, node, Purpose.STOP, view, lease_end(now)), steering)


def has_begun(key: str, command: Command, view: View) -> bool:
    """Return whether the roles have been told to leave: before a restart of the console, or by standby."""
    node = find_node(command.node, view) if isinstance(command, PauseNode) else None
    return (node is not None and node.standby is True) or any(ban.key == key for ban in view.cib.node_bans)


def next_step(ban: NodeBan, view: View, is_open: bool = True) -> Iterator[Argv]:
    """Return the programs that can run now; none while roles are leaving, or if one could not leave."""
    node = node_in_service(ban, view)
    if node is None:
        return
    pauses = [other for other in emptying.bans_of(node.id, view) if other.purpose is Purpose.PAUSE]
    if ban in pauses and (node.standby or (not is_open and ban != pauses[-1])):
        yield emptying.delete(ban)
    elif (changed := emptying.updated(ban, view, releases=is_open)) != ban:
        yield emptying.write(changed)
    elif is_open and _is_empty(node.id, ban.purpose, view):
        yield from last_step(ban, node, view)


def node_in_service(ban: NodeBan, view: View) -> ReportedNode | None:
    """Return the node of the constraint, if both are still there."""
    node = next((node for node in view.monitor.nodes if node.name == ban.node), None)
    is_usable = node is not None and node.online is True and not (node.pending or node.shutdown)
    return node if is_usable and ban in view.cib.node_bans else None


def last_step(ban: NodeBan, node: ReportedNode, view: View) -> Iterator[Argv]:
    """Return the programs for a node that is empty."""
    if ban.purpose is Purpose.STOP:
        yield maintenance.STOP_SERVICE
    else:
        yield from maintenance.set_node_attribute(node.id, "standby", "on", view)
        yield emptying.delete(ban)


def _is_empty(node: str, purpose: Purpose, view: View) -> bool:
    """Return whether Pacemaker has looked for every role on the node, and found none that the last step would harm."""
    may_stay = purpose is Purpose.STOP and not endangered_roles(node, view)
    present = {unit.id for unit in roles_on(node, view)}
    return present <= (staying_roles(node, view) if may_stay else set()) and not unprobed_roles(node, view)

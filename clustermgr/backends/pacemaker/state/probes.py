"""Finds resources that Pacemaker has not looked for yet. It reports them as stopped, although they may run. Pure."""

from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Instance
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state import resource_discovery
from clustermgr.backends.pacemaker.state.staying_roles import is_movable


def is_unprobed_on(instance: Instance, node: str, view: View) -> bool:
    """Return whether Pacemaker still has to check for the resource on that node (by name), as after a clean-up."""
    if parse_bool(view.cib.options.get("enable-startup-probes", "")) is False:
        return False  # no node will be checked
    done = view.cib.operations.get(instance.id, ())
    is_checked = any(operation.node == node and operation.rc != RC_PENDING for operation in done)
    return not is_checked and resource_discovery.is_probed(instance.id, node, view)


def unprobed_roles(node: str, view: View) -> frozenset[str]:
    """Return the roles that may run on the node (by id) without Pacemaker's knowledge. Guests and containers are not
    checked."""
    reported = find_node(node, view)
    if reported is None or reported.type not in MEMBERS:
        return frozenset()
    return frozenset(
        unit.id
        for unit in filter(is_movable, view.monitor.units)
        if any(not member.orphaned and is_unprobed_on(member, reported.name, view) for member in unit.members)
    )

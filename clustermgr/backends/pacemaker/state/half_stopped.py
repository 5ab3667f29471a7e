"""Nodes that Pacemaker does not fence only because it leaves resources alone. Pure.

Pacemaker fences a node that has left while a managed resource is active there. A node on which only Corosync still runs
has not left yet, but nothing can stop or move its resources. An unclean node waits until any resource is managed.
"""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Instance, ReportedNode
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import fencing
from clustermgr.backends.pacemaker.state.clones import configured_id
from clusters.domain.messages import Message, say


def is_set_unmanaged(resource: str, view: View) -> bool:
    """Return whether the resource is unmanaged also without any maintenance mode."""
    meta = view.cib.meta
    return parse_bool(meta(resource, "is-managed")) is False or parse_bool(meta(resource, "maintenance")) is True


def is_without_pacemaker(node: ReportedNode) -> bool:
    """Return whether Pacemaker was stopped there in order, and has not joined again. Corosync may be running."""
    return node.unclean is not True and (node.online is False or node.pending is True)


def of_node(node: ReportedNode, view: View) -> tuple[Message, ...]:
    """Return a warning for each setting whose end gets the node fenced, or lets its roles run twice."""
    if node.guest_resource or not (node.unclean is True or is_without_pacemaker(node)):
        return ()
    resources = [member for unit in view.monitor.units for member in unit.members]
    unmanaged = [resource for resource in resources if resource.managed is False]
    if not fencing.is_enabled(view):  # Pacemaker then forgets what was running there
        return (say("left-without-fencing", node=node.name),) if unmanaged else ()
    if node.unclean is not True:
        deciding = [resource for resource in unmanaged if node.id in resource.nodes]
        holds = [list(_holds(resource, node, view)) for resource in deciding]
        return tuple(dict.fromkeys(found[0] for found in holds if len(found) == 1))
    if is_cluster_maintained(view):
        return (say("fenced-after-cluster-maintenance", node=node.name),)
    return ()


def _holds(resource: Instance, node: ReportedNode, view: View) -> Iterator[Message]:
    """Yield the warning of each setting that keeps Pacemaker from managing the resource on the node."""
    if is_set_unmanaged(configured_id(resource), view) or view.cib.pauses(configured_id(resource)):
        yield say("fenced-when-managed", node=node.name)
    if node.maintenance is True:
        yield say("fenced-after-node-maintenance", node=node.name)
    if is_cluster_maintained(view):
        yield say("fenced-after-cluster-maintenance", node=node.name)


def is_cluster_maintained(view: View) -> bool:
    return parse_bool(dict(view.monitor.options).get("maintenance-mode", "")) is True

"""Finds the instances of clones that Pacemaker still has to start on a node that has just joined. Pure.

The node counts as online at once. Pacemaker then probes it, and only afterwards mounts its volumes.
"""

from collections.abc import Iterable, Iterator, Sequence

from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Instance, ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.exclusions import exclusions, node_refusal
from clustermgr.backends.pacemaker.state.first_starts import has_not_failed_on, is_start_expected
from clustermgr.backends.pacemaker.state.instances import HELD_STOPPED, InstanceStatus
from clustermgr.backends.pacemaker.state.probes import is_unprobed_on


def about_to_start(unit: Unit, parts: Sequence[InstanceStatus], chosen: ChosenView) -> Iterator[Instance]:
    """Yield the awaited instances of all nodes, but only for a short time after their probes."""
    view = chosen.view
    for node in view.monitor.nodes:
        for instance in awaited_on(node, unit, parts, view):
            if is_unprobed_on(instance, node.name, view) or is_start_expected(instance, chosen, node.name):
                yield instance


def awaited_on(node: ReportedNode, unit: Unit, parts: Iterable[InstanceStatus], view: View) -> list[Instance]:
    """Return a stopped instance for each member of the clone that may start on the node, and has not failed there."""
    if unit.kind != "clone" or node.type not in MEMBERS or node_refusal(node):
        return []
    present = {configured_id(member) for member in unit.members if node.id in member.nodes}
    spare = {configured_id(part.instance): part.instance for part in parts if part.information == HELD_STOPPED}
    awaited = [one for name, one in spare.items() if name not in present and has_not_failed_on(one, node.name, view)]
    return awaited if awaited and node.name not in exclusions(unit, view) else []

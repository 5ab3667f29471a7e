"""Finds clones with fewer instances than possible. Pure.

Each member of a cloned group is checked separately. Instances that are missing because of an error count as possible.
"""

from collections import Counter
from collections.abc import Iterable

from clustermgr.backends.pacemaker.parsing.document import parse_number
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Instance, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.exclusions import exclusions
from clustermgr.backends.pacemaker.state.nodes import is_reliable

CONFIGURED = frozenset({"why-node-forbidden", "why-node-not-allowed", "why-node-not-discovered"})
"""Reasons for which a clone has no instance on a node on purpose."""


def incomplete_members(unit: Unit, active: Iterable[Instance], view: View) -> list[str]:
    """Return the members of a clone with fewer active instances than configured or possible."""
    wanted, active_counts = (Counter(map(configured_id, instances)) for instances in (unit.members, active))
    maximum = _max_instances(unit, view)
    return [name for name, count in wanted.items() if active_counts[name] < min(count, maximum)]


def _max_instances(unit: Unit, view: View) -> int:
    """Return the possible number of instances on the available nodes, by member."""
    # Constraints on a member apply to the whole clone.
    forbidden = {node for node, reason in exclusions(unit, view).items() if reason.code in CONFIGURED}
    available = [
        node
        for node in view.monitor.nodes
        if is_reliable(node, view) and node.standby is False and node.type in MEMBERS and node.name not in forbidden
        if node.shutdown is not True
    ]
    # Only instances with a number in their id can run on the same node. For others the setting has no effect.
    has_numbers = any(":" in member.id for member in unit.members)
    per_node = parse_number(view.cib.meta(unit.id, "clone-node-max")) if has_numbers else 1
    return len(available) * max(per_node or 1, 1)

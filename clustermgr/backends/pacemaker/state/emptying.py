"""Lets the roles leave a node before it goes into standby, or before its Cluster service stops. Pure.

Both make Pacemaker unmount the shared volumes of the node, even if a virtual machine that could not leave still uses
them. The agent of the volume then ends the machine. So a constraint first keeps roles away from the node. It does not
apply to clones, which mount the volumes, nor to roles that cannot leave or that Pacemaker is still probing. The next
step follows when the node is empty; until then, the constraint is the pause of the node.

Further constraints can give the machines their targets. They are preferences, so a machine whose target fails gets
another node. They end with the operation, and expire if no console is running.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import format_time
from clustermgr.backends.pacemaker.parsing.node_bans import STEERING_PREFIX, NodeBan, Purpose
from clustermgr.backends.pacemaker.parsing.node_views import View, node_name
from clustermgr.backends.pacemaker.state.constraint_programs import write_constraints
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.probes import unprobed_roles
from clustermgr.backends.pacemaker.state.staying_roles import roles_on, staying_roles

MOVABLE = frozenset({"primitive", "group"})


def plan_ban(key: str, node: str, purpose: Purpose, view: View, until: datetime | None = None) -> NodeBan:
    """Return the constraint that lets all roles leave the node (by id) that can."""
    return NodeBan(key, node_name(node, view), purpose, _pattern(node, view, unprobed_roles(node, view)), until)


def constraint(ban: NodeBan) -> Element:
    """Return the constraint as an element of the configuration."""
    top = Element("rsc_location", {"id": ban.id, "rsc-pattern": ban.pattern})
    rule = SubElement(top, "rule", {"id": f"{ban.id}-rule", "score": "-INFINITY", "boolean-op": "and"})
    node = {"attribute": "#uname", "operation": "eq", "value": ban.node, "type": "string"}
    SubElement(rule, "expression", {"id": f"{ban.id}-node", **node})
    if ban.until:
        end = {"operation": "lt", "end": format_time(ban.until)}
        SubElement(rule, "date_expression", {"id": f"{ban.id}-until", **end})
    return top


def usable_targets(targets: Mapping[str, str], view: View) -> dict[str, str]:
    """Return the targets of those roles that are running now."""
    units = view.monitor.by_id
    return {
        role: node for role, node in targets.items() if role in units and all(one.nodes for one in units[role].members)
    }


def steering(key: str, targets: Mapping[str, str], view: View, until: datetime | None) -> Iterator[Element]:
    """Yield the constraints that send roles to these nodes (by id)."""
    for number, (role, node) in enumerate(sorted(targets.items())):
        move = MoveConstraint(key, role, node_name(node, view), MoveKind.LIVE, until=until)
        yield move.constraint(f"{STEERING_PREFIX}{key}--to-{number}")


def write(ban: NodeBan, also: Iterable[Element] = ()) -> Argv:
    """Return the program that adds or changes the constraint. A second change could end a live migration."""
    constraints = Element("constraints")
    constraints.extend((constraint(ban), *also))
    return write_constraints(constraints)


def delete(ban: NodeBan) -> Argv:
    """Return the program that deletes the constraint and the targets of its roles, if they exist."""
    path = f"//rsc_location[@id='{ban.id}']"
    if ban.is_steered:
        path += f" | //rsc_location[starts-with(@id, '{STEERING_PREFIX}{ban.key}--')]"
    return ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", path)


def bans_of(node: str, view: View) -> tuple[NodeBan, ...]:
    """Return the constraints that keep roles away from a node."""
    return tuple(ban for ban in view.cib.node_bans if ban.node == node_name(node, view))


def updated(ban: NodeBan, view: View, releases: bool = True) -> NodeBan:
    """Return the constraint for the roles that can leave now. It is the same if nothing has changed.

    Without `releases`, a role that could not leave stays on the node, also after its failure is cleaned up.
    """
    node = _node_id(ban, view)
    if not node:
        return ban
    kept = unprobed_roles(node, view) | (frozenset() if releases else {unit.id for unit in roles_on(node, view)})
    return replace(ban, pattern=_pattern(node, view, kept & excepted_roles(ban)))


def released_roles(ban: NodeBan, view: View) -> frozenset[str]:
    """Return the roles on the node that stayed so far, and that the updated constraint would move."""
    present = {unit.id for unit in roles_on(_node_id(ban, view), view)}
    return (excepted_roles(ban) - excepted_roles(updated(ban, view))) & present


def _node_id(ban: NodeBan, view: View) -> str:
    return next((node.id for node in view.monitor.nodes if node.name == ban.node), "")


def excepted_roles(ban: NodeBan) -> frozenset[str]:
    return frozenset(ban.pattern.removeprefix("!^(").removesuffix(")$").replace("[.]", ".").split("|"))


def _pattern(node: str, view: View, kept: Iterable[str]) -> str:
    """Return the pattern that selects all roles except clones, those that must stay, and the `kept` ones."""
    excepted = sorted({*_unmovable(view.cib), *staying_roles(node, view), *kept})
    return f"!^({'|'.join(_quoted(excepted))})$" if excepted else ".*"


def _unmovable(cib: Cib) -> Iterator[str]:
    for definition in cib.definitions.values():
        if not definition.parent and (definition.kind not in MOVABLE or definition.agent.startswith("stonith:")):
            yield definition.id


def _quoted(names: Iterable[str]) -> Iterator[str]:
    """Return the names for an expression. Of its special characters, ids can only contain the dot."""
    return (name.replace(".", "[.]") for name in names)

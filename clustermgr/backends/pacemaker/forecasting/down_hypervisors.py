"""Keeps virtual machines away from the nodes whose hypervisor is `down` (by id), which Pacemaker would choose. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Set
from xml.etree.ElementTree import SubElement, tostring

from clustermgr.backends.pacemaker.forecasting.drafts import ID_PREFIX
from clustermgr.backends.pacemaker.forecasting.scheduler import Plan
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View, node_name
from clustermgr.backends.pacemaker.state.exclusions import node_refusal
from clustermgr.backends.pacemaker.state.moves import MoveConstraint
from clustermgr.backends.pacemaker.state.roles import role_type
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.hypervisors import departure_refusal
from clusters.domain.states import RoleType


def with_bans(cib: str, down: Set[str], view: View) -> str:
    """Return a copy of the configuration in which no further machine goes there. Raises UnreadableOutput."""
    if not down:
        return cib
    top = parse_xml(cib, "cib")
    for constraints in top.iterfind("configuration/constraints"):
        for unit in _machines(view.monitor.units):
            for node in sorted(down - set(unit.nodes)):
                ban = {"rsc": unit.id, "node": node_name(node, view), "score": "-INFINITY"}
                SubElement(constraints, "rsc_location", ban, id=f"{ID_PREFIX}-down-{node}-{unit.id}")
    return tostring(top, encoding="unicode")


def move_refusal(move: MoveConstraint, down: Set[str], view: View) -> Message:
    """Return that the move names such a node as the source or target of a machine, or NOTHING."""
    unit = view.monitor.by_id.get(move.role)
    if unit is None or role_type(unit) is not RoleType.VIRTUAL_MACHINE:
        return NOTHING
    for node in sorted(down):
        if node in unit.nodes:
            return departure_refusal(node)
        if node_name(node, view) == move.node:
            return say("hypervisor-down", node=node)
    return NOTHING


def plan_refusal(plan: Plan, down: Set[str], view: View) -> Message:
    """Return that the plan takes a running machine to or from such a node, or NOTHING."""
    before = {unit.id: set(unit.nodes) for unit in _machines(view.monitor.units)} if down else {}
    for unit in plan.units:
        owners = before.get(unit.id, set())
        if len(owners) != 1:  # after a failed migration, Pacemaker also counts it on its target
            continue
        if left := owners.intersection(down).difference(unit.nodes):
            return departure_refusal(min(left))
        if reached := set(unit.nodes).intersection(down) - owners:
            return say("hypervisor-would-be-chosen", role=unit.id, node=min(reached))
    return NOTHING


def unplanned_drain_refusal(leaving: Iterable[Unit], targets: Mapping[str, str], down: Set[str], view: View) -> Message:
    """Return the same for a drain without a plan. Pacemaker chooses the node of each machine that has no target."""
    accepting = [node.id for node in view.monitor.nodes if node.id in down and not node_refusal(node)]
    for unit in _machines(leaving):
        if left := set(unit.nodes).intersection(down):
            return departure_refusal(min(left))
        if accepting and unit.id not in targets:
            return say("hypervisor-may-be-tried", node=accepting[0])
    return NOTHING


def _machines(units: Iterable[Unit]) -> Iterator[Unit]:
    return (unit for unit in units if role_type(unit) is RoleType.VIRTUAL_MACHINE)

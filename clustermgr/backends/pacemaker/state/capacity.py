"""Capacity of nodes and requirements of resources, from their utilization attributes. Pure.

Pacemaker does not measure them: administrators or agents set the values. The placement strategy "default" ignores them.
With any other, a node without enough capacity gets no further resources.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.scores import INFINITY

STRATEGY_OPTION = "placement-strategy"
DEFAULT_STRATEGY = "default"
STRATEGIES = frozenset({DEFAULT_STRATEGY, "utilization", "minimal", "balanced"})
Amounts = dict[str, int | None]


def strategy(view: View) -> str:
    return {**dict(view.monitor.options), **view.cib.options}.get(STRATEGY_OPTION, DEFAULT_STRATEGY)


def is_considered(view: View) -> bool:
    """Return whether the scheduler considers capacity. It treats unknown strategies like the default."""
    return strategy(view) in STRATEGIES - {DEFAULT_STRATEGY}


def requirements(resource: str, cib: Cib) -> Amounts:
    """Return the requirements of one instance."""
    definition = cib.definitions.get(resource.partition(":")[0])
    return definition.utilization if definition else {}


def used(node: ReportedNode, view: View) -> Amounts:
    """Return what the resources on a node use. An amount is None if a part of it is unknown."""
    present = (member.id for unit in view.monitor.units for member in unit.members if node.id in member.nodes)
    return total(requirements(unit, view.cib) for unit in present)


def total(parts: Iterable[Amounts]) -> Amounts:
    """Return the sums by name."""
    sums: Amounts = {}
    for amounts in parts:
        for name, value in amounts.items():
            before = sums.get(name, 0)
            sums[name] = None if value is None or before is None else before + value
    return sums


def of_node(node: ReportedNode, view: View) -> Iterator[Message]:
    """Return messages about the capacity of a node and its use."""
    capacity = view.cib.capacity.get(node.id, {})
    in_use = used(node, view) if capacity else {}  # slow with thousands of resources
    for name, value in sorted(capacity.items()):
        amount = in_use.get(name, 0)
        if value is None or amount is None:
            yield say("capacity-unknown", name=name)
        else:
            yield say("capacity-over" if amount > value else "capacity", name=name, used=amount, all=value)


def lack_of_room(node: ReportedNode, view: View) -> Iterator[Message]:
    """Return a message if the node may be too full for the roles of as many nodes as can fail."""
    if not is_considered(view) or node.online is not True:
        return
    by_name = defaultdict[str, Counter[str]](Counter)
    for member in (member for unit in view.monitor.units for member in unit.members):
        for name, amount in requirements(member.id, view.cib).items():
            by_name[name].update(dict.fromkeys(member.nodes, INFINITY if amount is None else amount))
    failing = max(view.votes.tolerated_failures() if view.votes else len(view.monitor.nodes) // 2, 1)
    for name, by_node in sorted(by_name.items()):
        own = by_node.pop(node.id, 0)
        arriving = sum(amount for _node, amount in by_node.most_common(failing))
        if own + arriving > (view.cib.capacity.get(node.id, {}).get(name) or 0):
            yield say("capacity-may-not-suffice", node=node.name, name=name)


def of_role(unit: Unit, view: View) -> Iterator[Message]:
    """Return messages about the requirements of a role."""
    required = _requirements_of_role(unit, view.cib)
    if required:
        amounts = ", ".join(f"{name} {'?' if value is None else value}" for name, value in sorted(required.items()))
        yield say("role-capacity" if is_considered(view) else "role-capacity-ignored", figures=amounts)


def of_cluster(view: View) -> Iterator[Message]:
    """Return whether the scheduler considers capacity, or ignores configured values."""
    name = strategy(view)
    required = (definition.utilization for definition in view.cib.definitions.values())
    is_configured = any(view.cib.capacity.values()) or any(required)
    if is_considered(view):
        yield say("placed-by-capacity", strategy=name)
    elif is_configured or name not in STRATEGIES:
        yield say("capacity-ignored", strategy=name)


def missing_capacity(unit: Unit, node: ReportedNode, view: View) -> Message:
    """Return which capacity the node lacks for a role, or NOTHING."""
    if not is_considered(view):
        return NOTHING
    # The members of a group are placed one by one, so the first stopped one lacks something.
    first = next((member.id for member in unit.members if not member.nodes), "")
    capacity = view.cib.capacity.get(node.id, {})
    in_use = used(node, view)
    for name, required in sorted(requirements(first, view.cib).items()):
        provided = capacity.get(name, 0)
        amount = in_use.get(name, 0)
        if required and provided is not None and amount is not None and required > provided - amount:
            return say("why-node-full", node=node.name, name=name, needed=required, free=max(0, provided - amount))
    return NOTHING


def too_small_nodes(unit: Unit, view: View) -> Iterator[tuple[str, Message]]:
    """Return the names of the nodes that could not run the role even without others, each with what they lack."""
    required = _requirements_of_role(unit, view.cib) if is_considered(view) else {}
    for node in view.monitor.nodes if required else ():
        capacity = view.cib.capacity.get(node.id, {})
        for name, amount in sorted(required.items()):
            provided = capacity.get(name, 0)
            if amount and provided is not None and amount > provided:
                yield node.name, say("why-node-too-small", node=node.name, name=name, needed=amount, all=provided)


def _requirements_of_role(unit: Unit, cib: Cib) -> Amounts:
    """Return the requirements of the whole role; for clones, of one instance."""
    members = dict.fromkeys(member.id.partition(":")[0] for member in unit.members)
    return total(requirements(member, cib) for member in members)

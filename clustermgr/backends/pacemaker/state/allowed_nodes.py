"""The nodes that constraints allow, where these are the only ones: in a cluster with `symmetric-cluster=false`, or with
`resource-discovery=exclusive`. Pure.
"""

from collections.abc import Iterable, Iterator, Mapping

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_number
from clustermgr.backends.pacemaker.parsing.locations import Location
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.parsing.rules import applies
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.moves import is_console_move
from clustermgr.backends.pacemaker.state.owners import is_opt_in, is_temporary
from clustermgr.backends.pacemaker.state.resource_discovery import EXCLUSIVE
from clusters.domain.messages import Message, say
from clusters.domain.values.scores import INFINITY


def others(unit: Unit, view: View) -> Iterator[tuple[str, Message]]:
    """Return the names of the nodes that no constraint allows, with the reason."""
    if is_opt_in(view.cib):
        for resource in dict.fromkeys(map(configured_id, unit.members)):
            allowed = _allowed(_lineage(resource, view.cib), view)
            for node in view.monitor.nodes:
                if node.name not in allowed and not view.health.get(node.id):  # a health score also allows a node
                    yield node.name, say("why-node-not-allowed", node=node.name)
    # On single members of a group, this has no effect.
    exclusive = [location for location in view.locations([unit.id]) if location.discovery == EXCLUSIVE]
    if exclusive:
        matching = {node for location in exclusive for node in scores(location, view)}
        for node in view.monitor.nodes:
            if node.name not in matching:
                yield node.name, say("why-node-not-discovered", node=node.name, constraint=exclusive[0].id)


def possible_owners(resource: str, view: View) -> tuple[str, ...] | None:
    """Return the ids of the nodes that permanent constraints on the resource, its group or its clone allow; None for
    all nodes."""
    names = _lineage(resource, view.cib)
    locations = (location for name in names for location in view.cib.locations_of(name) if not is_temporary(location))
    forbidden = {location.node for location in locations if location.node and location.score <= -INFINITY}
    if is_opt_in(view.cib):
        forbidden |= set(view.cib.node_names.values()) - _allowed(names, view)
    allowed = tuple(identity for identity, name in sorted(view.cib.node_names.items()) if name not in forbidden)
    return allowed if forbidden else None


def scores(location: Location, view: View) -> Mapping[str, int]:
    """Return the scores of a constraint by node name. If only Pacemaker can evaluate its rule for a node, the node is
    included unless the score is negative."""
    if location.node:
        return {location.node: location.score}
    scores_by_node = {}
    for node in view.monitor.nodes:
        attributes = view.attributes[node.id]
        rule = location.rule
        at = view.monitor.reference_time
        is_certain = applies(rule, attributes, at) if rule else None
        named = rule.score_attribute if rule else ""
        score = (parse_number(attributes.get(named)) or 0) if named else location.score
        if is_certain or (is_certain is None and score >= 0):
            scores_by_node[node.name] = score
    return scores_by_node


def _allowed(names: Iterable[str], view: View) -> set[str]:
    locations = (location for location in view.locations(names) if not is_console_move(location.id))
    return {node for location in locations for node, score in scores(location, view).items() if score >= 0}


def _lineage(resource: str, cib: Cib) -> list[str]:
    """Return the resource, and the group and clone that contain it."""
    names: list[str] = []
    while resource and resource not in names:  # stop at circular references
        names.append(resource)
        definition = cib.definitions.get(resource)
        resource = definition.parent if definition else ""
    return names

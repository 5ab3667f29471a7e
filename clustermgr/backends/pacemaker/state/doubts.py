"""What may keep a role from a node, although `exclusions` does not exclude it. Only the scheduler can tell. Pure."""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.constraints import Colocation, constraints_of
from clustermgr.backends.pacemaker.parsing.document import parse_number
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_bans import is_node_ban
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.affinity_rules import PREFIX as RULE_PREFIX
from clustermgr.backends.pacemaker.state.exclusions import SPREAD, names_of, node_refusal
from clustermgr.backends.pacemaker.state.owners import is_opt_in
from clustermgr.backends.pacemaker.state.promotions import PROMOTED
from clusters.domain.messages import Message, say
from clusters.domain.values.scores import INFINITY, score_text


def of_role(unit: Unit, names: frozenset[str], view: View) -> Iterator[Message]:
    """Return the doubts about a role that runs on one node. `names` are its ids in the configuration."""
    if unit.kind not in SPREAD:
        yield from _colocations(names, view)
        yield from _scores(names, view)


def _colocations(names: frozenset[str], view: View) -> Iterator[Message]:
    for colocation in constraints_of(names, view.cib.constraints.colocations):
        if abs(colocation.score) < INFINITY or colocation.id.startswith(RULE_PREFIX):
            continue
        leader = view.unit_of(colocation.leader)
        clone = leader if leader and leader.kind in SPREAD else None
        is_bound = clone is None and colocation.score > 0 and _has_partner_with_rivals(colocation, names, view)
        if colocation.attribute or is_bound or (clone and colocation.score < 0):
            yield say("why-not-understood", constraint=colocation.id)
        elif clone and colocation.leader_role in PROMOTED:
            yield from (say("why-clone-unpromotable", node=node, role=clone.id) for node in _unpromotable(clone, view))
        elif clone:
            # A further instance may start there or not, for example because of clone-max.
            if clone.id not in view.without_instance:
                present = set(clone.nodes)
                absent = (node for node in view.monitor.nodes if node.id not in present and not node_refusal(node))
                view.without_instance[clone.id] = tuple(node.name for node in absent)
            yield from (say("why-clone-absent", node=node, role=clone.id) for node in view.without_instance[clone.id])


def _has_partner_with_rivals(colocation: Colocation, names: frozenset[str], view: View) -> bool:
    """Return whether one of two roles that stay together must stay away from a third. That binds the other, too."""
    units = filter(None, map(view.unit_of, colocation.resources))
    both = names.union(*map(names_of, units))
    return any(other.score <= -INFINITY for other in constraints_of(both, view.cib.constraints.colocations))


def _unpromotable(clone: Unit, view: View) -> Iterator[str]:
    """Yield the names of the nodes on which the agent has not offered an instance for promotion."""
    attributes = {f"master-{name}" for name in names_of(clone)}
    for node in view.monitor.nodes:
        scores = (parse_number(value) or 0 for name, value in view.attributes[node.id].items() if name in attributes)
        if not node_refusal(node) and not (node.id in clone.nodes and any(score > 0 for score in scores)):
            yield node.name


def _scores(names: frozenset[str], view: View) -> Iterator[Message]:
    """A role never starts on a node whose scores add up to less than 0. Plain constraints have their own message."""
    by_rule = [location for location in view.locations(sorted(names)) if not location.node]
    if is_opt_in(view.cib):
        yield from (say("why-not-understood", constraint=rule.id) for rule in by_rule if rule.unsupported_rule)
    for ban in view.monitor.bans if by_rule else ():
        if ban.resource in names and -INFINITY < (ban.weight or 0) < 0 and not (ban.promoted or is_node_ban(ban.id)):
            yield say("why-avoids", node=ban.node, score=score_text(ban.weight or 0), constraint=ban.id)
    for node, score in view.health.items():
        if -INFINITY < score < 0:
            yield say("why-health-lowers-score", node=view.cib.node_names.get(node, node), score=score)

"""What may keep a role from a node, although `exclusions` does not exclude it. Only the scheduler can tell. Pure."""

from collections.abc import Iterator

from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_bans import is_node_ban
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.affinity_rules import PREFIX as RULE_PREFIX
from clustermgr.backends.pacemaker.state.exclusions import SPREAD, against_node
from clustermgr.backends.pacemaker.state.owners import is_opt_in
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
        if colocation.attribute or (clone and colocation.score < 0):
            yield say("why-not-understood", constraint=colocation.id)
        elif clone:
            # A further instance may start there or not, for example because of clone-max.
            if clone.id not in view.without_instance:
                present = set(clone.nodes)
                absent = (node for node in view.monitor.nodes if node.id not in present and not against_node(node))
                view.without_instance[clone.id] = tuple(node.name for node in absent)
            yield from (say("why-clone-absent", node=node, role=clone.id) for node in view.without_instance[clone.id])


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

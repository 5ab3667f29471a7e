"""Promoted instances of clones. Pure."""

from collections.abc import Iterable, Iterator

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.messages import Message, say
from clusters.domain.values.scores import INFINITY, score_text

PROMOTED = frozenset({"Promoted", "Master"})
TARGETS_WITHOUT_PROMOTION = frozenset(
    {"unpromoted", "slave", "stopped"}
)  # values of target-role that prevent promotion


def promoted_nodes(unit: Unit, view: View) -> Iterator[Message]:
    """Return on which nodes the clone is promoted."""
    names = {node.id: node.name for node in view.monitor.nodes}
    nodes = [names.get(node, node) for member in unit.members if member.role in PROMOTED for node in member.nodes]
    if nodes:
        yield say("why-promoted", nodes=", ".join(sorted(nodes)))


def promotion_constraints(names: Iterable[str], view: View) -> Iterator[Message]:
    """Return the constraints on promoted instances."""
    for promotion in (promotion for name in sorted(names) for promotion in view.cib.promotions_of(name)):
        if promotion.instance_role not in PROMOTED or promotion.has_expired(view.monitor.reference_time):
            continue
        if promotion.unsupported_rule or not promotion.node:
            yield say("why-rule", constraint=promotion.id)
        elif promotion.score <= -INFINITY:
            yield say("why-never-promoted", node=promotion.node, constraint=promotion.id)
        elif promotion.score:
            score = score_text(promotion.score)
            yield say("why-promotion", node=promotion.node, score=score, constraint=promotion.id)


def lacks_promoted_instance(unit: Unit, cib: Cib) -> bool:
    """Return whether a clone should have a promoted instance, but has none."""
    definition = cib.definitions.get(unit.id)
    if definition is None or cib.meta(unit.id, "target-role").lower() in TARGETS_WITHOUT_PROMOTION:
        return False
    is_promotable = definition.kind == "master" or parse_bool(cib.meta(unit.id, "promotable")) is True
    return is_promotable and not any(member.role in PROMOTED for member in unit.members)

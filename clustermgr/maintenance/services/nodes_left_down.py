"""Reports the nodes that a patching run has waited for in vain. They are paused, so they look like maintenance."""

from collections.abc import Iterator

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.maintenance import NOT_RETURNED
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Node, key_of
from clusters.domain.values.node_states import IN_SERVICE
from clusters.ledger import snapshots
from clusters.models import Transition


def problems(cluster_id: int, run: Run) -> Iterator[ObjectProblem]:
    for work in run.nodes:
        if work.stage is not PatchingStage.FAILED or work.message.code != NOT_RETURNED:
            continue
        node = snapshots.current(cluster_id).state.find(Node, work.node)
        if node is None or node.state in IN_SERVICE:
            continue
        changes = Transition.objects.filter(cluster_id=cluster_id, kind=Node.kind, key=node.id, what="state")
        if not changes.filter(at__gte=work.reached[-1].at, before__in=list(IN_SERVICE)).exists():  # a later outage
            rule = RULES[RuleCode.NODE_DOWN]
            yield ObjectProblem(rule.code.value, key_of(node), node.name, rule.level, work.message)

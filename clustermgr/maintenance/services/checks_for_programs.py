"""Makes the checks of a patching run for one node that a program patches itself."""

from collections.abc import Iterable
from datetime import datetime
from functools import cache

from clustermgr.maintenance.domain.patching.other_updating import ASK_AGAIN, node_refusal
from clustermgr.maintenance.services.patching import nodes_in_work, other_updates_refusal
from clusters.domain.commands import PatchNode, ShutDownNode, StopNode
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.operations import OPEN
from clusters.domain.requests.judged_forecasts import analysis_after
from clusters.domain.requests.open_commands import possible_states, verdicts_beyond_outages
from clusters.domain.requests.out_of_service import patching_verdict, reason_to_wait, refusal
from clusters.domain.state import State
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.verdict import Verdict, join
from clusters.ledger import clocks, notify
from clusters.ledger.snapshots import Snapshot
from clusters.models import Cluster, Operation
from clusters.operations.verdicts import age_verdict, expected_commands

STOPPING_ACTIONS = (PatchNode.name, ShutDownNode.name, StopNode.name)


def refusals(cluster: Cluster, snapshot: Snapshot, node: str, verdict: Verdict, now: datetime) -> list[Message]:
    """Return why a run would not drain or restart the node now. `verdict` is the node's entry of `verdicts`.

    The snapshot must be current. `now` is wall time.
    """
    updating = node_refusal(snapshot.state, clocks.present_time(cluster.pk, snapshot, now))
    if updating in ASK_AGAIN:
        notify.patching_opened(cluster.pk)
    of_node = refusal(snapshot.state, node, _leaving(cluster) - {node}) or reason_to_wait(snapshot.state, node, verdict)
    return list(dict.fromkeys(filter(None, (of_node, updating, other_updates_refusal(cluster, snapshot.state)))))


def verdicts(cluster: Cluster, state: State, nodes: Iterable[str], now: datetime) -> dict[str, Verdict]:
    """Return for each node whether it is safe to drain and restart it now, beside the open operations of others.
    `now` is wall time."""
    age = age_verdict(cluster.pk, now)
    expected = expected_commands(cluster.pk, ())

    @cache
    def analyses_without(node: Key | None) -> list[OutageAnalysis]:
        others = [command for command in expected if command.subject != node]
        return [analysis_after(possible, others) for possible in possible_states(state, others)]

    def verdict_on(node: str) -> Verdict:
        restart = ShutDownNode(node, restart=True)
        is_busy = any(command.subject == restart.subject for command in expected)
        analyses = analyses_without(restart.subject if is_busy else None)
        judged = (patching_verdict(analysis.state, node, analysis=analysis) for analysis in analyses)
        return join((age, *judged, *verdicts_beyond_outages(state, [restart], expected)))

    return {node: verdict_on(node) for node in nodes}


def _leaving(cluster: Cluster) -> set[str]:
    """Return the nodes that the console may stop at any moment."""
    stopping = Operation.objects.filter(cluster=cluster, action__in=STOPPING_ACTIONS, status__in=list(OPEN))
    return {*stopping.values_list("subject", flat=True), *nodes_in_work(cluster.pk)}

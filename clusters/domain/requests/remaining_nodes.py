"""Which nodes must answer just before another one leaves.

A cluster counts a crashed node as up until it misses its heartbeats. A verdict from those seconds relies on that node.
"""

from collections.abc import Collection
from dataclasses import replace

from clusters.domain.actions.node_stops import is_cluster_stop
from clusters.domain.commands import Command, EvictNode, PatchNode, ShutDownNode, StopNode
from clusters.domain.items import Node, key_of
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement.leaving_nodes import is_serving, is_shutting_down, stops_cluster
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.of_commands import outages_of
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.verdict import Verdict, join
from clusters.domain.verdicts.votes import Votes


def nodes_to_ask(state: State, command: Command) -> list[Node]:
    """Return the members that remain. There are none if the command takes no member away, or stops the cluster."""
    if not isinstance(command, StopNode | ShutDownNode | EvictNode | PatchNode):
        return []
    if not is_serving(state, command.node) or is_cluster_stop(command) or stops_cluster(state, command.node):
        return []
    others = (node for node in state.nodes() if node.id != command.node)
    return [node for node in others if is_serving(state, node.id) and not is_shutting_down(node)]


def silence_refusal(state: State, command: Command, silent: Collection[Node]) -> Message:
    """Return that the command would lose more if the silent nodes have crashed, or NOTHING.

    The cluster may notice the crash before or after the node has left, and dynamic quorum depends on that order.
    """
    if not silent:
        return NOTHING
    state = _before_leaving(state, command.subject.id)
    (departure,) = outages_of(command, state)
    crash = failure(*(node.id for node in silent))
    noticed_before = loses(state, departure, after=[crash])
    noticed_after = Votes.of(state).after(departure).after(crash).verdict()
    if not _is_worse(join([noticed_before, noticed_after]), than=loses(state, departure)):
        return NOTHING
    return say("safety-unknown", why=to_parameter([say("node-silent-just-now", node=node.name) for node in silent]))


def _before_leaving(state: State, identity: str) -> State:
    """A node that has begun to leave counts as away in every verdict, but it could still stay."""
    node = state.find(Node, identity)
    if node is None or not is_shutting_down(node):
        return state
    return state.with_changes([(key_of(node), replace(node, information=NOTHING, drain=DrainState.NONE))])


def _is_worse(verdict: Verdict, *, than: Verdict) -> bool:
    """Compare limits and roles, because the figures in the messages change with every node that is away."""
    lost = {reason.limit for reason in than.reasons}
    in_doubt = lost | {reason.limit for reason in than.missing}
    return (
        any(reason.limit not in lost for reason in verdict.reasons)
        or any(reason.limit not in in_doubt for reason in verdict.missing)
        or not set(verdict.lost_roles) <= set(than.lost_roles)
    )

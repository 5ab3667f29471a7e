"""Which nodes must answer just before another one leaves.

A cluster counts a crashed node as up until it misses its heartbeats. A verdict from those seconds relies on that node.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace

from clusters.domain.actions.node_stops import is_cluster_stop
from clusters.domain.addresses import missing_address
from clusters.domain.commands import Command, EvictNode, PatchNode, ShutDownNode, StopNode
from clusters.domain.commands.proof import LEAVING
from clusters.domain.items import Node, key_of
from clusters.domain.messages import NOTHING, Message, from_parameter, say, to_parameter
from clusters.domain.placement.leaving_nodes import is_serving, is_shutting_down, stops_cluster
from clusters.domain.requests.accepted_limits import limits_of
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.of_commands import outages_of
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.verdict import YES, Reason, Verdict, join, unknown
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
    """Return that the command would lose more than was accepted if the silent nodes have crashed, or NOTHING."""
    can_accept = isinstance(command, LEAVING) and not command.needs_proof
    accepted = command.accept if isinstance(command, LEAVING) and can_accept else ()
    objection = silence_objection(state, command, silent, accepted)
    if objection.is_yes:
        return NOTHING
    why = [_silence_of(state, node) for node in silent]
    if not can_accept:
        return say("safety-unknown", why=to_parameter(why))
    limits = ",".join(limits_of(objection))
    why.append(say("request-again-to-accept", accept=limits))
    return say("safety-unknown", why=to_parameter(why), accept=limits)


def silence_objection(state: State, command: Command, silent: Collection[Node], accept: Collection[str]) -> Verdict:
    """Return the further losses of the command if the silent nodes have crashed, except those of accepted limits.

    The cluster may notice the crash before or after the node has left, and dynamic quorum depends on that order.
    """
    if not silent:
        return YES
    state = _before_leaving(state, command.subject.id)
    (departure,) = outages_of(command, state)
    crash = failure(*(node.id for node in silent))
    noticed_before = loses(state, departure, after=[crash])
    noticed_after = Votes.of(state).after(departure).after(crash).verdict()
    worse = _worse(join([noticed_before, noticed_after]), than=loses(state, departure))
    return Verdict(missing=tuple(reason for reason in worse if reason.limit not in accept))


def objection_after(refusal: Message, state: State, command: Command, accept: Collection[str]) -> Verdict:
    """Return what a person must accept after this refusal of the same command."""
    named = from_parameter(dict(refusal.params).get("why", "[]"))
    silent = [node for node in nodes_to_ask(state, command) if _silence_of(state, node) in named]
    objection = silence_objection(state, command, silent, accept)
    if objection.is_yes:
        return YES
    first = objection.missing[0].limit
    return join([*(unknown(first, _silence_of(state, node)) for node in silent), objection])


def _silence_of(state: State, node: Node) -> Message:
    if missing_address(state, node):
        return say("node-cannot-be-asked", node=node.name)
    return say("node-silent-just-now", node=node.name)


def _before_leaving(state: State, identity: str) -> State:
    """A node that has begun to leave counts as away in every verdict, but it could still stay."""
    node = state.find(Node, identity)
    if node is None or not is_shutting_down(node):
        return state
    return state.with_changes([(key_of(node), replace(node, information=NOTHING, drain=DrainState.NONE))])


def _worse(verdict: Verdict, *, than: Verdict) -> Iterator[Reason]:
    """Compare limits and roles, because the figures in the messages change with every node that is away."""
    lost = {reason.limit for reason in than.reasons}
    in_doubt = lost | {reason.limit for reason in than.missing}
    roles = set(than.lost_roles)
    yield from (reason for reason in verdict.reasons if reason.limit not in lost or not roles.issuperset(reason.roles))
    yield from (reason for reason in verdict.missing if reason.limit not in in_doubt)

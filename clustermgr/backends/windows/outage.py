"""A cluster that no node returns, although the Cluster service is not known to be stopped on all of them.

This is the usual loss of quorum: some nodes are off, and the others say that their service does not run. The quorum
stays unknown, because nodes that do not respond may have it. The others can be started, also with forced quorum.
"""

from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.windows.remoting.errors import RemotingError, ServiceStopped
from clusters.contract.backend import PARTLY, stopped_partly
from clusters.domain.commands import StartCluster, StartNode
from clusters.domain.incidents.lost_quorum import SERVICES_STOPPED
from clusters.domain.items import Item, Limits, Node, key_of
from clusters.domain.limits import refuse_all
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.item_copies import updated

Errors = Mapping[str, RemotingError]
"""Why each node has not returned the cluster, by its name in small letters."""
OF_SERVERS_THAT_ARE_OFF = frozenset({"windows-no-response", "windows-connection-lost"})


def is_stopped(node: Node, errors: Errors) -> bool:
    """Return whether the node responds, and is not a member of a running cluster."""
    return isinstance(errors.get(node.name.casefold()), ServiceStopped)


def can_start(state: State, errors: Errors) -> bool:
    return any(is_stopped(node, errors) for node in state.nodes())


def outage_error(state: State, errors: Errors, reason: Message) -> Message:
    """Return why the cluster is not known completely. A node that was down already may simply be switched off."""
    stopped = [node.name for node in state.nodes() if is_stopped(node, errors)]
    others = [node for node in state.nodes() if not is_stopped(node, errors)]
    if not stopped:
        return reason
    if others and all(_may_be_off(node, errors) for node in others):
        return stopped_partly(stopped, (node.name for node in others))
    return replace(reason, params=tuple(sorted((*reason.params, PARTLY))))


def _may_be_off(node: Node, errors: Errors) -> bool:
    error = errors.get(node.name.casefold())
    return node.state is NodeState.DOWN and error is not None and error.message.code in OF_SERVERS_THAT_ARE_OFF


def _silent(node: Node) -> Node:
    """A node that has said that its service is stopped stays down, but no longer says so."""
    if node.state is not NodeState.DOWN:
        return updated(node, state=NodeState.UNKNOWN)
    return updated(node, information=NOTHING) if node.information.code in SERVICES_STOPPED else node


def during_outage(state: State, errors: Errors, reason: Message) -> State:
    """Return the last known state with what the errors say about nodes. All commands but the starts are refused."""
    changes: list[Item] = [updated(state.cluster, has_quorum=None)]
    for node in state.nodes():
        if is_stopped(node, errors):
            changes.append(updated(node, state=NodeState.DOWN, information=errors[node.name.casefold()].message))
            continue
        changes.append(_silent(node))
        if error := errors.get(node.name.casefold()):
            changes.append(Limits(str(key_of(node)), refuses=((StartNode.name, error.message),)))
    starts = (StartNode, StartCluster) if can_start(state, errors) else ()
    return refuse_all(state.with_changes((key_of(item), item) for item in changes), reason, but=starts)

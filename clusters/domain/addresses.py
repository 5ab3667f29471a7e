"""Compares the nodes of a real cluster with the addresses of its connection. Both change independently."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from clusters.domain.items import Node, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State

WITHOUT_ADDRESS = "nodes-without-address"
FORMER_NODES = "former-nodes-have-address"
REMOTE = ("node-is-guest", "node-is-remote")
"""The remarks of nodes that run no Pacemaker of their own. They need no address."""


def is_remote(node: Node) -> bool:
    return any(remark.code in REMOTE for remark in node.remarks)


def former_nodes(members: Iterable[str], addressed: Iterable[str]) -> list[str]:
    """Return the names that have an address, but are no member.

    There are none while no member has an address: the members are then unknown, or those of an earlier connection.
    """
    known = {name.casefold() for name in members}
    names = sorted(addressed)
    former = [name for name in names if name.casefold() not in known]
    return former if former != names else []


def nodes_without_address(state: State, addressed: Iterable[str]) -> list[str]:
    known = {name.casefold() for name in addressed}
    return sorted(node.name for node in state.nodes() if node.name.casefold() not in known and not is_remote(node))


def missing_address(state: State, node: Node) -> Message:
    """Return that the node has no address according to `with_differences`, or NOTHING."""
    lists = (dict(remark.params)["names"] for remark in state.cluster.remarks if remark.code == WITHOUT_ADDRESS)
    is_missing = any(node.name in names.split(", ") for names in lists)
    return say(WITHOUT_ADDRESS, names=node.name, count=1) if is_missing else NOTHING


def with_differences(state: State, addressed: Collection[str]) -> State:
    """Return the state with a remark of the cluster for each kind of difference."""
    remarks = []
    if missing := nodes_without_address(state, addressed):
        remarks.append(say(WITHOUT_ADDRESS, names=", ".join(missing), count=len(missing)))
    if former := former_nodes((node.name for node in state.nodes()), addressed):
        remarks.append(say(FORMER_NODES, names=", ".join(former), count=len(former)))
    if not remarks:
        return state
    cluster = replace(state.cluster, remarks=(*state.cluster.remarks, *remarks))
    return state.with_changes([(key_of(cluster), cluster)])

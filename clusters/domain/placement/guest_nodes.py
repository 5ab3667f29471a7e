"""A guest node of Pacemaker runs roles inside a virtual machine. It is a part of that machine, and no server."""

from collections.abc import Iterable

from clusters.domain.items import Node

IS_GUEST = "node-is-guest"


def machine_of(node: Node) -> str:
    """Return the resource that runs a guest node; "" for other nodes."""
    return next((dict(remark.params)["role"] for remark in node.remarks if remark.code == IS_GUEST), "")


def is_guest_node(node: Node) -> bool:
    return bool(machine_of(node))


def hosts_among(nodes: Iterable[Node]) -> list[Node]:
    return [node for node in nodes if not is_guest_node(node)]

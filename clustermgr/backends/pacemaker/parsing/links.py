"""Reads the state of corosync's links (rings in its configuration): which nodes are connected on each. Pure.

Both sources are optional. Every account may read the configuration with the addresses. Only root and accounts with the
primary group haclient may read the connections.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

_LOCAL = re.compile(r"^Local node ID (\d{1,10})\b", re.MULTILINE)
_LINK = re.compile(r"^(?:LINK|RING) ID (\d{1,2})\b", re.MULTILINE)  # "RING" up to Corosync 2.4
_OWN = re.compile(r"^\s*(?:addr|id)\s*=\s*(\S+)", re.MULTILINE)
_STATUS = re.compile(r"^\s*status\s*=\s*(.*?)\s*$", re.MULTILINE)
_PEER = re.compile(r"^\s*nodeid:?\s+(\d{1,10}):\s*(.*?)\s*$", re.MULTILINE)
_PLACE = re.compile(r"^\s*node (\d{1,5}):\s*(.*?)\s*$", re.MULTILINE)  # Corosync 3.0.0 and 3.0.1
_NODE = re.compile(r"\bnode\s*\{([^{}]*)\}")
_PAIR = re.compile(r"^\s*(\w+)\s*:\s*(\S+)\s*$", re.MULTILINE)
_ADDRESS = re.compile(r"ring(\d{1,2})_addr")

Addresses = dict[tuple[int, str], str]  # (ring, node id) -> address


@dataclass(frozen=True, slots=True)
class Links:
    """The links of one node: addresses and connections, by link and node id."""

    node: str
    addresses: Addresses = field(default_factory=dict)
    connected: Mapping[tuple[int, str], bool] = field(default_factory=dict)


def read_links(text: str, configured: Addresses | None = None) -> Links | None:
    """Read the output of `corosync-cfgtool -s`; None if it is not valid. `configured` are the addresses in
    corosync.conf, which contain the ids of all nodes."""
    local = _LOCAL.search(text)
    if local is None:
        return None
    # What belongs to a link ends at the next one. Other lines may come between, such as warnings of Corosync 3.1.10.
    _, *parts = _LINK.split(text)
    node = local[1]
    links = {int(link): facts for link, facts in zip(parts[::2], parts[1::2], strict=True)}
    nodes = sorted({node for _, node in configured or ()}, key=int)
    return Links(
        node,
        {(link, node): own[1] for link, facts in links.items() if (own := _OWN.search(facts))},
        {
            (link, peer): is_connected
            for link, facts in links.items()
            for peer, state in _peer_states(facts, node, nodes)
            if (peer != node or len(links) > 1) and (is_connected := _is_connected(state)) is not None
        },
    )


def _peer_states(link: str, own: str, nodes: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Return the ids of nodes with their states on a link. Corosync 3.0.0 and 3.0.1 report positions instead of ids, in
    the order of the ids, from 0."""
    places = _PLACE.findall(link)
    counted = [(node, state) for place, state in places for node in nodes[int(place) :][:1]]
    # Each node reports itself as connected, even if the link is down.
    peers = (*_PEER.findall(link), *(counted if len(places) == len(nodes) else ()))
    yield from ((peer, state) for peer, state in peers if peer != own)
    yield from ((own, state) for state in _STATUS.findall(link))


def _is_connected(state: str) -> bool | None:
    """Return whether a state means connected; None if it is unknown.

    Corosync 3.1 writes "connected", and 3.0 also "link enabled:1 link connected:1". Up to 2.4, the state is that of the
    whole ring: "ring 0 active with no faults", or "… FAULTY". It is only tested if there are several rings.
    """
    if state.endswith("with no faults"):
        return True
    if "FAULTY" in state:
        return False
    if state == "connected" or state.endswith("connected:1"):
        return True
    return False if state == "disconnected" or state.endswith("connected:0") else None


def read_addresses(text: str) -> Addresses:
    """Return the addresses in corosync.conf, by ring and node id."""
    nodes = [dict(_PAIR.findall(block[1])) for block in _NODE.finditer(text)]
    return {
        (int(ring[1]), node["nodeid"]): address
        for node in nodes
        if node.get("nodeid", "").isdigit()
        for key, address in node.items()
        if (ring := _ADDRESS.fullmatch(key))
    }

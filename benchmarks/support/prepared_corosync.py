"""What Corosync's programs print on a node of a healthy cluster with one link."""

from collections.abc import Sequence


def _address(number: int) -> str:
    return f"192.0.2.{number}"


def quorum(nodes: Sequence[str], own: str) -> str:
    members = "".join(
        f"{number:10} {1:10} {node}{' (local)' if node == own else ''}\n" for number, node in enumerate(nodes, 1)
    )
    return (
        "Quorum information\n------------------\nQuorum provider:  corosync_votequorum\n"
        f"Nodes:            {len(nodes)}\nNode ID:          {nodes.index(own) + 1}\nRing ID:          1.d\n"
        "Quorate:          Yes\n\nVotequorum information\n----------------------\n"
        f"Expected votes:   {len(nodes)}\nHighest expected: {len(nodes)}\nTotal votes:      {len(nodes)}\n"
        f"Quorum:           {len(nodes) // 2 + 1}\nFlags:            Quorate\n\n"
        f"Membership information\n----------------------\n    Nodeid      Votes Name\n{members}"
    )


def links(nodes: Sequence[str], own: str) -> str:
    own_number = nodes.index(own) + 1
    peers = "".join(
        f"\t\tnodeid: {number:10}:\t{'localhost' if node == own else 'connected'}\n"
        for number, node in enumerate(nodes, 1)
    )
    head = f"Local node ID {own_number}, transport knet\nLINK ID 0 udp\n\taddr\t= {_address(own_number)}\n"
    return f"{head}\tstatus:\n{peers}"


def configuration(nodes: Sequence[str]) -> str:
    listed = "".join(
        f"    node {{\n        name: {node}\n        nodeid: {number}\n        ring0_addr: {_address(number)}\n    }}\n"
        for number, node in enumerate(nodes, 1)
    )
    return f"nodelist {{\n{listed}}}\nquorum {{\n    provider: corosync_votequorum\n}}\n"

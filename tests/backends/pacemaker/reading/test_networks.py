"""Corosync links as networks of the cluster."""

from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import LINKS, QUORUM, query_node
from clustermgr.backends.pacemaker.parsing.links import read_addresses, read_links
from clustermgr.backends.pacemaker.parsing.node_views import View, choose_view
from clustermgr.backends.pacemaker.parsing.votes import read_votes
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Interface, Network
from clusters.domain.state import State
from tests.backends.pacemaker.example_clusters import text as small
from tests.backends.pacemaker.recordings import NAMES, NODES, RecordedNode, recorded_view, script, state, text

UP = "up: up up up"
EXPECTED = {
    "one-link-down": ("partitioned: up up unreachable", UP),
    "host-crashed-fenced": ("up: up unavailable up",) * 2,
    "node-shutdown-clean": ("up: up unavailable up",) * 2,
    "partitioned-fenced": ("up: unavailable up up",) * 2,
    "partitioned-unclean-majority": ("partitioned: up up unreachable",) * 2,
    "partitioned-minority": ("down: unreachable unreachable unreachable",) * 2,
}
"""The state of each ring and of its adapters on nodes 1, 2 and 3, in the view of one node."""


def network_states(state: State) -> tuple[str, ...]:
    """Return the networks of a state as above."""
    adapters = sorted(state.all(Interface), key=lambda interface: interface.id)
    return tuple(
        f"{ring.state}: {' '.join(adapter.state for adapter in adapters if adapter.network == ring.id)}"
        for ring in sorted(state.all(Network), key=lambda network: network.id)
    )


def state_from_links(**outputs: str | None) -> State:
    """Return the state if each node of the healthy cluster reports these links; None: no output."""
    views = {
        node: replace(recorded_view("healthy", node), links=read_links(output or ""))
        for node, output in outputs.items()
    }
    chosen = choose_view(list(views.values()), (0, 0), True)
    assert chosen
    return build_state(chosen, views, "", State())


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", [candidate for candidate in NAMES if text(f"{candidate}.rings.txt")])
def test_the_links_of_every_recording_are_read(name: str) -> None:
    assert network_states(state(name)) == EXPECTED.get(name, (UP, UP))


def test_the_views_of_all_nodes_show_which_link_is_down() -> None:
    state = state_from_links(**{node: text(f"one-link-down.{node}.rings.txt") for node in NODES})
    assert network_states(state) == ("partitioned: up up unreachable", UP)


def test_a_network_is_partitioned_if_two_nodes_do_not_reach_each_other() -> None:
    output = text("healthy.rings.txt").replace("2:\tconnected", "2:\tdisconnected", 1)
    other = text("one-link-down.node3.rings.txt").replace("disconnected", "connected")
    assert network_states(state_from_links(node1=output, node3=other))[0] == "partitioned: up up up"


# Written according to the source code of corosync-cfgtool.
EARLY_3 = """Printing link status.
Local node ID 1
LINK ID 0
\taddr\t= 192.0.2.1
\tstatus:
\t\tnodeid  1:\tlink enabled:1\tlink connected:1
\t\tnodeid  2:\tlink enabled:1\tlink connected:0
"""
LATER = """Local node ID 1, transport knet
LINK ID 0 sctp
\tsome\t= news
\taddr\t= 192.0.2.1
\tstatus:
\t\tnodeid:          1:\tlocalhost
\t\tnodeid:          2:\tdisconnected
"""
DEPRECATED = """Local node ID 1, transport knet
LINK ID 0 sctp
**SCTP is deprecated and will be removed in a future release
\taddr\t= 192.0.2.1
\tstatus:
\t\tnodeid:          1:\tlocalhost
\t\tnodeid:          2:\tconnected

A warning of a later version
\t\tnodeid:          3:\tdisconnected
LINK ID 1 sctp
**SCTP is deprecated and will be removed in a future release
\taddr\t= 198.51.100.1
\tstatus:
\t\tnodeid:          1:\tlocalhost
\t\tnodeid:          2:\tdisconnected
"""
RINGS = """Printing ring status.
Local node ID 1
RING ID 0
\tid\t= 192.0.2.1
\tstatus\t= ring 0 active with no faults
RING ID 1
\tid\t= 198.51.100.1
\tstatus\t= Marking ringid 1 interface 198.51.100.1 FAULTY
"""


@pytest.mark.parametrize(("output", "connected"), [
    (small("link-down-corosync-3.0.rings.txt"), {(0, "2"): True, (0, "3"): True, (1, "2"): False, (1, "3"): False}),
    (EARLY_3, {(0, "2"): False}),
    (LATER, {(0, "2"): False}),
    (DEPRECATED, {(0, "2"): True, (0, "3"): False, (1, "2"): False}),
    (RINGS, {(0, "1"): True, (1, "1"): False}),
])  # fmt: skip
def test_links_are_read_from_every_version_of_corosync(output: str, connected: dict[tuple[int, str], bool]) -> None:
    links = read_links(output)
    assert links
    assert (links.node, links.connected, links.addresses[0, "1"]) == ("1", connected, "192.0.2.1")


@pytest.mark.parametrize("code", [0, 1])
async def test_an_exit_code_for_a_link_that_is_down_is_no_error(code: int) -> None:
    answers = {**script("healthy"), LINKS: Finished(code, small("link-down-corosync-3.0.rings.txt"), "")}
    observation = await Pacemaker([RecordedNode("node1", answers)]).observe("")
    assert [state.split(":")[0] for state in network_states(observation.state)] == ["up", "down"]


async def test_votes_are_read_without_quorum() -> None:
    """Without quorum, corosync-quorumtool ends with code 2."""
    answers = script("partitioned-minority")
    assert "Total votes:      1" in answers[QUORUM].out
    answers[QUORUM] = replace(answers[QUORUM], code=2)
    view = await query_node(RecordedNode("node3", answers))
    assert view.votes
    assert view.votes.present == 1


def test_with_one_ring_all_members_are_reachable() -> None:
    output = RINGS.partition("RING ID 1")[0]
    addresses = {
        (ring, node): address for (ring, node), address in read_addresses(text("corosync.conf")).items() if ring == 0
    }
    view = replace(recorded_view("host-crashed-fenced"), links=read_links(output), addresses=addresses)
    chosen = choose_view([view], (0, 0), True)
    assert chosen
    assert network_states(build_state(chosen, {"node1": view}, "", State())) == ("up: up unavailable up",)


def test_adapters_have_names_and_addresses() -> None:
    adapter = state("healthy").find(Interface, "3@ring1")
    assert adapter
    assert (adapter.name, adapter.address) == ("node3 - Ring 1", "10.77.1.13")


COROSYNC = Path(__file__).parents[3] / "contract/recordings/corosync"
DISCONNECTED = {(ring, node): False for ring in (0, 1) for node in ("2", "10")}
"""The links of a node that reaches no other node."""


@pytest.mark.parametrize(
    ("version", "connected"), [("2.4.6", {(0, "1"): True, (1, "1"): True}), ("3.0.1", DISCONNECTED)]
)
def test_a_single_node_is_read_from_every_version_of_corosync(
    version: str, connected: dict[tuple[int, str], bool]
) -> None:
    rings = read_addresses((COROSYNC / "corosync.conf").read_text())
    links = read_links((COROSYNC / version / "links.txt").read_text(), rings)
    votes = read_votes((COROSYNC / version / "quorum.txt").read_text())
    assert links
    assert votes
    assert (links.connected, links.addresses[1, "1"]) == (connected, rings[1, "1"])
    assert (votes.present, votes.needed, votes.expected, votes.by_node) == (1, 2, 3, {"1": 1})


@pytest.mark.parametrize(("rings", "connected"), [
    ({(0, node): "" for node in ("1", "2", "10")}, {(0, "2"): False, (0, "10"): True}),
    ({(0, node): "" for node in ("1", "2")}, {}),
])  # fmt: skip
def test_numbered_nodes_are_those_of_the_configuration(
    rings: dict[tuple[int, str], str], connected: dict[tuple[int, str], bool]
) -> None:
    lines = (f"\t\tnode {place}:\tlink enabled:1\tlink connected:{on}\n" for place, on in enumerate((1, 0, 1)))
    links = read_links(f"Local node ID 1\nLINK ID 0\n\taddr\t= 192.0.2.1\n\tstatus:\n{''.join(lines)}", rings)
    assert links
    assert links.connected == connected


def test_networks_are_unknown_without_permission_to_read_them() -> None:
    state = state_from_links(node1=None, node2=None, node3=None)
    assert network_states(state) == ("unknown: unknown unknown unknown",) * 2
    assert {ring.information.code for ring in state.all(Network)} == {"links-not-reported"}


def test_without_output_of_corosync_there_are_no_networks() -> None:
    view = View("node1", recorded_view("healthy").monitor, recorded_view("healthy").cib)
    chosen = choose_view([view], (0, 0), True)
    assert chosen
    assert not list(build_state(chosen, {"node1": view}, "", State()).all(Network))


def test_links_of_an_older_corosync_are_read() -> None:
    older = "nodeid  2:\tlink enabled:1\tlink connected:0"
    links = read_links(text("healthy.rings.txt").replace("nodeid:          2:\tconnected", older))
    assert links
    assert links.connected == {(0, "2"): False, (0, "3"): True, (1, "2"): False, (1, "3"): True}


@pytest.mark.parametrize("damage", ["", "Could not initialize corosync configuration API error 11", "LINK ID 0 udp\n"])
def test_unreadable_output_gives_no_links(damage: str) -> None:
    assert read_links(damage) is None


def test_an_unknown_state_of_a_link_is_not_connected() -> None:
    links = read_links(text("healthy.rings.txt").replace("connected", "enchanted"))
    assert links
    assert not links.connected


def test_a_node_without_an_id_has_no_address() -> None:
    assert read_addresses("nodelist {\n node {\n ring0_addr: 10.0.0.1\n }\n}\n") == {}

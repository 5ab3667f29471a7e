"""Quorum devices in the output of corosync."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.forecasting.drafts import Draft
from clustermgr.backends.pacemaker.forecasting.scheduler import findings, read_plan
from clustermgr.backends.pacemaker.observing.queries import COROSYNC_CONF, DEVICE, QUORUM
from clustermgr.backends.pacemaker.parsing.document import Element
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView
from clustermgr.backends.pacemaker.parsing.votes import (
    DeviceVotes,
    QuorumDevice,
    Votes,
    read_device,
    read_device_state,
    read_quorum_options,
    read_votes,
)
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import CLUSTER, SetNode, SetWitness
from clusters.domain.items import Node, Witness
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import WitnessKind, WitnessState
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script, text

# Output of corosync-quorumtool. A: the device is alive, V: it votes, NMW: "master wins" is off.
QUORATE = """Votequorum information
----------------------
Expected votes:   4
Highest expected: 4
Total votes:      4
Quorum:           3
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW node1 (local)
         2          1    A,V,NMW node2
         3          1    A,V,NMW node3
         0          1            Qdevice
"""
NO_VOTE = QUORATE.replace("A,V,", "A,NV,").replace(
    "0          1            Qdevice", "0          0     Qdevice (votes 1)"
)
NOT_REGISTERED = QUORATE.replace("A,V,NMW", "NR").replace("         0          1            Qdevice\n", "")
UNKNOWN_VOTE = QUORATE.replace("A,V,NMW node1", "A,Q,NMW node1")
CONFIGURED = """quorum {
    provider: corosync_votequorum
    device {
        model: net
        votes: 1
        net {
            host: arbiter.example
            algorithm: ffsplit
        }
    }
}
"""
TOOL = "Qdevice-net information\n-----------------------\nQNetd host:\t\tarbiter.example:5403\nState:\t\t\t{}\n"


def witness_and_remarks(
    votes: str, conf: str = CONFIGURED, state: str = "Connected"
) -> tuple[Witness | None, list[str]]:
    """Return the witness, and the codes of the remarks on the cluster."""
    view = replace(
        recorded_view("healthy"), votes=read_votes(votes), device=read_device(conf),
        device_state=read_device_state(TOOL.format(state)),
    )  # fmt: skip
    cluster = build_state(ChosenView(view, trusted=True), {"node1": view}, "", State())
    return cluster.find(Witness, "witness"), [remark.code for remark in cluster.cluster.remarks]


@pytest.mark.parametrize(("votes", "state", "expected", "remark"), [
    (QUORATE, "Connected", WitnessState.ONLINE, "quorum-device-votes"),
    (QUORATE, "", WitnessState.ONLINE, "quorum-device-votes"),
    (QUORATE, "Connect failed", WitnessState.FAILED, "quorum-device-without-vote"),
    (NO_VOTE, "Connected", WitnessState.FAILED, "quorum-device-without-vote"),
    (NOT_REGISTERED, "", WitnessState.OFFLINE, "quorum-device-off"),
    (UNKNOWN_VOTE, "Connected", WitnessState.UNKNOWN, "quorum-device-unknown"),
    ("", "Connected", WitnessState.UNKNOWN, "quorum-device-unknown"),
])  # fmt: skip
def test_the_state_of_the_device_is_that_of_corosync(
    votes: str, state: str, expected: WitnessState, remark: str
) -> None:
    witness, codes = witness_and_remarks(votes, state=state)
    assert witness
    assert (witness.name, witness.type, witness.state) == ("arbiter.example", WitnessKind.DEVICE, expected)
    assert remark in codes


def test_votes_are_counted_with_and_without_the_device() -> None:
    counted, silent = read_votes(QUORATE), read_votes(NO_VOTE)
    assert counted
    assert silent
    assert (counted.present, counted.tolerated_failures()) == (4, 1)
    assert counted.device
    assert silent.device
    assert (counted.device.votes, silent.device.votes, silent.device.assigned) == (1, 0, 1)


def test_a_cluster_without_a_device_has_no_witness() -> None:
    witness, codes = witness_and_remarks(text("healthy.quorum.txt"), text("corosync.conf"))
    assert witness is None
    assert not [code for code in codes if code.startswith("quorum")]


def test_a_device_in_a_comment_is_ignored() -> None:
    assert read_device("quorum {\n#  device {\n#  model: net\n#  }\n}\n") is None
    assert read_device(CONFIGURED) == QuorumDevice("net", "arbiter.example")


def test_missing_quorum_information_is_reported() -> None:
    view = replace(recorded_view("healthy"), votes=None, addresses={})
    state = build_state(ChosenView(view, trusted=True), {"node1": view}, "", State())
    assert "quorum-not-reported" in [remark.code for remark in state.cluster.remarks]


def test_the_loss_of_a_node_with_more_votes_costs_more() -> None:
    heavy = read_votes(QUORATE.replace("1          1    A,V,NMW node1", "1          2    A,V,NMW node1"))
    assert heavy
    assert (heavy.by_node, heavy.tolerated_failures()) == ({"1": 2, "2": 1, "3": 1}, 0)
    view = replace(recorded_view("healthy"), votes=heavy)
    node = build_state(ChosenView(view, trusted=True), {"node1": view}, "", State()).find(Node, "1")
    assert node
    assert (node.assigned_vote, node.current_vote) == (2, 2)


def test_hexadecimal_node_ids_are_read() -> None:
    votes = read_votes(QUORATE.replace("         1          1    A", "0x00000001          1    A"))
    assert votes
    assert votes.by_node["1"] == 1


async def test_the_device_is_queried_only_if_one_is_configured() -> None:
    answers = {
        **script("healthy"), QUORUM: Finished(0, QUORATE, ""), DEVICE: Finished(0, TOOL.format("Connect failed"), "")
    }  # fmt: skip
    with_device = {**answers, COROSYNC_CONF: Finished(0, CONFIGURED, "")}
    backend = Pacemaker([RecordedNode(node, with_device) for node in NODES])
    first, second = [(await backend.observe("")).state.find(Witness, "witness") for _ in range(2)]
    assert first
    assert second
    assert (first.state, second.state) == (WitnessState.ONLINE, WitnessState.FAILED)


def test_without_a_table_of_votes_each_node_has_one() -> None:
    assert Votes(3, 3, 2).tolerated_failures() == 1


@pytest.mark.parametrize(("lost", "depends"), [(["2"], True), ([], False)])
def test_a_forecast_says_if_quorum_depends_on_the_device(lost: list[str], depends: bool) -> None:
    votes = Votes(3, 3, 2, by_node={"1": 1, "2": 1}, device=DeviceVotes(1, 1))
    work = Draft(
        Element("cib"), replace(recorded_view("healthy"), votes=votes), datetime(2026, 11, 22, tzinfo=UTC), lost
    )
    codes = {finding.code for finding in findings(read_plan(text("healthy.stop-vm1.crm_simulate.xml")), work)}
    assert ("forecast-needs-quorum-device" in codes) is depends


def test_the_options_of_votequorum_are_properties_of_the_cluster() -> None:
    conf = CONFIGURED.replace(
        "provider:", "# two_node: 1\n    wait_for_all: 0\n    last_man_standing_window: 20000\n    provider:"
    )
    votes = read_votes(QUORATE.replace("Quorate Qdevice", "Quorate WaitForAll LastManStanding Qdevice"))
    view = replace(recorded_view("healthy"), votes=votes, quorum_options=read_quorum_options(conf))
    found = build_state(ChosenView(view, trusted=True), {"node1": view}, "", State()).cluster
    assert {name: value for name, value in found.properties if name.startswith("quorum.")} == {
        "quorum.provider": "corosync_votequorum", "quorum.two_node": "0", "quorum.wait_for_all": "1",
        "quorum.last_man_standing": "1", "quorum.last_man_standing_window": "20000", "quorum.auto_tie_breaker": "0",
        "quorum.allow_downscale": "0", "quorum.device.model": "net", "quorum.device.votes": "1",
        "quorum.device.host": "arbiter.example", "quorum.device.algorithm": "ffsplit",
    }  # fmt: skip


async def test_votes_and_quorum_are_refused_with_the_place_where_they_are_set() -> None:
    answers = {**script("healthy"), COROSYNC_CONF: Finished(0, CONFIGURED, "")}
    backend = Pacemaker([RecordedNode(node, answers) for node in NODES])
    state = (await backend.observe("")).state
    assert dict(state.cluster.properties)["quorum.device.algorithm"] == "ffsplit"
    assert backend.refusal(SetWitness, CLUSTER).code == "quorum-set-in-corosync"
    assert backend.refusal(SetNode, Key("node", "1")).code == "quorum-set-in-corosync"

"""What each choice of quorum settings would change, and which choices are refused."""

from dataclasses import replace
from itertools import permutations
from typing import Any

import pytest

from clusters.domain.commands import SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing.quorum_settings import expected_votes, refusal
from clusters.domain.items import ClusterInfo, Disk, Interface, Node, Witness, key_of
from clusters.domain.messages import NOTHING, say
from clusters.domain.quorum import Ballot, Voter, WitnessVote, adjust, lose, survives, survives_in_turn
from clusters.domain.requests.undo import undo_command
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, NodeState, QuorumModel, WitnessKind, WitnessState
from clusters.domain.values.traits import Trait

SHARE = "\\\\files\\witness"


def state(nodes: int = 6, version: str = "2025", up: int | None = None, **cluster: Any) -> State:
    """A cluster with a disk witness. `up` is the number of nodes that are running."""
    dynamic = version != "2008R2"
    model = QuorumModel.MAJORITY if dynamic else QuorumModel.NODE_AND_DISK
    info = ClusterInfo("self", "C", version, model, dynamic, traits=(Trait.SIMULATED,))
    return State.of([
        replace(info, **cluster),
        *(Node(f"N{n}", f"N{n}", NodeState.UP if n <= (up or nodes) else NodeState.DOWN) for n in range(1, nodes + 1)),
        Disk("q", "Q", use=DiskUse.WITNESS), Disk("spare", "Spare"), Disk("csv", "CSV", use=DiskUse.SHARED_VOLUME),
        Disk("off", "Off", DiskState.OFFLINE), Witness("witness", "Disk witness", WitnessKind.DISK, disk="q", vote=1),
    ])  # fmt: skip


@pytest.mark.parametrize(
    ("command", "at_once", "in_turn"),
    [
        (SetWitness("disk", "q"), 3, 5),
        (SetWitness("share", share=SHARE), 3, 5),
        (SetWitness("cloud", account="witness01"), 3, 5),
        (SetWitness("none"), 2, 4),
        (SetWitness("none", dynamic=False), 2, 2),
        (SetWitness("disk", "q", dynamic=False), 3, 3),
        (SetWitness("disk", "q", voters=("N1", "N2", "N3")), 1, 2),
        (SetWitness("disk", "q", disk_only=True), 5, 5),
    ],
)
def test_each_choice_for_six_nodes_survives_this_number_of_failures(
    command: SetWitness, at_once: int, in_turn: int
) -> None:
    votes = expected_votes(state(), command)
    assert (survives(votes), survives_in_turn(votes)) == (at_once, in_turn)
    assert refusal(state(), command) == NOTHING


@pytest.mark.parametrize("nodes", range(1, 6))
@pytest.mark.parametrize("kind", [WitnessKind.NONE, WitnessKind.DISK])
@pytest.mark.parametrize("dynamic", [True, False])
def test_failures_one_after_another_are_counted_for_the_worst_order(
    nodes: int, kind: WitnessKind, dynamic: bool
) -> None:
    start = adjust(Ballot(tuple(Voter(f"N{n}") for n in range(nodes)), WitnessVote(kind), dynamic=dynamic))

    def survived(order: tuple[str, ...]) -> int:
        votes = start
        for count, node in enumerate(order):
            result, votes = lose(votes, node)
            if not result.quorum:
                return count
        return len(order)

    assert survives_in_turn(start) == min(survived(order) for order in permutations([v.id for v in start.voters]))


def test_a_witness_that_has_failed_does_not_count_until_it_is_replaced() -> None:
    failed = state().with_changes([
        (key, replace(item, state=WitnessState.FAILED))
        for key, item in state().items() if isinstance(item, Witness)
    ])  # fmt: skip
    assert survives(expected_votes(failed, present_settings(failed))) == 2
    assert survives(expected_votes(failed, SetWitness("disk", "spare"))) == 3


REFUSED = [
    (state(5, up=2), SetWitness("none", dynamic=False), say("quorum-would-be-lost", present=2, votes=5, needed=3)),
    (
        state(4, up=2),
        SetWitness("none", voters=("N3", "N4")),
        say("quorum-would-be-lost", present=0, votes=2, needed=2),
    ),
    (state(has_quorum=False), SetWitness("none"), say("no-quorum")),
    (state(), SetWitness("none", disk_only=True), say("disk-only-needs-disk")),
    (state(), SetWitness("none", voters=()), say("no-voting-node")),
    (state(), SetWitness("none", voters=("N1", "gone")), say("no-such-object")),
    (state(), SetWitness("disk", "csv"), say("csv-cannot-be-witness", disk="CSV")),
    (state(), SetWitness("disk", "off"), say("disk-not-online", disk="Off")),
    (state(), SetWitness("share", share="files/witness"), say("not-a-share", path="files/witness")),
    (state(), SetWitness("share", share=r"\\n2.example\w"), say("share-on-cluster", path=r"\\n2.example\w")),
    (state(), SetWitness("cloud", account="My Account"), say("not-an-account", name="My Account")),
    (
        state(version="2008R2"),
        SetWitness("none", dynamic=True),
        say("dynamic-quorum-not-in-version", version="Windows Server 2008 R2"),
    ),
]


@pytest.mark.parametrize(("before", "command", "reason"), REFUSED, ids=[reason.code for _, _, reason in REFUSED])
def test_impossible_settings_are_refused_with_the_reason(before: State, command: SetWitness, reason: object) -> None:
    assert refusal(before, command) == reason


def test_undo_restores_all_quorum_settings() -> None:
    before = state()
    undo = undo_command(SetWitness("cloud", account="witness01", voters=("N1",), dynamic=False), before)
    nodes = tuple(f"N{n}" for n in range(1, 7))
    assert undo == SetWitness("disk", "q", voters=nodes, dynamic=True) == present_settings(before)
    assert undo_command(undo, before) is None


@pytest.mark.parametrize(
    ("server", "is_own"),
    [
        ("10.0.0.1", True), ("10.0.0.9", True), ("LocalHost", True), ("127.0.0.1", True),
        ("2001-db8--1s4.ipv6-literal.net", True), ("--1.ipv6-literal.net", True),
        ("10.0.0.10", False), ("2001-db8--2.ipv6-literal.net", False), ("localhost2", False),
    ],
)  # fmt: skip
def test_a_share_on_the_cluster_is_also_refused_by_its_address(server: str, is_own: bool) -> None:
    adapters = (
        Interface("a", "a", "N1", "net", address="10.0.0.1"),
        Interface("b", "b", "N1", "v6", address="2001:DB8::1"),
    )
    cluster = state(address="10.0.0.9").with_changes((key_of(adapter), adapter) for adapter in adapters)
    found = refusal(cluster, SetWitness("share", share=f"\\\\{server}\\witness"))
    assert found.code == ("share-on-cluster" if is_own else "")

"""The order in which a real cluster gets new quorum settings, and which changes of votes it is spared."""

from dataclasses import replace

import pytest

from clusters.domain.commands import SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing import quorum_steps
from clusters.domain.editing.quorum_settings import change_refusal
from clusters.domain.editing.quorum_steps import DYNAMIC, WITNESS
from clusters.domain.items import ClusterInfo, Disk, Node, Witness
from clusters.domain.state import State
from clusters.domain.states import NodeState, QuorumModel, WitnessKind
from clusters.domain.values.traits import Trait

SHARE = "\\\\files\\witness"
CLOUD = Witness("witness", "contoso01", WitnessKind.CLOUD)


def cluster(voters="123", down="", witness=None, dynamic=True):
    model = QuorumModel.MAJORITY if dynamic else QuorumModel.NODE_MAJORITY
    nodes = [
        Node(n, f"N{n}", NodeState.DOWN if n in down else NodeState.UP, assigned_vote=int(n in voters)) for n in "123"
    ]
    info = ClusterInfo("self", "C", "2022", model, dynamic, has_quorum=True, traits=(Trait.WINDOWS,))
    return State.of([info, *nodes, Disk("spare", "Spare"), *filter(None, [witness])])


def test_the_present_settings_need_no_step():
    for state in (cluster(), cluster(witness=CLOUD), cluster("1", dynamic=False)):
        assert quorum_steps.needed(state, present_settings(state)) == []


def test_votes_are_given_before_others_are_taken():
    command = SetWitness("share", share=SHARE, voters=("2", "3"), dynamic=False)
    assert quorum_steps.in_safe_order(cluster("1"), command) == ["2", "3", WITNESS, "1", DYNAMIC]


def test_a_node_that_is_down_gets_its_static_vote_after_the_others():
    state, command = cluster("3", down="1", dynamic=False), SetWitness("none", voters=("1", "2", "3"))
    assert quorum_steps.in_safe_order(state, command) == ["2", "1"]


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (SetWitness("cloud", account="contoso02"), "cloud-witness-needs-key"),
        (SetWitness("cloud", account="contoso01", dynamic=False), ""),
        (SetWitness("cloud", voters=("1", "2")), ""),
        (SetWitness("share"), "share-needed"),
        (SetWitness("none", voters=()), "no-voting-node"),
    ],
)
def test_a_cloud_witness_can_be_kept_or_replaced_by_another_kind(command, code):
    assert quorum_steps.refusal(cluster(witness=CLOUD), command).code == code


def test_replacing_a_cloud_witness_offers_no_undo():
    state = cluster(witness=CLOUD)
    assert SetWitness("share", share=SHARE).undo(state) is None
    assert SetWitness("cloud", voters=("1", "2")).undo(state) == present_settings(state)


def test_the_form_names_the_key_and_not_the_missing_account():
    state = cluster()
    assert change_refusal(state, replace(present_settings(state), type="cloud")).code == "cloud-witness-needs-key"


def test_changes_that_would_stop_the_cluster_are_refused():
    lost = "quorum-would-be-lost"
    assert quorum_steps.vote_refusal(cluster("1"), "1", 0).code == lost
    assert quorum_steps.dynamic_quorum_refusal(cluster(down="23"), False).code == lost
    assert quorum_steps.eviction_refusal(cluster("1"), "1").code == lost
    assert quorum_steps.eviction_refusal(cluster(down="23"), "1").code == "last-node"
    assert not quorum_steps.vote_refusal(cluster(), "1", 0)
    assert not quorum_steps.eviction_refusal(cluster(down="23"), "2")

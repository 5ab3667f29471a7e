"""Quorum for every choice of nodes, compared with a simple count."""

from collections.abc import Iterator
from fractions import Fraction
from itertools import combinations, permutations
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.items import ClusterInfo, Node, Witness
from clusters.domain.quorum import (
    Ballot,
    Voter,
    WitnessVote,
    adjust,
    assign,
    ballot_of,
    decide,
    leave,
    lose,
    node_losing_vote,
    survives,
    survives_without,
)
from clusters.domain.state import State
from clusters.domain.states import NodeState, QuorumModel, WitnessKind, WitnessState
from clusters.domain.values.traits import Trait
from tests.clusters.domain.quorum.quorum_survival import NO, SURVIVAL, YES, Row

DISK = WitnessVote(WitnessKind.DISK)
NO_WITNESS = WitnessVote()


def ballot(nodes: int, witness: WitnessVote = NO_WITNESS, **values: Any) -> Ballot:
    """Return the votes that a cluster sets while all its nodes are up."""
    voters = tuple(Voter(f"N{number}") for number in range(1, nodes + 1))
    return adjust(Ballot(voters, witness, **values))


def names(votes: Ballot) -> list[str]:
    return [voter.id for voter in votes.voters]


def votes_of(votes: Ballot) -> list[int]:
    return [voter.vote for voter in votes.voters]


def share(outcomes: Iterator[bool]) -> Fraction:
    """Return the share of the possible failures after which the cluster still has quorum."""
    found = list(outcomes)
    return Fraction(sum(found), len(found))


def at_once(start: Ballot, count: int) -> Fraction:
    return share(lose(start, *chosen)[0].quorum for chosen in combinations(names(start), count))


def in_turn(start: Ballot, count: int) -> Fraction:
    return share(_keeps_quorum(start, order) for order in permutations(names(start), count))


def _keeps_quorum(votes: Ballot, order: tuple[str, ...]) -> bool:
    for node in order:
        verdict, votes = lose(votes, node)
        if not verdict.quorum:
            return False
    return True


@pytest.mark.parametrize("row", SURVIVAL, ids=str)
def test_the_survival_table_is_correct_for_every_choice_of_nodes(row: Row) -> None:
    start = ballot(row.nodes, DISK if row.witness else NO_WITNESS)
    assert at_once(start, 1) == row.one
    assert in_turn(start, 2) == row.two_in_turn
    assert at_once(start, 2) == row.two_at_once


VOTES = [
    (1, NO_WITNESS, 1, 0), (1, DISK, 1, 0), (2, NO_WITNESS, 1, 0), (2, DISK, 2, 1),
    (3, NO_WITNESS, 3, 0), (3, DISK, 3, 0), (4, NO_WITNESS, 3, 0), (4, DISK, 4, 1),
    (5, NO_WITNESS, 5, 0), (5, DISK, 5, 0), (6, NO_WITNESS, 5, 0), (6, DISK, 6, 1),
]  # fmt: skip


@pytest.mark.parametrize(("nodes", "witness", "node_votes", "witness_vote"), VOTES)
def test_the_vote_table_is_correct(nodes: int, witness: WitnessVote, node_votes: int, witness_vote: int) -> None:
    votes = ballot(nodes, witness)
    assert sum(votes_of(votes)) == node_votes
    assert votes.witness.vote == witness_vote
    assert decide(votes, names(votes)).needed == (node_votes + witness_vote) // 2 + 1


def test_a_cluster_of_two_nodes_stops_if_the_node_with_the_vote_fails() -> None:  # Q01
    votes = ballot(2)
    assert votes_of(votes) == [1, 0]
    assert not lose(votes, "N1")[0].quorum
    assert lose(votes, "N2")[0].quorum


def test_a_shutdown_moves_the_vote_to_the_other_node() -> None:  # Q02
    votes = leave(ballot(2), "N1")
    assert votes_of(votes) == [0, 1]
    assert decide(votes, ["N2"]).quorum


def test_a_failed_witness_removes_its_vote_and_one_of_a_node() -> None:  # Q09
    votes = adjust(Ballot(ballot(4, DISK).voters, WitnessVote(WitnessKind.DISK, online=False, vote=1)))
    assert votes.witness.vote == 0
    assert sum(votes_of(votes)) == 3


def test_the_administrator_chooses_the_node_that_loses_its_vote() -> None:  # Q10
    assert votes_of(ballot(4, lower_priority="N2")) == [1, 0, 1, 1]


def test_a_vote_removed_by_the_administrator_stays_removed() -> None:  # Q11
    votes = adjust(Ballot((Voter("N1", assigned=0), Voter("N2"), Voter("N3"), Voter("N4"))))
    for step in (leave(votes, "N1"), adjust(votes), leave(votes, "N3")):
        assert step.voters[0].vote == 0


def test_seven_nodes_of_2008_r2_survive_three_failures() -> None:  # Q14
    votes = ballot(7, model=QuorumModel.NODE_MAJORITY, dynamic=False)
    assert survives(votes) == 3
    assert at_once(votes, 3) == YES
    assert at_once(votes, 4) == NO


@pytest.mark.parametrize(("online", "expected"), [(True, 3), (False, 2)])
def test_six_nodes_with_a_static_disk_witness(online: bool, expected: int) -> None:
    votes = ballot(6, WitnessVote(WitnessKind.DISK, online), model=QuorumModel.NODE_AND_DISK, dynamic=False)
    assert survives(votes) == expected


def test_a_static_witness_does_not_help_an_odd_number_of_nodes() -> None:
    assert survives(ballot(7, DISK, model=QuorumModel.NODE_AND_DISK, dynamic=False)) == 3


def test_with_disk_only_quorum_the_disk_decides() -> None:
    votes = ballot(5, DISK, model=QuorumModel.DISK_ONLY, dynamic=False)
    assert survives(votes) == 4
    assert not decide(votes, names(votes), holds_witness=False).quorum


def test_static_votes_do_not_change() -> None:
    votes = ballot(4, model=QuorumModel.NODE_MAJORITY, dynamic=False)
    assert votes_of(leave(votes, "N1")) == [1, 1, 1, 1]


def test_the_partition_with_the_witness_keeps_quorum() -> None:
    votes = ballot(4, DISK)
    assert decide(votes, ["N1", "N2"], holds_witness=True).quorum
    assert not decide(votes, ["N3", "N4"], holds_witness=False).quorum


def test_a_cluster_can_shrink_to_the_last_node() -> None:
    assert _keeps_quorum(ballot(5, DISK), ("N1", "N2", "N3", "N4"))


def test_votes_do_not_change_while_all_nodes_are_down() -> None:
    last = Ballot(tuple(Voter(f"N{number}", up=False) for number in (1, 2, 3)), DISK)
    assert adjust(last) == last


def test_the_last_node_with_a_vote_keeps_it_when_it_leaves() -> None:
    votes = assign(ballot(2), "N2", 0)
    gone = leave(votes, "N1")
    assert not decide(gone, ["N2"]).quorum
    assert decide(gone, ["N1"]).quorum


def test_the_witness_alone_gives_no_quorum_if_no_node_may_vote() -> None:
    votes = adjust(Ballot((Voter("N1", assigned=0), Voter("N2", assigned=0)), DISK))
    assert not decide(votes, ["N1", "N2"]).quorum


def test_without_nodes_the_witness_does_not_count() -> None:
    verdict = decide(ballot(2, DISK), [])
    assert (verdict.quorum, verdict.present) == (False, 0)


def test_the_votes_are_read_from_the_state() -> None:
    state = State.of([
        ClusterInfo("self", "C", properties=(("LowerQuorumPriorityNodeId", "N1"),)),
        Node("N1", "one", state=NodeState.DOWN, current_vote=0),
        Node("N2", "two", paused=True, state=NodeState.PAUSED, assigned_vote=0),
        Witness("witness", "W", WitnessKind.CLOUD, WitnessState.FAILED, vote=1),
    ])  # fmt: skip
    read = ballot_of(state)
    assert read.voters == (Voter("N1", 1, 0, up=False), Voter("N2", 0, 1, up=True))
    assert read.witness == WitnessVote(WitnessKind.CLOUD, online=False, vote=1)
    assert read.lower_priority == "N1"


# --- rules for every choice of nodes and votes ---

BALLOTS = st.builds(
    Ballot,
    voters=st.lists(
        st.builds(Voter, st.just(""), st.integers(0, 1), st.integers(0, 1), st.booleans()), min_size=1, max_size=7
    ).map(lambda found: tuple(Voter(f"N{n}", v.assigned, v.vote, v.up) for n, v in enumerate(found))),
    witness=st.builds(WitnessVote, st.sampled_from(WitnessKind), st.booleans(), st.integers(0, 1)),
    model=st.sampled_from(QuorumModel),
    dynamic=st.booleans(),
    lower_priority=st.sampled_from(["", "N0", "N2"]),
)


def slow_quorum(votes: Ballot, side: set[str], holds_witness: bool) -> bool:
    """Count the votes one by one: more than half must be present."""
    only_disk = votes.model is QuorumModel.DISK_ONLY
    cast = [] if only_disk else [voter.id for voter in votes.voters for _ in range(voter.vote)]
    present = [node for node in cast if node in side]
    absent = [node for node in cast if node not in side]
    for _ in range(votes.witness.vote):
        (present if holds_witness and votes.witness.online else absent).append("witness")
    return len(present) > len(absent) and any(voter.id in side for voter in votes.voters)


@pytest.mark.slow
@given(BALLOTS, st.sets(st.sampled_from([f"N{n}" for n in range(7)])), st.booleans())
def test_quorum_is_more_than_half_of_the_votes(votes: Ballot, side: set[str], holds: bool) -> None:
    assert decide(votes, side, holds).quorum == slow_quorum(votes, side, holds)


@pytest.mark.slow
@given(BALLOTS, st.data())
def test_two_partitions_never_both_have_quorum(votes: Ballot, data: st.DataObject) -> None:
    one = data.draw(st.sets(st.sampled_from(names(votes))))
    other = set(names(votes)) - one
    holder = data.draw(st.booleans())
    assert not (decide(votes, one, holder).quorum and decide(votes, other, not holder).quorum)


@pytest.mark.slow
@given(BALLOTS)
def test_the_number_of_survivable_failures_holds_for_every_choice(votes: Ballot) -> None:
    up = [voter.id for voter in votes.voters if voter.up]
    slow = 0
    while slow < len(up) and all(lose(votes, *chosen)[0].quorum for chosen in combinations(up, slow + 1)):
        slow += 1
    assert survives(votes) == slow


@pytest.mark.slow
@given(BALLOTS)
def test_dynamic_votes_are_odd_and_never_exceed_the_assigned_ones(votes: Ballot) -> None:
    after = adjust(votes)
    assert all(voter.vote <= voter.assigned for voter in after.voters)
    if votes.dynamic and any(voter.up and voter.assigned for voter in votes.voters):
        assert (sum(votes_of(after)) + after.witness.vote) % 2 == 1


@pytest.mark.slow
@given(BALLOTS)
def test_adjusting_votes_again_changes_nothing(votes: Ballot) -> None:
    assert adjust(adjust(votes)) == adjust(votes)


@given(st.integers(1, 4).map(lambda half: ballot(2 * half)), st.data())
def test_exactly_one_of_two_equal_partitions_has_quorum(votes: Ballot, data: st.DataObject) -> None:
    """Since 2012 R2, the half without the node that lost its vote has quorum."""
    half = data.draw(st.sampled_from(list(combinations(names(votes), len(votes.voters) // 2))))
    other = [name for name in names(votes) if name not in half]
    assert decide(votes, half).quorum != decide(votes, other).quorum
    assert decide(votes, half).quorum == (node_losing_vote(votes) not in half)


def three(profile: str, votes: int = 1, **figures: Any) -> State:
    """Three nodes that are up, of a simulated cluster or, without a profile, of a real one."""
    nodes = [Node(f"N{number}", f"N{number}", assigned_vote=1, current_vote=votes) for number in (1, 2, 3)]
    traits = (Trait.SIMULATED,) if profile else ()
    return State.of([ClusterInfo("self", "C", profile=profile, traits=traits, **figures), *nodes])


def test_with_dynamic_quorum_votes_are_adjusted_before_the_next_failure() -> None:
    assert survives_without(three("2025"), "N3") == 0


def test_without_dynamic_quorum_the_present_votes_count() -> None:
    assert survives_without(three("", votes_present=5, votes_needed=2), "N3") == 2
    assert survives_without(three("", votes_present=3, votes_needed=2), "N3") == 0


def test_a_node_whose_vote_is_needed_cannot_leave() -> None:
    assert survives_without(three("", votes_present=2, votes_needed=2), "N3") is None

"""Quorum: the votes of nodes and witness, and how dynamic quorum adjusts them.

Quorum is always a majority of the current votes, also with static models. The simulator uses these functions to decide.
For real clusters they only explain the state ("survives 1 more node").
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace

from clusters.domain.items import Node, Witness
from clusters.domain.state import State
from clusters.domain.states import NodeState, QuorumModel, WitnessKind, WitnessState
from clusters.domain.versions.windows_versions import windows_version

MEMBER_STATES = frozenset({NodeState.UP, NodeState.PAUSED, NodeState.JOINING})
"""States of nodes that are members of the cluster and may vote."""


@dataclass(frozen=True, slots=True)
class Voter:
    """The vote of a node: `assigned` by the administrator (0 or 1), and the current `vote`."""

    id: str
    assigned: int = 1
    vote: int = 1
    up: bool = True


@dataclass(frozen=True, slots=True)
class WitnessVote:
    """The witness, with its current `vote`. `online`: it can be reached."""

    kind: WitnessKind = WitnessKind.NONE
    online: bool = True
    vote: int = 0


@dataclass(frozen=True, slots=True)
class Ballot:
    """All votes of a cluster. `lower_priority` is the node that loses its vote first (Q10)."""

    voters: tuple[Voter, ...]
    witness: WitnessVote = WitnessVote()
    model: QuorumModel = QuorumModel.MAJORITY
    dynamic: bool = True
    lower_priority: str = ""


@dataclass(frozen=True, slots=True)
class QuorumResult:
    """Whether a group of nodes has quorum, with the votes."""

    quorum: bool
    present: int
    needed: int
    votes: int


def decide(ballot: Ballot, reachable: Collection[str], holds_witness: bool = True) -> QuorumResult:
    """Return whether these connected nodes have quorum. Only one part of a split cluster can have the witness."""
    node_votes = 0 if ballot.model is QuorumModel.DISK_ONLY else sum(voter.vote for voter in ballot.voters)
    # The total includes absent nodes, because they may still be running.
    votes = node_votes + ballot.witness.vote
    reachable_voters = [voter for voter in ballot.voters if voter.id in reachable]
    present = 0 if ballot.model is QuorumModel.DISK_ONLY else sum(voter.vote for voter in reachable_voters)
    if reachable_voters and holds_witness and ballot.witness.online:
        present += ballot.witness.vote
    needed = votes // 2 + 1
    return QuorumResult(bool(reachable_voters) and present >= needed, present, needed, votes)


def adjust(ballot: Ballot) -> Ballot:
    """Return the votes after a change of members, witness, model or assigned votes.

    Dynamic quorum: only running nodes vote. The witness votes if the number of other votes is even. Without a witness,
    one node loses its vote, so that one of two equal parts keeps quorum (Q09, Q10). With a witness, there are never
    fewer than three votes, so that the last node needs the witness (Q17). Votes that the administrator removed stay
    removed (Q11). Static models: votes are as assigned. Disk only: no node has a vote.
    """
    if ballot.model is QuorumModel.DISK_ONLY:
        voters = tuple(replace(voter, vote=0) for voter in ballot.voters)
        return replace(ballot, voters=voters, witness=replace(ballot.witness, vote=1))
    if not ballot.dynamic:
        voters = tuple(replace(voter, vote=voter.assigned) for voter in ballot.voters)
        return replace(ballot, voters=voters, witness=replace(ballot.witness, vote=_static_witness_vote(ballot)))
    voting = {voter.id for voter in ballot.voters if voter.up and voter.assigned}
    # Without any votes no node could form the cluster again.
    if not voting and any(voter.assigned for voter in ballot.voters):
        return _last_votes(ballot)
    # A witness never decides without nodes that vote, except with disk only.
    usable = bool(voting) and ballot.witness.kind is not WitnessKind.NONE and ballot.witness.online
    if usable and len(voting) == 1:
        voting |= _last_failed(ballot)
    even = len(voting) % 2 == 0
    # With an even number, neither of two halves would have quorum.
    if even and voting and not usable:
        voting.discard(node_losing_vote(ballot))
    voters = tuple(replace(voter, vote=int(voter.id in voting)) for voter in ballot.voters)
    return replace(ballot, voters=voters, witness=replace(ballot.witness, vote=int(even and usable)))


def _last_failed(ballot: Ballot) -> set[str]:
    """Return the node that keeps its vote although it is down: one that had a vote until now, if there is one."""
    down = sorted((-voter.vote, voter.id) for voter in ballot.voters if voter.assigned and not voter.up)
    return {name for _vote, name in down[:1]}


def assign(ballot: Ballot, node: str, assigned: int) -> Ballot:
    """Return the votes after the administrator adds or removes the vote of a node (Q11)."""
    voters = tuple(replace(voter, assigned=assigned) if voter.id == node else voter for voter in ballot.voters)
    return adjust(replace(ballot, voters=voters))


def node_losing_vote(ballot: Ballot) -> str:
    """Return the node that loses its vote to make the total odd (Q09, Q10).

    This is the administrator's choice, else the node that has none already, else the last one.
    """
    candidates = sorted((voter for voter in ballot.voters if voter.up and voter.assigned), key=lambda voter: voter.id)
    if not candidates:
        return ""
    if any(voter.id == ballot.lower_priority for voter in candidates):
        return ballot.lower_priority
    # Do not take the vote from another node without a reason.
    without = [voter.id for voter in candidates if not voter.vote]
    # Windows chooses any node (Q10). The last id makes the result repeatable.
    return (without or [candidates[-1].id])[0]


def leave(ballot: Ballot, node: str) -> Ballot:
    """Return the votes after a node is stopped: they are adjusted first (Q02)."""
    voters = tuple(replace(voter, up=False) if voter.id == node else voter for voter in ballot.voters)
    return adjust(replace(ballot, voters=voters))


def lose(ballot: Ballot, *nodes: str) -> tuple[QuorumResult, Ballot]:
    """Return the result and the votes after nodes fail at the same moment.

    The old votes decide. If the remaining nodes have quorum, they adjust the votes (Q01, Q03-Q06).
    """
    # The old votes count, because there was no time to adjust them.
    left = tuple(replace(voter, up=voter.up and voter.id not in nodes) for voter in ballot.voters)
    after = replace(ballot, voters=left)
    result = decide(after, [voter.id for voter in left if voter.up])
    return result, adjust(after) if result.quorum else after


def survives(ballot: Ballot) -> int:
    """Return how many nodes may fail at the same moment without loss of quorum, whichever they are."""
    # Nodes with a vote first, which is the worst case.
    up = sorted((voter for voter in ballot.voters if voter.up), key=lambda voter: (-voter.vote, voter.id))
    heaviest = [voter.id for voter in up]
    lost = 0
    while lost < len(heaviest) and decide(ballot, {*heaviest[lost + 1 :]}).quorum:
        lost += 1
    return lost


def survives_in_turn(ballot: Ballot) -> int:
    """Return how many nodes may fail one after another, whichever they are. The votes are adjusted after each."""
    lost = 0
    while voter := next((voter for voter in sorted(ballot.voters, key=lambda voter: -voter.vote) if voter.up), None):
        result, ballot = lose(ballot, voter.id)
        if not result.quorum:
            break
        lost += 1
    return lost


def survives_without_witness(ballot: Ballot) -> int | None:
    """Return how many nodes may fail together after the witness has failed; None if its failure stops the cluster."""
    if not decide(ballot, [voter.id for voter in ballot.voters if voter.up], holds_witness=False).quorum:
        return None
    return survives(adjust(replace(ballot, witness=replace(ballot.witness, online=False))))


def survives_without(state: State, node: str) -> int | None:
    """Return how many more nodes may fail while this one is stopped; None if the cluster stops without it.

    Windows adjusts the votes. For other clusters, only the present votes are counted.
    """
    if windows_version(state.cluster):
        after = leave(ballot_of(state), node)
        members = [voter.id for voter in after.voters if voter.up]
        return survives(after) if decide(after, members).quorum else None
    members_left = [other for other in state.nodes() if other.id != node and other.state in MEMBER_STATES]
    stopping = state.find(Node, node)
    spare = state.cluster.votes_present - state.cluster.votes_needed - (stopping.current_vote if stopping else 0)
    if spare < 0:
        return None
    return _failures_within(spare, (other.current_vote for other in members_left))


def survives_with(state: State, away: Collection[str]) -> int:
    """Return how many nodes could fail if these were running.

    Windows adjusts the votes. Other clusters keep the number of votes that they need.
    """
    ballot = ballot_of(state)
    voters = tuple(replace(voter, up=voter.up or voter.id in away) for voter in ballot.voters)
    if windows_version(state.cluster):
        return survives(adjust(replace(ballot, voters=voters)))
    votes = [voter.assigned for voter in voters if voter.up]
    of_witness = ballot.witness.vote if ballot.witness.online else 0
    return _failures_within(sum(votes) + of_witness - state.cluster.votes_needed, votes)


def _failures_within(spare: int, votes: Iterable[int]) -> int:
    """Return how many of the nodes with these votes may fail, whichever they are."""
    lost = 0
    for vote in sorted(votes, reverse=True):
        spare -= vote
        if spare < 0:
            break
        lost += 1
    return lost


def votes_without(state: State, nodes: Collection[str]) -> QuorumResult:
    """Return whether the cluster keeps quorum if these nodes fail at the same moment, with the votes.

    For other clusters than Windows, only the present votes are counted.
    """
    if windows_version(state.cluster):
        return lose(ballot_of(state), *nodes)[0]
    cluster = state.cluster
    lost = sum(node.current_vote for node in state.nodes() if node.id in nodes and has_fixed_vote(node))
    present = cluster.votes_present - lost
    return QuorumResult(present >= cluster.votes_needed, present, cluster.votes_needed, cluster.votes)


def has_fixed_vote(node: Node) -> bool:
    """Corosync still votes on a node on which only Pacemaker was stopped."""
    return node.state in MEMBER_STATES or node.information.code == "cluster-service-stopped"


def ballot_of(state: State) -> Ballot:
    """Return the votes in an observed state."""
    voters = tuple(_voter(node) for node in state.nodes())
    witness = state.find(Witness, "witness")
    cluster = state.cluster
    # 0 means no node (Q10).
    lower = dict(cluster.properties).get("LowerQuorumPriorityNodeId", "0")
    return Ballot(
        voters=voters,
        witness=_witness_vote(witness) if witness else WitnessVote(),
        model=cluster.quorum_model,
        dynamic=cluster.dynamic_quorum,
        lower_priority="" if lower == "0" else lower,
    )


def _voter(node: Node) -> Voter:
    return Voter(node.id, node.assigned_vote, node.current_vote, node.state in MEMBER_STATES)


def _witness_vote(witness: Witness) -> WitnessVote:
    return WitnessVote(witness.type, witness.state is WitnessState.ONLINE, witness.vote)


def _static_witness_vote(ballot: Ballot) -> int:
    """Return the vote of the witness in a static model, which counts even if the witness has failed."""
    if ballot.model is QuorumModel.NODE_MAJORITY or ballot.witness.kind is WitnessKind.NONE:
        return 0
    return 1


def _last_votes(ballot: Ballot) -> Ballot:
    """Return the votes if no voting node is running: the last ones stay valid."""
    voters = tuple(replace(voter, vote=min(voter.vote, voter.assigned)) for voter in ballot.voters)
    return replace(ballot, voters=voters)

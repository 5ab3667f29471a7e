"""Applies the quorum rules of `clusters.domain.quorum`: current votes, the side with quorum, and figures for pages."""

from collections.abc import Sequence
from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain import quorum
from clusters.domain.editing.quorum_settings import lost_quorum, model_for
from clusters.domain.items import Node, Witness
from clusters.domain.messages import NOTHING, Message
from clusters.domain.quorum import Ballot
from clusters.domain.states import QuorumModel, WitnessKind

LEFT_IN_ORDER = "left-in-order"


def present_votes(engine: Engine) -> Ballot:
    """Return all votes; those of members count as present."""
    ballot = quorum.ballot_of(engine.facts)
    present = (replace(voter, up=engine.services[voter.id] is Service.MEMBER) for voter in ballot.voters)
    return replace(ballot, voters=tuple(present))


def adjust(engine: Engine) -> None:
    """Adjust the votes after a change, on the side that has quorum."""
    apply(engine, quorum.adjust(present_votes(engine)))


def membership_changed(engine: Engine) -> None:
    """Update votes, the owner of the cluster group and forced quorum after a change of membership."""
    cluster = engine.facts.cluster
    now_members = members(engine)
    if cluster.current_host not in now_members and now_members:
        cluster = engine.change(cluster, current_host=now_members[0])
    adjust(engine)
    # Forced quorum ends by itself when a true majority is present again.
    if cluster.forced and would_form(engine, now_members):
        engine.change(engine.facts.cluster, forced=False)


def give_up_vote(engine: Engine, node: str) -> None:
    """Remove the vote of a node before it leaves in order (Q02)."""
    apply(engine, quorum.leave(present_votes(engine), node))


def apply(engine: Engine, votes: Ballot) -> None:
    """Make these the current votes, and update the figures that depend on them."""
    for voter in votes.voters:
        node = engine.facts.node(voter.id)
        if node.current_vote != voter.vote:
            engine.change(node, current_vote=voter.vote)
    witness = engine.facts.find(Witness, "witness")
    if witness is not None:
        engine.change(witness, vote=votes.witness.vote)
    _update_figures(engine, votes)


def side_with_quorum(engine: Engine, nodes: Sequence[str], votes: Ballot | None = None) -> list[str]:
    """Return the group of these nodes that can communicate and has quorum, or nothing.

    Only one group can own the witness: the first that reaches it, beginning with the owner of the witness disk.
    """
    votes = votes or present_votes(engine)
    votes = replace(votes, witness=replace(votes.witness, online=True))  # each group tries to reach the witness itself
    host = engine.facts.cluster.current_host
    # The owner of the witness disk holds the reservation, and defends it against others.
    groups = sorted(engine.world.connected_groups(nodes), key=lambda group: host not in group)
    for group in groups:
        if quorum.decide(votes, group, _reaches_present_witness(engine, group)).quorum:
            return group
    return []


def side_with_witness_disk(engine: Engine, nodes: Sequence[str]) -> list[str]:
    """Return the group of these nodes that can read the latest configuration from the witness disk. A file share or
    cloud witness has no copy of it.

    This is safe only if the last node left in order: then no role is running anywhere.
    """
    witness = engine.facts.find(Witness, "witness")
    has_copy = witness is not None and witness.type is WitnessKind.DISK and engine.facts.cluster.dynamic_quorum
    if not has_copy or LEFT_IN_ORDER not in engine.memo:
        return []
    reaching = [group for group in engine.world.connected_groups(nodes) if _reaches_present_witness(engine, group)]
    return next((group for group in reaching if any(engine.facts.node(node).assigned_vote for node in group)), [])


def votes_with(engine: Engine, *, dynamic: bool) -> Ballot:
    """Return the votes as they would be with or without dynamic quorum."""
    ballot = present_votes(engine)
    if dynamic is ballot.dynamic:
        return ballot
    disk_only = ballot.model is QuorumModel.DISK_ONLY
    return quorum.adjust(replace(ballot, dynamic=dynamic, model=model_for(dynamic, ballot.witness.kind, disk_only)))


def refusal(engine: Engine, votes: Ballot, new_disk: str | None = None) -> Message:
    """Return that the cluster would lose quorum with these votes, or NOTHING. `new_disk` is that of a new witness, ""
    if it has none."""
    # The known state of the witness may be old, so it is checked now.
    votes = replace(votes, witness=replace(votes.witness, online=True))
    witness = engine.facts.find(Witness, "witness")
    if new_disk is not None:
        disk = new_disk
    elif witness:
        disk = witness.disk
    else:
        disk = ""
    has_witness = votes.witness.kind is not WitnessKind.NONE and reaches_witness(engine, members(engine), disk)
    return lost_quorum(quorum.decide(votes, members(engine), has_witness))


def eviction_refusal(engine: Engine, node: str) -> Message:
    """Return that the others would lose quorum without the node, or NOTHING. It may be the only one with a vote."""
    if engine.facts.cluster.forced:
        return NOTHING  # the votes do not count yet
    ballot = present_votes(engine)
    others = tuple(voter for voter in ballot.voters if voter.id != node)
    return refusal(engine, quorum.adjust(replace(ballot, voters=others)))


def would_form(engine: Engine, group: Sequence[str]) -> bool:
    """Return whether these nodes would have quorum if only the votes counted that the administrator assigned."""
    if engine.facts.cluster.quorum_model is QuorumModel.DISK_ONLY:
        return _reaches_present_witness(engine, group)
    assigned = [node for node in engine.facts.nodes() if node.assigned_vote]
    return sum(node.id in group for node in assigned) * 2 > len(assigned)


def reaches_witness(engine: Engine, group: Sequence[str], disk: str) -> bool:
    """Return whether one of these nodes reaches a witness, whatever state is shown. `disk` is "" for others than disk
    witnesses."""
    return engine.world.witness_reachable and (not disk or any(engine.world.reaches(node, disk) for node in group))


def _reaches_present_witness(engine: Engine, group: Sequence[str]) -> bool:
    witness = engine.facts.find(Witness, "witness")
    return witness is not None and reaches_witness(engine, group, witness.disk)


def _update_figures(engine: Engine, votes: Ballot) -> None:
    result = quorum.decide(votes, members(engine))
    # Without quorum the cluster survives no further failure.
    left = quorum.survives(votes) if result.quorum else 0
    cluster = engine.facts.cluster
    properties = dict(cluster.properties)
    if "WitnessDynamicWeight" in properties:
        properties["WitnessDynamicWeight"] = str(votes.witness.vote)
    engine.change(
        cluster, votes=result.votes, votes_needed=result.needed, votes_present=result.present, survives=left,
        properties=tuple(properties.items()),
    )  # fmt: skip


def voters(engine: Engine) -> tuple[Node, ...]:
    """Return the nodes whose vote counts now."""
    return tuple(node for node in engine.facts.nodes() if node.current_vote)

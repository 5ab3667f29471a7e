"""Do the votes suffice while nodes or the witness are away?"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from clusters.domain import quorum
from clusters.domain.items import Interface, Resource, Role, Witness
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import without_paths
from clusters.domain.quorum import Ballot, QuorumResult
from clusters.domain.state import State
from clusters.domain.states import WitnessKind, WitnessState
from clusters.domain.unread import is_marked_as_old
from clusters.domain.values.registries import ListRegistry
from clusters.domain.verdicts.age import OLD_DATA
from clusters.domain.verdicts.outage import Manner, Outage
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, no, unknown
from clusters.domain.versions.windows_versions import windows_version

SERVER_NODES: ListRegistry[Callable[[State, str], Iterable[str]]] = ListRegistry()
"""Functions that return the nodes on which a server with this name or address runs. Other apps add theirs."""
NOT_READ = say("windows-quorum-not-read")


def at_present(state: State) -> Verdict:
    """Return whether the cluster runs."""
    if not state.nodes():
        return unknown(Limit.DATA, say("verdict-never-observed"))
    if is_marked_as_old(state):
        return OLD_DATA
    if state.cluster.has_quorum is None:
        return unknown(Limit.QUORUM, say("verdict-quorum-unknown"))
    return YES if state.cluster.has_quorum else no(Limit.QUORUM, say("no-quorum"))


def witness_server(state: State) -> str:
    """Return the address or the short name of the server with the file share witness, in small letters; or ""."""
    witness = state.find(Witness, "witness")
    if witness is None or witness.type is not WitnessKind.SHARE or not witness.name.startswith("\\\\"):
        return ""
    server = witness.name[2:].partition("\\")[0].casefold()
    return server if server.replace(".", "").isdigit() else server.partition(".")[0]


def witness_nodes(state: State) -> frozenset[str]:
    """Return the nodes with which the file share witness fails, because it is inside the cluster."""
    if not (server := witness_server(state)):
        return frozenset()
    names = state.where(Resource.kind, "type", "network-name")
    served = (one.role for one in names if isinstance(one, Resource) and (one.setting or one.name).casefold() == server)
    return frozenset({
        *_nodes_called(state, server),
        *(role.owner for identity in served if (role := state.find(Role, identity))),
        *(node for find in SERVER_NODES for node in find(state, server)),
    })  # fmt: skip


def _without_path_to_witness(state: State) -> frozenset[str]:
    """The cluster reports paths only for shared volumes. A node that has lost one may have lost that to the witness."""
    witness = state.find(Witness, "witness")
    return without_paths(state) if witness and witness.type is WitnessKind.DISK else frozenset()


def _nodes_called(state: State, server: str) -> set[str]:
    named = {node.id for node in state.nodes() if node.name.casefold() == server}
    return named | {adapter.node for adapter in state.all(Interface) if server and adapter.address == server}


@dataclass(frozen=True, slots=True)
class Votes:
    """The votes of a running cluster after some outages. They are counted only if nodes beyond `spare` are away."""

    state: State
    spare: int  # nodes that may be away for certain, whichever they are
    with_witness: frozenset[str]
    outages: tuple[Outage, ...] = ()
    far_from_witness: frozenset[str] = frozenset()  # nodes that may not reach the disk witness

    @classmethod
    def of(cls, state: State) -> Votes:
        if not windows_version(state.cluster):
            return cls(state, _spare_of_fixed_votes(state), frozenset())
        ballot = quorum.ballot_of(state)
        inside = witness_nodes(state)
        far = _without_path_to_witness(state)
        spare = quorum.survives(_with_witness(ballot, online=False) if inside or far else ballot)
        return cls(state, spare, inside, far_from_witness=far)

    def after(self, outage: Outage) -> Votes:
        if outage.manner is Manner.DRAIN or not (outage.nodes or outage.witness):
            return self
        return replace(self, outages=(*self.outages, outage))

    def verdict(self) -> Verdict:
        away = {node for outage in self.outages for node in outage.nodes}
        if len(away) <= self.spare and not any(outage.witness for outage in self.outages):
            return YES
        result = self.result()
        if result.quorum:
            return self._verdict_on_paths()
        if NOT_READ in self.state.cluster.remarks and result.present + 1 >= result.needed:
            return unknown(Limit.QUORUM, say("verdict-witness-unknown"))
        witness = self.state.find(Witness, "witness")
        if witness and witness.state is WitnessState.UNKNOWN and self.result(has_witness=True).quorum:
            return unknown(Limit.QUORUM, say("verdict-witness-unknown"))
        figures = {"present": result.present, "votes": result.votes, "needed": result.needed}
        return no(Limit.QUORUM, say("quorum-would-be-lost", **figures))

    def _verdict_on_paths(self) -> Verdict:
        """Return unknown if the quorum depends on a disk witness that none of the remaining nodes may reach."""
        if not self._members_left() <= self.far_from_witness:
            return YES
        *earlier, last = self.outages
        without_witness = replace(self, outages=(*earlier, replace(last, witness=True)))
        return YES if without_witness.result().quorum else unknown(Limit.QUORUM, say("verdict-witness-path-unknown"))

    def result(self, has_witness: bool = False) -> QuorumResult:
        """Return the count at the worst moment. `has_witness` assumes that the witness works."""
        if not windows_version(self.state.cluster):
            return self._fixed_result()
        ballot = quorum.ballot_of(self.state)
        ballot = _with_witness(ballot, online=True) if has_witness else ballot
        result = _count(ballot)
        for outage in self.outages:
            fails = outage.manner is Manner.FAIL
            if outage.witness or (fails and not self.with_witness.isdisjoint(outage.nodes)):
                ballot = _with_witness(ballot, online=False)
            if fails:
                result, ballot = quorum.lose(ballot, *outage.nodes)
            for node in outage.nodes:
                if result.quorum and not fails:
                    ballot = quorum.leave(ballot, node)
                    result = _count(ballot)
            if result.quorum and outage.manner is Manner.RESTART and self._takes_witness(outage):
                ballot = _with_witness(ballot, online=False)
                result = _count(ballot)
            if not result.quorum:
                break
        return result

    def _takes_witness(self, outage: Outage) -> bool:
        """A role or a machine with the share leaves a node that restarts. A share of the node itself does not."""
        own = _nodes_called(self.state, witness_server(self.state)) if self.with_witness else set()
        return not own.isdisjoint(outage.nodes)

    def _fixed_result(self) -> QuorumResult:
        result = quorum.votes_without(self.state, {node for outage in self.outages for node in outage.nodes})
        witness = self.state.find(Witness, "witness")
        is_counted = witness is not None and witness.state is WitnessState.ONLINE
        is_lost = is_counted and any(outage.witness for outage in self.outages)
        present = result.present - (witness.vote if witness and is_lost else 0)
        return replace(result, quorum=present >= result.needed and bool(self._members_left()), present=present)

    def _members_left(self) -> set[str]:
        members = {node.id for node in self.state.nodes() if node.state in quorum.MEMBER_STATES}
        return members.difference(*(outage.nodes for outage in self.outages))


def _spare_of_fixed_votes(state: State) -> int:
    left = state.cluster.votes_present - state.cluster.votes_needed
    votes = sorted((node.current_vote for node in state.nodes() if quorum.has_fixed_vote(node)), reverse=True)
    return sum(sum(votes[:count]) <= left for count in range(1, len(votes)))


def _with_witness(ballot: Ballot, online: bool) -> Ballot:
    return replace(ballot, witness=replace(ballot.witness, online=online))


def _count(ballot: Ballot) -> QuorumResult:
    return quorum.decide(ballot, {voter.id for voter in ballot.voters if voter.up})

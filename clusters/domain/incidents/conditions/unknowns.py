"""Finds the objects whose state a cluster does not tell, although it responds. That is never "nothing wrong"."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from clusters.domain.addresses import WITHOUT_ADDRESS
from clusters.domain.incidents.circumstances import hides_its_state
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Disk, Item, Network, Role, Witness
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.placement import hypervisors
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.states import (
    INTERNAL_ROLES,
    DiskState,
    NetworkState,
    NodeState,
    ResourceState,
    WitnessKind,
    WitnessState,
)
from clusters.domain.text.name_lists import listed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import UNKNOWN
from clusters.domain.verdicts.margin import Margin
from clusters.domain.verdicts.recovery import UNCLEAN

OPENS_AFTER = {Standing.EARLY: timedelta(minutes=1), Standing.USUAL: timedelta(minutes=3)}
QUORUM_UNKNOWN = "incident-quorum-unknown"
STATE_UNKNOWN = "incident-state-unknown"
NOT_PROBED = "resource-not-probed"
HIDES_ROLES = frozenset({QUORUM_UNKNOWN, STATE_UNKNOWN})
"""The summaries which leave it open whether roles run."""


def unknown_problems(state: State, roles: Iterable[Role], margin: Margin | None) -> Iterator[ObjectProblem]:
    """Yield at most one problem. Parts are also unknown for a moment while they move or a node starts."""
    if state.cluster.has_quorum is None:
        yield _problem(state, say(QUORUM_UNKNOWN), Standing.EARLY)
    elif not state.cluster.has_quorum:
        return
    elif found := _nodes_and_roles(state, roles):
        problem = _problem(state, say(STATE_UNKNOWN, names=listed(found)), Standing.EARLY)
        yield replace(problem, standing=Standing.USUAL) if all(map(is_being_probed, found)) else problem
    elif found := _parts(state):
        yield _problem(state, say("incident-parts-unknown", names=listed(found)), Standing.USUAL)
    elif margin and margin.severity == UNKNOWN and not _lacks_address(state):
        why = to_parameter([margin.missing[0].message])
        yield _problem(state, say("incident-margin-unknown", why=why), Standing.USUAL)


def _lacks_address(state: State) -> bool:
    """The memory of a node without an address is unknown, and that is a problem of its own."""
    return any(remark.code == WITHOUT_ADDRESS for remark in state.cluster.remarks)


def is_being_probed(item: Item) -> bool:
    """Pacemaker looks for a role on all nodes after it was added or cleaned up, which usually takes a second."""
    return isinstance(item, Role) and item.information.code == NOT_PROBED


def _nodes_and_roles(state: State, roles: Iterable[Role]) -> Sequence[Item]:
    """A node that has left, or whose hypervisor is down, explains its roles by a problem of its own."""
    nodes = state.nodes()
    unknown = [node for node in nodes if node.state is NodeState.UNKNOWN and node.information.code not in UNCLEAN]
    away = {node.id for node in nodes if node.state not in IN_SERVICE or hypervisors.is_down(node)}
    if away:
        away.add("")  # roles that run on several nodes
    hidden = (role for role in roles if hides_its_state(role) and role.type not in INTERNAL_ROLES)
    return [*unknown, *(role for role in hidden if role.owner not in away)]


def _parts(state: State) -> Sequence[Item]:
    witnesses = (witness for witness in state.all(Witness) if witness.type is not WitnessKind.NONE)
    return [
        *(disk for disk in state.all(Disk) if disk.state is DiskState.UNKNOWN),
        *(pool for pool in state.all(StoragePool) if pool.state is ResourceState.UNKNOWN),
        *(network for network in state.all(Network) if network.state is NetworkState.UNKNOWN),
        *(witness for witness in witnesses if witness.state is WitnessState.UNKNOWN),
    ]


def _problem(state: State, summary: Message, standing: Standing) -> ObjectProblem:
    problem = problem_of(RuleCode.STATE_UNKNOWN, state.cluster, summary)
    return replace(problem, standing=standing, wait=OPENS_AFTER[standing])

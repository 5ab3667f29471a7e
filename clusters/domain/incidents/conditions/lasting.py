"""Finds the problems of nodes and clusters that open an incident only if they last."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import timedelta

from clusters.domain.addresses import FORMER_NODES, WITHOUT_ADDRESS
from clusters.domain.incidents.incident import ObjectProblem, Standing, problem_of
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Disk, Item, Node, Resource, Role, VolumeAccess, Witness, key_of
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import hypervisors
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.pools.mirrors import CopyState, mirrors_of
from clusters.domain.pools.settling import settling
from clusters.domain.quorum import adjust, ballot_of
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DiskState,
    DrainState,
    NodeState,
    QuorumModel,
    RoleState,
    WitnessKind,
    WitnessState,
)
from clusters.domain.text.name_lists import listed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.margin import Margin
from clusters.domain.verdicts.verdict import Limit

OPENS_AFTER: Mapping[str, tuple[timedelta, Standing]] = {
    RuleCode.HYPERVISOR_DOWN: (timedelta(minutes=1), Standing.USUAL),
    RuleCode.VOLUME_UNREACHABLE: (timedelta(minutes=2), Standing.USUAL),
    RuleCode.MIRROR_DEGRADED: (timedelta(minutes=15), Standing.USUAL),
    RuleCode.NO_FAILOVER: (timedelta(hours=1), Standing.EARLY),
}
"""By rule: the time, and the standing until then. The first three are usual after a node has started."""
VOTES_SETTLE = timedelta(minutes=1)
OF_ADDRESSES = {WITHOUT_ADDRESS: RuleCode.ADDRESS_MISSING, FORMER_NODES: RuleCode.FORMER_NODE}
CONNECTION_FOLLOWS = timedelta(minutes=10)
"""For the change of the connection, after a node was added or removed."""
WITHOUT_FENCING = frozenset({"fencing-disabled", "no-fencing-device"})
NO_FAILOVER = "incident-no-failover"


def lasting_problems(state: State, margin: Margin | None) -> Iterator[ObjectProblem]:
    """Yield these problems of a cluster that has quorum. `margin` is None unless it `has_all_nodes`."""
    yield from _hypervisor_problems(state)
    yield from _mirror_problems(state)
    yield from _access_problems(state)
    yield from _witness_problems(state)
    yield from _address_problems(state)
    if summary := _without_fencing(state):
        yield _problem(RuleCode.NO_FAILOVER, state.cluster, summary)
    elif summary := _without_margin(state, margin):
        problem = _problem(RuleCode.NO_FAILOVER, state.cluster, summary)
        # Storage Spaces Direct repairs its copies after every restart of a node.
        yield problem if settling(state).is_settled else replace(problem, standing=Standing.USUAL)


def is_lasting_problem_over(rule: str, item: Item, state: State) -> bool:
    """Return whether the object is certainly free of that problem. A paused node does not show its mirrors."""
    if not isinstance(item, Node):
        return has_all_nodes(state) and not recovery.starts_refusal(state)
    if rule == RuleCode.HYPERVISOR_DOWN:
        return item.state in IN_SERVICE and not hypervisors.remark_of(item)
    if rule == RuleCode.VOLUME_UNREACHABLE:
        return is_at_work(item)
    return is_at_work(item) and all(problem.subject != key_of(item) for problem in _mirror_problems(state))


def has_all_nodes(state: State) -> bool:
    """Return whether all nodes are at work. Otherwise a small margin belongs to the problem of a node."""
    return bool(state.cluster.has_quorum) and all(map(is_at_work, state.nodes()))


def _hypervisor_problems(state: State) -> Iterator[ObjectProblem]:
    for node in filter(hypervisors.is_down, state.nodes()):
        if not node.paused or state.roles_on(node.id):  # updates stop libvirt on a drained node
            yield _problem(RuleCode.HYPERVISOR_DOWN, node, hypervisors.remark_of(node))


def _mirror_problems(state: State) -> Iterator[ObjectProblem]:
    """A node that is paused or away explains a missing copy, and a missing contact."""
    nodes = {node.id: node for node in state.nodes()}
    are_all_active = all(map(is_at_work, nodes.values()))
    for mirror in mirrors_of(state):
        for copy in mirror.copies:
            if copy.state is CopyState.BEHIND or (are_all_active and copy.state is CopyState.DISCONNECTED):
                yield _problem(RuleCode.MIRROR_DEGRADED, nodes[copy.node], copy.remark)
            elif are_all_active and len(mirror.copies) == 1:
                yield _problem(RuleCode.MIRROR_DEGRADED, nodes[copy.node], mirror.only_copy(copy.node))


def _witness_problems(state: State) -> Iterator[ObjectProblem]:
    """Windows takes the vote from a witness that it cannot reach, long before it checks the witness's resource."""
    witness, info = state.find(Witness, "witness"), state.cluster
    if witness is None or witness.state is not WitnessState.ONLINE or witness.vote:
        return
    has_dynamic_vote = info.dynamic_quorum and info.quorum_model is QuorumModel.MAJORITY
    if has_dynamic_vote and witness.type is not WitnessKind.DEVICE and adjust(ballot_of(state)).witness.vote:
        problem = problem_of(RuleCode.WITNESS, witness, say("incident-witness-without-vote"))
        yield replace(problem, standing=Standing.USUAL, wait=VOTES_SETTLE)


def _address_problems(state: State) -> Iterator[ObjectProblem]:
    for remark in state.cluster.remarks:
        if rule := OF_ADDRESSES.get(remark.code):
            yield replace(problem_of(rule, state.cluster, remark), standing=Standing.EARLY, wait=CONNECTION_FOLLOWS)


def _access_problems(state: State) -> Iterator[ObjectProblem]:
    for node, disks in _unreachable_volumes(state):
        yield _problem(RuleCode.VOLUME_UNREACHABLE, node, say("incident-volume-unreachable", volumes=listed(disks)))


def lacks_mount(role: Role, state: State) -> bool:
    """Return whether the role mounts a volume that a node at work cannot reach. That is a problem of the node."""
    if role.is_workload:
        return False
    return any(_mounts(role, disk, state) for _node, disks in _unreachable_volumes(state) for disk in disks)


def _unreachable_volumes(state: State) -> Iterator[tuple[Node, list[Disk]]]:
    """Yield the nodes that cannot reach volumes which work on others."""
    volumes = defaultdict[str, list[Disk]](list)
    for access in state.all(VolumeAccess):
        if access.state is AccessState.UNAVAILABLE:
            disk = state.find(Disk, access.disk)
            if disk and disk.state in (DiskState.ONLINE, DiskState.REDIRECTED):
                volumes[access.node].append(disk)
    for node in hosts_among(state.nodes()) if volumes else ():
        expected = [disk for disk in volumes[node.id] if is_at_work(node) and not _is_kept_from(node, disk, state)]
        if expected:
            yield node, expected


def _is_kept_from(node: Node, disk: Disk, state: State) -> bool:
    """Constraints and limits can keep a clone from some nodes. It is partly online only if it lacks another one."""
    if Trait.PLACES_CONTINUOUSLY not in state.cluster.traits:
        return False
    clones = (role for role in state.all(Role) if not role.is_workload)
    for role in clones:
        if mounts := _mounts(role, disk, state):
            allowed = mounts[0].possible_owners
            return role.state is not RoleState.PARTIAL or (allowed is not None and node.id not in allowed)
    return False


def _mounts(role: Role, disk: Disk, state: State) -> list[Resource]:
    return [resource for resource in state.resources_of(role.id) if resource.name.partition(":")[0] == disk.id]


def _without_fencing(state: State) -> Message:
    if state.cluster.hint.code in WITHOUT_FENCING:
        return state.cluster.hint
    refusals = (recovery.unfenceable_refusal(node) for node in state.nodes() if node.state in IN_SERVICE)
    return next(filter(None, refusals), NOTHING)


def _without_margin(state: State, margin: Margin | None) -> Message:
    """The votes have their own rule, and a maintenance mode its own plan. One node never had a spare."""
    if margin is None or margin.nodes or not margin.failing:
        return NOTHING
    if len(hosts_among(state.nodes())) < 2 or recovery.starts_refusal(state):
        return NOTHING
    unmanaged, _blocked = recovery.unmanaged_and_blocked_roles(state)
    for reason in margin.verdict.reasons:
        is_unmanaged = bool(reason.roles) and unmanaged.issuperset(reason.roles)
        if reason.limit is not Limit.QUORUM and not is_unmanaged:
            return say(NO_FAILOVER, node=margin.failing[0], why=to_parameter([reason.message]))
    return NOTHING


def is_at_work(node: Node) -> bool:
    return node.state is NodeState.UP and not node.paused and node.drain is not DrainState.DRAINING


def _problem(rule: RuleCode, item: Item, summary: Message) -> ObjectProblem:
    wait, standing = OPENS_AFTER[rule]
    return replace(problem_of(rule, item, summary), standing=standing, wait=wait)

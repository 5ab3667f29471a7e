"""The state of a cluster that no node returns, while at least one answers that Pacemaker is stopped. Pure.

The configuration cannot be read then, so the objects are those of the last known state.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from clustermgr.backends.pacemaker.parsing.votes import Votes
from clustermgr.backends.pacemaker.state.roles import SEVERITY
from clustermgr.backends.pacemaker.whole_cluster.services import ServiceStates, with_corosync
from clusters.contract.backend import stopped_partly
from clusters.contract.ssh.errors import ServiceStopped, TransportError
from clusters.domain.addresses import REMOTE, is_remote
from clusters.domain.commands import StartCluster, StartNode
from clusters.domain.items import (
    ClusterInfo,
    Disk,
    Interface,
    Item,
    Limits,
    Network,
    Node,
    Resource,
    Role,
    VolumeAccess,
    Witness,
    key_of,
)
from clusters.domain.limits import ANY, refuse_all, with_limits
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import (
    DiskState,
    DrainState,
    NetworkState,
    NodeState,
    ResourceState,
    RoleState,
    RoleType,
    WitnessState,
)
from clusters.domain.values.role_statuses import RoleStatus

STOPPED = say("pacemaker-stopped-everywhere")
START_TOGETHER = say("start-all-nodes-together")
WITHOUT_MEMORY = (RoleStatus.OFF, RoleStatus.SAVED)


@dataclass(frozen=True, slots=True)
class Outage:
    """`stopped` are the nodes that answer so, and `errors` what all nodes have said. Both are by name. `votes`
    are those that Corosync reports where it still runs."""

    stopped: Mapping[str, ServiceStates]
    errors: Mapping[str, TransportError]
    votes: Votes | None = None

    def silent_nodes(self, state: State) -> list[Node]:
        """Return the nodes that do not say whether Pacemaker runs there."""
        return [node for node in state.nodes() if node.name not in self.stopped and not is_remote(node)]

    def error(self, state: State) -> Message:
        """Return why the state of the cluster is not known completely, or NOTHING."""
        silent = [node.name for node in self.silent_nodes(state)]
        return stopped_partly(self.stopped, silent) if silent else NOTHING

    def applied_to(self, before: State) -> State:
        """Return the state now, in which the only possible command starts the cluster."""
        error = self.error(before)
        silent = {node.id for node in self.silent_nodes(before)}
        nodes = [self._silent(node) if node.id in silent else self._stopped(node) for node in before.nodes()]
        unproven = self._unproven_roles(before, nodes)
        info = self._cluster(before.cluster, nodes, has_quorum=None if error else False)
        items: tuple[Item, ...] = (info, *nodes, *_roles_and_parts(before, unproven), *_connections(before, self.votes))
        state = before.with_changes((key_of(item), item) for item in items)
        state = state.with_changes((key_of(access), None) for access in before.all(VolumeAccess))
        state = with_limits(state, [Limits(ANY, refuses=((StartNode.name, START_TOGETHER),))])
        return refuse_all(state, error or STOPPED, but=(StartCluster,))

    def _cluster(self, before: ClusterInfo, nodes: list[Node], *, has_quorum: bool | None) -> ClusterInfo:
        """Without Pacemaker, no number of votes lets the cluster run."""
        present = self.votes.present if self.votes else sum(node.current_vote for node in nodes)
        voting = with_corosync(self.stopped)
        remarks = (say("corosync-without-pacemaker", nodes=", ".join(voting)),) if voting else ()
        return replace(
            before, has_quorum=has_quorum, votes_present=present, survives=0, current_host="", remarks=remarks
        )

    def _stopped(self, node: Node) -> Node:
        """Corosync votes without Pacemaker. Unless it reports its votes, each of its nodes has one."""
        if self.votes and self.votes.by_node:
            vote = self.votes.by_node.get(node.id, 0)
        else:
            vote = int(node.name in with_corosync(self.stopped))
        return replace(stopped_node(node), current_vote=vote)

    def _silent(self, node: Node) -> Node:
        error = self.errors.get(node.name)
        information = error.message if error else say("node-address-missing", node=node.name)
        state = NodeState.DOWN if node.state is NodeState.DOWN else NodeState.UNKNOWN
        return replace(stopped_node(node), state=state, information=information)

    def _unproven_roles(self, before: State, nodes: list[Node]) -> set[str]:
        """Return the roles that may still run. Pacemaker ends in order only after it has stopped those it manages."""
        active = {role.id for role in before.all(Role) if may_run(role)}
        is_orderly = all(states.is_orderly for states in self.stopped.values())
        if not is_orderly or any(node.state is NodeState.UNKNOWN for node in nodes):
            return active
        unmanaged = {resource.role for resource in before.all(Resource) if resource.locked}
        outside = {role.id for role in before.all(Role) if role.status == RoleStatus.RUNNING_OUTSIDE}
        return active & (unmanaged | outside)


def may_run(role: Role) -> bool:
    return role.state is not RoleState.OFFLINE or role.status == RoleStatus.RUNNING_OUTSIDE


def stopped_node(node: Node) -> Node:
    """Return a node that answers that Pacemaker is stopped."""
    return replace(
        node,
        state=NodeState.DOWN,
        drain=DrainState.NONE,
        drain_done=0,
        drain_total=0,
        current_vote=0,
        memory_used_mb=0,
        information=ServiceStopped(node.name).message,
        remarks=tuple(remark for remark in node.remarks if remark.code in REMOTE),
    )


def stopped_role(role: Role) -> Role:
    """Return a role that is known to run nowhere. Whether a machine was saved is left to its hypervisor."""
    is_known = role.type is RoleType.VIRTUAL_MACHINE and role.status in WITHOUT_MEMORY
    return _role(role, RoleState.OFFLINE, role.status if is_known else RoleStatus.OFFLINE, owner="")


def _role(role: Role, state: RoleState, status: str, owner: str) -> Role:
    return replace(
        role,
        state=state,
        status=status,
        severity=SEVERITY[state],
        owner=owner,
        target="",
        progress=None,
        information=NOTHING,
        placement_reasons=(),
    )


def _roles_and_parts(before: State, unproven: set[str]) -> Iterator[Item]:
    for role in before.all(Role):
        if role.id not in unproven:
            yield stopped_role(role)
        elif role.status == RoleStatus.RUNNING_OUTSIDE:
            yield replace(role, state=RoleState.UNKNOWN)
        else:
            yield _role(role, RoleState.UNKNOWN, RoleState.UNKNOWN.value, role.owner)
    uncertain = set()
    for resource in before.all(Resource):
        state = ResourceState.OFFLINE
        if resource.role in unproven:
            state = ResourceState.UNKNOWN
            uncertain.add(resource.name)
        yield replace(resource, state=state, information=NOTHING)
    for disk in before.all(Disk):
        disk_state = DiskState.UNKNOWN if disk.id in uncertain else DiskState.OFFLINE
        yield replace(disk, state=disk_state, owner="", information=NOTHING)


def _connections(before: State, votes: Votes | None) -> Iterator[Item]:
    is_voting = bool(votes and votes.device and votes.device.votes)
    for witness in before.all(Witness):
        yield replace(witness, state=WitnessState.ONLINE if is_voting else WitnessState.OFFLINE)
    for network in before.all(Network):
        yield replace(network, state=NetworkState.UNKNOWN)
    for interface in before.all(Interface):
        yield replace(interface, state=NetworkState.UNKNOWN)

"""Finds what the cluster loses in an outage, at its worst moment."""

from collections.abc import Callable, Collection, Iterable, Iterator
from copy import copy
from dataclasses import replace

from clusters.domain.items import Item, Role, key_of
from clusters.domain.messages import Message, say
from clusters.domain.placement import backups, hypervisors
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.placement.leaving_nodes import is_shutting_down
from clusters.domain.placement.other_machines import UNREAD_HOSTS, OtherMachine
from clusters.domain.placement.replicas import drain_refusal
from clusters.domain.pools.mirrors import mirrors_of
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleState, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.role_statuses import MOVING_STATUSES
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts import clones, votes
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.failure_plans import basis_of, plan_of, with_failure_plan
from clusters.domain.verdicts.late_failover import LateFailover
from clusters.domain.verdicts.links import Links
from clusters.domain.verdicts.mirrors import verdicts_on_mirrors
from clusters.domain.verdicts.outage import Manner, Outage, stop
from clusters.domain.verdicts.pools import Absence
from clusters.domain.verdicts.recorded import completeness
from clusters.domain.verdicts.storage import Storage
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no, remark, unknown

DRAIN_REMARKS: ListRegistry[Callable[[State, str], Message]] = ListRegistry()
"""What other apps have to say about the drain of a node."""
ROLE_PENDING = "verdict-role-pending"
OUT_OF_SIGHT = frozenset({NodeState.UNKNOWN, NodeState.ISOLATED})


def loses(state: State, *outages: Outage, after: Iterable[Outage] = ()) -> Verdict:
    """Return the verdict on these outages, one after the other: yes if nothing is lost.

    Those in `after` count as done before, such as open operations. The age of the state is for the caller to add.
    """
    analysis = OutageAnalysis(state)
    for earlier in after:
        analysis.apply_outage(earlier)
    return join(map(analysis.apply_outage, outages))


class OutageAnalysis:
    """Applies outages to a model of the cluster, one after the other. For many questions, `copy` one analysis.

    Without `counts_votes`, the cluster is taken to keep its quorum.
    """

    def __init__(self, state: State, counts_votes: bool = True, started: Collection[str] = ()) -> None:
        self.state = state
        self.counts_votes = counts_votes
        self.votes = votes.Votes.of(state)
        self.storage = Storage(state)
        self.mirrors = mirrors_of(state)
        self.links = Links(state)
        self.failover = Failover(state, started)
        self.late = LateFailover(state, started) if self.failover.given_up else None
        self.clones = clones.places_of_clones(state, self.failover.capacity)
        self.data_losses = data_losses(state)
        self.away = frozenset[str]()
        self.drained = frozenset[str]()
        self._shutting_down = frozenset(node.id for node in state.nodes() if is_shutting_down(node))
        self._draining = frozenset(node.id for node in state.nodes() if node.drain is DrainState.DRAINING)
        self.completeness = completeness(state)
        self.patching: dict[tuple[str, ...], Verdict] = {}  # what `patching_verdict` has found, until the next outage
        self._has_backups = bool(backups.in_backup(state))
        has_plans = not started and any(map(plan_of, self.failover.capacity.nodes))
        self._basis = basis_of(self.failover.capacity) if has_plans else ""
        self._fencing_risks = hypervisors.fencing_risks(state)
        self._without_hypervisor = {node.id for node in state.nodes() if hypervisors.is_down(node)}
        self._at_present = votes.at_present(state)
        self._unread_hosts = {node for find in UNREAD_HOSTS for node in find(state)}

    def copy(self) -> OutageAnalysis:
        other = copy(self)
        other.failover = self.failover.copy()
        other.late = self.late.copy() if self.late else None
        return other

    def after_shutdowns(self) -> OutageAnalysis:
        """Return the analysis without the nodes that are shutting down; the same object if there are none."""
        if self._shutting_down <= self.away:
            return self
        other = self.copy()
        other._end_shutdowns()
        return other

    def _end_shutdowns(self, but: Collection[str] = ()) -> None:
        """Count the nodes that are shutting down as away. `Failover` moves their roles, as it does for a drain."""
        if nodes := sorted(self._shutting_down.difference(self.away, but)):
            self.votes = self.votes.after(stop(*nodes))
            self.away = self.away.union(nodes)

    def apply_outage(self, outage: Outage) -> Verdict:
        """Return what this outage adds to the losses. The next one begins where it ends."""
        self.patching = {}
        if outage.nodes or outage.witness:
            self._end_shutdowns(but=outage.nodes)
        of_pools = self.verdict_on_pools(outage)
        before = self.away
        closed_before = before | self.drained
        self.votes = self.votes.after(outage)
        if outage.manner is Manner.DRAIN:
            self.drained = self.drained.union(outage.nodes)
        else:
            self.away = before.union(outage.nodes)
        if self.counts_votes and not self._at_present.is_yes:
            return self._at_present
        counted = self.votes.verdict() if self.counts_votes else YES
        if counted.reasons:
            return counted
        verdicts = [self.completeness, counted, of_pools, *verdicts_on_mirrors(self.mirrors, outage, closed_before)]
        if self.away != before:
            verdicts.append(self.links.without(self.away))
            verdicts += self.storage.without_nodes(self.away, before)
        verdicts += map(self.storage.without_volume, outage.volumes)
        if self._without_hypervisor:
            verdicts += self._of_hypervisors(outage)
        of_data = self.verdict_on_data(outage)  # while the roles are still on their nodes
        verdicts += self._of_roles(outage, is_first=not closed_before), of_data
        verdicts.append(self._of_late_failover(outage))
        verdicts += clones.without_nodes(self.clones, self.away | self.drained, closed_before)
        for node in outage.nodes:
            verdicts += self._rest_of_node(node, outage.manner)
        if outage.manner is Manner.DRAIN:
            verdicts.append(Verdict(remarks=self._remarks(outage.nodes)))
        if self._has_backups:
            verdicts += (self._backups(node, outage.manner) for node in outage.nodes)
        return join(verdicts)

    def verdict_on_data(self, outage: Outage) -> Verdict:
        """Return which roles of the nodes would start without their current data. They are not among the lost ones."""
        losses = self.data_losses
        if not losses:
            return YES
        if outage.manner is Manner.FAIL:
            losses = [loss for loss in losses if loss.in_failure]
        elif outage.manner is Manner.DRAIN or Trait.ALWAYS_DRAINS in self.state.cluster.traits:
            losses = [loss for loss in losses if loss.in_drain]
        hosted = {role.id for node in outage.nodes for role in self.failover.hosted.get(node, ())}
        return join(no(Limit.STORAGE, loss.message) for loss in losses if loss.role in hosted)

    def _remarks(self, drained: Iterable[str]) -> tuple[Message, ...]:
        return tuple(filter(None, (find(self.state, node) for node in drained for find in DRAIN_REMARKS)))

    def _of_hypervisors(self, outage: Outage) -> Iterator[Verdict]:
        """Machines leave in order only through their hypervisor. After a failure, the cluster chooses their node."""
        for node in outage.nodes:
            if not any(role.type is RoleType.VIRTUAL_MACHINE for role in self.failover.hosted.get(node, ())):
                continue
            if outage.manner is Manner.FAIL:
                yield self.verdict_on_unsteered_starts()
            elif node in self._without_hypervisor:
                yield no(Limit.RECOVERY, hypervisors.departure_refusal(node))

    def verdict_on_unsteered_starts(self) -> Verdict:
        """Return whether the cluster may try a machine on a node without a hypervisor, which can get that fenced."""
        nodes = self._fencing_risks.keys() - self.away - self.drained
        return join(unknown(Limit.RECOVERY, self._fencing_risks[node]) for node in sorted(nodes))

    def _of_roles(self, outage: Outage, is_first: bool) -> Verdict:
        verdict = self.failover.apply_outage(outage)
        is_planned = is_first and outage.manner is Manner.FAIL and len(outage.nodes) == 1
        node = self.failover.capacity.by_id.get(outage.nodes[0]) if is_planned else None
        return with_failure_plan(verdict, node, self._basis) if node else verdict

    def _of_late_failover(self, outage: Outage) -> Verdict:
        if self.late is None or not outage.nodes:
            return YES
        self.late.failover.apply_outage(outage)
        return YES if outage.manner is Manner.FAIL else self.late.verdict()

    def verdict_on_pools(self, outage: Outage) -> Verdict:
        """Return what the outage would do to Storage Spaces Direct, without suffering it."""
        if self.storage.pools is None:
            return YES
        has_witness = not any(earlier.witness for earlier in self.votes.outages)
        drained = self.drained | self._draining.difference(outage.nodes)
        return self.storage.pools.verdict(outage, Absence(self.away, drained, has_witness))

    def _backups(self, node: str, manner: Manner) -> Verdict:
        """A drain waits for backups, so none is left on the node afterwards. A stop or restart does not wait."""
        if manner is Manner.DRAIN:
            return Verdict(remarks=backups.announced_wait(backups.holding_node(self.state, node)))
        if manner is Manner.FAIL or node in self.drained:
            return YES
        return join(no(Limit.STORAGE, loss) for loss in backups.interruption(backups.holding_node(self.state, node)))

    def _rest_of_node(self, node: str, manner: Manner) -> Iterator[Verdict]:
        """Yield what happens to machines outside the cluster. Without its Cluster service, a node has no volumes."""
        capacity = self.failover.capacity
        member = capacity.by_id.get(node)
        if member is None:
            yield unknown(Limit.DATA, say("no-such-node", node=node))
            return
        if manner is not Manner.FAIL and member.state in OUT_OF_SIGHT:
            yield unknown(Limit.DATA, say("verdict-node-unknown", node=node))
        if manner is not Manner.FAIL and (pending := _pending_roles(self.state, node)):
            message = say("verdict-role-pending", node=node, roles=listed(pending))
            yield unknown(Limit.RECOVERY, message, (role.id for role in pending))
        if manner is Manner.DRAIN and (reason := drain_refusal(self.state, node)):
            yield no(Limit.OTHER_MACHINES, reason)
        if manner is Manner.DRAIN or member.state is NodeState.DOWN:
            return
        machines = [machine for machine in capacity.other_machines if machine.node == node]
        stopping = [machine for machine in machines if manner is not Manner.STOP or machine.volumes]
        if manner is Manner.FAIL:
            if stopping:
                yield remark(say("verdict-other-machines-stop", node=node, machines=_names(stopping)))
            return
        if running := [machine for machine in stopping if machine.is_certain]:
            yield no(Limit.OTHER_MACHINES, say("verdict-other-machines-stop", node=node, machines=_names(running)))
        may_use_volumes = manner is Manner.STOP and not all(machine.are_volumes_known for machine in machines)
        if node in self._unread_hosts or len(running) < len(stopping) or may_use_volumes:
            yield unknown(Limit.OTHER_MACHINES, say("verdict-other-machines-unknown", node=node))

    def state_afterwards(self) -> State:
        """Return the state with the nodes that are away or drained, and the roles on their new nodes."""
        changed: list[Item] = []
        for node in self.state.nodes():
            if node.id in self.away:
                changed.append(replace(node, state=NodeState.DOWN))
            elif node.id in self.drained:
                changed.append(replace(node, state=NodeState.PAUSED, paused=True))
        for identity, target in self.failover.moved.items():
            if role := self.state.find(Role, identity):
                running = role.state if target else RoleState.OFFLINE
                changed.append(replace(role, state=running, owner=target or role.owner, target=""))
        return self.state.with_changes((key_of(item), item) for item in changed)


def _pending_roles(state: State, node: str) -> list[Role]:
    """Return the roles that are starting or stopping. A drain waits for them, for ever if a guest hangs."""
    pending = (role for role in state.roles_on(node) if role.state is RoleState.PENDING)
    return [role for role in pending if not role.target and role.status not in MOVING_STATUSES]


def _names(machines: Iterable[OtherMachine]) -> str:
    return ", ".join(sorted(machine.name for machine in machines))

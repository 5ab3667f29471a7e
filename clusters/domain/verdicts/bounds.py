"""How many nodes can fail for certain, whichever they are, without trying it. The true number may be higher.

A role finds no node only if the roles that failed over before it have filled every node that may run it. So it is
certain to find one while those nodes together have more room than all failed nodes had roles.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from itertools import accumulate, combinations

from clusters.domain import quorum
from clusters.domain.affinity import RuleType, Strength
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import NO_LACKS, Lacks
from clusters.domain.pools.mirrors import CopyState, Mirror
from clusters.domain.pools.resilience import MAX_NODES_AWAY
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.can_run import limit_of
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.failure_plans import plan_of
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import Manner, failure
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED
from clusters.domain.verdicts.verdict import Limit, Reason
from clusters.domain.versions.windows_versions import windows_version


@dataclass(frozen=True, slots=True)
class Bounds:
    """Lower bounds on the number of nodes that can fail.

    `hoped` holds if all missing facts turn out well, and `certain` whatever they are.

    `suspects` are orders of failures that are likely to cause the first loss. `unproven` are the nodes for which even
    their single failure has to be tried.
    """

    hoped: int
    certain: int
    missing: tuple[Reason, ...]
    suspects: tuple[tuple[str, ...], ...]
    unproven: frozenset[str]


def bounds(analysis: OutageAnalysis, at_once: bool) -> Bounds:
    """Return the bounds of a cluster after the outages that it has suffered."""
    failover = analysis.failover
    if failover.emptying:
        failover = failover.copy()
        failover.end_moves()
    roles = _RoleBounds(failover)
    found = [roles.bounds(), _of_storage(analysis), _of_clones(analysis)]
    found += [_of_mirror(analysis, mirror) for mirror in analysis.mirrors]
    if at_risk := {loss.role for loss in analysis.data_losses if loss.in_failure}:
        nodes = [node for node, hosted in failover.hosted.items() if any(role.id in at_risk for role in hosted)]
        found += [_exactly(0, (node,), frozenset({node})) for node in nodes]
    if analysis.links.pairs:
        found.append(_of_links(analysis))
    if analysis.storage.pools:
        found.append(_of_pools(analysis))
    if missing := analysis.completeness.missing + analysis.verdict_on_unsteered_starts().missing:
        found.append(Bounds(len(analysis.storage.serving), 0, missing, (), frozenset()))
    if analysis.counts_votes:
        found.append(_of_votes(analysis, at_once, min(one.hoped for one in found)))
    found.sort(key=lambda one: one.hoped)
    hoped = min(found[0].hoped, max(len(analysis.storage.serving - analysis.away) - 1, 0))
    return Bounds(
        hoped,
        min(hoped, *(one.certain for one in found)),
        tuple(reason for one in found for reason in one.missing),
        tuple(order for one in found for order in one.suspects),
        frozenset[str]().union(*(one.unproven for one in found)),
    )


def _exactly(count: int, order: tuple[str, ...], serving: frozenset[str]) -> Bounds:
    return Bounds(count, count, (), (order,), frozenset() if count else serving)


def _of_votes(analysis: OutageAnalysis, at_once: bool, enough: int) -> Bounds:
    votes, state = analysis.votes, analysis.state
    serving = analysis.storage.serving
    heaviest = sorted(state.nodes(), key=lambda node: (node.id not in votes.with_witness, -node.current_vote))
    count = votes.spare
    may_lose_witness = votes.with_witness or votes.far_from_witness
    if count <= enough and not (at_once or may_lose_witness) and windows_version(state.cluster):
        count = max(count, quorum.survives_in_turn(quorum.ballot_of(state)))
    if votes.outages:
        count = max(votes.spare - len(analysis.away), 0)
    return _exactly(count, tuple(node.id for node in heaviest if node.id in serving), serving)


def _of_storage(analysis: OutageAnalysis) -> Bounds:
    storage = analysis.storage
    serving = storage.serving - analysis.away
    paths = {volume: nodes & serving for volume, nodes in storage.paths.items()}
    maybe = {volume: nodes & serving for volume, nodes in storage.unread.items()}
    fewest = min((nodes | maybe[volume] for volume, nodes in paths.items()), key=len, default=serving)
    hoped = _exactly(max(len(fewest) - 1, 0), tuple(sorted(fewest)), serving)
    unread = [volume for volume, nodes in maybe.items() if nodes]
    missing = tuple(Reason(Limit.STORAGE, storage.why_unread(volume)) for volume in unread[:1])
    certain = min((len(paths[volume]) - 1 for volume in unread), default=hoped.hoped)
    return replace(hoped, certain=max(min(certain, hoped.hoped), 0), missing=missing)


def _of_pools(analysis: OutageAnalysis) -> Bounds:
    """A pool has at most 16 nodes, and bears so few failures that all choices can be tried."""
    serving = analysis.storage.serving - analysis.away
    found = _exactly(0, tuple(sorted(serving)), serving)
    for count in range(1, MAX_NODES_AWAY + 1):
        missing = found.missing
        for nodes in combinations(sorted(serving), count):
            verdict = analysis.verdict_on_pools(failure(*nodes))
            if verdict.reasons:
                return replace(found, suspects=(nodes,))
            missing = missing or verdict.missing[:1]
        found = Bounds(count, found.certain if missing else count, missing, found.suspects, frozenset())
    return found


def _of_mirror(analysis: OutageAnalysis, mirror: Mirror) -> Bounds:
    current = mirror.nodes(CopyState.CURRENT) - analysis.away - analysis.drained
    found = _exactly(max(len(current) - 1, 0), tuple(sorted(current)), analysis.storage.serving - analysis.away)
    if mirror.nodes(CopyState.DISCONNECTED, CopyState.UNREPORTED):
        return replace(found, missing=(Reason(Limit.STORAGE, mirror.why_unsettled),))
    return found


def _of_links(analysis: OutageAnalysis) -> Bounds:
    serving = analysis.storage.serving - analysis.away
    weakest = min(analysis.links.pairs, key=lambda pair: len(pair.bridges - analysis.away))
    certain = max(len(weakest.bridges - analysis.away) - 1, 0)
    return Bounds(len(serving), certain, weakest.doubt.missing, (), frozenset())


def _of_clones(analysis: OutageAnalysis) -> Bounds:
    serving = analysis.storage.serving - analysis.away
    fewest = min(
        (nodes - analysis.away - analysis.drained for nodes in analysis.clones.values()), key=len, default=serving
    )
    return _exactly(max(len(fewest) - 1, 0), tuple(sorted(fewest)), serving)


class _RoleBounds:
    """Roles are grouped by the number of nodes that may run them. The fullest nodes are taken to be those."""

    def __init__(self, failover: Failover) -> None:
        self._failover = failover
        capacity = self._capacity = failover.capacity
        self._accepting = frozenset(node.id for node in capacity.accepting_nodes)
        hosted = failover.hosted
        startup_mb = failover.startup_mb
        self._needed_mb = {
            node: [startup_mb.get(role.id, role.memory_mb or 0) for role in roles] for node, roles in hosted.items()
        }
        loads = {node: sum(sizes) for node, sizes in self._needed_mb.items()}
        self._fullest = tuple(sorted(hosted, key=lambda node: (-loads[node], node)))
        providers_mb = sum(role.known_memory_mb for role in failover.providers.stopped.values())
        self._displaced_mb = [providers_mb + load for load in accumulate(loads[node] for node in self._fullest)]
        self._displaced = list(accumulate(sorted(map(len, hosted.values()), reverse=True)))
        self._in_class = Counter[str]()
        for (_node, name), count in capacity.bookings.classes.items():
            self._in_class[name] += count
        self._doubts: dict[Message, None] = {}
        self._in_doubt = defaultdict[Lacks, list[str]](list)
        self._numbers: dict[tuple[frozenset[str], Lacks], tuple[int, int]] = {}
        self._narrowest: tuple[int, tuple[str, ...]] = len(hosted) + 1, ()

    def bounds(self) -> Bounds:
        largest = defaultdict[tuple[int, int], dict[str, int]](dict)  # by the numbers of nodes, then by node
        for node in self._failover.hosted:
            for numbers, memory_mb in self._largest_roles(node).items():
                largest[numbers][node] = memory_mb
        hoped = certain = len(self._fullest)
        unproven = set(self._unrecovered())
        for (may, can), sizes in largest.items():
            count = self._failures(may, max(sizes.values()), is_strict=False)
            hoped = min(hoped, count)
            strictly = self._failures(can, max(sizes.values()), is_strict=True)
            certain = min(certain, strictly)
            if strictly < count and can == may and self._capacity.doubtful_mb and not self._capacity.unknown_memory:
                self._doubts[self._capacity.why_near_limit] = None
            unproven.update(() if count else sizes)
        if self._capacity.unknown_memory and any(self._displaced_mb):
            self._doubts[say("memory-may-not-suffice")] = None
        doubted = self._roles_by_doubt()
        of_cluster = tuple(self._doubts_about_cluster())
        missing = (*of_cluster, *(Reason(limit_of(doubt), doubt, tuple(doubted[doubt])) for doubt in self._doubts))
        hoped = 0 if unproven else hoped
        certain = 0 if of_cluster else min(certain, hoped)
        return Bounds(hoped, certain, missing, (self._narrowest[1], self._fullest), frozenset(unproven))

    def _roles_by_doubt(self) -> defaultdict[Message, list[str]]:
        doubted = defaultdict[Message, list[str]](list)
        for lacks, roles in self._in_doubt.items():
            for doubt in {lack.message for lack in lacks.found if not lack.is_certain}:
                doubted[doubt] += roles
        return doubted

    def _largest_roles(self, node: str) -> dict[tuple[int, int], int]:
        """Return the memory of the node's largest role, by the numbers of nodes that may and certainly can run it."""
        capacity = self._capacity
        accepting = self._accepting
        lacks_of = capacity.needs().lacks
        possible = capacity.bookings.possible
        largest: dict[tuple[int, int], int] = {}
        for role, needed_mb in zip(self._failover.hosted[node], self._needed_mb[node], strict=True):
            owners = possible.get(role.id, accepting)
            lacks = lacks_of(role)
            may = can = len(owners)
            # For most roles, counting the owners is enough.
            if lacks is not NO_LACKS or may < self._narrowest[0] or not (owners is accepting or owners <= accepting):
                may, can = self._numbers_of_nodes(owners, lacks, node)
            if can < may:
                self._in_doubt[lacks].append(role.id)
            has_rules = role.anti_affinity or role.apart_always or role.id in capacity.affinity
            # A rule or a site can lead the role to a node with unknown memory, although another node has room.
            if role.memory_mb is None or (capacity.unknown_memory and (has_rules or capacity.sites)):
                self._doubts[say("memory-may-not-suffice")] = None
                can = 0
            closed = self._closed_by_rules(role, capacity) if has_rules else 0
            numbers = may - closed, can - closed
            if needed_mb > largest.get(numbers, -1):
                largest[numbers] = needed_mb
        return largest

    def _numbers_of_nodes(self, possible: frozenset[str], lacks: Lacks, node: str) -> tuple[int, int]:
        """Return how many of the possible owners may run a role of the node, and how many can for certain."""
        if known := self._numbers.get((possible, lacks)):
            return known
        allowed = possible & self._accepting
        may = can = len(allowed)
        if lacks is not NO_LACKS:
            allowed -= lacks.closed
            may, can = len(allowed), len(allowed - lacks.doubtful)
            self._doubts.update((lack.message, None) for lack in lacks.found if not lack.is_certain and can < may)
        if may < self._narrowest[0]:
            self._narrowest = may, (node, *sorted(allowed - {node}))
        self._numbers[possible, lacks] = may, can
        return may, can

    def _closed_by_rules(self, role: Role, capacity: Capacity) -> int:
        """Return how many nodes other roles can keep this one from."""
        names = (*role.anti_affinity, *role.apart_always) if capacity.enforces_anti_affinity else role.apart_always
        rules = (rule for rule in capacity.affinity.rules_of(role.id) if rule.strength is Strength.ENFORCED)
        everywhere = len(self._accepting)
        by_rules = (
            self._nodes_of(rule.members) - 1 if rule.rule_type is RuleType.DIFFERENT_NODES else everywhere
            for rule in rules
        )
        return sum(by_rules) + sum(self._in_class[name] - 1 for name in names)

    def _nodes_of(self, members: Collection[str]) -> int:
        """Return on how many nodes these roles can be. One that is moving is on two."""
        roles = filter(None, map(self._failover.state.finder(Role), members))
        return len(members) + sum(bool(role.target) for role in roles)

    def _failures(self, nodes: int, memory_mb: int, is_strict: bool) -> int:
        """Return how many nodes can fail before a role of this size may find none of so many nodes free."""
        capacity = self._capacity
        unknown = capacity.unknown_memory
        endless = self._displaced_mb[-1] + memory_mb
        counts_doubts = is_strict and memory_mb
        free = []
        for node in capacity.accepting_nodes:
            if counts_doubts and node.id in unknown:
                free.append(-1)
            elif node.memory_mb is None:
                free.append(endless)
            elif counts_doubts:
                free.append(capacity.free_mb(node) - capacity.doubtful_mb.get(node.id, 0))
            else:
                free.append(capacity.free_mb(node))
        free.sort()
        rooms = [free_mb - memory_mb + 1 for free_mb in free[: max(nodes, 0)] if free_mb >= memory_mb]
        for count, displaced_mb in enumerate(self._displaced_mb):
            # The nodes with most room are those that have failed, or have their maximum number of machines.
            left = rooms[: max(len(rooms) - count - 1 - self._full_nodes(count), 0)]
            if not left or (memory_mb and sum(left) <= displaced_mb - memory_mb):
                return count
        return len(self._displaced_mb)

    def _full_nodes(self, earlier_failures: int) -> int:
        capacity = self._capacity
        if capacity.max_vms and capacity.bookings.running > capacity.max_vms:
            return len(self._accepting)
        if not capacity.max_vms_per_node:
            return 0
        places = capacity.max_vms_per_node - max(capacity.bookings.machines.values(), default=0)
        return self._displaced[earlier_failures] // places if places > 0 else len(self._accepting)

    def _unrecovered(self) -> Iterator[str]:
        """Yield the nodes with roles that the cluster would not start again, or that its scheduler has judged.

        An empty node may get such roles.
        """
        failover = self._failover
        for node in self._capacity.nodes:
            is_held = bool(failover.unmanaged) and any(
                role.id in failover.unmanaged for role in failover.hosted[node.id]
            )
            is_stuck = bool(failover.stuck) and any(role.id in failover.stuck for role in failover.hosted[node.id])
            if is_held or is_stuck or plan_of(node) or recovery.recovery_refusal(failover.state, node, Manner.FAIL):
                yield node.id

    def _doubts_about_cluster(self) -> Iterator[Reason]:
        """Yield why it is unknown what the cluster does, already at the first failure."""
        for node in self._capacity.nodes:
            if doubt := recovery.doubt_about_recovery(node, Manner.FAIL):
                yield Reason(Limit.RECOVERY, doubt)
        if self._failover.doubt_about_starts:
            yield Reason(Limit.RECOVERY, self._failover.doubt_about_starts)
        if self._failover.may_overfill:
            yield Reason(Limit.MEMORY, MEMORY_IGNORED)
        if any(self._failover.unmonitored.values()):
            yield Reason(Limit.RECOVERY, say("verdict-role-state-unknown"))

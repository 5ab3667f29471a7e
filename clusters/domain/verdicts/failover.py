"""Does each role of the nodes that go get another node? The roles are placed as the cluster places them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from copy import copy
from dataclasses import replace
from itertools import chain

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.leaving_nodes import is_shutting_down
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.preemption import (
    MAY_PREEMPT_FROM,
    NEVER_PREEMPTED_FROM,
    in_order_of_preemption,
    preempt_among,
)
from clusters.domain.placement.recovery import by_priority, starts_by_itself
from clusters.domain.placement.role_needs import STARTUP_MEMORY, way_of_drain, way_of_move
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DrainState, NodeState, RoleState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.any_order import ORDER_DECIDES, PARTNER_DECIDES, START_ORDER_DECIDES, AnyOrder
from clusters.domain.verdicts.can_run import limit_of, without_volumes
from clusters.domain.verdicts.last_migrations import needs_more_than_start, why_failing
from clusters.domain.verdicts.outage import Manner, Outage, drain, failure
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED, roles_that_may_overfill
from clusters.domain.verdicts.providers import Providers
from clusters.domain.verdicts.role_findings import RoleFindings, as_verdict
from clusters.domain.verdicts.verdict import Limit, Verdict, join
from clusters.domain.versions.profiles import number
from clusters.domain.versions.windows_versions import windows_version

GIVEN_UP_SOON = frozenset({NodeState.ISOLATED, NodeState.QUARANTINED})
"""The loss of such a node has begun: its roles will need room on the others."""
MAY_NOT_START = say("failed-role-may-not-start")


class Failover:
    """Where the roles run after some outages. `moved` has the new node of each role that left its own, or ""."""

    def __init__(self, state: State, started: Collection[str] = (), *, fails_over_first: bool = True) -> None:
        """The caller books the roles that are `started`. Without `fails_over_first`, the roles of the nodes that the
        cluster has `given_up` take no room yet."""
        self.state = state
        self.capacity = Capacity(state)
        self.moved: dict[str, str] = {}
        self.startup_mb = {role: size for find in STARTUP_MEMORY for role, size in find(state).items()}
        self.unmanaged, self._blocked = recovery.unmanaged_and_blocked_roles(state)
        self.doubt_about_starts = recovery.doubt_about_starts(state)
        self.may_overfill = roles_that_may_overfill(self.capacity)
        self.hosted: dict[str, list[Role]] = {node.id: [] for node in self.capacity.nodes}
        self.unmonitored = defaultdict[str, list[Role]](list)
        self._offline = defaultdict[str, list[Role]](list)
        for role in state.all(Role):
            if role.type in INTERNAL_ROLES or role.owner not in self.hosted:
                continue
            if role.state not in INACTIVE or role.id in self._blocked:
                self.hosted[role.owner].append(role)
            elif role.state is RoleState.UNKNOWN:
                self.unmonitored[role.owner].append(role)
            else:
                self._offline[role.owner].append(role)
        self._sorted: dict[str, tuple[list[Role], list[Role]]] = {}
        self.providers = Providers(state)
        self._idle = dict(self.providers.stopped)
        self._started = frozenset(started)
        self._order = AnyOrder()
        self.emptying = frozenset(node.id for node in self.capacity.nodes if self._is_emptying(node))
        self.stuck = without_volumes(state, (role for roles in self.hosted.values() for role in roles))
        self._lowest_priority = min((role.priority for roles in self.hosted.values() for role in roles), default=0)
        self._begun: dict[str, Verdict] = {}
        self.given_up = [node.id for node in state.nodes() if node.state in GIVEN_UP_SOON and self.hosted[node.id]]
        for node in self.given_up if fails_over_first else ():
            verdict = self.apply_outage(failure(node))
            self._begun[node] = verdict
        self._book_wanted_roles({*started, *self.unmanaged})

    def _is_emptying(self, node: Node) -> bool:
        """Return whether roles are leaving a node to which they cannot return."""
        if node.state not in IN_SERVICE or not self.capacity.node_refusals[node.id]:
            return False
        return _loses_all_roles(node) or any(role.target for role in self.hosted[node.id])

    def end_moves(self, but: Collection[str] = ()) -> None:
        """Count the roles that are on their way from such nodes as arrived, whoever has moved them."""
        nodes = sorted(self.emptying.difference(but))
        self.emptying = frozenset()
        for node in nodes:
            is_drained = _loses_all_roles(self.capacity.by_id[node])
            staying = [] if is_drained else [role for role in self.hosted[node] if not role.target]
            self.hosted[node] = [role for role in self.hosted[node] if is_drained or role.target]
            doubts = self.apply_outage(drain(node)).missing
            self._begun = self._begun | {node: Verdict(missing=doubts)}
            self.hosted[node] += staying

    def _book_wanted_roles(self, left_out: Collection[str]) -> None:
        """Give room to the roles that the cluster wants online, although they have failed or are waiting.

        They are down already, so it is no loss if they find no node later.
        """
        offline = (role for roles in self._offline.values() for role in roles if role.persistent_online)
        for role in by_priority(role for role in offline if starts_by_itself(role) and role.id not in left_out):
            self._idle[role.id] = role
            self._book(role)

    def _book(self, role: Role) -> None:
        fits_here = not choice.refusal(role, role.owner, self.capacity)
        node = role.owner if fits_here else choice.best(role, self.capacity)
        if node:
            self.capacity.add_role(role, node)
            self.hosted[node].append(replace(role, state=RoleState.ONLINE, owner=node))
            if role.id in self.providers.stopped:
                self._started |= {role.id}
            self._lowest_priority = min(self._lowest_priority, role.priority)

    def book_providers(self, role: Role) -> None:
        """Give room to the stopped roles that the cluster would start for this one."""
        for provider in self.providers.in_start_order([role], self._started):
            if provider.id != role.id:
                self._book(provider)

    def copy(self) -> Failover:
        other = copy(self)
        other.capacity = self.capacity.copy()
        other.moved = dict(self.moved)
        other._order = self._order.copy()
        other.hosted = {node: list(roles) for node, roles in self.hosted.items()}
        return other

    def apply_outage(self, outage: Outage) -> Verdict:
        """Place the roles of the nodes. After a drain, those that could not leave are still there."""
        nodes = [node for node in dict.fromkeys(outage.nodes) if node in self.hosted]
        if nodes and self.emptying:
            self.end_moves(but=nodes)
        findings = RoleFindings()
        former = set(self.moved)
        takes_room = any(self.hosted[node] or not self.capacity.node_refusals[node] for node in nodes)
        for node in nodes:
            self.capacity.stop_accepting(node, say("node-paused" if outage.manner is Manner.DRAIN else "node-down"))
        leaving = {role.id: (role, node) for node in nodes for role in self._leaving(node, outage.manner, findings)}
        waiting: list[Role] = []
        unwanted = self.hosted.keys() - {outage.target} if outage.target else frozenset[str]()
        for role in self._in_order([role for role, _node in leaving.values()], outage, findings):
            if role.id not in leaving:
                self._book(role)
            elif outage.manner is Manner.DRAIN:
                self._drain(role, leaving[role.id][1], unwanted, findings)
            else:
                waiting += self._restart(*leaving[role.id], outage.manner, findings)
        while waiting:  # preempted roles try again last, and may preempt still less important ones
            role, *waiting = by_priority(waiting)
            waiting += self._start(role, findings)
        findings = self._without_idle(findings)
        if takes_room and not self._is_steered(outage):
            self._add_order(findings, former)
        if outage.manner is Manner.DRAIN and windows_version(self.state.cluster):
            self._drain_offline_roles(nodes, unwanted, findings)
        begun = (self._begun[node] for node in nodes if node in self._begun)
        return join((*begun, as_verdict(findings, outage.manner)))

    def _is_steered(self, outage: Outage) -> bool:
        """Return whether the console chooses the nodes, so that the cluster's own order does not matter."""
        is_told = (
            outage.manner in (Manner.DRAIN, Manner.STOP) and Trait.PLACES_CONTINUOUSLY in self.state.cluster.traits
        )
        return is_told or bool(outage.target)

    def _in_order(self, roles: list[Role], outage: Outage, findings: RoleFindings) -> Iterable[Role]:
        """Return the roles to place, with the memory that they will need, and the providers that start for them."""
        ordered = usual = list(by_priority(roles))
        if self._is_steered(outage):
            return ordered
        if outage.manner is Manner.FAIL:
            usual = list(map(self._booting, usual))
            ordered = self.providers.in_start_order(usual, self._started)
            findings.providers.extend(self.providers.awaited(ordered))
        if outage.manner is not Manner.DRAIN:
            return self._order.follow(ordered, self.capacity, by_priority=not findings.providers)
        without_target = [role for role in ordered if not self._is_booked(role)]
        return chain(
            filter(self._is_booked, ordered), self._order.follow(without_target, self.capacity, by_priority=True)
        )

    def _booting(self, role: Role) -> Role:
        return updated(role, memory_mb=self.startup_mb[role.id]) if role.id in self.startup_mb else role

    def _is_booked(self, role: Role) -> bool:
        """Return whether the role is moving to a node that still accepts it."""
        return not self.capacity.node_refusals.get(role.target, True)

    def _add_order(self, findings: RoleFindings, former: Collection[str]) -> None:
        """Add the roles for which only the order decides whether they get a node."""
        if findings.lost:
            lost = [role for roles in findings.lost.values() for role in roles]
            lacks_only_memory = all(limit is Limit.MEMORY for limit, _why in findings.lost)
            is_by_priority = not (former or findings.providers)
            if lacks_only_memory and is_by_priority and self._order.fit_with_largest_first(self.capacity, lost):
                findings.too_late.extend(lost)
            return
        named = {role.id for roles in findings.doubted.values() for role in roles}
        for role in self._order.doubtful(self.capacity, self.moved, former):
            if role.id not in named and role.id not in self._idle:
                if self._order.may_be_led_away(role, self.capacity):
                    findings.doubted[Limit.OWNERS, PARTNER_DECIDES].append(role)
                else:
                    findings.doubted[Limit.MEMORY, START_ORDER_DECIDES if findings.providers else ORDER_DECIDES].append(
                        role
                    )

    def _without_idle(self, findings: RoleFindings) -> RoleFindings:
        """Leave out the roles that are down already. That a failed one can make a drain fail still counts."""
        if not self._idle:
            return findings
        kept = RoleFindings(preempted=[role for role in findings.preempted if role.id not in self._idle])
        kept.not_started.extend(findings.not_started)
        kept.providers.extend(findings.providers)
        for found, left in ((findings.lost, kept.lost), (findings.doubted, kept.doubted)):
            for cause, roles in found.items():
                if counted := [role for role in roles if role.id not in self._idle or cause[1] == MAY_NOT_START]:
                    left[cause] = counted
        return kept

    def _drain_offline_roles(self, nodes: Iterable[str], unwanted: Collection[str], findings: RoleFindings) -> None:
        """On Windows, a role that is offline needs another owner, too. Otherwise it stays, which is no loss."""
        limits = self.capacity.without_needs()
        for role in (updated(role, memory_mb=0) for node in nodes for role in self._offline.get(node, ())):
            if not choice.fits(role, limits, unwanted):
                findings.staying.append(role)

    def _leaving(self, node: str, manner: Manner, findings: RoleFindings) -> list[Role]:
        """Take the roles from the node, and return those that the cluster tries to place."""
        roles, self.hosted[node] = self.hosted[node], []
        member = self.capacity.by_id[node]
        if unmonitored := self.unmonitored.get(node):
            findings.doubted[Limit.RECOVERY, say("verdict-role-state-unknown")] += unmonitored
        refusal = recovery.recovery_refusal(self.state, member, manner)
        if roles and (doubt := self.doubt_about_starts or recovery.doubt_about_recovery(member, manner)):
            findings.doubted[Limit.RECOVERY, doubt] += roles
        leaving = []
        for role in roles:
            if refusal or role.id in self.unmanaged or (role.id in self._blocked and manner is not Manner.FAIL):
                findings.lost[Limit.RECOVERY, refusal or recovery.why_unmanaged()].append(role)
                self._leave_behind(role, node, manner)
            elif manner is Manner.FAIL and not starts_by_itself(role):
                findings.not_started.extend([role] if role.persistent_online else [])
                self._leave_behind(role, node, manner)
            elif role.id in self.stuck:
                findings.lost[Limit.STORAGE, self.stuck[role.id]].append(role)
                self._leave_behind(role, node, manner)
            else:
                leaving.append(role)
        if manner is not Manner.DRAIN:
            for role in leaving:
                if role.target or role.id in self.capacity.affinity:
                    self._release(role, node)
        return leaving

    def _release(self, role: Role, node: str) -> None:
        """Free the target of a move that is under way, and let the role hold no other to or from its site."""
        self.capacity.affinity.add(role.id, node, -1)
        if role.target and role.target != node and role.id not in self.moved:
            self.capacity.remove_role(role, role.target)

    def _leave_behind(self, role: Role, node: str, manner: Manner) -> None:
        if manner is Manner.DRAIN:
            self.hosted[node].append(role)
        else:
            self.capacity.stop_role(role, node)
            self.moved[role.id] = ""

    def _drain(self, role: Role, source: str, unwanted: Collection[str], findings: RoleFindings) -> None:
        role = role if role.owner == source else replace(role, owner=source, target="")
        if (
            role.id in self._idle
            and self._idle[role.id].state is RoleState.FAILED
            and windows_version(self.state.cluster)
        ):
            findings.doubted[Limit.RECOVERY, MAY_NOT_START].append(role)
        if self._is_booked(role):
            self._record(role, role.target)  # its memory is booked there already
            return
        # Asking how it moves takes long, and matters only if a live migration needs more than a start.
        needs_more = self.capacity.lacks(role, ArrivalMethod.LIVE).found != self.capacity.lacks(role).found
        way = way_of_drain(self.state, role) if needs_more else ArrivalMethod.STARTS
        if target := choice.best(role, self.capacity, unwanted, way):
            self.capacity.affinity.add(role.id, source, -1)
            # The console tells Pacemaker this target. Only another preferred owner can outweigh that.
            self._place(role, target, findings, way, is_told={source, target}.issuperset(role.preferred_owners))
        else:
            self._lose(role, findings, way, unwanted)
            self.hosted[source].append(role)

    def _restart(self, role: Role, source: str, manner: Manner, findings: RoleFindings) -> Collection[Role]:
        migrates = manner is not Manner.FAIL and needs_more_than_start(role, source, manner, self.capacity)
        if role.target or role.id in self.capacity.affinity:
            # Rules are stricter for a role that starts than for one that moves. Copying each role would take too long.
            self.capacity.bookings.add_starting(role := _stopped(role, source), source, -1)
        if manner is Manner.FAIL:
            return self._start(self._booting(role), findings)
        if migrates and choice.fits(role, self.capacity, way=ArrivalMethod.LIVE):
            return self._start(role, findings, ArrivalMethod.LIVE)
        if migrates and choice.fits(role, self.capacity):
            findings.doubted[Limit.OWNERS, why_failing(role, self.capacity)].append(role)
        needs_more = self.capacity.lacks(role, ArrivalMethod.SAVED).found != self.capacity.lacks(role).found
        return self._start(role, findings, way_of_move(self.state, role) if needs_more else ArrivalMethod.STARTS)

    def _start(self, role: Role, findings: RoleFindings, way: ArrivalMethod = ArrivalMethod.STARTS) -> Collection[Role]:
        """Place the role, and return the roles that are taken offline for it."""
        if target := choice.best(role, self.capacity, way=way):
            self._place(role, target, findings, way)
            return ()
        target, victims = self._preemption(role)
        for victim in victims:
            self.hosted[target] = [other for other in self.hosted[target] if other.id != victim.id]
            self.capacity.stop_role(victim, target)
        if victims:
            self._place(role, target, findings)
        else:
            self._lose(role, findings, way)
            self.moved[role.id] = ""
        findings.preempted.extend(victims)
        return [_stopped(victim, target) for victim in victims]

    def _preemption(self, role: Role) -> tuple[str, tuple[Role, ...]]:
        version = windows_version(self.state.cluster)
        if not (version and version.priorities) or role.priority <= self._lowest_priority:
            return "", ()
        properties = self.state.cluster.properties
        running = {node.id: self._preemptible(node.id) for node in self.capacity.accepting_nodes}
        never_from = number(properties, "MinimumNeverPreemptPriority", NEVER_PREEMPTED_FROM)
        may_from = number(properties, "MinimumPreemptorPriority", MAY_PREEMPT_FROM)
        if not (found := preempt_among(role, running, self.capacity, never_from, may_from)):
            return "", ()
        node = found.node
        return node, tuple(one if one.owner == node else replace(one, owner=node, target="") for one in found.victims)

    def _preemptible(self, node: str) -> Iterator[Role]:
        """Yield the roles that are not moving. They are sorted again only after the roles of the node have changed."""
        hosted = self.hosted[node]
        if self._sorted.get(node, (None,))[0] != hosted:
            self._sorted[node] = list(hosted), in_order_of_preemption(hosted)
        yield from (role for role in self._sorted[node][1] if not role.target or role.id in self.moved)

    def _place(
        self,
        role: Role,
        target: str,
        findings: RoleFindings,
        way: ArrivalMethod = ArrivalMethod.STARTS,
        is_told: bool = False,
    ) -> None:
        doubts = choice.doubts(role, target, self.capacity, way)
        if doubts and not self._has_certain_node(role, way):
            for doubt in doubts:
                findings.doubted[limit_of(doubt), doubt].append(role)
        if role.id in self.may_overfill and not is_told:
            findings.doubted[Limit.MEMORY, MEMORY_IGNORED].append(role)
        self.capacity.add_role(role, target)
        self._order.note_way(role, way)
        self._record(replace(role, state=RoleState.ONLINE, owner=target) if role.state in INACTIVE else role, target)

    def _has_certain_node(self, role: Role, way: ArrivalMethod) -> bool:
        """Return whether the cluster has another choice if the role does not start on its preferred owner."""
        if not role.preferred_owners:
            return False  # then such a node would have been chosen
        other = choice.best(replace(role, preferred_owners=()), self.capacity, way=way)
        return not choice.doubts(role, other, self.capacity, way)

    def _record(self, role: Role, target: str) -> None:
        self.hosted[target].append(replace(role, owner=target, target="") if role.target else role)
        self.moved[role.id] = target

    def _lose(
        self,
        role: Role,
        findings: RoleFindings,
        way: ArrivalMethod = ArrivalMethod.STARTS,
        unwanted: Collection[str] = (),
    ) -> None:
        why = choice.why_nowhere(role, self.capacity, unwanted, way)
        findings.lost[limit_of(why), why].append(role)


def _loses_all_roles(node: Node) -> bool:
    return node.drain is DrainState.DRAINING or is_shutting_down(node)


def _stopped(role: Role, node: str) -> Role:
    return replace(role, state=RoleState.OFFLINE, owner=node, target="")

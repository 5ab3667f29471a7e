"""A cluster in which replicas start, one after the other. Nothing that runs there is stopped for them."""

from collections.abc import Iterable, Sequence

from clustermgr.replication.domain.pairs import Side
from clustermgr.replication.domain.readiness import lacks_at_first_start, startup_mb
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import Lack
from clusters.domain.state import State
from clusters.domain.values.item_copies import updated
from clusters.domain.verdicts.can_run import limit_of, on_chosen_node, starts_roles
from clusters.domain.verdicts.recorded import completeness
from clusters.domain.verdicts.verdict import Verdict, join, no, remark, unknown
from vms.domain.needs.machines import MachineNeeds


class ReceivingCluster:
    def __init__(self, state: State, replicas: Iterable[Side]) -> None:
        self.state = state
        self.at_present = join((starts_roles(state), completeness(state)))
        self._capacity = Capacity(state)
        self._needs = MachineNeeds(state)
        # A failover begins with the end of the test, which frees its memory.
        for test in filter(None, (replica.replication.test for replica in replicas)):
            if (role := state.find(Role, test.role)) and role.state not in INACTIVE:
                self._capacity.stop_role(role, role.owner)

    def start(self, replica: Side) -> tuple[str, Verdict]:
        """Book the memory of the replica, on its owner node if possible. Return the node, or "", and the verdict."""
        role = updated(replica.role, memory_mb=startup_mb(replica))
        lacks = list(lacks_at_first_start(self._needs, replica.machine)) if replica.machine else []
        closed = {node for lack in lacks if lack.is_certain for node in lack.nodes}
        stays = role.owner not in closed and not choice.refusal(role, role.owner, self._capacity)
        node = role.owner if stays else choice.best(role, self._capacity, closed)
        if not node:
            why = self._why_nowhere(role, lacks, closed)
            return "", no(limit_of(why), why)
        verdict = join((
            *on_chosen_node(self.state, role, node, self._capacity),
            *(unknown(limit_of(lack.message), lack.message) for lack in lacks if node in lack.nodes),
            *(() if stays else (remark(say("replica-must-move")),)),
        ))  # fmt: skip
        if verdict.reasons:
            return "", verdict
        self._capacity.add_role(role, node)
        return node, verdict

    def _why_nowhere(self, role: Role, lacks: Sequence[Lack], closed: set[str]) -> Message:
        capacity = self._capacity
        nodes = capacity.accepting_nodes
        if nodes and all(node.id in closed for node in nodes):
            return next(lack.message for lack in lacks if lack.is_certain and nodes[0].id in lack.nodes)
        # In a full cluster, asking each node about each of thousands of replicas would take seconds.
        if nodes and not capacity.unknown_memory and role.known_memory_mb > -capacity.rooms()[0][0]:
            return say("not-enough-memory-anywhere")
        why = choice.why_nowhere(role, capacity, closed)
        return say("not-enough-memory-where-allowed") if closed and why.code == "not-enough-memory-anywhere" else why

"""The figures of each node that decide whether it can take a role, so that placing thousands of roles is fast."""

from bisect import bisect_left, insort
from collections import Counter
from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass

from clusters.domain.affinity import Affinity
from clusters.domain.bookings import INACTIVE, Bookings, nodes_in_use
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import host_memory
from clusters.domain.placement.leaving_nodes import SHUTTING_DOWN
from clusters.domain.placement.needs import ArrivalMethod, Lacks, Needs
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.placement.role_needs import needs_of
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleType
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import windows_version

REFUSING_STATES: dict[NodeState, str] = {
    NodeState.UP: "",
    NodeState.PAUSED: "node-paused",
    NodeState.JOINING: "node-joining",
    NodeState.ISOLATED: "node-isolated",
    NodeState.QUARANTINED: "node-quarantined",
    NodeState.DOWN: "node-down",
    NodeState.UNKNOWN: "node-unknown",
}
"""Why a node in that state accepts no roles."""
TARGET_UNKNOWN = say("migration-target-unknown")


@dataclass(frozen=True, slots=True)
class Reservation:
    """Memory of a node that is reserved for a role. Only roles with a higher priority may use it."""

    role: str
    priority: int
    node: str
    memory_mb: int


Room = tuple[int, int, str, str]
"""A node as it is sorted: its negated free memory, its number of roles, its name and its id."""


class Capacity:
    """The free capacity of each node, and whether it accepts roles.

    Call `add_role` and `remove_role` while planning. `bookings` are those of the simulator, which are copied. Without
    them, the roles of the state are counted.
    """

    def __init__(self, state: State, bookings: Bookings | None = None, reserved: Iterable[Reservation] = ()) -> None:
        self.state = state
        self.nodes = state.nodes()
        self.by_id = {node.id: node for node in self.nodes}
        self.node_refusals = {node.id: node_refusal(node) for node in self.nodes}
        self.accepting_nodes = [node for node in self.nodes if not self.node_refusals[node.id]]
        self.bookings = bookings.copy() if bookings else Bookings.of(state)
        self.affinity = Affinity(state, self.node_refusals)
        self.reserved = {reservation.role: reservation for reservation in reserved}
        self.other_machines = other_machines(state)
        self.other_machines_mb = Counter[str]()
        self.unknown_memory = {node.id for node in self.accepting_nodes if node.is_memory_unknown}
        for machine in self.other_machines:
            if machine.is_certain and machine.memory_mb is not None:
                self.other_machines_mb[machine.node] += machine.memory_mb
            elif machine.node in self.by_id and not self.node_refusals[machine.node]:
                self.unknown_memory.add(machine.node)
        self.doubtful_mb = host_memory.doubtful_mb(state)
        self.why_near_limit = host_memory.NEAR_LIMIT
        for source, memory_mb in self._leaving_mb().items():
            self.why_near_limit = TARGET_UNKNOWN
            for other in self.by_id.keys() - {source}:
                self.doubtful_mb[other] = self.doubtful_mb.get(other, 0) + memory_mb
        profile = windows_version(state.cluster)
        self.max_vms_per_node = profile.max_vms_per_node if profile else None
        self.max_vms = profile.max_vms if profile else None
        # Windows keeps roles at their site if it can.
        self.sites = {node.id: node.site for node in self.nodes if node.site} if profile and profile.start_sets else {}
        self.enforces_anti_affinity = dict(state.cluster.properties).get("ClusterEnforcedAntiAffinity", "0") == "1"
        self._needs: dict[ArrivalMethod, Needs] = {}
        self._rooms: list[Room] | None = None

    def _leaving_mb(self) -> Counter[str]:
        """Return the memory that is migrating away from each node. Windows does not say to which one."""
        leaving = Counter[str]()
        status = RoleStatus.LIVE_MIGRATING
        for role in self.state.all(Role) if Trait.WINDOWS in self.state.cluster.traits else ():
            if role.status == status and not role.target and not self.node_refusals.get(role.owner):
                leaving[role.owner] += role.known_memory_mb
        return leaving

    def copy(self) -> Capacity:
        """Return a copy in which other plans can be made."""
        other = copy(self)
        other.node_refusals = dict(self.node_refusals)
        other.bookings = self.bookings.copy()
        other.affinity = self.affinity.copy(other.node_refusals)
        other.reserved = dict(self.reserved)
        other._rooms = None
        return other

    def without_needs(self) -> Capacity:
        """Return a view for a role that stays offline, and so needs no switch or file of its node. Do not change it."""
        other = copy(self)
        other._needs = dict.fromkeys(ArrivalMethod, Needs(self.state, ()))
        return other

    def lacks(self, role: Role, way: ArrivalMethod = ArrivalMethod.STARTS) -> Lacks:
        """Return what nodes lack for the role."""
        return self.needs(way).lacks(role)

    def needs(self, way: ArrivalMethod = ArrivalMethod.STARTS) -> Needs:
        if way not in self._needs:
            self._needs[way] = Needs(self.state, needs_of(way))
        return self._needs[way]

    def free_mb(self, node: Node) -> int:
        """Return the memory that nothing is known to use. It means nothing if that of the node is unknown."""
        return node.memory_for_machines_mb - self.bookings.memory_mb[node.id] - self.other_machines_mb.get(node.id, 0)

    def certainly_free_mb(self, node: Node) -> int:
        """Return the free memory without what is in doubt."""
        return 0 if node.id in self.unknown_memory else self.free_mb(node) - self.doubtful_mb.get(node.id, 0)

    def free_for(self, role: Role, node: Node) -> int:
        """Return the memory that the role may use on the node, with what it uses there already."""
        own = role.known_memory_mb if node.id in nodes_in_use(role) else 0
        reserved = reserved_from(role, node.id, self.reserved.values()) if self.reserved else 0
        return self.free_mb(node) - reserved + own

    def is_near_limit(self, role: Role, node: str) -> bool:
        """Return whether the role would take memory that the host, or a machine on its way, may need."""
        if not role.memory_mb or not (doubtful_mb := self.doubtful_mb.get(node)):
            return False
        return self.free_for(role, self.by_id[node]) - role.memory_mb < doubtful_mb

    def rooms(self) -> list[Room]:
        """Return the nodes that accept roles, the one with most free memory first."""
        if self._rooms is None:
            self._rooms = sorted(map(self._room, self.accepting_nodes))
        return self._rooms

    def _room(self, node: Node) -> Room:
        return -self.free_mb(node), self.bookings.roles[node.id], node.name, node.id

    def add_role(self, role: Role, node: str) -> None:
        """Add a role to a node."""
        self.reserved.pop(role.id, None)
        # Sorting all nodes again for each of thousands of roles would take five times as long.
        rooms = None if self.node_refusals.get(node, True) else self._rooms
        if rooms:
            del rooms[bisect_left(rooms, self._room(self.by_id[node]))]
        self.bookings.add_starting(role, node)
        self.affinity.add(role.id, node)
        if rooms is not None:
            insort(rooms, self._room(self.by_id[node]))

    def remove_role(self, role: Role, node: str) -> None:
        """Remove a role from a node."""
        self.bookings.add_starting(role, node, -1)
        self.affinity.add(role.id, node, -1)
        self._rooms = None

    def stop_role(self, role: Role, node: str) -> None:
        """Remove a running role from its node, and from the number of running machines."""
        self.remove_role(role, node)
        self.bookings.running -= role.type is RoleType.VIRTUAL_MACHINE

    def reserve(self, reservation: Reservation) -> None:
        """Keep memory free for a role that cannot start yet."""
        self.reserved[reservation.role] = reservation

    def stop_accepting(self, node: str, reason: Message) -> None:
        """Refuse further roles on a node."""
        self.node_refusals[node] = reason
        self.accepting_nodes = [member for member in self.accepting_nodes if member.id != node]
        self._rooms = None


def reserved_from(role: Role, node: str, reserved: Iterable[Reservation]) -> int:
    """Return the memory that is reserved for other roles of the same or a higher priority."""
    return sum(
        reservation.memory_mb
        for reservation in reserved
        if reservation.node == node and reservation.role != role.id and reservation.priority >= role.priority
    )


def node_refusal(node: Node) -> Message:
    """Return why the node accepts no roles now (its state, or a drain), or NOTHING."""
    leaving = node.paused or node.drain is DrainState.DRAINING or node.information.code == SHUTTING_DOWN
    code = REFUSING_STATES[node.state] or ("node-paused" if leaving else "")
    return say(code) if code else NOTHING


def without_memory(state: State) -> list[Node]:
    """Return the nodes in service whose memory, or its use, is not known."""
    unread = {role.owner for role in state.all(Role) if role.memory_mb is None and role.state not in INACTIVE}
    return [node for node in state.nodes() if node.state in IN_SERVICE and (node.memory is None or node.id in unread)]

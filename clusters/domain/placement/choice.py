"""Chooses the best node for a role, and gives the reason why a node cannot take it.

Candidates are the running nodes among the possible owners. They are sorted by preferred owners, anti-affinity, free
memory, number of roles, and name. `Capacity` has the figures of each node, so that placing thousands of roles is fast.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass

from clusters.domain.affinity import TOGETHER, Affinity, AffinityRule, Strength
from clusters.domain.bookings import Bookings, nodes_in_use
from clusters.domain.items import Node, Role, VolumeAccess
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import AccessState, DrainState, NodeState, RoleType
from clusters.domain.values.tables import Rows
from clusters.domain.versions.windows_versions import windows_version

NEEDED_VOLUMES: Rows[Callable[[State, str], Collection[str]]] = Rows()
"""Functions that return the shared volumes that a role needs. Other apps add theirs."""


@dataclass(frozen=True, slots=True)
class NodeCandidate:
    """A node that can take the role. `notes` are its advantages and disadvantages."""

    node: str
    free_after_mb: int | None  # None: unknown
    roles: int
    notes: tuple[Message, ...] = ()


@dataclass(frozen=True, slots=True)
class Refusal:
    """A node that cannot take the role, and why."""

    node: str
    reason: Message


@dataclass(frozen=True, slots=True)
class Ranking:
    """The candidates, best node first, and the refused nodes by name."""

    candidates: tuple[NodeCandidate, ...]
    refusals: tuple[Refusal, ...]

    @property
    def best(self) -> str:
        """The best node, or ""."""
        return self.candidates[0].node if self.candidates else ""

    @property
    def reason(self) -> Message:
        """Why no node can take the role, or NOTHING."""
        return NOTHING if self.candidates else no_node(tuple(refusal.reason for refusal in self.refusals))

    def refusal(self, node: str) -> Message:
        """Return why the node cannot take the role, or NOTHING."""
        return next((refusal.reason for refusal in self.refusals if refusal.node == node), NOTHING)


@dataclass(frozen=True, slots=True)
class Reservation:
    """Memory of a node that is reserved for a role. Only roles with a higher priority may use it."""

    role: str
    priority: int
    node: str
    memory_mb: int


class Capacity:
    """The free capacity of each node, and whether it accepts roles.

    Call `add_role` and `remove_role` while planning. `bookings` are those of the simulator, which are copied. Without
    them, the roles of the state are counted.
    """

    def __init__(self, state: State, bookings: Bookings | None = None, reserved: Iterable[Reservation] = ()) -> None:
        self.nodes = state.nodes()
        self.node_refusals = {node.id: node_refusal(node) for node in self.nodes}
        self.accepting_nodes = [node for node in self.nodes if not self.node_refusals[node.id]]
        self.is_memory_known = not any(node.is_memory_unknown for node in self.accepting_nodes)
        self.bookings = bookings.copy() if bookings else Bookings.of(state)
        self.affinity = Affinity(state, self.node_refusals)
        self.unreached = _unreached_volumes(state)
        self._state = state
        self.reserved = {reservation.role: reservation for reservation in reserved}
        profile = windows_version(state.cluster)
        self.max_vms_per_node = profile.max_vms_per_node if profile else None
        self.max_vms = profile.max_vms if profile else None
        # Windows keeps roles at their site if it can.
        self.sites = {node.id: node.site for node in self.nodes if node.site} if profile and profile.start_sets else {}
        self.enforces_anti_affinity = dict(state.cluster.properties).get("ClusterEnforcedAntiAffinity", "0") == "1"

    def free_mb(self, node: Node) -> int:
        """Return the memory that no role is known to use. It means nothing if that of the node is unknown."""
        return (node.memory_mb or 0) - self.bookings.memory_mb[node.id]

    def free_for(self, role: Role, node: Node) -> int:
        """Return the memory that the role may use on the node, with what it uses there already."""
        own = role.known_memory_mb if node.id in nodes_in_use(role) else 0
        return self.free_mb(node) - reserved_from(role, node.id, self.reserved.values()) + own

    def missing_volume(self, role: Role, node: Node) -> str:
        """Return a volume that the role needs and only other nodes reach, or ""."""
        if not (unreached := self.unreached.get(node.id)):
            return ""
        needed = {disk for find in NEEDED_VOLUMES for disk in find(self._state, role.id)}
        return min(unreached & needed, default="")

    def add_role(self, role: Role, node: str) -> None:
        """Add a role to a node."""
        self.reserved.pop(role.id, None)
        self.bookings.add_starting(role, node)
        self.affinity.add(role.id, node)

    def remove_role(self, role: Role, node: str) -> None:
        """Remove a role from a node."""
        self.bookings.add_starting(role, node, -1)
        self.affinity.add(role.id, node, -1)

    def reserve(self, reservation: Reservation) -> None:
        """Keep memory free for a role that cannot start yet."""
        self.reserved[reservation.role] = reservation

    def stop_accepting(self, node: str, reason: Message) -> None:
        """Refuse further roles on a node."""
        self.node_refusals[node] = reason
        self.accepting_nodes = [member for member in self.accepting_nodes if member.id != node]


def _unreached_volumes(state: State) -> dict[str, set[str]]:
    """Return the shared volumes that each node does not reach. Those that no node reaches say nothing about nodes."""
    accesses = state.all(VolumeAccess)
    if all(access.state is not AccessState.UNAVAILABLE for access in accesses):
        return {}
    reached = {access.disk for access in accesses if access.state is not AccessState.UNAVAILABLE}
    unreached = defaultdict(set)
    for access in accesses:
        if access.state is AccessState.UNAVAILABLE and access.disk in reached:
            unreached[access.node].add(access.disk)
    return unreached


def reserved_from(role: Role, node: str, reserved: Iterable[Reservation]) -> int:
    """Return the memory that is reserved for other roles of the same or a higher priority."""
    return sum(
        reservation.memory_mb
        for reservation in reserved
        if reservation.node == node and reservation.role != role.id and reservation.priority >= role.priority
    )


def rank(
    state: State, role_id: str, exclude: Collection[str] = frozenset(), capacity: Capacity | None = None
) -> Ranking:
    """Return all nodes, sorted for one role. `exclude` are nodes to leave out, such as the owner."""
    role = state.find(Role, role_id)
    if role is None:
        return Ranking((), ())
    capacity = capacity or Capacity(state)
    checked = list(_check_nodes(role, capacity, exclude))
    refusals = tuple(Refusal(node.id, reason) for node, reason in checked if reason)
    fit = sorted((node for node, reason in checked if not reason), key=lambda node: _sort_key(role, node, capacity))
    return Ranking(tuple(_candidate(role, node, capacity) for node in fit), refusals)


def best(role: Role, capacity: Capacity, exclude: Collection[str] = frozenset()) -> str:
    """Return the best node, or "". Like `rank`, but without reasons and faster."""
    plain = not (role.anti_affinity or role.apart_always or role.failed_nodes or role.id in capacity.bookings.possible)
    plain = plain and capacity.is_memory_known and role.id not in capacity.affinity
    if plain and not (capacity.reserved or capacity.unreached or capacity.sites):
        return first_preferred_owner(role, capacity, exclude) or _node_with_most_free_memory(role, capacity, exclude)
    fit = (node for node, reason in _check_nodes(role, capacity, exclude) if not reason)
    chosen = min(fit, key=lambda node: _sort_key(role, node, capacity), default=None)
    return chosen.id if chosen else ""


def first_preferred_owner(role: Role, capacity: Capacity, exclude: Collection[str] = frozenset()) -> str:
    """Return the first preferred owner that can take the role, or ""."""
    there = (node for node in role.preferred_owners if node in capacity.node_refusals and node not in exclude)
    return next((node for node in there if not refusal(role, node, capacity)), "")


def _node_with_most_free_memory(role: Role, capacity: Capacity, exclude: Collection[str]) -> str:
    """Return the node with the most free memory, or "" if the role does not fit there, and therefore nowhere.

    The result is the same as with `_sort_key` for a role without preferences, but faster.
    """
    if _exceeds_cluster_limit(role, capacity):
        return ""
    here = nodes_in_use(role)
    booked = capacity.bookings
    needed_mb = role.known_memory_mb
    most = capacity.max_vms_per_node if role.type is RoleType.VIRTUAL_MACHINE else None
    found = min(
        (
            (booked.memory_mb[node.id] - (node.memory_mb or 0) - own * needed_mb, booked.roles[node.id] - own,
             node.name, node.id)
            for node in capacity.accepting_nodes
            for own in (node.id in here,)  # the memory that the role itself uses there counts as free
            if node.id not in exclude and (most is None or booked.machines[node.id] - own < most)
        ),
        default=None,
    )  # fmt: skip
    return found[-1] if found and -found[0] >= needed_mb else ""


def fits(role: Role, capacity: Capacity, exclude: Collection[str] = frozenset()) -> bool:
    """Return whether any node can take the role."""
    return any(not reason for _, reason in _check_nodes(role, capacity, exclude))


def refusal(role: Role, node: str, capacity: Capacity) -> Message:
    """Return why the node cannot take the role now, or NOTHING."""
    member = next((member for member in capacity.nodes if member.id == node), None)
    return _refusal(role, member, capacity) if member else say("no-such-node", node=node)


def no_node(reasons: tuple[Message, ...]) -> Message:
    """Return why no node can take the role. If the reasons differ, the message says so."""
    # Ignore the reason of its owner node.
    codes = {reason.code for reason in reasons} - {"already-owner"}
    if codes == {"anti-affinity-conflict"} or codes == {"not-enough-memory"}:
        return say(f"{codes.pop()}-anywhere")
    if codes == {"affinity-rule-conflict"}:
        rules = dict.fromkeys(reason.params[0][1] for reason in reasons if reason.code in codes)
        return say("affinity-rule-conflict-anywhere", rule=", ".join(rules))
    if codes == {"not-possible-owner"}:
        return say("no-possible-owner")
    if codes == {"cluster-full"}:
        return next(reason for reason in reasons if reason.code in codes)
    return say("no-node-can-host")


def _check_nodes(role: Role, capacity: Capacity, exclude: Collection[str]) -> Iterator[tuple[Node, Message]]:
    for node in capacity.nodes:
        if node.id in exclude:
            yield node, say("already-owner") if node.id == role.owner else say("excluded-from-selection")
        else:
            yield node, _refusal(role, node, capacity)


def _refusal(role: Role, node: Node, capacity: Capacity) -> Message:
    """Return the first reason: node state, possible owners (P17), enforced anti-affinity (P23), limits, memory."""
    if capacity.node_refusals[node.id]:
        return capacity.node_refusals[node.id]
    possible = capacity.bookings.possible.get(role.id)
    if possible is not None and node.id not in possible:
        return say("not-possible-owner")
    if role.failed_nodes and (
        failed := next((message for message in role.failed_nodes if ("node", node.id) in message.params), NOTHING)
    ):
        return failed
    if disk := capacity.missing_volume(role, node):
        return say("volume-not-reached-there", disk=disk)
    # A role may stay where it is running: the rule takes effect when it restarts (P24).
    enforced = (*role.anti_affinity, *role.apart_always) if capacity.enforces_anti_affinity else role.apart_always
    if enforced and node.id not in nodes_in_use(role) and _has_conflict(role, node, capacity, enforced):
        return say("anti-affinity-conflict")
    rules = () if node.id in nodes_in_use(role) else _broken_rules(role, node, capacity)
    if broken := next((rule for rule in rules if _forbids(rule, role)), None):
        return say("affinity-rule-conflict", rule=broken.name)
    if _exceeds_node_limit(role, node, capacity):
        return say("node-full", most=capacity.max_vms_per_node)
    if _exceeds_cluster_limit(role, capacity):
        return say("cluster-full", most=capacity.max_vms)
    free = capacity.free_for(role, node)
    # Unknown memory refuses nothing. The candidate has a note instead.
    if node.memory_mb is not None and role.known_memory_mb > free:
        return say("not-enough-memory", needed_mb=role.known_memory_mb, free_mb=max(free, 0))
    return NOTHING


def _exceeds_node_limit(role: Role, node: Node, capacity: Capacity) -> bool:
    """Return whether the node runs the maximum number of virtual machines of its version."""
    if capacity.max_vms_per_node is None or role.type is not RoleType.VIRTUAL_MACHINE:
        return False
    return capacity.bookings.machines[node.id] - int(node.id in nodes_in_use(role)) >= capacity.max_vms_per_node


def _exceeds_cluster_limit(role: Role, capacity: Capacity) -> bool:
    """Return whether the cluster runs the maximum number of virtual machines of its version, without this one."""
    if capacity.max_vms is None or role.type is not RoleType.VIRTUAL_MACHINE or nodes_in_use(role):
        return False
    return capacity.bookings.running >= capacity.max_vms


def _broken_rules(role: Role, node: Node, capacity: Capacity) -> tuple[AffinityRule, ...]:
    """Return the affinity rules that the role would break on the node."""
    return tuple(capacity.affinity.broken_rules(role.id, node.id)) if role.id in capacity.affinity else ()


def _forbids(rule: AffinityRule, role: Role) -> bool:
    """Return whether the broken rule keeps the role from the node. If roles must stay together, one of them may move,
    and the others follow."""
    return rule.strength is Strength.ENFORCED and not (rule.rule_type in TOGETHER and nodes_in_use(role))


def _sort_key(role: Role, node: Node, capacity: Capacity) -> tuple[int, int, bool, int, bool, int, int, str]:
    """Return the sort key of a node: enforced rules, preferred owners, site, affinity, free memory, number of roles,
    name."""
    # The name makes the result unique: the forecast must be the same as what happens.
    preferred = role.preferred_owners
    order = preferred.index(node.id) if node.id in preferred else len(preferred)
    others = capacity.bookings.roles[node.id] - int(node.id in nodes_in_use(role))
    broken = _broken_rules(role, node, capacity)
    return (
        sum(rule.strength is Strength.ENFORCED for rule in broken),
        order,
        _is_other_site(role, node, capacity),
        int(_has_conflict(role, node, capacity, role.anti_affinity)) + len(broken),
        node.is_memory_unknown,
        -capacity.free_for(role, node),
        others,
        node.name,
    )


def _is_other_site(role: Role, node: Node, capacity: Capacity) -> bool:
    """Return whether the node is at another site than the role's owner node."""
    site = capacity.sites.get(role.owner)
    return site is not None and capacity.sites.get(node.id) != site


def _candidate(role: Role, node: Node, capacity: Capacity) -> NodeCandidate:
    notes = []
    if node.id in role.preferred_owners:
        notes.append(say("preferred-owner", rank=role.preferred_owners.index(node.id) + 1))
    if _has_conflict(role, node, capacity, role.anti_affinity):
        notes.append(say("shares-anti-affinity"))
    if _is_other_site(role, node, capacity):
        notes.append(say("at-another-site"))
    notes += [say("breaks-affinity-rule", rule=rule.name) for rule in _broken_rules(role, node, capacity)]
    free_after = None
    if role.memory_mb is None or node.is_memory_unknown:
        notes.append(say("memory-may-not-suffice"))
    else:
        free_after = capacity.free_for(role, node) - role.memory_mb
    return NodeCandidate(node.id, free_after, capacity.bookings.roles[node.id], tuple(notes))


def _has_conflict(role: Role, node: Node, capacity: Capacity, names: Collection[str]) -> bool:
    """Return whether another role with one of these anti-affinity classes is on the node."""
    own = 1 if node.id in nodes_in_use(role) else 0
    return any(capacity.bookings.classes[node.id, name] > own for name in names)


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


def node_refusal(node: Node) -> Message:
    """Return why the node accepts no roles now (its state, or a drain), or NOTHING."""
    leaving = node.paused or node.drain is DrainState.DRAINING
    code = REFUSING_STATES[node.state] or ("node-paused" if leaving else "")
    return say(code) if code else NOTHING

"""Chooses the best node for a role, and gives the reason why a node cannot take it.

Candidates are the running nodes among the possible owners that have what the role needs (`needs`). They are sorted by
preferred owners, anti-affinity, free memory, number of roles, and name.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from clusters.domain.affinity import TOGETHER, AffinityRule, Strength
from clusters.domain.bookings import nodes_in_use
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement.capacity import REFUSING_STATES, Capacity
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleType

ABOUT_THE_NODE = frozenset({*REFUSING_STATES.values(), "already-owner", "excluded-from-selection"})
"""Reasons that would apply to any role."""
MAX_REASONS = 4
SHARES_ANTI_AFFINITY = say("shares-anti-affinity")


@dataclass(frozen=True, slots=True)
class NodeCandidate:
    """A node that can take the role. `notes` are its advantages and disadvantages."""

    node: str
    free_after_mb: int | None  # None: unknown
    roles: int
    notes: tuple[Message, ...] = ()
    is_certain: bool = True  # False: a fact is missing, which the last notes name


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


def rank(
    state: State,
    role_id: str,
    exclude: Collection[str] = frozenset(),
    capacity: Capacity | None = None,
    way: ArrivalMethod = ArrivalMethod.STARTS,
) -> Ranking:
    """Return all nodes, sorted for one role. `exclude` are nodes to leave out, such as the owner."""
    role = state.find(Role, role_id)
    if role is None:
        return Ranking((), ())
    capacity = capacity or Capacity(state)
    checked = list(_check_nodes(role, capacity, exclude, way))
    refusals = tuple(Refusal(node.id, reason) for node, reason in checked if reason)
    fit = [node for node, reason in checked if not reason]
    fit.sort(key=lambda node: _sort_key(role, node, capacity, way))
    return Ranking(tuple(_candidate(role, node, capacity, way) for node in fit), refusals)


def best(
    role: Role, capacity: Capacity, exclude: Collection[str] = frozenset(), way: ArrivalMethod = ArrivalMethod.STARTS
) -> str:
    """Return the best node, or "". Like `rank`, but without reasons and faster."""
    if _is_chosen_by_memory(role, capacity, exclude):
        preferred = first_preferred_owner(role, capacity, exclude, way) if role.preferred_owners else ""
        return preferred or _node_with_most_free_memory(role, capacity, exclude, way)
    fit = (node for node, reason in _check_nodes(role, capacity, exclude, way) if not reason)
    chosen = min(fit, key=lambda node: _sort_key(role, node, capacity, way), default=None)
    return chosen.id if chosen else ""


def still_fitting(role: Role, shown: str, capacity: Capacity, way: ArrivalMethod = ArrivalMethod.STARTS) -> str:
    """Return the node that was shown for the role while the role can still go there, or else ""."""
    return shown if shown not in ("", role.owner) and not refusal(role, shown, capacity, way) else ""


def _is_chosen_by_memory(role: Role, capacity: Capacity, exclude: Collection[str]) -> bool:
    """Return whether only preferred owners and free memory decide the order of the nodes that may run the role."""
    if role.anti_affinity or role.apart_always or role.id in capacity.affinity:
        return False
    if capacity.unknown_memory or capacity.reserved or capacity.sites:
        return False
    # On its own node, the memory that it uses would count as free.
    return all(capacity.node_refusals.get(node, True) or node in exclude for node in nodes_in_use(role))


def first_preferred_owner(
    role: Role, capacity: Capacity, exclude: Collection[str] = frozenset(), way: ArrivalMethod = ArrivalMethod.STARTS
) -> str:
    """Return the first preferred owner that can take the role, or ""."""
    there = (node for node in role.preferred_owners if node in capacity.by_id and node not in exclude)
    return next((node for node in there if not refusal(role, node, capacity, way)), "")


def _node_with_most_free_memory(role: Role, capacity: Capacity, exclude: Collection[str], way: ArrivalMethod) -> str:
    """Return the same as `_sort_key` does for a role without preferences, but faster."""
    if _exceeds_cluster_limit(role, capacity):
        return ""
    lacks = capacity.lacks(role, way)
    possible = capacity.bookings.possible.get(role.id)
    most = capacity.max_vms_per_node if role.type is RoleType.VIRTUAL_MACHINE else None
    needed_mb = role.known_memory_mb
    doubtful = ""
    for negated_free_mb, _roles, _name, node in capacity.rooms():
        if possible is not None and node not in possible:
            continue
        if -negated_free_mb < needed_mb:
            break
        if node in exclude or node in lacks.closed or (most is not None and capacity.bookings.machines[node] >= most):
            continue
        if node not in lacks.doubtful:
            return node
        doubtful = doubtful or node
    return doubtful


def fits(
    role: Role, capacity: Capacity, exclude: Collection[str] = frozenset(), way: ArrivalMethod = ArrivalMethod.STARTS
) -> bool:
    """Return whether any node can take the role."""
    return any(not reason for _, reason in _check_nodes(role, capacity, exclude, way))


def refusal(role: Role, node: str, capacity: Capacity, way: ArrivalMethod = ArrivalMethod.STARTS) -> Message:
    """Return why the node cannot take the role now, or NOTHING."""
    member = capacity.by_id.get(node)
    return _refusal(role, member, capacity, way) if member else say("no-such-node", node=node)


def doubts(role: Role, node: str, capacity: Capacity, way: ArrivalMethod = ArrivalMethod.STARTS) -> tuple[Message, ...]:
    """Return the missing facts because of which a node that does not refuse the role may still fail to run it."""
    lacks = capacity.lacks(role, way)
    found = lacks.doubts(node) if node in lacks.doubtful else ()
    is_unknown = role.memory_mb is None or (role.memory_mb > 0 and node in capacity.unknown_memory)
    if is_unknown:
        return (*found, say("memory-may-not-suffice"))
    return (*found, capacity.why_near_limit) if capacity.is_near_limit(role, node) else found


def why_nowhere(
    role: Role, capacity: Capacity, exclude: Collection[str] = frozenset(), way: ArrivalMethod = ArrivalMethod.STARTS
) -> Message:
    """Return why no node can take a role for which `best` has found none."""
    return no_node(tuple(reason for _node, reason in _check_nodes(role, capacity, exclude, way)))


def no_node(reasons: tuple[Message, ...]) -> Message:
    """Return why no node can take the role: the reason of the nodes that come closest to taking it."""
    own = [reason for reason in reasons if reason.code not in ABOUT_THE_NODE]
    codes = {reason.code for reason in own}
    if "not-enough-memory" in codes:
        return say("not-enough-memory-anywhere") if len(codes) == 1 else say("not-enough-memory-where-allowed")
    if "cluster-full" in codes:
        return next(reason for reason in own if reason.code == "cluster-full")
    if rules := dict.fromkeys(reason.params[0][1] for reason in own if reason.code == "affinity-rule-conflict"):
        return say("affinity-rule-conflict-anywhere", rule=", ".join(rules))
    if "anti-affinity-conflict" in codes:
        return say("anti-affinity-conflict-anywhere")
    if lacking := list(dict.fromkeys(reason for reason in own if reason.code != "not-possible-owner")):
        return say("no-other-node-can-run", why=to_parameter(lacking[:MAX_REASONS]))
    return say("no-possible-owner") if own else say("no-node-can-host")


def _check_nodes(
    role: Role, capacity: Capacity, exclude: Collection[str], way: ArrivalMethod
) -> Iterator[tuple[Node, Message]]:
    for node in capacity.nodes:
        if node.id in exclude:
            yield node, say("already-owner") if node.id == role.owner else say("excluded-from-selection")
        else:
            yield node, _refusal(role, node, capacity, way)


def _refusal(role: Role, node: Node, capacity: Capacity, way: ArrivalMethod) -> Message:
    """Return the first reason: node state, possible owners (P17), needs, enforced rules (P23), limits, memory."""
    if capacity.node_refusals[node.id]:
        return capacity.node_refusals[node.id]
    possible = capacity.bookings.possible.get(role.id)
    if possible is not None and node.id not in possible:
        return say("not-possible-owner")
    if lacking := capacity.lacks(role, way).refusal(node.id):
        return lacking
    # A role may stay where it is running: the rule takes effect when it restarts (P24).
    enforced = (*role.anti_affinity, *role.apart_always) if capacity.enforces_anti_affinity else role.apart_always
    if enforced and node.id not in nodes_in_use(role) and _has_conflict(role, node, capacity, enforced):
        return say("anti-affinity-conflict")
    rules = () if node.id in nodes_in_use(role) else _broken_rules(role, node, capacity)
    if broken := next((rule for rule in rules if _forbids(rule, role, capacity)), None):
        return say("affinity-rule-conflict", rule=broken.name)
    if _exceeds_node_limit(role, node, capacity):
        return say("node-full", most=capacity.max_vms_per_node)
    if _exceeds_cluster_limit(role, capacity):
        return say("cluster-full", most=capacity.max_vms)
    free = capacity.free_for(role, node)
    needed_mb = role.known_memory_mb + _followers_mb(role, node, capacity)
    # Unknown memory refuses nothing. The candidate has a note instead.
    if node.memory_mb is not None and needed_mb > free:
        return say("not-enough-memory", needed_mb=needed_mb, free_mb=max(free, 0))
    return NOTHING


def _followers_mb(role: Role, node: Node, capacity: Capacity) -> int:
    """Return the memory of the roles that would have to follow a running role to the node."""
    if role.id not in capacity.affinity or node.id in nodes_in_use(role) or not nodes_in_use(role):
        return 0
    followers = (capacity.state.find(Role, other) for other in capacity.affinity.followers(role))
    return sum(follower.known_memory_mb for follower in followers if follower)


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


def _forbids(rule: AffinityRule, role: Role, capacity: Capacity) -> bool:
    """Return whether the broken rule keeps the role from the node. If roles must stay together, one of them may move,
    and the others follow. On a node that is being emptied, the first one breaks no rule, and the others must follow."""
    may_lead = bool(nodes_in_use(role)) and not capacity.node_refusals.get(role.owner)
    return rule.strength is Strength.ENFORCED and not (rule.rule_type in TOGETHER and may_lead)


def _sort_key(role: Role, node: Node, capacity: Capacity, way: ArrivalMethod) -> tuple[int | str, ...]:
    """Return the sort key of a node: enforced rules, preferred owners, missing facts, site, affinity, free memory,
    number of roles, name."""
    # The name makes the result unique: the forecast must be the same as what happens.
    preferred = role.preferred_owners
    order = preferred.index(node.id) if node.id in preferred else len(preferred)
    others = capacity.bookings.roles[node.id] - int(node.id in nodes_in_use(role))
    broken = _broken_rules(role, node, capacity)
    return (
        sum(rule.strength is Strength.ENFORCED for rule in broken),
        order,
        node.id in capacity.lacks(role, way).doubtful,
        _is_other_site(role, node, capacity),
        int(_has_conflict(role, node, capacity, role.anti_affinity)) + len(broken),
        node.id in capacity.unknown_memory,
        -capacity.free_for(role, node),
        others,
        node.name,
    )


def _is_other_site(role: Role, node: Node, capacity: Capacity) -> bool:
    """Return whether the node is at another site than the role's owner node."""
    site = capacity.sites.get(role.owner)
    return site is not None and capacity.sites.get(node.id) != site


def _candidate(role: Role, node: Node, capacity: Capacity, way: ArrivalMethod) -> NodeCandidate:
    notes = []
    if node.id in role.preferred_owners:
        notes.append(say("preferred-owner", rank=role.preferred_owners.index(node.id) + 1))
    if _has_conflict(role, node, capacity, role.anti_affinity):
        notes.append(SHARES_ANTI_AFFINITY)
    if _is_other_site(role, node, capacity):
        notes.append(say("at-another-site"))
    notes += [say("breaks-affinity-rule", rule=rule.name) for rule in _broken_rules(role, node, capacity)]
    missing = doubts(role, node.id, capacity, way)
    is_known = role.memory_mb is not None and node.id not in capacity.unknown_memory
    free_after = capacity.free_for(role, node) - role.known_memory_mb if is_known else None
    return NodeCandidate(node.id, free_after, capacity.bookings.roles[node.id], (*notes, *missing), not missing)


def _has_conflict(role: Role, node: Node, capacity: Capacity, names: Collection[str]) -> bool:
    """Return whether another role with one of these anti-affinity classes is on the node."""
    own = 1 if node.id in nodes_in_use(role) else 0
    return any(capacity.bookings.classes[node.id, name] > own for name in names)

"""What roles use on the nodes (memory, number of roles, anti-affinity classes), and the nodes that they may use.

Counting this takes a pass over all roles. The simulator changes roles one by one and updates the figures with `add`
and `allow`, so that placing one role stays fast with thousands of roles.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable

from clusters.domain.items import Resource, Role
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState, RoleType

INACTIVE = frozenset({RoleState.OFFLINE, RoleState.FAILED, RoleState.UNKNOWN})
"""A role in these states uses no memory."""


class Bookings:
    """The use of each node: memory, number of roles, number of virtual machines, and roles by anti-affinity class.

    `running` is the number of running virtual machines. A machine that uses two nodes during a migration counts once.
    """

    def __init__(self) -> None:
        self.running = 0
        self.memory_mb: Counter[str] = Counter()
        self.roles: Counter[str] = Counter()
        self.machines: Counter[str] = Counter()
        self.classes: Counter[tuple[str, str]] = Counter()
        # By role. Roles that may run everywhere, which most do, are left out.
        self.possible: dict[str, frozenset[str]] = {}
        self._owner_sets: dict[tuple[str, ...], frozenset[str]] = {}  # thousands of roles share a few lists

    @classmethod
    def of(cls, state: State) -> Bookings:
        """Count all roles of a state."""
        bookings = cls()
        # The same as `add`. Calling it for thousands of roles would take three times as long.
        by_place = defaultdict(list)
        for role in state.all(Role):
            if role.target or role.anti_affinity or role.apart_always:
                bookings.add(role)
            elif role.state not in INACTIVE:
                by_place[role.owner, role.type].append(role.memory_mb or 0)
        for (node, role_type), sizes in by_place.items():
            machines = len(sizes) if role_type is RoleType.VIRTUAL_MACHINE else 0
            bookings.memory_mb[node] += sum(sizes)
            bookings.roles[node] += 0 if role_type in INTERNAL_ROLES else len(sizes)
            bookings.machines[node] += machines
            bookings.running += machines
        for resource in state.limited_resources():
            bookings._limit(resource)
        return bookings

    def copy(self) -> Bookings:
        """Return an independent copy."""
        copy = Bookings()
        copy.running = self.running
        copy.memory_mb, copy.roles, copy.machines = self.memory_mb.copy(), self.roles.copy(), self.machines.copy()
        copy.classes, copy.possible, copy._owner_sets = self.classes.copy(), dict(self.possible), dict(self._owner_sets)
        return copy

    def add(self, role: Role, sign: int = 1) -> None:
        """Add the use of a role; with -1 subtract it."""
        for node in nodes_in_use(role):
            self.add_on_node(role, node, sign)
        if role.state not in INACTIVE:
            self.running += sign * _machines(role)

    def add_starting(self, role: Role, node: str, sign: int = 1) -> None:
        """Add a role that is about to start on the node, or to move there."""
        self.add_on_node(role, node, sign)
        if role.state in INACTIVE:
            self.running += sign * _machines(role)

    def add_on_node(self, role: Role, node: str, sign: int = 1) -> None:
        """Add the use of the role on that node."""
        self.memory_mb[node] += sign * (role.memory_mb or 0)
        self.roles[node] += sign * (role.type not in INTERNAL_ROLES)
        self.machines[node] += sign * _machines(role)
        # A name in both lists counts once. Otherwise a role would conflict with itself.
        for name in {*role.anti_affinity, *role.apart_always} if role.apart_always else role.anti_affinity:
            self.classes[node, name] += sign

    def allow(self, role: str, resources: Iterable[Resource]) -> None:
        """Record the resources of a role. Each must be allowed on the role's node."""
        self.possible.pop(role, None)
        for resource in resources:
            self._limit(resource)

    def _limit(self, resource: Resource) -> None:
        listed = resource.possible_owners
        if listed is not None:
            # Thousands of roles have the same list, so they share one set.
            allowed = self._owner_sets.get(listed) or self._owner_sets.setdefault(listed, frozenset(listed))
            before = self.possible.get(resource.role, allowed)
            self.possible[resource.role] = allowed if before is allowed else before & allowed


def _machines(role: Role) -> int:
    return int(role.type is RoleType.VIRTUAL_MACHINE)


def memory_in_use(state: State) -> Counter[str]:
    """Return the memory that roles use on each node, in MB. Faster than `Bookings.of`."""
    used = Counter[str]()
    for role in state.all(Role):
        # The same as `nodes_in_use`. Calling it for thousands of roles would take twice as long.
        if role.memory_mb and role.state not in INACTIVE:
            used[role.owner] += role.memory_mb
            if role.target and role.target != role.owner:
                used[role.target] += role.memory_mb
    return used


def nodes_in_use(role: Role) -> tuple[str, ...]:
    """Return the nodes where the role uses memory: its owner and, while it moves, its target."""
    if role.state in INACTIVE:
        return ()
    # A migration needs memory on both nodes until it ends (F01).
    return (role.owner, role.target) if role.target and role.target != role.owner else (role.owner,)


def may_run(role: Role) -> bool:
    """Return whether clients may be using the role. They may if its state is unknown."""
    return role.state not in (RoleState.OFFLINE, RoleState.FAILED) and role.type not in INTERNAL_ROLES

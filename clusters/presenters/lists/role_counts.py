"""Counts the roles of a cluster, and updates the counts when roles change.

The status strip, the tree and the start page need the counts after every change. Most roles are the same objects in two
successive states, so only the others are counted again.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any

from clusters.domain.incidents.circumstances import is_awaited
from clusters.domain.items import Role
from clusters.domain.observing.changes import ItemChange
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleType
from clusters.domain.values.replication import UNHEALTHY
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, moment_of, state_of
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.moves import NEVER, changes_since

NEEDS_ATTENTION = 2
"""Roles with this severity or a higher one need attention."""


def role_severity(role: Role) -> int:
    """Return the severity of the role. A change outside the cluster or an unhealthy replication is a warning."""
    return max(role.severity, NEEDS_ATTENTION if role.drift or role.replication_health in UNHEALTHY else 0)


@dataclass(frozen=True, slots=True)
class RoleCounts:
    """The numbers of roles by status, owner node, severity and quick filter, the roles that need attention, and the ids
    of the groups with core resources."""

    statuses: Counter[str]
    owners: Counter[str]
    severity: Counter[int]
    chips: Counter[str]
    with_issues: dict[str, Role]
    core: frozenset[str]
    storage: int = 0  # roles that the list has, although they are no workloads
    awaited: dict[str, Role] = field(default_factory=dict)

    @property
    def total(self) -> int:
        return self.listed - self.storage

    @property
    def listed(self) -> int:
        return self.severity.total()

    @property
    def worst(self) -> int:
        return max(+self.severity, default=0)


_cache: dict[int, tuple[int, RoleCounts]] = {}
"""By cluster, with the number of the observation that was counted."""


def role_counts(cluster: Cluster) -> RoleCounts:
    """Count the roles that the pages of the cluster show."""
    return _count_earlier(cluster) if moment_of(cluster) else count_roles(cluster.pk, state_of(cluster))


@cached_until_change
def _count_earlier(cluster: Cluster) -> RoleCounts:
    return count(state_of(cluster))


def count_roles(cluster_id: int, state: State) -> RoleCounts:
    """Count the roles of this state, without the internal groups of the cluster."""
    cached = _cache.get(cluster_id)
    observation, changes = changes_since(cluster_id, Role.kind, state, cached[0] if cached else NEVER)
    if cached is None or changes is None:
        cached = _cache[cluster_id] = observation, count(state)
    elif changes:
        cached = _cache[cluster_id] = observation, apply_changes(cached[1], changes)
    return cached[1]


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _cache.pop(cluster_id, None)


def count(state: State) -> RoleCounts:
    """Count all roles."""
    roles = [role for role in state.all(Role) if role.type not in INTERNAL_ROLES]
    core = RoleType.CORE
    workloads = [role for role in roles if role.is_workload]
    severities = list(map(role_severity, roles))
    return RoleCounts(
        Counter(map(attrgetter("status"), workloads)),
        Counter(map(attrgetter("owner"), workloads)),
        Counter(severities),
        +Counter({chip.name: chip.count(roles) for chip in KINDS["role"].chips}),
        {role.id: role for role, severity in zip(roles, severities, strict=True) if severity >= NEEDS_ATTENTION},
        frozenset(role.id for role in state.all(Role) if role.type == core),
        len(roles) - len(workloads),
        {role.id: role for role in roles if is_awaited(role)},
    )


def apply_changes(counts: RoleCounts, changes: Sequence[ItemChange]) -> RoleCounts:
    """Return the counts after these changes."""
    removed = (change.before for change in changes if change.before is not None)
    added = (change.after for change in changes if change.after is not None)
    return _updated(counts, removed, added)


def _updated(counts: RoleCounts, removed: Iterable[Any], added: Iterable[Any]) -> RoleCounts:
    statuses = counts.statuses.copy()
    owners = counts.owners.copy()
    severity = counts.severity.copy()
    chips = counts.chips.copy()
    with_issues = dict(counts.with_issues)
    awaited = dict(counts.awaited)
    core = counts.core
    for sign, roles in ((-1, removed), (1, added)):
        for role in roles:
            if role.type in INTERNAL_ROLES:
                if role.type == RoleType.CORE:
                    core = core | {role.id} if sign > 0 else core - {role.id}
                continue
            if role.is_workload:
                statuses[role.status] += sign
                owners[role.owner] += sign
            severity[role_severity(role)] += sign
            for chip in KINDS["role"].chips:
                chips[chip.name] += sign * chip.shows(role)
            with_issues.pop(role.id, None)
            if sign > 0 and role_severity(role) >= NEEDS_ATTENTION:
                with_issues[role.id] = role
            awaited.pop(role.id, None)
            if sign > 0 and is_awaited(role):
                awaited[role.id] = role
    storage = severity.total() - statuses.total()
    return RoleCounts(+statuses, +owners, +severity, +chips, with_issues, core, storage, awaited)

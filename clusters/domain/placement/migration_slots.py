"""Limits on simultaneous live migrations.

A node takes part in a limited number of live migrations, incoming and outgoing together (F05, D01, D02). Further ones
wait, or are refused by Windows Server 2008 R2, which has no queue. Clusters without such a setting have no limit.
"""

from clusters.domain.items import ClusterInfo, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.versions.profiles import migration_limit, number
from clusters.domain.versions.windows_versions import windows_version


def max_per_node(info: ClusterInfo) -> int | None:
    """Return the maximum number of live migrations on a node; None without a limit."""
    profile = windows_version(info)
    if profile is None:
        # Pacemaker's setting. Without it, migrations only depend on the load of the nodes, which cannot be predicted.
        limit = number(info.properties, "migration-limit", 0)
        return limit if limit > 0 else None
    host = number(info.properties, "MaximumVirtualMachineMigrations", profile.max_live_migrations)
    # Windows Server 2022 got this property with an update.
    here = number(info.properties, "MaximumParallelMigrations", host)
    return migration_limit(profile, here, host)


def refuses_excess(info: ClusterInfo) -> bool:
    """Return whether a live migration beyond the limit is refused instead of queued (F05)."""
    profile = windows_version(info)
    return profile is not None and profile.refuses_second_migration


class Slots:
    """The live migrations in progress on each node, counted once for all possible targets."""

    def __init__(self, state: State) -> None:
        self.limit = max_per_node(state.cluster)
        self.refuses = refuses_excess(state.cluster)
        self._busy: dict[str, list[str]] = {}
        for role in state.all(Role):
            if role.status == RoleStatus.LIVE_MIGRATING:
                for node in {role.owner, role.target} - {""}:
                    self._busy.setdefault(node, []).append(role.id)

    def wait_reason(self, source: str, target: str) -> Message:
        """Return why a migration between two nodes would have to wait, or NOTHING."""
        node = self._full_node(source, target)
        if node and not self.refuses:
            return say("slots-taken", node=node, used=len(self._busy.get(node, [])), limit=self.limit)
        return self.limit_reached(source, target)

    def limit_reached(self, source: str, target: str) -> Message:
        """Return the migrations that keep one between these nodes from starting, or NOTHING."""
        node = self._full_node(source, target)
        behind = ",".join(sorted(self._busy.get(node, [])))
        return say("migration-limit", node=node, limit=self.limit, behind=behind) if node else NOTHING

    def _full_node(self, *nodes: str) -> str:
        if self.limit is None:
            return ""
        return next((node for node in nodes if len(self._busy.get(node, [])) >= self.limit), "")

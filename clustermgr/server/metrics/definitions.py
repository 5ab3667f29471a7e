"""The metrics: names, help texts, labels and values.

A value that is unknown is left out, or counted as unknown. Counters begin with 0, because Prometheus does not see an
increase when a counter appears with another value.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from clustermgr.server.metrics.figures import Contact, Event, Figures
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.operations import ENDS, OPEN, Status
from clusters.domain.placement.replicas import has_old_copy
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.pools.states import StorageHealth
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.values.legible import legible
from clusters.domain.values.replication import ReplicationHealth
from clusters.ledger import totals
from clusters.presenters.lists.summary import shown_roles
from vms.domain.items import VirtualMachine
from vms.domain.replicas.rules import SIDES

INCIDENT_LEVELS = {2: "warning", 3: "critical"}
REPLICATION_STATES = ("normal", "warning", "critical", "too-old", "unknown")

Labels = tuple[str, ...]
Values = Mapping[Labels, float]
"""Values by labels, without the label `cluster`, which every metric has."""


@dataclass(frozen=True, slots=True)
class Metric:
    """A counter if its name ends in "_total", otherwise a gauge."""

    name: str
    help: str
    labels: Labels = ()


CLUSTER = Metric("clustermgr_cluster_info", "The displayed name of the cluster. Always 1.", ("name",))
RESPONDING = Metric("clustermgr_cluster_responding", "Whether the cluster responds: 1 or 0.")
AGE = Metric("clustermgr_data_age_seconds", "Time since the last response of the cluster.")
QUORUM = Metric("clustermgr_quorum", "Whether the cluster has quorum: 1 or 0.")
MARGIN = Metric("clustermgr_quorum_margin", "Nodes that can fail at the same time without loss of quorum.")
VOTES = Metric("clustermgr_votes", "All votes, including the vote of the witness.")
VOTES_PRESENT = Metric("clustermgr_votes_present", "Votes of the nodes that are up, and of the witness.")
VOTES_NEEDED = Metric("clustermgr_votes_needed", "Votes that are needed for quorum.")
NODES = Metric("clustermgr_nodes", "Nodes by state.", ("state",))
ROLES = Metric("clustermgr_roles", "Roles by state.", ("state",))
REPLICATIONS = Metric("clustermgr_replications", "Primaries and replicas by state.", ("state",))
POOL_HEALTHY = Metric(
    "clustermgr_pool_healthy", "Whether the pool and its virtual disks are healthy: 1 or 0.", ("name",)
)
PATCHING_MISSED = Metric("clustermgr_patching_missed", "Whether the patching schedule needs attention: 1 or 0.")
INCIDENTS = Metric("clustermgr_incidents", "Open incidents by level.", ("level",))
OPEN_OPERATIONS = Metric("clustermgr_operations_in_progress", "Operations that have not ended.")
OPERATIONS = Metric("clustermgr_operations_total", "Ended operations by result.", ("result",))
MIGRATIONS = Metric("clustermgr_live_migrations_total", "Live migrations with a known blackout.")
BLACKOUTS = Metric(
    "clustermgr_live_migration_blackout_seconds_total",
    "Time that virtual machines did not respond during live migrations.",
)
ROLE_ONLINE = Metric("clustermgr_role_online", "Whether the role is online: 1 or 0.", ("role", "name"))
LAST_BLACKOUT = Metric(
    "clustermgr_role_last_blackout_seconds",
    "Time that the virtual machine did not respond during its last live migration.",
    ("role", "name"),
)
PROCESSES = Metric("clustermgr_processes", "Running processes of the console.", ("version", "stored_format"))
CONSOLE_FAULTS = Metric(
    "clustermgr_console_faults", "Faults of the console itself, as the page Health lists them.", ("part",)
)

OF_CLUSTERS = (
    CLUSTER, RESPONDING, QUORUM, MARGIN, VOTES, VOTES_PRESENT, VOTES_NEEDED, NODES, ROLES, INCIDENTS,
    OPEN_OPERATIONS, OPERATIONS, MIGRATIONS, BLACKOUTS, REPLICATIONS, POOL_HEALTHY, PATCHING_MISSED,
)  # fmt: skip
OF_ROLES = (ROLE_ONLINE, LAST_BLACKOUT)


def values_of(figures: Figures) -> dict[Metric, Values]:
    """Return the values of a cluster, except the age of its data, which changes all the time. Unknown values are left
    out."""
    state = figures.state
    responds = figures.contact.responds
    return {
        CLUSTER: {(legible(figures.cluster.name),): 1},
        RESPONDING: {(): responds},
        NODES: _by_state(NodeState, map(_node_state, state.all(Node)), responds),
        ROLES: _by_state(RoleState, (role.state for role in shown_roles(state)), responds),
        INCIDENTS: {(word,): figures.incidents.get(level, 0) for level, word in INCIDENT_LEVELS.items()},
        OPEN_OPERATIONS: {(): sum(_event(figures, status).count for status in OPEN)},
        OPERATIONS: {(status.value,): _ended_operations(figures, status) for status in Status if status in ENDS},
        MIGRATIONS: {(): _event(figures, totals.LIVE_MIGRATIONS).count},
        BLACKOUTS: {(): round(_event(figures, totals.LIVE_MIGRATIONS).seconds, 3)},
        PATCHING_MISSED: {(): figures.has_missed_patching},
        **({POOL_HEALTHY: pools} if responds and (pools := dict(_pools(state))) else {}),
        **dict(_replications(state.all(Role), responds)),
        **dict(_quorum(state.cluster, figures.contact)),
    }


def values_of_roles(figures: Figures) -> dict[Metric, Values]:
    """Return the values of each role, as far as they are known."""
    if not figures.contact.responds:
        return {}
    roles = [role for role in shown_roles(figures.state) if role.state is not RoleState.UNKNOWN]
    machines = figures.state.all(VirtualMachine)
    blackouts = {vm.role: vm.blackout_ms / 1000 for vm in machines if vm.blackout_ms is not None}
    return {
        ROLE_ONLINE: {_labels(role): role.state is RoleState.ONLINE for role in roles},
        LAST_BLACKOUT: {_labels(role): blackouts[role.id] for role in roles if role.id in blackouts},
    }


def _labels(role: Role) -> Labels:
    # Two roles may have the same name, but never the same id.
    return legible(role.id), role.name


def _quorum(info: ClusterInfo, contact: Contact) -> Iterator[tuple[Metric, Values]]:
    if info.has_quorum is False and contact.without_quorum:
        yield QUORUM, {(): 0}
    elif info.has_quorum is not None and contact.responds:
        yield QUORUM, {(): info.has_quorum and not info.is_frozen}
        yield MARGIN, {(): info.survives if info.has_quorum else 0}
        yield VOTES, {(): info.votes}
        yield VOTES_PRESENT, {(): info.votes_present}
        yield VOTES_NEEDED, {(): info.votes_needed}


def _pools(state: State) -> Iterator[tuple[Labels, float]]:
    for pool in (one for one in state.all(StoragePool) if not one.unread):
        found = {pool.health, *(disk.health for disk in state.all(PoolVirtualDisk) if disk.pool == pool.id)}
        has_problem = bool(found - {StorageHealth.HEALTHY, StorageHealth.UNKNOWN})
        if has_problem or StorageHealth.UNKNOWN not in found:
            yield (legible(pool.name),), not has_problem


def _replications(roles: Iterable[Role], responds: bool) -> Iterator[tuple[Metric, Values]]:
    sides = (role for role in roles if role.replication_mode in SIDES)
    if counts := Counter(_replication_state(role) if responds else "unknown" for role in sides):
        yield REPLICATIONS, {(state,): counts[state] for state in REPLICATION_STATES}


def _replication_state(role: Role) -> str:
    if has_old_copy(role):
        return "too-old"
    is_age_read = role.replication is not None and role.replication.interval_s is not None
    is_unproven = role.replication_health is ReplicationHealth.NORMAL and not is_age_read
    return "unknown" if is_unproven else role.replication_health.value or "unknown"


def _node_state(node: Node) -> NodeState:
    return NodeState.PAUSED if node.paused and node.state is NodeState.UP else node.state


def _by_state(states: type[NodeState] | type[RoleState], present: Iterable[str], responds: bool) -> Values:
    """Return the number of objects in each state. If the cluster does not respond, all their states are unknown."""
    counts = Counter(present if responds else ("unknown" for _ in present))
    return {(state.value,): counts[state] for state in states}


def _ended_operations(figures: Figures, result: Status) -> int:
    """Return the number of operations with this result, also of those that were deleted since."""
    return _event(figures, result).count + _event(figures, totals.deleted_operations(result)).count


def _event(figures: Figures, name: str) -> Event:
    return figures.events.get(name, Event())

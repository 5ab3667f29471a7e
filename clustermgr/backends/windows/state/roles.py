"""Roles: their state, the status that lists show, and their settings."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import AVAILABLE_STORAGE, CORE, Group
from clustermgr.backends.windows.state.records import UNLIMITED, safe_text
from clustermgr.backends.windows.state.shares import shares_of
from clusters.domain.items import Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.placement.replicas import is_waiting_replica
from clusters.domain.states import ResourceState, RoleState, RoleType
from clusters.domain.values.backups import Backup
from clusters.domain.values.replication import Replication, ReplicationHealth, ReplicationMode
from clusters.domain.values.role_statuses import RoleStatus, role_severity

TYPES = {
    CORE: RoleType.CORE, AVAILABLE_STORAGE: RoleType.AVAILABLE_STORAGE, 100: RoleType.FILE_SERVER,
    107: RoleType.GENERIC_APPLICATION, 108: RoleType.GENERIC_SERVICE, 109: RoleType.GENERIC_SCRIPT,
    111: RoleType.VIRTUAL_MACHINE,
    101: RoleType.PRINT_SERVER, 102: RoleType.DHCP_SERVER, 103: RoleType.DTC, 104: RoleType.MESSAGE_QUEUING,
    105: RoleType.WINS_SERVER, 106: RoleType.DFS_NAMESPACE_SERVER, 110: RoleType.ISNS_SERVER,
    112: RoleType.CONNECTION_BROKER, 113: RoleType.ISCSI_TARGET_SERVER, 114: RoleType.SCALE_OUT_FILE_SERVER,
    115: RoleType.REPLICA_BROKER, 116: RoleType.TASK_SCHEDULER, 117: RoleType.CLUSTER_AWARE_UPDATING,
    118: RoleType.CLUSTER_SET, 119: RoleType.STORAGE_REPLICA, 120: RoleType.REPLICA_COORDINATOR,
    122: RoleType.INFRASTRUCTURE_FILE_SERVER, 123: RoleType.SDDC_MANAGEMENT, 124: RoleType.USER_MANAGER,
}  # fmt: skip
STATES = {0: RoleState.ONLINE, 1: RoleState.OFFLINE, 2: RoleState.FAILED, 3: RoleState.PARTIAL, 4: RoleState.PENDING}
LOCKED = 1
PREEMPTED = 2
QUEUED = 4
LACKS_RESOURCES = 8
WAITS_TO_START = 16
FAILURE_INSIDE = 32
CONFLICT = 64
NETWORK_FAILURE = 128
UNMONITORED = 256
WAITS_FOR_PROVIDERS = 4096
CANNOT_START = PREEMPTED | LACKS_RESOURCES | WAITS_TO_START | CONFLICT | WAITS_FOR_PROVIDERS
REASONS = {
    WAITS_FOR_PROVIDERS: say("waits-for-providers"),
    PREEMPTED: say("windows-role-preempted"),
    CONFLICT: say("anti-affinity-conflict-anywhere"),
    LACKS_RESOURCES: say("windows-role-lacks-resources"),
    NETWORK_FAILURE: say("windows-role-network-failure"),
    FAILURE_INSIDE: say("windows-role-failure-inside"),
}
LAST_HOUR = 23
DEFAULTS = Role("", "")


@dataclass(frozen=True, slots=True)
class Guest:
    """What the virtual machine of a role adds to it."""

    status: str = ""  # its own state, or how it migrates
    state: RoleState | None = None  # of the role, if that of the group would mislead
    progress: int | None = None
    memory_mb: int | None = 0
    information: Message = NOTHING
    replication_mode: ReplicationMode = ReplicationMode.NONE
    replication_health: ReplicationHealth = ReplicationHealth.NONE
    ip_addresses: tuple[str, ...] = ()
    backup: Backup = Backup.NONE
    replication: Replication | None = None
    is_off_on_purpose: bool = False  # only its configuration was brought online


NO_GUEST = Guest()


def role_of(facts: Facts, group: Group, resources: Sequence[Resource], guest: Guest) -> Role:
    row = group.row
    old = facts.draft.find(Role, group.id) or DEFAULTS
    owner = facts.node_id(row.text("OwnerNode"))
    state = guest.state or STATES.get(row.code("State"), RoleState.UNKNOWN)
    flags = row.flags("StatusInformation")
    if state not in (RoleState.OFFLINE, RoleState.UNKNOWN) and not facts.is_in_service(owner):
        flags |= UNMONITORED
    status = _status(state, flags, guest.status) or _own_status(state, resources)
    wanted = row.is_on("PersistentState")
    role = Role(
        group.id, row.text("Name"), TYPES.get(group.type, RoleType.OTHER), state, status, role_severity(status),
        guest.progress, owner, priority=row.number_or("Priority", old.priority),
        preferred_owners=_preferred_owners(facts, group, old),
        failover_threshold=row.number("FailoverThreshold", UNLIMITED - 1),
        failover_period_h=row.number_or("FailoverPeriod", old.failover_period_h, UNLIMITED // 3600),
        failback=row.code("AutoFailbackType") == 1, failback_from_h=row.number("FailbackWindowStart", LAST_HOUR),
        failback_to_h=row.number("FailbackWindowEnd", LAST_HOUR),
        anti_affinity=tuple(dict.fromkeys(map(safe_text, row.texts("AntiAffinityClassNames")))),
        memory_mb=guest.memory_mb, persistent_online=old.persistent_online if wanted is None else wanted,
        information=_information(status, flags, resources) or guest.information,
        shares=shares_of(facts, group, owner, old.shares), replication_mode=guest.replication_mode,
        replication_health=guest.replication_health, ip_addresses=guest.ip_addresses, backup=guest.backup,
        replication=guest.replication,
    )  # fmt: skip
    is_off_on_purpose = guest.is_off_on_purpose or (state is RoleState.OFFLINE and is_waiting_replica(role))
    return replace(role, persistent_online=False) if role.persistent_online and is_off_on_purpose else role


def _status(state: RoleState, flags: int, of_guest: str) -> str:
    """Return the first status that is true, or "" if the state of the role says all."""
    is_monitored = not flags & UNMONITORED
    statuses = {
        RoleStatus.LIVE_MIGRATING: of_guest == RoleStatus.LIVE_MIGRATING,
        RoleStatus.QUEUED: of_guest == RoleStatus.QUEUED or (flags & QUEUED and is_monitored),
        RoleStatus.FAILED: state is RoleState.FAILED,
        RoleStatus.PAUSED_CRITICAL: of_guest == RoleStatus.PAUSED_CRITICAL,
        RoleStatus.ANTI_AFFINITY_CONFLICT: flags & CONFLICT,
        RoleStatus.WAITING: flags & (WAITS_TO_START | WAITS_FOR_PROVIDERS)
        or (flags & CANNOT_START and state is RoleState.OFFLINE),
        RoleStatus.APPLICATION_CRITICAL: of_guest == RoleStatus.APPLICATION_CRITICAL,
        RoleStatus.UNKNOWN: state is RoleState.UNKNOWN and is_monitored,
        RoleStatus.UNMONITORED: not is_monitored,
        RoleStatus.LOCKED: flags & LOCKED,
    }
    return next((status for status, is_true in statuses.items() if is_true), of_guest)


def _own_status(state: RoleState, resources: Sequence[Resource]) -> str:
    if state is RoleState.PENDING:
        states = {resource.state for resource in resources}
        return RoleStatus.STOPPING if ResourceState.OFFLINE_PENDING in states else RoleStatus.STARTING
    return ROLE_STATUSES[state]


def _information(status: str, flags: int, resources: Sequence[Resource]) -> Message:
    failed = next((resource for resource in resources if resource.state is ResourceState.FAILED), None)
    if failed and not flags & CANNOT_START:
        return say("resource-failed", resource=failed.name)
    reasons = (reason for flag, reason in REASONS.items() if flags & flag)
    return next(reasons, say("resources-offline") if status == RoleStatus.PARTIAL else NOTHING)


def _preferred_owners(facts: Facts, group: Group, old: Role) -> tuple[str, ...]:
    if not facts.is_read_since("preferred", max(group.named, facts.nodes_named)):
        return tuple(node for node in old.preferred_owners if node in facts.nodes)
    return facts.node_ids(row.text("Node") for row in facts.rows_with("preferred", "Group", group.name))

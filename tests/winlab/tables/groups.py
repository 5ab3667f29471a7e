"""Roles as groups, with their resources and parameters."""

from dataclasses import dataclass

from clustermgr.backends.simulator.machines import storage_migration
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.states import ResourceState, RoleState, RoleType
from tests.winlab import ids
from tests.winlab.tables.columns import NONE, ROW, Row
from tests.winlab.tables.view import View, type_name
from vms.domain.items import Heartbeat, Power, VirtualMachine

GROUP_TYPES = {
    RoleType.CORE: 1, RoleType.AVAILABLE_STORAGE: 2, RoleType.FILE_SERVER: 100, RoleType.GENERIC_APPLICATION: 107,
    RoleType.GENERIC_SERVICE: 108, RoleType.GENERIC_SCRIPT: 109, RoleType.VIRTUAL_MACHINE: 111, RoleType.OTHER: 9999,
    RoleType.PRINT_SERVER: 101, RoleType.DHCP_SERVER: 102, RoleType.DTC: 103, RoleType.MESSAGE_QUEUING: 104,
    RoleType.WINS_SERVER: 105, RoleType.DFS_NAMESPACE_SERVER: 106, RoleType.ISNS_SERVER: 110,
    RoleType.CONNECTION_BROKER: 112, RoleType.ISCSI_TARGET_SERVER: 113, RoleType.SCALE_OUT_FILE_SERVER: 114,
    RoleType.REPLICA_BROKER: 115, RoleType.TASK_SCHEDULER: 116, RoleType.CLUSTER_AWARE_UPDATING: 117,
    RoleType.CLUSTER_SET: 118, RoleType.STORAGE_REPLICA: 119, RoleType.REPLICA_COORDINATOR: 120,
    RoleType.INFRASTRUCTURE_FILE_SERVER: 122, RoleType.SDDC_MANAGEMENT: 123, RoleType.USER_MANAGER: 124,
}  # fmt: skip
GROUP_STATES = {
    RoleState.ONLINE: 0, RoleState.OFFLINE: 1, RoleState.FAILED: 2, RoleState.PARTIAL: 3, RoleState.PENDING: 4,
    RoleState.UNKNOWN: NONE,
}  # fmt: skip
RESOURCE_STATES = {
    ResourceState.ONLINE: 2, ResourceState.OFFLINE: 3, ResourceState.FAILED: 4, ResourceState.ONLINE_PENDING: 129,
    ResourceState.OFFLINE_PENDING: 130, ResourceState.UNKNOWN: NONE,
}  # fmt: skip
GROUP_FLAGS = {
    "Locked": 1, "Preempted": 2, "Queued": 4, "PhysicalResourcesLacking": 8, "WaitingToStart": 16,
    "EmbeddedFailure": 32, "OfflineAntiAffinityConflict": 64, "Unmonitored": 256, "WaitingForDependencies": 4096,
}  # fmt: skip
MOVE_TYPES = ("turn-off", "quick", "shut-down", "shut-down-forced", "live")
RESOURCE_FLAGS = {"Locked": 1, "EmbeddedFailure": 2, "Unmonitored": 64}
ACTIVITIES = {"Ok": 2, "WaitingToStart": 32771, "MigratingVirtualMachine": 32774, "StorageMigrationPhaseOne": 32778}
"""What Hyper-V does with a machine: the upper half of ResourceSpecificData1."""
WITH_SETTING = (
    "IP Address", "Network Name", "Generic Application", "Generic Script", "Generic Service", "File Share Witness",
)  # fmt: skip
MACHINE = "Virtual Machine"
RESOURCE_FAILED = 5038
LOOKS_ALIVE_MS, IS_ALIVE_MS = 5_000, 60_000  # of every resource type


@dataclass(frozen=True, slots=True)
class Member:
    """A resource. `unlisted` has what else raises a notification when it changes."""

    row: Row
    parameters: Row | None = None
    unlisted: tuple[object, ...] = ()


@dataclass(frozen=True, slots=True)
class Group:
    row: Row
    members: tuple[Member, ...]
    unlisted: tuple[object, ...] = ()


def group_of(view: View, role: Role) -> Group:
    resources, machine = view.state.resources_of(role.id), view.state.find(VirtualMachine, role.id)
    row = group_row(view, role, _group_flags(view, role, resources, machine))
    members = tuple(member_of(view, row, resource, role, machine) for resource in resources)
    return Group(row, members, role.preferred_owners)


def _is_wanted(view: View, role: Role) -> bool:
    """Windows keeps the persistent state while the cluster shuts down. The simulator only remembers it."""
    memo = view.engine.memo
    if role.persistent_online or "stopping" not in memo:
        return role.persistent_online
    return any(f"was-wanted:{resource.id}" in memo for resource in view.state.resources_of(role.id))


def group_row(view: View, role: Role, flags: int = 0) -> Row:
    return ROW["groups"](
        Id=ids.group_id(role.id), Name=role.name, State=GROUP_STATES[role.state], OwnerNode=view.node_name(role.owner),
        GroupType=GROUP_TYPES[role.type], StatusInformation=str(flags), Priority=role.priority,
        PersistentState=_is_wanted(view, role), AutoFailbackType=int(role.failback),
        FailbackWindowStart=_or(role.failback_from_h, -1), FailbackWindowEnd=_or(role.failback_to_h, -1),
        FailoverThreshold=_or(role.failover_threshold, NONE), FailoverPeriod=role.failover_period_h,
        AntiAffinityClassNames=role.anti_affinity or None,
    )  # fmt: skip


def member_of(
    view: View, group: Row, resource: Resource, role: Role | None = None, machine: VirtualMachine | None = None
) -> Member:
    kind, identity = type_name(resource.type), ids.resource_id(resource.id)
    machine = machine if kind == MACHINE else None
    row = ROW["resources"](
        Id=identity, Name=view.resource_name(resource), State=RESOURCE_STATES[resource.state], Type=kind,
        OwnerGroup=group.Name, OwnerNode=group.OwnerNode,
        StatusInformation=str(_resource_flags(resource, role, machine)), IsClusterSharedVolume=group.GroupType == 4,
        ResourceSpecificData1=str(_activity(view, role, machine) if role and machine else 0),
        LastOperationStatusCode=str(RESOURCE_FAILED if resource.state is ResourceState.FAILED else 0),
        EmbeddedFailureAction=0 if machine and not machine.monitor_applications else 2,
        RestartAction=resource.restart_action, RestartThreshold=resource.restart_threshold,
        RestartPeriod=resource.restart_period_s * 1000, RestartDelay=resource.restart_delay_ms,
        RetryPeriodOnFailure=NONE if resource.retry_period_s is None else resource.retry_period_s * 1000,
        PendingTimeout=resource.pending_timeout_s * 1000,
        LooksAlivePollInterval=NONE if resource.looks_alive_ms == LOOKS_ALIVE_MS else resource.looks_alive_ms,
        IsAlivePollInterval=NONE if resource.is_alive_ms == IS_ALIVE_MS else resource.is_alive_ms,
        SeparateMonitor=False,
    )  # fmt: skip
    disk = view.state.find(Disk, resource.id) if kind == "Physical Disk" else None
    unlisted = (resource.depends_on, resource.depends_on_any, resource.possible_owners, disk and disk.state)
    return Member(row, _parameters(row, resource, machine), unlisted)


def _parameters(row: Row, resource: Resource, machine: VirtualMachine | None) -> Row | None:
    if machine:
        # Windows writes some of these ids with braces, and leaves out values that were never changed.
        identity = ids.machine_id(machine).upper()
        return ROW["parameters"](
            row.Id, VmID=identity if identity[0] < "8" else f"{{{identity}}}",
            OfflineAction=None if machine.offline_action == 1 else int(machine.offline_action),
            CheckHeartbeat=None if machine.monitor_heartbeat else 0,
            DefaultMoveType=MOVE_TYPES.index(machine.default_move) if machine.default_move else -1,
        )  # fmt: skip
    if row.Type not in WITH_SETTING:
        return None
    return ROW["parameters"](row.Id, Setting=resource.setting or (row.Name if row.Type == "Network Name" else None))


def _group_flags(view: View, role: Role, resources: tuple[Resource, ...], machine: VirtualMachine | None) -> int:
    engine = view.engine
    lacks_room = role.status == "waiting" and role.id in engine.waiting
    flags = {
        "Locked": any(resource.locked for resource in resources),
        "Preempted": lacks_room and f"preempted:{role.id}" in engine.memo,
        "Queued": role.status == "queued",
        "PhysicalResourcesLacking": lacks_room and "memory" in repr(role.information),
        "WaitingToStart": lacks_room,
        "EmbeddedFailure": machine is not None and machine.heartbeat is Heartbeat.APPLICATION_CRITICAL,
        "OfflineAntiAffinityConflict": role.status == "anti-affinity-conflict",
        "Unmonitored": role.status == "unmonitored",
        "WaitingForDependencies": role.id in engine.awaiting_providers,
    }
    return sum(GROUP_FLAGS[name] for name, is_set in flags.items() if is_set)


def _resource_flags(resource: Resource, role: Role | None, machine: VirtualMachine | None) -> int:
    flags = RESOURCE_FLAGS["Locked"] * resource.locked
    if role and machine:
        flags += RESOURCE_FLAGS["EmbeddedFailure"] * (machine.heartbeat is Heartbeat.APPLICATION_CRITICAL)
        flags += RESOURCE_FLAGS["Unmonitored"] * (role.status == "unmonitored")
    return flags


def activity_of(view: View, machine: VirtualMachine) -> str:
    """Return a key of ACTIVITIES."""
    if transfer := view.engine.transfers.get(machine.role):
        return "MigratingVirtualMachine" if transfer.running else "Ok"
    job = view.engine.jobs.get(f"role/{machine.role}")
    return "StorageMigrationPhaseOne" if job and job.work == storage_migration.WORK else "Ok"


def _activity(view: View, role: Role, machine: VirtualMachine) -> int:
    activity = activity_of(view, machine)
    if activity == "Ok" and machine.power is not Power.RUNNING:
        return 0
    return ACTIVITIES[activity] << 32 | (role.progress or 0)


def _or(value: int | None, default: int) -> int:
    return default if value is None else value

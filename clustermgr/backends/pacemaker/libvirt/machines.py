"""Combines what the cluster reports of a role and what its host reports of the virtual machine. Pure.

The cluster knows the owner of a role, and the host knows whether the guest is running. During a live migration two
hosts know the machine, and only the report of the owner counts.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.checks.responses import is_for_machines
from clustermgr.backends.pacemaker.libvirt.domain_stats import Load, MigrationJob, Stats, Transferred
from clustermgr.backends.pacemaker.libvirt.drift import drift
from clustermgr.backends.pacemaker.libvirt.offline import offline_action, state_file
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clusters.domain.addresses import is_remote
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task
from clusters.domain.placement.host_memory import LEAST_MB
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import WARNING, RoleStatus, role_severity
from vms.domain.drift import changes
from vms.domain.items import MigrationState, OfflineAction, Power, VirtualMachine

HYPERVISOR_STATES = frozenset({Power.PAUSED, Power.PAUSED_CRITICAL, Power.SAVED})
"""States that only the hypervisor knows: the cluster reports a paused guest as running and a saved one as stopped."""
GENTLE_FIRST = (OfflineAction.SAVE, OfflineAction.SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED, OfflineAction.TURN_OFF)
UP = frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL})

DEFAULT_POWER: dict[str, Power] = {
    RoleStatus.STARTING: Power.STARTING,
    RoleStatus.STOPPING: Power.STOPPING,
    RoleStatus.OFF: Power.OFF,
    RoleStatus.FAILED: Power.OFF,
}
"""The state of a machine that its owner does not know, by the status of its role. For a running role it is unknown."""

CONTRADICTIONS = {Power.OFF: say("guest-off"), Power.UNKNOWN: say("guest-not-known")}
"""Explains the status of a role that differs from what the cluster reports."""


@dataclass(frozen=True, slots=True)
class Host:
    """The report of one host: its machines, the migrations from it, its load, and what its machines have transferred
    by which wall time (None if they are unknown).

    `at` is the wall time of the query.
    """

    machines: Mapping[str, Stats]
    jobs: Mapping[str, MigrationJob]
    at: datetime
    load: Load | None = None
    # Definitions of running machines, by name; some are from earlier observations
    running: Mapping[str, Domain] = field(default_factory=dict)
    blackouts: Mapping[str, int] = field(default_factory=dict)  # in milliseconds, by name, after live migrations
    transferred: tuple[datetime, Mapping[str, Transferred]] | None = None
    addresses: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by name, if the guest was asked


@dataclass(frozen=True, slots=True)
class Subject:
    """A role with its virtual machine, as far as the cluster and its storage know them."""

    role: Role
    definition: Definition | None
    domain: Domain | None
    saved: bool | None = False  # its memory is saved on shared storage; None if that is unknown
    started: datetime | None = None  # when the cluster started it on its present owner
    save_refusal: Message = NOTHING  # why its agent shuts it down instead of saving it
    others: tuple[Subject, ...] = ()  # the further machines of a group

    @property
    def members(self) -> tuple[Subject, ...]:
        return self, *self.others

    @property
    def domain_name(self) -> str:
        """Return the name in libvirt. Until the configuration was read, this is the id of the resource."""
        configured = self.domain.name if self.domain else ""
        return configured or (self.definition.id if self.definition else self.role.id)


def start_time(definition: Definition | None, owner: str, view: View) -> datetime | None:
    """Return when the cluster started the machine on its owner, if that was the last operation there.

    After a live migration or a clean-up, the cluster has no such record.
    """
    node = find_node(owner, view)
    done = view.cib.operations.get(definition.id, ()) if definition and node else ()
    here = [operation for operation in done if node and operation.node == node.name]
    operations = [operation for operation in here if operation.task != "monitor" and operation.at]
    last = max(operations, key=lambda operation: (operation.at, operation.call or 0), default=None)
    return last.at if last and last.task == "start" and last.rc == 0 else None


def machine(subject: Subject, hosts: Mapping[str, Host], before: VirtualMachine | None) -> VirtualMachine:
    """Return the machine. `hosts` contains the hosts that responded, by node id."""
    role = subject.role
    domain = subject.domain
    name = subject.domain_name
    host = hosts.get(role.owner)
    stats = _stats(subject, host, hosts)
    known_uuid = before.uuid if before else ""
    vm = VirtualMachine(
        id=role.id,
        name=role.name,
        role=role.id,
        uuid=domain.uuid if domain else known_uuid,
        power=_power(subject, host, stats, before),
        owner=role.owner,
        memory_mb=_memory_mb(stats, domain),
        cpus=_known(stats.cpus if stats else None, domain.cpus if domain else None),
        offline_action=_offline_action(subject),
        monitor_heartbeat=False,
        monitor_applications=False,
        guest_shutdown=domain.acpi if domain else True,
        blackout_ms=host.blackouts.get(name, _blackout(before)) if host else _blackout(before),
        started_at=_started(subject, host, stats, before),
        guest_os=domain.guest_os if domain else "",
        drift=drift(domain, stats, host.running.get(name) if host else None),
    )
    if vm.power in UP:  # after a migration, the new host has not asked the guest yet
        former = before.ip_addresses if before and vm.started_at in (None, before.started_at) else ()
        vm = replace(vm, ip_addresses=host.addresses.get(name, former) if host else former)
    job = host.jobs.get(name) if host else None
    return _with_migration(vm, job, before) if role.status == RoleStatus.LIVE_MIGRATING else vm


def memory_of_others(subjects: Iterable[Subject], hosts: Mapping[str, Host]) -> dict[str, int]:
    """Return the memory of the further machines of each group."""
    groups = (subject for subject in subjects if subject.others)
    return {one.role.id: sum(machine(other, hosts, None).known_memory_mb for other in one.others) for one in groups}


def _offline_action(subject: Subject) -> OfflineAction:
    """Return what the agent will really do: it may be unable to save the machine. In a group, the harshest counts."""
    if subject.others:
        return max((_offline_action(replace(one, others=())) for one in subject.members), key=GENTLE_FIRST.index)
    action = offline_action(subject.definition)
    return OfflineAction.SHUT_DOWN if action is OfflineAction.SAVE and subject.save_refusal else action


def _stats(subject: Subject, host: Host | None, hosts: Mapping[str, Host]) -> Stats | None:
    """Return the report of the owner, or of another host at the end of a live migration, when the owner changes."""
    name = subject.domain_name
    if host is not None and name not in host.machines and subject.role.status == RoleStatus.LIVE_MIGRATING:
        return next((target.machines[name] for target in hosts.values() if name in target.machines), None)
    return host.machines.get(name) if host else None


def _blackout(before: VirtualMachine | None) -> int | None:
    return before.blackout_ms if before else None


def _started(
    subject: Subject, host: Host | None, stats: Stats | None, before: VirtualMachine | None
) -> datetime | None:
    """Return when the guest was started.

    libvirt does not report it, but the cluster does if it started the guest on this host. After a live migration or a
    pause, only earlier observations have this time.
    """
    former = before.started_at if before else None
    if stats is None:
        return former if host is None or subject.role.status == RoleStatus.LIVE_MIGRATING else None
    if stats.booted and subject.started:
        return subject.started
    is_same_run = before is not None and before.owner == subject.role.owner and stats.power in UP
    return former if stats.migrated or is_same_run else None


def _memory_mb(stats: Stats | None, domain: Domain | None) -> int:
    """Return the present memory of the guest, or the configured one if it is off."""
    running = (stats.assigned_mb, stats.memory_mb) if stats else ()
    return _known(*running, domain.memory_mb if domain else None)


def _known(*readings: int | None) -> int:
    return next((reading for reading in readings if reading), 0)


def _power(subject: Subject, host: Host | None, stats: Stats | None, before: VirtualMachine | None) -> Power:
    """Return the state of the machine. It is unknown if the state of the role is."""
    role = subject.role
    if subject.saved:
        return Power.SAVED
    if role.state is RoleState.UNKNOWN or subject.saved is None:
        return Power.UNKNOWN
    if not role.owner:
        return DEFAULT_POWER.get(role.status, Power.UNKNOWN)
    if host is None:
        return before.power if before and before.owner == role.owner else Power.UNKNOWN
    if stats is not None:
        # During the blackout of a live migration, libvirt reports the machine as paused.
        return Power.RUNNING if stats.moving and role.status == RoleStatus.LIVE_MIGRATING else stats.power
    return DEFAULT_POWER.get(role.status, Power.UNKNOWN)


def _with_migration(vm: VirtualMachine, job: MigrationJob | None, before: VirtualMachine | None) -> VirtualMachine:
    if job is None:
        progress = before.migration_progress if before else None
        state = MigrationState.SETUP if progress is None else MigrationState.MOVE
        return replace(vm, migration=state, migration_progress=progress)
    return replace(
        vm,
        migration=MigrationState.TRANSFER,
        migration_progress=job.percent,
        migration_round=job.round,
        migration_left_mb=job.left // 1024**2,
    )


def contradictions(
    subjects: list[Subject], hosts: Mapping[str, Host], machines: Mapping[str, VirtualMachine]
) -> dict[str, Power]:
    """Return the `contradiction` of each role that has one."""
    states = {subject.role.id: contradiction(subject, hosts, machines[subject.role.id]) for subject in subjects}
    return {role: power for role, power in states.items() if power}


def contradiction(subject: Subject, hosts: Mapping[str, Host], vm: VirtualMachine) -> Power | None:
    """Return the state that the hypervisor reports, if the cluster wrongly reports the role as online or offline.

    The cluster notices the difference only at its next check, and in maintenance never. During starts and stops,
    differences are normal.
    """
    role = subject.role
    host = hosts.get(subject.role.owner)
    if vm.power in HYPERVISOR_STATES:
        return vm.power if role.state in (RoleState.ONLINE, RoleState.OFFLINE) else None
    if role.state is not RoleState.ONLINE or host is None:
        return None
    # Until the configuration was read, the machine may have another name in libvirt.
    if subject.domain_name not in host.machines:
        return Power.UNKNOWN if subject.domain else None
    return None if vm.power is Power.RUNNING else vm.power


def with_machines(
    state: State,
    machines: Mapping[str, VirtualMachine],
    sizes: Mapping[str, tuple[int, int]],
    others_mb: Mapping[str, int],
    host_mb: Mapping[str, int],
    correct: Callable[[Role], Role] = lambda role: role,
) -> State:
    """Return the state with the machines, and with their memory in roles and nodes. `correct` changes a role if the
    hypervisors contradict the cluster. `others_mb` is by role, and the hosts' own memory by name."""
    items = dict(state)
    used: dict[str, int] = {}
    for role in state.all(Role):
        if vm := machines.get(role.id):
            progress = vm.migration_progress if role.status == RoleStatus.LIVE_MIGRATING else None
            total_mb = None if vm.memory_mb is None else vm.memory_mb + others_mb.get(role.id, 0)
            items[Key("role", role.id)] = replace(
                correct(role), memory_mb=total_mb, progress=progress, drift=changes(vm), tags=vm.tags,
                ip_addresses=vm.ip_addresses,
            )  # fmt: skip
            items[Key("vm", role.id)] = vm
            if vm.power not in (Power.OFF, Power.SAVED):
                used[role.owner] = used.get(role.owner, 0) + (total_mb or 0)
    for node in state.all(Node):
        cpus, memory_mb = sizes.get(node.id) or _without_size(node, state, machines, sizes)
        items[Key("node", node.id)] = replace(
            node,
            cpus=cpus,
            memory_mb=memory_mb,
            memory_used_mb=used.get(node.id, 0),
            host_memory_mb=host_mb.get(node.name, LEAST_MB) if memory_mb else 0,
        )
    return State(items)


def _without_size(
    node: Node, state: State, machines: Collection[str], sized: Collection[str]
) -> tuple[None, None] | tuple[int, int]:
    """Return unknown processors and memory for a server that may run machines, and "not reported" for other nodes."""
    may_run_machines = is_for_machines(node, state) if machines else bool(sized)
    return (None, None) if may_run_machines and not is_remote(node) else (0, 0)


def with_host_state(role: Role, power: Power) -> Role:
    """Return the role with the state that its host reports."""
    # A guest that is off is normally no problem. Here the cluster believes that it is running, and does not start it.
    severity = WARNING if power is Power.OFF else role_severity(power.value)
    information = role.information or CONTRADICTIONS.get(power, NOTHING)
    return replace(role, status=power.value, severity=max(role.severity, severity), information=information)


def forecast_machines(state: State, machines: Mapping[str, VirtualMachine]) -> dict[str, VirtualMachine]:
    """Return the machines for a forecast state, in which the roles determine their owner and state."""
    forecast = {}
    for role in state.all(Role):
        if vm := machines.get(role.id):
            power = Power.RUNNING if role.state is RoleState.ONLINE else DEFAULT_POWER.get(role.status, Power.UNKNOWN)
            forecast[role.id] = replace(vm, owner=role.owner, power=power)
    return forecast


def with_progress(
    tasks: Mapping[str, Task], moving: Mapping[str, str], machines: Mapping[str, VirtualMachine]
) -> dict[str, Task]:
    """Return the tasks with the progress of live migrations. `moving` maps keys of operations to roles."""
    updated = dict(tasks)
    for key, role in moving.items():
        percent = machines[role].migration_progress if role in machines else None
        if key in updated and updated[key].phase is Phase.RUNNING and percent is not None:
            updated[key] = replace(updated[key], progress=percent / 100)
    return updated


def blackouts_of(subjects: Iterable[Subject], hosts: Mapping[str, Host]) -> dict[str, int]:
    """Return the blackouts of the last live migrations in milliseconds, by role."""
    blackouts = ((subject, hosts[subject.role.owner].blackouts) for subject in subjects if subject.role.owner in hosts)
    return {subject.role.id: times[subject.domain_name] for subject, times in blackouts if subject.domain_name in times}


def with_blackouts(
    tasks: Mapping[str, Task], moving: Mapping[str, str], blackouts: Mapping[str, int]
) -> dict[str, Task]:
    """Return the tasks with the blackouts of completed live migrations."""
    updated = dict(tasks)
    for key, role in moving.items():
        if role in blackouts and key in updated and updated[key].phase is Phase.SUCCEEDED and not updated[key].message:
            updated[key] = replace(updated[key], message=say("paused-by-move", blackout_ms=blackouts[role]))
    return updated


def migrating_away(subjects: Iterable[Subject], state: State) -> dict[str, list[str]]:
    """Return the machines that are being live migrated, by the name of their present node."""
    names = {node.id: node.name for node in state.all(Node)}
    migrating: dict[str, list[str]] = {}
    for subject in subjects:
        if subject.role.status == RoleStatus.LIVE_MIGRATING and subject.role.owner in names:
            migrating.setdefault(names[subject.role.owner], []).append(subject.domain_name)
    return migrating


def memory_file(subject: Subject) -> str:
    """Return the file that may contain the memory of a stopped machine; "" if it is running or is never saved."""
    is_off = subject.role.state is RoleState.OFFLINE
    return state_file(subject.definition, subject.domain_name) if is_off else ""


def origins(machines: Iterable[VirtualMachine], state: State) -> dict[Key, str]:
    """Return the host that each machine was observed on. Machines without an owner come from the cluster."""
    names = {node.id: node.name for node in state.all(Node)}
    return {Key("vm", vm.id): source_name(names[vm.owner]) for vm in machines if vm.owner in names}


def source_name(node: str) -> str:
    return f"libvirt {node}"


def definition_files(subjects: Iterable[Subject]) -> set[str]:
    return {subject.definition.params.get("config", "") for subject in subjects if subject.definition}


def hosts_by_id(hosts: Mapping[str, Host], ids: Mapping[str, str], since: datetime | None = None) -> dict[str, Host]:
    """Return the hosts that were queried since then, by node id."""
    return {ids[name]: host for name, host in hosts.items() if name in ids and (since is None or host.at >= since)}

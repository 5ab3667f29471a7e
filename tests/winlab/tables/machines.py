"""What Hyper-V reports about the state of machines, and about their moves."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from clustermgr.backends.simulator.machines.readings import uses
from clusters.contract.backend import Reading
from clusters.domain.items import ActiveFault, Node, Role
from clusters.domain.state import State
from clusters.domain.values.backups import Backup
from tests.winlab import ids
from tests.winlab.tables.columns import ROW, Row, Rows, time_text
from tests.winlab.tables.groups import ACTIVITIES, MACHINE, Group, activity_of
from tests.winlab.tables.replication import numbers_of
from tests.winlab.tables.view import View
from vms.domain.items import Heartbeat, MigrationState, Power, UnclusteredMachine, VirtualMachine

ENABLED_STATES = {
    Power.RUNNING: 2, Power.OFF: 3, Power.STOPPING: 4, Power.SAVED: 6, Power.PAUSED: 9, Power.PAUSED_CRITICAL: 9,
    Power.STARTING: 10, Power.SAVING: 32773, Power.RESTORING: 32777, Power.UNKNOWN: 1,
}  # fmt: skip
HEARTBEATS = {
    Heartbeat.OK: 2, Heartbeat.APPLICATIONS_HEALTHY: 2, Heartbeat.APPLICATION_CRITICAL: 2, Heartbeat.NO_CONTACT: 12,
    Heartbeat.LOST: 13,
}  # fmt: skip
APPLICATION_HEALTH = {Heartbeat.APPLICATIONS_HEALTHY: 2, Heartbeat.APPLICATION_CRITICAL: 32782}
WITHOUT_MEMORY = (Power.OFF, Power.SAVED, Power.UNKNOWN)
HEALTHY, CRITICAL = 5, 25
ANOTHER_MIGRATION, ANY_REASON = 2147942570, 2147500037
MILLISECOND = timedelta(milliseconds=1)


def machines_on(view: View, node: str) -> list[VirtualMachine]:
    """Return the machines of a node, clustered or not."""
    roles = sorted(set(view.engine.facts.role_ids_on(node)) - view.unregistered)
    found = (view.state.find(VirtualMachine, role) for role in roles)
    return [
        *filter(None, found),
        *(outside.machine for outside in view.state.all(UnclusteredMachine) if outside.node == node),
    ]


def readings_of(view: View, machines: Iterable[VirtualMachine]) -> dict[str, Reading]:
    """Return the use of these machines by the id of their role, without computing that of all others."""
    state = view.state
    part = State.of([state.cluster, *state.all(Node), *state.all(ActiveFault), *machines])
    return {use.role: use.reading for use in uses(part, view.engine.moment())}


def summaries(view: View, machines: Sequence[VirtualMachine]) -> Rows:
    readings, now = readings_of(view, machines), view.engine.moment()
    return [_summary(view, machine, readings.get(machine.role), now) for machine in machines]


def moves(view: View, groups: Iterable[tuple[str, Group]], only_moving: bool) -> Rows:
    """`groups`: each with the id of its role."""
    rows = []
    for role, group in groups:
        machine = view.state.find(VirtualMachine, role)
        for resource in (member.row for member in group.members if machine and member.row.Type == MACHINE):
            activity = int(resource.ResourceSpecificData1) >> 32
            row = ROW["moves"](resource.Id, *(getattr(resource, column) for column in ROW["moves"]._fields[1:5]))
            if not only_moving or activity >= ACTIVITIES["MigratingVirtualMachine"]:
                rows.append(_with_migration(row, machine))
            elif activity >= 32768:
                rows.append(row)
    return rows


def _with_migration(row: Row, machine: VirtualMachine) -> Row:
    reason = ANOTHER_MIGRATION if machine.migration_failure.code == "migration-limit" else ANY_REASON
    return row._replace(
        MigrationState=int(machine.migration), MigrationProgress=machine.migration_progress or 0,
        MigrationFailureReason=reason if machine.migration is MigrationState.FAILED else 0,
    )  # fmt: skip


def _status(view: View, machine: VirtualMachine, activity: str) -> list[str]:
    if (role := view.state.find(Role, machine.role)) and role.backup is Backup.REPORTED:
        return ["11", "32776"]
    return ["2"] if activity in ("Ok", "WaitingToStart") else ["2", str(ACTIVITIES[activity])]


def _share_of_host(view: View, machine: VirtualMachine, reading: Reading | None) -> int:
    """Return a whole percentage of the host's processors. Rounding is not documented; rounding down hides the most."""
    return min(reading.cpu * machine.cpus // view.state.find(Node, machine.owner).cpus, 100) if reading else 0


def _summary(view: View, machine: VirtualMachine, reading: Reading | None, now: datetime) -> Row:
    is_on, activity = machine.power not in WITHOUT_MEMORY, activity_of(view, machine)
    has_uptime = is_on and machine.started_at and machine.power is not Power.STARTING
    mode, replication, health = numbers_of(view, machine)
    return ROW["machines"](
        Name=ids.machine_id(machine).upper(), ElementName=machine.name, EnabledState=ENABLED_STATES[machine.power],
        Heartbeat=HEARTBEATS.get(machine.heartbeat), HostComputerSystemName=view.node_name(machine.owner),
        NumberOfProcessors=machine.cpus, MemoryUsage=str(machine.memory_mb) if is_on else None,
        ProcessorLoad=_share_of_host(view, machine, reading) if is_on else None,
        UpTime=str((now - machine.started_at) // MILLISECOND if has_uptime else 0),
        GuestOperatingSystem=machine.guest_os or None if is_on else None,
        CreationTime=time_text(machine.created_at or view.engine.origin), Notes=machine.notes,
        OperationalStatus=_status(view, machine, activity),
        HealthState=CRITICAL if machine.power is Power.PAUSED_CRITICAL else HEALTHY,
        ApplicationHealth=APPLICATION_HEALTH.get(machine.heartbeat),
        ReplicationState=replication, ReplicationHealth=health, ReplicationMode=mode,
        MemoryAvailable=100 - 100 * reading.memory_mb // machine.memory_mb if reading and machine.memory_mb else None,
    )  # fmt: skip

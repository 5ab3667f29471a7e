"""The virtual machines of roles, and what their roles show of them."""

from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.windows.hyperv.backups import Backups
from clustermgr.backends.windows.hyperv.guest_addresses import GuestAddresses
from clustermgr.backends.windows.hyperv.hardware import unknown_machine, with_hardware
from clustermgr.backends.windows.hyperv.inference import with_inference
from clustermgr.backends.windows.hyperv.moves import WAITING, Moves, activity
from clustermgr.backends.windows.hyperv.notes import Jobs, with_manager, with_notes, with_shielding, work_of
from clustermgr.backends.windows.hyperv.parent_disks import ParentDisks
from clustermgr.backends.windows.hyperv.power import STARTED, STOPPED, with_summary, without_summary
from clustermgr.backends.windows.hyperv.relationships import Relationships
from clustermgr.backends.windows.hyperv.replication import (
    health_of,
    mode_of,
    with_replication,
    with_unknown_replication,
)
from clustermgr.backends.windows.hyperv.settings import MachineSettingsCache
from clustermgr.backends.windows.hyperv.summaries import Summaries, Summary
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.draft import Draft
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import Group, GroupMember
from clustermgr.backends.windows.state.records import UNLIMITED
from clustermgr.backends.windows.state.resources import CONFIGURATION, MACHINE, state_of
from clustermgr.backends.windows.state.roles import CANNOT_START, QUEUED, STATES, Guest
from clustermgr.backends.windows.state.shares import Folders
from clusters.domain.incidents.paused_machines import PAUSED_BY_STORAGE
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.states import NodeState, ResourceState, RoleState
from clusters.domain.values.backups import Backup
from clusters.domain.values.item_copies import updated
from clusters.domain.values.replication import ReplicationHealth, ReplicationState
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.items import (
    UNKNOWN_OFFLINE_ACTION,
    Heartbeat,
    MigrationState,
    OfflineAction,
    Power,
    UnclusteredMachine,
    VirtualMachine,
)

OFFLINE_ACTIONS = {action.value: action for action in OfflineAction}
MOVE_TYPES = {
    0: MoveMethod.TURN_OFF,
    1: MoveMethod.QUICK,
    2: MoveMethod.SHUT_DOWN,
    3: MoveMethod.SHUT_DOWN_FORCED,
    4: MoveMethod.LIVE,
}
RECOVERS_APPLICATIONS = 2
PENDING = 4


class Machines:
    """Builds machines from all that is known about them."""

    def __init__(self, facts: Facts, roles: Mapping[str, str]) -> None:
        seen = facts.draft.all(VirtualMachine)
        self.summaries = Summaries({machine.uuid: machine.started_at for machine in seen if machine.started_at})
        self.settings = MachineSettingsCache()
        self.addresses = GuestAddresses(self.settings)
        self.parents = ParentDisks(facts)
        self.moves = Moves(facts)
        self.jobs = Jobs(facts)
        self.backups = Backups(facts)
        self.relationships = Relationships(facts, roles)
        self.waiting: set[str] = set()  # roles whose host has not described the machine since their last change
        self.undescribed: set[str] = set()  # those of them whose host was asked, and has described no machine
        self._facts = facts
        self._answered: set[str] = set()  # hosts

    def note_first_answer(self, answer: TableAnswer) -> set[str]:
        """Return the replicated roles that have kept their stored state until this first reply of their host."""
        if answer.read.part not in (Part.HOST, Part.LOCAL_MACHINES) or answer.host in self._answered:
            return set()
        self._answered.add(answer.host)
        roles = filter(None, (self._facts.draft.find(Role, role) for role in self.waiting))
        return {role.id for role in roles if role.replication and self._facts.host_of(role.owner) == answer.host}

    def note_undescribed(self, answer: TableAnswer) -> set[str]:
        """Return the roles that have waited in vain for this reply of their host."""
        if answer.read.part not in (Part.HOST, Part.LOCAL_MACHINES) or answer.records("machines"):
            return set()
        node = self._facts.node_id(answer.host)
        groups = filter(None, map(self._facts.groups.by_id.get, self.waiting - self.undescribed))
        asked = (group for group in groups if group.changed <= answer.order)
        roles = {group.id for group in asked if self._facts.node_id(group.row.text("OwnerNode")) == node}
        self.undescribed |= roles
        return roles

    def update(self, group: Group, member: GroupMember, folders: Folders) -> tuple[VirtualMachine, Guest]:
        """Return the machine of a role, and what the role shows of it. `member` is the resource of the machine."""
        facts = self._facts
        old = self._facts.draft.find(VirtualMachine, group.id)
        uuid = member.parameters.guid("VmID") or (old.uuid if old else "")
        old = old if old and old.uuid == uuid else unknown_machine(group.id, group.row.text("Name"), uuid)
        machine = _with_policy(old, member, facts.node_id(group.row.text("OwnerNode")))
        summary = self._summary(group, machine)
        if summary is not None:
            machine = with_replication(with_summary(machine, summary), summary.row)
        machine, moving = self.moves.update(group, member, machine, old.owner)
        if moving and machine.power not in STARTED and old.power in STARTED:
            machine = updated(machine, power=old.power, heartbeat=old.heartbeat)  # both hosts have it for a moment
        elif summary is None and not moving:
            machine = self._unobserved(machine, state_of(member))
        if summary is None and not moving and not self._is_registered(group, machine):
            machine = with_unknown_replication(machine)
        machine = with_inference(machine, is_inferred=self._is_inferred(machine, member))
        machine = self.with_settings(machine, folders)
        machine = with_manager(machine, group.row.text("Name"), summary.row if summary else None)
        backup = self.backups.update(machine, summary.row if summary else None)
        is_known = health_of(machine) is not ReplicationHealth.UNKNOWN
        replication = self.relationships.update(machine, summary.row if summary else None, is_known=is_known)
        guest = _guest(group, state_of(member), machine, moving, backup)
        return machine, replace(guest, replication=replication) if replication else guest

    def with_settings(self, machine: VirtualMachine, folders: Folders) -> VirtualMachine:
        tables = self.settings.of(machine.uuid)
        machine = self.jobs.with_jobs(self.parents.with_parents(with_hardware(machine, tables, folders)))
        for options in tables["options"].records[:1] if "options" in tables else ():
            machine = with_shielding(machine, options)
        return updated(machine, ip_addresses=self.addresses.update(machine))

    def _summary(self, group: Group, machine: VirtualMachine) -> Summary | None:
        """Return the row of the machine's owner, if it was read since the role last changed."""
        facts = self._facts
        summary = self.summaries.find(machine.uuid, facts.host_of(machine.owner))
        if summary is not None and summary.order >= group.changed and facts.is_in_service(machine.owner):
            self.waiting.discard(group.id)
            self.undescribed.discard(group.id)
            return summary
        self.waiting.add(group.id)
        if group.changed and machine.uuid and group.changed == group.order:
            facts.plan_on(machine.owner, Part.LOCAL_MACHINES)
        return None

    def _is_inferred(self, machine: VirtualMachine, member: GroupMember) -> bool:
        if machine.id not in self.undescribed:
            return False
        if state_of(member) in (ResourceState.OFFLINE, ResourceState.FAILED):
            self.undescribed.discard(machine.id)  # Hyper-V need not have such a machine
        return state_of(member) is ResourceState.ONLINE and self._facts.is_in_service(machine.owner)

    def _is_registered(self, group: Group, machine: VirtualMachine) -> bool:
        """Return whether a host may have the machine, and describe it with the next read."""
        is_configured = all(state_of(member) is ResourceState.ONLINE for member in group.of_type(CONFIGURATION))
        is_unasked = not group.changed and self._facts.host_of(machine.owner) not in self._answered
        return (is_configured or is_unasked) and self._facts.is_in_service(machine.owner)

    def _unobserved(self, machine: VirtualMachine, resource: ResourceState) -> VirtualMachine:
        machine = without_summary(machine, resource)
        if self._facts.is_in_service(machine.owner) or machine.power in STOPPED:
            return machine
        # The machines of an isolated node keep running, but their heartbeats are not seen.
        node = self._facts.draft.find(Node, machine.owner)
        is_isolated = node is not None and node.state in (NodeState.ISOLATED, NodeState.QUARANTINED)
        return updated(machine, power=machine.power if is_isolated else Power.UNKNOWN, heartbeat=Heartbeat.NONE)


def stop_machines(draft: Draft) -> None:
    """Show the machines of a cluster that has stopped. Whether they were saved, are off or still run is unknown."""
    for machine in draft.all(VirtualMachine):
        draft.put(unknown := _unknown(machine))
        if role := draft.find(Role, machine.role):
            replication = role.replication and replace(role.replication, state=ReplicationState.UNKNOWN)
            draft.put(updated(role, replication_health=health_of(unknown), replication=replication, backup=Backup.NONE))
    for outside in draft.all(UnclusteredMachine):
        draft.put(updated(outside, machine=_unknown(outside.machine)))


def _unknown(machine: VirtualMachine) -> VirtualMachine:
    machine = with_inference(with_unknown_replication(machine), is_inferred=False)
    return updated(
        machine, power=machine.power if machine.power in STOPPED else Power.UNKNOWN, heartbeat=Heartbeat.NONE,
        migration=MigrationState.NONE, migration_progress=None, migration_failure=NOTHING,
    )  # fmt: skip


def _with_policy(machine: VirtualMachine, member: GroupMember, owner: str) -> VirtualMachine:
    parameters = member.parameters
    action = member.row.number_or("EmbeddedFailureAction", RECOVERS_APPLICATIONS)
    machine = updated(machine, owner=owner, monitor_applications=action == RECOVERS_APPLICATIONS)
    if not parameters.guid("VmID"):  # every machine has one, so the parameters are unread
        return _with_offline_action(machine, None)
    if parameters.raw("OfflineAction") is None:  # the default has no value
        machine = _with_offline_action(machine, OfflineAction.SAVE)
    else:
        machine = _with_offline_action(machine, OFFLINE_ACTIONS.get(parameters.code("OfflineAction")))
    return updated(
        machine,
        monitor_heartbeat=parameters.is_on("CheckHeartbeat") is not False,
        default_move=MOVE_TYPES.get(parameters.code("DefaultMoveType")),
    )


def _with_offline_action(machine: VirtualMachine, action: OfflineAction | None) -> VirtualMachine:
    if action is None:
        return with_notes(machine, UNKNOWN_OFFLINE_ACTION.code, (), (UNKNOWN_OFFLINE_ACTION,))
    if not machine.is_offline_action_known:
        machine = with_notes(machine, UNKNOWN_OFFLINE_ACTION.code, (), ())
    return updated(machine, offline_action=action)


def _guest(group: Group, resource: ResourceState, machine: VirtualMachine, moving: str, backup: Backup) -> Guest:
    # While a machine migrates, its resource may be pending or offline, but it runs.
    state = RoleState.ONLINE if moving and machine.power not in STOPPED else None
    is_registered = not moving and _has_only_configuration_online(group)
    if is_registered:
        state = RoleState.OFFLINE
    failure = machine.migration_failure
    information = say("live-migration-failed", why=to_parameter((failure,))) if failure else work_of(machine)
    status = moving or _status(machine, group, resource)
    if status == RoleStatus.PAUSED_CRITICAL:
        information = PAUSED_BY_STORAGE
    progress = 0 if moving == RoleStatus.QUEUED else machine.migration_progress
    replication = mode_of(machine), health_of(machine)
    guest = Guest(status, state, progress, machine.memory_mb, information, *replication, machine.ip_addresses, backup)
    return replace(guest, is_off_on_purpose=True) if is_registered and not _has_tried_to_start(group) else guest


def _has_only_configuration_online(group: Group) -> bool:
    """Hyper-V then knows the machine, but nothing runs or uses memory."""
    if STATES.get(group.row.code("State")) is not RoleState.PARTIAL:
        return False
    return all(state_of(member) is ResourceState.OFFLINE for member in group.members if member.type != CONFIGURATION)


def _has_tried_to_start(group: Group) -> bool:
    """Return whether anything shows that a machine with only its configuration online should run.

    Each resource has its own persistent state, so that of the group does not tell. The cluster keeps trying to bring a
    resource online whose persistent state is online (MS-CMRP, ApiOnlineResource). That resource is then pending or
    failed, and its group is not partially online; or the group says why it waits.
    """
    if group.row.flags("StatusInformation") & (CANNOT_START | QUEUED):
        return True
    rows = (member.row for member in group.of_type(MACHINE))
    return any(activity(row) == WAITING or row.flags("LastOperationStatusCode") & UNLIMITED for row in rows)


def _status(machine: VirtualMachine, group: Group, resource: ResourceState) -> str:
    """Return the machine's own state, or "" if that of the role says more."""
    if machine.heartbeat is Heartbeat.APPLICATION_CRITICAL:
        return RoleStatus.APPLICATION_CRITICAL
    if machine.power is Power.OFF and group.row.code("State") == PENDING and group.row.is_on("PersistentState"):
        return "starting"  # its configuration comes online first
    if machine.power in STOPPED and any(activity(member.row) == WAITING for member in group.of_type(MACHINE)):
        return "starting"
    is_late = (resource is ResourceState.ONLINE_PENDING and machine.power in STOPPED) or (
        resource is ResourceState.OFFLINE_PENDING and machine.power is Power.RUNNING
    )
    return "" if is_late or machine.power is Power.UNKNOWN else machine.power.value

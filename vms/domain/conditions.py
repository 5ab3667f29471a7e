"""Conditions of the actions for virtual machines. Each returns why the action is not possible now, or NOTHING."""

from collections.abc import Callable

from clusters.domain.actions.conditions import GONE, role_not_moving
from clusters.domain.actions.definition import ActionContext, Check
from clusters.domain.incidents.paused_machines import (
    PAUSED_BY_STORAGE,
    VolumeTrouble,
    is_paused_by_storage,
    suspect_volumes,
)
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.placement.other_machines import UNREAD_HOSTS
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait
from vms.domain.items import MigrationState, OfflineAction, Power, UnclusteredMachine, VirtualMachine
from vms.domain.libvirt_rules import definition_change_refusal
from vms.domain.offline import refusal
from vms.domain.sizing import shared_volumes
from vms.domain.volumes import machines_on, outside_machines_on, unread_machines, volumes_of

MIGRATING = frozenset({MigrationState.SETUP, MigrationState.TRANSFER, MigrationState.MOVE})

OWNER_ONLY = frozenset({Power.OFF, Power.SAVED})
"""A machine in one of these states is moved by changing its owner, without copying (P25)."""

CANCELLABLE = frozenset({MigrationState.SETUP, MigrationState.TRANSFER})
"""In these phases, a migration can be cancelled (D04)."""

AT_REST = frozenset({Power.RUNNING, Power.OFF, Power.SAVED, Power.PAUSED})


def machine_condition(reason: Callable[[VirtualMachine], Message]) -> Check:
    """Make a condition from a function of the machine, whose id is the role's id."""

    def check(context: ActionContext, key: Key) -> Message:
        machine = context.state.find(VirtualMachine, key.id)
        why = GONE if machine is None else reason(machine)
        if why.code in ("busy", "not-running") and _is_paused_by_storage(context, key):
            return PAUSED_BY_STORAGE  # waiting does not help
        return why

    return check


def _is_paused_by_storage(context: ActionContext, key: Key) -> bool:
    return is_paused_by_storage(context.state.find(Role, key.id))


def _lost_volume_refusal(context: ActionContext, key: Key) -> Message:
    """Hyper-V continues the machine by itself when its volume returns. libvirt never does, so there one may try."""
    role = context.state.find(Role, key.id)
    if role is None or Trait.MACHINE_FILES in context.state.cluster.traits:
        return NOTHING
    is_lost = any(one.trouble is VolumeTrouble.UNREACHABLE for one in suspect_volumes(role, context.state))
    return PAUSED_BY_STORAGE if is_lost else NOTHING


def in_state(*wanted: Power, otherwise: Message = NOTHING) -> Check:
    """Return the condition that the machine is in one of these states. The usual reason is its present state."""
    return machine_condition(lambda machine: _unless(machine, *wanted, otherwise=otherwise))


def _unless(machine: VirtualMachine, *wanted: Power, otherwise: Message) -> Message:
    if machine.power in wanted:
        return NOTHING
    if machine.power is Power.UNKNOWN:
        return say("state-unknown")
    return otherwise or (
        say("machine-is-paused") if machine.power is Power.PAUSED else say("busy", doing=machine.power)
    )


def allows_action(action: OfflineAction) -> Check:
    return machine_condition(lambda machine: refusal(machine, action))


def can_be_forced(context: ActionContext, key: Key) -> Message:
    """A real host that reports the machine as stopping takes no second request for its guest."""
    role, machine = context.state.find(Role, key.id), context.state.find(VirtualMachine, key.id)
    if role and machine and machine.power is Power.STOPPING and not role.target:
        return NOTHING if Trait.SIMULATED in context.state.cluster.traits else say("guest-already-shuts-down")
    return role_not_moving(context, key) or allows_action(OfflineAction.SHUT_DOWN_FORCED)(context, key)


@machine_condition
def running(machine: VirtualMachine) -> Message:
    if machine.power is Power.PAUSED:
        return say("already-paused")
    return _unless(machine, Power.RUNNING, otherwise=say("not-running"))


def paused(context: ActionContext, key: Key) -> Message:
    """Other critical pauses do not count: after a failed post-copy migration, the guest would run twice."""
    if _is_paused_by_storage(context, key):
        return _lost_volume_refusal(context, key)
    return in_state(Power.PAUSED, otherwise=say("not-paused"))(context, key)


saved = in_state(Power.SAVED, otherwise=say("no-saved-state"))
stopped = in_state(Power.OFF, Power.SAVED, otherwise=say("turn-off-first"))
at_rest = in_state(*AT_REST)
"""The machine must not be starting or stopping."""
can_live_migrate = in_state(Power.RUNNING, *OWNER_ONLY)
"""The machine must be running, or be off so that only its owner changes (P25)."""
can_quick_migrate = in_state(Power.RUNNING, Power.PAUSED, *OWNER_ONLY)
"""The machine must be in a state that can be saved, or be off (F08)."""


@machine_condition
def has_checkpoints(machine: VirtualMachine) -> Message:
    if machine.checkpoints:
        return NOTHING
    return say("no-checkpoints" if machine.is_hardware_known else "machine-not-read")


drifted = machine_condition(lambda machine: NOTHING if machine.drift else say("configuration-up-to-date"))
"""The machine must have changes that the cluster has not read yet (F21)."""
changeable = machine_condition(definition_change_refusal)
repairable = machine_condition(lambda machine: NOTHING if machine.repairs else say("nothing-to-repair"))


@machine_condition
def critical(machine: VirtualMachine) -> Message:
    """A monitored service in the machine must have failed (P20)."""
    return NOTHING if machine.heartbeat == "application-critical" else say("not-critical")


def no_backup(context: ActionContext, key: Key) -> Message:
    """Also a backup that is only presumed counts."""
    return backups.refusal(backups.of_role(context.state, key.id))


def has_migration_network(context: ActionContext, key: Key) -> Message:
    """A network for live migrations must connect the owner node of a running machine with another node."""
    machine = context.state.find(VirtualMachine, key.id)
    if machine and machine.power is Power.RUNNING and machine.owner in context.without_migration_network:
        return say("no-migration-network", node=machine.owner)
    return NOTHING


def other_volumes(state: State, key: Key) -> list[Disk]:
    """Return the shared volumes to which the disks of a machine, or of a volume, can move."""
    machine = state.find(VirtualMachine, key.id) if key.kind != Disk.kind else None
    here = volumes_of(machine) if machine else {key.id}
    return [disk for disk in shared_volumes(state) if {disk.id} != here]


def another_volume(context: ActionContext, key: Key) -> Message:
    return NOTHING if other_volumes(context.state, key) else say("no-other-volume")


def volume_has_machines(context: ActionContext, key: Key) -> Message:
    if machines_on(context.state, key.id):
        return NOTHING
    if unread := unread_machines(context.state):
        return say("disks-unknown", role=unread[0].id)
    if outside := outside_machines_on(context.state, key.id):
        return say("outside-machines-stay", machines=listed(outside))
    return say("no-machines-on-volume")


def any_outside_cluster(context: ActionContext, key: Key) -> Message:
    """A virtual machine must exist on a node without being a role, unless its definition file is enough."""
    has_files = Trait.MACHINE_FILES in context.state.cluster.traits
    can_add = has_files or any(machine.config for machine in context.state.all(UnclusteredMachine))
    if can_add:
        return NOTHING
    is_unread = any(find(context.state) for find in UNREAD_HOSTS)
    return say("no-machines-outside-known" if is_unread else "no-machines-outside")


def migrating(context: ActionContext, key: Key) -> Message:
    """A live migration must be in progress before its last phase, or be queued (D03, D04)."""
    machine = context.state.find(VirtualMachine, key.id)
    role = context.state.find(Role, key.id)
    if machine is None or role is None:
        return GONE
    # While the migration is queued, only the role shows it.
    if machine.migration in CANCELLABLE or (role.status == RoleStatus.QUEUED and machine.migration not in MIGRATING):
        return NOTHING
    return say("too-late-to-cancel") if machine.migration is MigrationState.MOVE else say("not-migrating")

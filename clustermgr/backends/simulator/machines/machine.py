"""The resource types of virtual machines: how machines start, are restored, and are taken offline."""

from dataclasses import dataclass, replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import AS_CONFIGURED, SAVE, ResourceOutcome
from clustermgr.backends.simulator.machines import answer_media, guests, health, host_power, machine_settings
from clustermgr.backends.simulator.machines.lookup import (
    healthy_heartbeat,
    last_offline_action,
    machine_of,
    unusable_volumes,
)
from clustermgr.backends.simulator.roles.resources import FixedTimeResource
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.items import ActiveFault, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.values.replication import ReplicationMode, ReplicationState
from vms.domain.items import Heartbeat, MigrationState, OfflineAction, Power, VirtualMachine
from vms.domain.offline import EFFECTS
from vms.domain.volumes import volumes_of

CONFIGURATION = "virtual-machine-configuration"
STORAGE_MB_S = 800  # for saving and restoring memory
BOOT_MS = 8_000
SHUT_DOWN_MS = 15_000
FORCED_MS = 6_000
TURN_OFF_MS = 500
NEVER_MS = 10**9
ACTIONS = {
    SAVE: OfflineAction.SAVE,
    "shut-down": OfflineAction.SHUT_DOWN,
    "shut-down-forced": OfflineAction.SHUT_DOWN_FORCED,
    "turn-off": OfflineAction.TURN_OFF,
}
SHUTDOWNS = ("shut-down", "shut-down-forced")
STOP_EVENTS = {
    OfflineAction.SAVE: 18510,
    OfflineAction.SHUT_DOWN: 18504,
    OfflineAction.SHUT_DOWN_FORCED: 18504,
    OfflineAction.TURN_OFF: 18502,
}
"""The event that each offline action ends with."""


class Configuration(FixedTimeResource):
    """The resource that registers the machine with its node."""

    def __init__(self) -> None:
        super().__init__(500, 200, survives_isolation=True)


@dataclass(frozen=True, slots=True)
class MachineResource:
    """The resource of the machine itself."""

    survives_isolation: bool = True

    def start(self, engine: Engine, resource: Resource, node: str) -> ResourceOutcome:
        """Boot the machine, or restore its saved memory."""
        vm = machine_of(engine, resource.role)
        held_ms = max((volumes.takeover_delay_ms(engine, disk) for disk in volumes_of(vm)), default=0)
        if unusable_volumes(engine, vm, node):
            return ResourceOutcome(5_000, say("storage-unreachable"))
        if not _may_start(engine.facts.role(vm.role)):
            return ResourceOutcome(TURN_OFF_MS, say("replication-prevents-start"))
        restores = vm.power is Power.SAVED
        if not restores:
            if not machine_settings.pending_memory_fits(engine, vm):
                return ResourceOutcome(TURN_OFF_MS, say("no-memory-to-start"))
            vm = machine_settings.apply_pending(engine, vm)
        engine.change(vm, power=Power.RESTORING if restores else Power.STARTING, owner=node)
        return ResourceOutcome(held_ms + (1_000 + memory_ms(vm) if restores else BOOT_MS))

    def started(self, engine: Engine, resource: Resource, node: str) -> None:
        vm = machine_of(engine, resource.role)
        code = 18596 if vm.power is Power.RESTORING else 18500
        # Restoring is no restart, so the uptime continues.
        since = vm.started_at if vm.power is Power.RESTORING else engine.moment()
        engine.change(vm, power=Power.RUNNING, owner=node, heartbeat=healthy_heartbeat(engine, vm), started_at=since)
        engine.log(code, Key("role", vm.role), node, vm=vm.name)
        engine.memo.pop(f"creation:{vm.role}", None)  # complete with its first start
        answer_media.machine_started(engine, vm.role)
        health.machine_started(engine, vm.role)
        guests.machine_changed(engine, vm.id)

    def stop(self, engine: Engine, resource: Resource, manner: str) -> ResourceOutcome:
        """Carry out the offline action, or the requested one (F10-F17)."""
        vm = machine_of(engine, resource.role)
        if vm.power is Power.PAUSED_CRITICAL:
            manner = "turn-off"  # without its storage the machine can neither be saved nor shut down
        action = vm.offline_action if manner == AS_CONFIGURED else ACTIONS[manner]
        engine.memo[f"offline-action:{vm.role}"] = int(action)  # the setting may change meanwhile
        if manner == AS_CONFIGURED:
            _add_evidence(engine, vm.role, action)
        engine.change(vm, power=EFFECTS[action].through, heartbeat=Heartbeat.NONE)
        ms = _duration(engine, vm, action)
        if manner in SHUTDOWNS:  # only the cluster's own offline action ends a guest that takes too long
            return ResourceOutcome(ms, at_limit="shutdown-ignored" if ms == NEVER_MS else "")
        return ResourceOutcome(ms)

    def stopped(self, engine: Engine, resource: Resource, manner: str) -> None:
        vm = machine_of(engine, resource.role)
        ends = Power.SAVED if vm.power is Power.SAVING else Power.OFF
        action = last_offline_action(engine, vm)
        _set_stopped(engine, vm, ends)
        engine.log(STOP_EVENTS[action], Key("role", vm.role), vm.owner, vm=vm.name)

    def ended(self, engine: Engine, resource: Resource) -> None:
        """Mark the machine as off, or as saved if its memory is on storage."""
        vm = machine_of(engine, resource.role)
        if resource.information.code == "no-memory-to-start":  # from now on, the cluster places it with that memory
            vm = machine_settings.apply_pending(engine, vm)
        if vm.power in host_power.IN_USE:
            _set_stopped(engine, vm, host_power.power_after_stop(engine, vm, vm.owner))
        else:
            _set_stopped(engine, vm, Power.SAVED if vm.power in (Power.SAVED, Power.RESTORING) else Power.OFF)


def memory_ms(vm: VirtualMachine) -> int:
    """Return the time to save or restore the machine's memory."""
    return vm.known_memory_mb * 1000 // STORAGE_MB_S


def _may_start(role: Role) -> bool:
    """Hyper-V starts a replica only after a failover, and no primary that is prepared for one."""
    if role.replication is None or role.replication.state is ReplicationState.UNKNOWN:
        return True
    if role.replication_mode is ReplicationMode.PRIMARY:
        return role.replication.state is not ReplicationState.PREPARED
    return role.replication.state in (ReplicationState.FAILOVER_WAITS, ReplicationState.FAILED_OVER)


def _duration(engine: Engine, vm: VirtualMachine, action: OfflineAction) -> int:
    if action is OfflineAction.SAVE:
        return 1_000 + memory_ms(vm)
    if action is OfflineAction.TURN_OFF:
        return TURN_OFF_MS
    deaf = engine.facts.find(ActiveFault, f"guest-deaf:{vm.role}")
    if deaf or not vm.guest_shutdown:
        return NEVER_MS
    if action is OfflineAction.SHUT_DOWN_FORCED:
        return FORCED_MS
    slow = engine.facts.find(ActiveFault, f"guest-slow:{vm.role}")
    return SHUT_DOWN_MS + (int(dict(slow.params).get("seconds", "60")) * 1000 if slow else 0)


def _add_evidence(engine: Engine, role: str, action: OfflineAction) -> None:
    """Add the offline action to the reason of a move that has no other evidence."""
    change = engine.role_changes.get(role)
    if change is not None and not change.why.evidence:
        change.why = replace(change.why, evidence=say("offline-action-ran", action=action.name.lower()))


def _set_stopped(engine: Engine, vm: VirtualMachine, power: Power) -> None:
    engine.memo.pop(f"offline-action:{vm.role}", None)
    health.machine_stopped(engine, vm.role)
    engine.change(
        machine_of(engine, vm.role), power=power, heartbeat=Heartbeat.NONE, migration=MigrationState.NONE,
        migration_progress=None, migration_round=0, migration_left_mb=0, migration_failure=NOTHING,
    )  # fmt: skip
    guests.machine_changed(engine, vm.id)

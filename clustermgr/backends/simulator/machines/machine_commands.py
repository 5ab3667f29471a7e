"""Commands for virtual machines in simulated clusters."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange
from clustermgr.backends.simulator.machines.lookup import healthy_heartbeat, machine_of, not_a_machine, resource_of
from clustermgr.backends.simulator.machines.machine import SHUTDOWNS
from clustermgr.backends.simulator.machines.machine_settings import configure
from clustermgr.backends.simulator.roles import moves, role_changes, role_commands, status, transfers
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.roles.role_commands import by_user
from clusters.domain.actions import conditions as when
from clusters.domain.commands import MoveRole
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.states import ResourceState
from vms.domain import commands, offline
from vms.domain.items import Heartbeat, MigrationState, OfflineAction, Power
from vms.domain.setting_specs import READERS


@handles(commands.LiveMigrate)
def live_migrate(engine: Engine, key: str, command: commands.LiveMigrate) -> None:
    """Live migrate; at the limit, 2008 R2 refuses and later versions queue (F04, F05)."""
    reason = not_a_machine(engine, command.role) or role_commands.move_refusal(engine, command.role, command.fixed_node)
    role = None if reason else engine.facts.role(command.role)
    if role is None or reason:
        engine.finish(key, reason)
        return
    power = machine_of(engine, role.id).power
    if power in (Power.OFF, Power.SAVED):
        role_commands.move(
            engine, key, MoveRole(role.id, command.target, command.shown_node)
        )  # only the owner changes (P25)
        return
    capacity = free_capacity(engine)
    # If no node is fit for a live migration, Windows tries one, and reports why it fails.
    target = role_commands.wanted_node(engine, command, ArrivalMethod.LIVE)
    target = target or placement.best(role, capacity, {role.owner}, ArrivalMethod.LIVE)
    target = target or placement.best(role, capacity, {role.owner})
    if power is not Power.RUNNING:
        reason = say("invalid-state", power=power)
    elif not target:
        reason = placement.rank(engine.facts, role.id, {role.owner}, capacity).reason
    elif engine.profile.refuses_second_migration:
        reason = transfers.limit_reached(engine, role.owner, target)
    if reason:
        code = 21501 if reason.code == "migration-limit" else 21502
        engine.log(code, Key("role", role.id), role.owner, role=role.name)
        engine.change(machine_of(engine, role.id), migration=MigrationState.FAILED, migration_failure=reason)
        status.refresh(engine, role.id)
        engine.finish(key, reason)
        return
    moves.move(engine, role, target, by_user(key), MoveMethod.LIVE, task=key)
    if transfer := engine.transfers.get(role.id):
        transfer.is_to_best = not command.fixed_node


@handles(commands.QuickMigrate)
def quick_migrate(engine: Engine, key: str, command: commands.QuickMigrate) -> None:
    """Save, move and restore the machine, without a limit (F07-F09, F15)."""
    reason = not_a_machine(engine, command.role) or role_commands.move_refusal(engine, command.role, command.fixed_node)
    if not reason:
        role = engine.facts.role(command.role)
        why = by_user(key)
        target = role_commands.wanted_node(engine, command)
        reason = moves.move_away(engine, role, why, MoveMethod.QUICK, target=target, task=key)
    if reason:
        engine.finish(key, reason)


@handles(commands.CancelMigration)
def cancel_migration(engine: Engine, key: str, command: commands.CancelMigration) -> None:
    """Cancel a migration before its last stage (D03, D04)."""
    if command.role not in engine.transfers:
        engine.finish(key, say("no-migration"))
    else:
        done = transfers.cancel(engine, command.role)
        engine.finish(key, NOTHING if done else say("too-late-to-cancel"))


@handles(commands.SaveMachine)
def save(engine: Engine, key: str, command: commands.SaveMachine) -> None:
    """Save the machine, whatever its offline action."""
    _end(engine, key, command.role, "save")


@handles(commands.ShutDownMachine)
def shut_down(engine: Engine, key: str, command: commands.ShutDownMachine) -> None:
    """Shut down the guest, with or without waiting for its processes. The machine is never turned off."""
    _end(engine, key, command.role, "shut-down-forced" if command.forced else "shut-down")


def shutdown_ignored(engine: Engine, resource_id: str) -> None:
    """Timer: a guest has not shut down at a user's request, so its machine keeps running."""
    resource = engine.facts.resource(resource_id)
    vm = machine_of(engine, resource.role)
    change = engine.role_changes.get(resource.role)
    if change is None or vm.power is not Power.STOPPING or vm.owner not in engine.world.powered:
        return  # the cluster handles the loss of the node
    with engine.caused_by(change.why):
        engine.change(resource, state=ResourceState.ONLINE)
        engine.change(vm, power=Power.RUNNING, heartbeat=healthy_heartbeat(engine, vm))
    if change.manner not in SHUTDOWNS:  # the cluster has begun to stop or move the role meanwhile
        role_changes.settle(engine, change.role)
        return
    tasks, change.tasks = change.tasks, []
    role_changes.begin(engine, RoleChange(change.role, change.node, change.why), online=True)
    for key in tasks:
        engine.finish(key, say("no-shutdown-component"))


@handles(commands.TurnOffMachine)
def turn_off(engine: Engine, key: str, command: commands.TurnOffMachine) -> None:
    """Turn the machine off."""
    _end(engine, key, command.role, "turn-off")


@handles(commands.SetOfflineAction)
def set_offline_action(engine: Engine, key: str, command: commands.SetOfflineAction) -> None:
    """Set the action with which the cluster takes the machine offline (F10-F18)."""
    reason = not_a_machine(engine, command.role)
    if not reason:
        with engine.caused_by(by_user(key)):
            engine.change(machine_of(engine, command.role), offline_action=command.action)
    engine.finish(key, reason)


@handles(commands.ChangeOutside)
def change_outside(engine: Engine, key: str, command: commands.ChangeOutside) -> None:
    """Change settings outside the cluster, which shows the old ones until a refresh (F21)."""
    reason = not_a_machine(engine, command.role)
    if not reason:
        vm = machine_of(engine, command.role)
        drift = dict(vm.drift) | dict(command.values)
        # Sorted, so that the order of changes makes no difference. Values that the cluster already has are left out.
        differs = (pair for pair in sorted(drift.items()) if str(getattr(vm, pair[0], "")) != pair[1])
        pending = tuple((name, text) for name, text in vm.pending if name not in dict(command.values))
        configure(engine, command.role, {"drift": tuple(differs), "pending": pending})
    engine.finish(key, reason)


@handles(commands.RefreshConfiguration)
def refresh_configuration(engine: Engine, key: str, command: commands.RefreshConfiguration) -> None:
    """Adopt the settings that were changed outside the cluster."""
    reason = not_a_machine(engine, command.role)
    if not reason:
        vm = machine_of(engine, command.role)
        # Some settings outside are unknown to the cluster.
        adopted = {name: READERS[name](value) for name, value in vm.drift if name in READERS}
        with engine.caused_by(by_user(key)):
            configure(engine, command.role, adopted | {"drift": ()})
    engine.finish(key, reason)


@handles(commands.ResetMonitored)
def reset_monitored(engine: Engine, key: str, command: commands.ResetMonitored) -> None:
    """Mark a monitored service in the guest as healthy again."""
    reason = not_a_machine(engine, command.role)
    if not reason:
        vm = machine_of(engine, command.role)
        running = vm.power is Power.RUNNING
        with engine.caused_by(by_user(key)):
            engine.change(vm, heartbeat=healthy_heartbeat(engine, vm) if running else Heartbeat.NONE)
            status.refresh(engine, command.role)
    engine.finish(key, reason)


def _end(engine: Engine, key: str, role_id: str, manner: str) -> None:
    reason = not_a_machine(engine, role_id) or role_commands.first_refusal(engine, "role", role_id, when.has_quorum)
    # Turning off is the last resort for a machine that does not respond, so no other change prevents it.
    change = engine.role_changes.get(role_id)
    is_forcing = manner == "shut-down-forced" and change is not None and change.manner == "shut-down"
    is_stronger = is_forcing or manner == "turn-off"
    if not is_stronger:
        reason = reason or role_commands.busy(engine, role_id)
    if reason:
        engine.finish(key, reason)
    # The machine is off already, and nothing is about to start it.
    elif machine_of(engine, role_id).power in (Power.OFF, Power.SAVED) and role_id not in engine.role_changes:
        engine.finish(key)
    elif (
        not is_stronger
        and manner in SHUTDOWNS
        and (reason := offline.refusal(machine_of(engine, role_id), OfflineAction.SHUT_DOWN))
    ):
        engine.finish(key, reason)
    else:
        transfers.abort(engine, role_id, say("interrupted-by-operation", by="user"))
        role_commands.take_role_offline(engine, engine.facts.role(role_id), by_user(key), key, manner)
        if is_stronger:  # it does not wait for a guest that is shutting down
            role_changes.stop_again(engine, resource_of(engine, role_id))

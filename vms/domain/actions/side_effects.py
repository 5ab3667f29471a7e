"""The rows of `side_effects.FIELDS` for the commands of virtual machines."""

from collections.abc import Iterator

from clusters.domain.actions.field_effects import CommandEffect, Row, row
from clusters.domain.state import State
from vms.domain import commands
from vms.domain.actions import cloning
from vms.domain.actions import machine_losses as losses

OF_WHOLE_MACHINE = (
    commands.SaveMachine,
    commands.TurnOffMachine,
    commands.PauseMachine,
    commands.ResetMachine,
    commands.DeleteSavedState,
    commands.CancelMigration,
    commands.RemoveMachine,
    commands.DeleteMachine,
    commands.RefreshConfiguration,
    commands.RepairMachine,
    commands.RemoveAnswerFile,
    commands.ResetMonitored,
    commands.PauseReplication,
    commands.ResumeReplication,
    commands.Resynchronize,
    commands.StartTestFailover,
)


def _switch_changed(command: commands.SetMachine, state: State) -> Iterator[CommandEffect]:
    yield from losses.network_lost(command, state)
    yield from cloning.first_connected(command, state)


SIDE_EFFECTS: dict[type, Row] = {
    **dict.fromkeys(OF_WHOLE_MACHINE, row("role")),
    commands.ResumeMachine: row(role=cloning.resumed_on_network),
    commands.ShutDownMachine: row("role forced"),
    commands.LiveMigrate: row("target", role=losses.dependents_moved),
    commands.QuickMigrate: row("role target"),
    commands.MoveStorage: row("role volume disks"),
    commands.EvacuateVolume: row("disk target"),
    commands.CreateCheckpoint: row("role label memory"),
    commands.RenameCheckpoint: row("role checkpoint label"),
    commands.ApplyCheckpoint: row("role", checkpoint=losses.checkpoint_needed, keep_as=losses.present_state_lost),
    commands.DeleteCheckpoint: row("role", checkpoint=losses.checkpoint_lost, with_later=losses.checkpoint_lost),
    commands.StopTestFailover: row("role result"),
    commands.AddMachine: row("config"),
    commands.CloneMachine: row("role machine volume node start", connect=cloning.address_used_twice),
    commands.DiscardMachine: row("machine volume"),
    commands.CreateMachine: row(
        "machine memory_mb cpus source image size_mb volume switch node offline_action priority start memory_min_mb "
        "memory_max_mb firmware dvd user ssh_key password_hash system windows",
    ),
    commands.ChangeOutside: row("role values"),  # a simulated fault
    commands.SetOfflineAction: row("role", action=losses.turned_off_later),
    commands.SetMachine: row(
        "role new_disks sizes_mb integration_services monitored name cpus memory_min_mb memory_max_mb "
        "dirty_mb_s monitor_heartbeat monitor_applications monitored_services protected_network guest_shutdown "
        "firmware boot_order dvd notes tags priority start_action start_delay_s secure_boot processor_compatibility",
        detached_disks=losses.disks_detached,
        memory_mb=losses.memory_taken,
        has_tpm=losses.tpm_removed,
        offline_action=losses.turned_off_later,
        stop_action=losses.turned_off_with_host,
        new_adapters=cloning.first_connected,
        switches=_switch_changed,
        **dict.fromkeys(("removed_adapters", "vlans", "macs"), losses.network_lost),
    ),
}

"""The rows of `field_effects` for the commands of virtual machines."""

from functools import cache

from clusters.domain.actions import role_interruptions
from clusters.domain.actions.field_effects import declare
from vms.domain import commands
from vms.domain.actions import machine_losses as losses

OF_WHOLE_MACHINE = (
    commands.SaveMachine,
    commands.TurnOffMachine,
    commands.PauseMachine,
    commands.ResumeMachine,
    commands.ResetMachine,
    commands.DeleteSavedState,
    commands.CancelMigration,
    commands.RemoveMachine,
    commands.DeleteMachine,
    commands.RefreshConfiguration,
    commands.RepairMachine,
    commands.ResetMonitored,
)


@cache
def add_side_effects() -> None:
    """Add the rows once, however often this is called."""
    role_interruptions.MOVES_LIVE.append(losses.moves_live)
    role_interruptions.TAKEN_OFFLINE.append(losses.turned_off)
    for command in OF_WHOLE_MACHINE:
        declare(command, "role")
    declare(commands.ShutDownMachine, "role forced")
    declare(commands.LiveMigrate, "target", role=losses.dependents_moved)
    declare(commands.QuickMigrate, "role target")
    declare(commands.MoveStorage, "role volume disks")
    declare(commands.EvacuateVolume, "disk target")
    declare(commands.CreateCheckpoint, "role label memory")
    declare(commands.RenameCheckpoint, "role checkpoint label")
    declare(commands.ApplyCheckpoint, "role checkpoint", keep_as=losses.present_state_lost)
    declare(commands.DeleteCheckpoint, "role", checkpoint=losses.checkpoint_lost, with_later=losses.checkpoint_lost)
    declare(commands.AddMachine, "config")
    declare(commands.DiscardMachine, "machine volume")
    declare(
        commands.CreateMachine,
        "machine memory_mb cpus source image size_mb volume switch node offline_action priority start memory_min_mb "
        "memory_max_mb firmware dvd user ssh_key password_hash system",
    )
    declare(commands.ChangeOutside, "role values")  # a simulated fault
    declare(commands.SetOfflineAction, "role", action=losses.turned_off_later)
    declare(
        commands.SetMachine,
        "role new_disks sizes_mb new_adapters integration_services monitored name cpus memory_min_mb memory_max_mb "
        "dirty_mb_s monitor_heartbeat monitor_applications monitored_services protected_network guest_shutdown "
        "firmware boot_order dvd notes tags priority start_action start_delay_s secure_boot processor_compatibility",
        detached_disks=losses.disks_detached,
        memory_mb=losses.memory_taken,
        has_tpm=losses.tpm_removed,
        offline_action=losses.turned_off_later,
        stop_action=losses.turned_off_with_host,
        **dict.fromkeys(("removed_adapters", "switches", "vlans", "macs"), losses.network_lost),
    )

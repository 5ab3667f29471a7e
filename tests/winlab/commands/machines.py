"""Cmdlets for the migrations, checkpoints and roles of virtual machines."""

from clustermgr.backends.simulator.machines.files import forget_file, one_adapter, take_space
from clusters.domain.commands import Command, MoveRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from tests.winlab import errors, ids
from tests.winlab.commands import files
from tests.winlab.commands.call import Call, Found, listed, refuse, translates
from tests.winlab.commands.objects import checkpoint_type
from tests.winlab.commands.refusals import hyperv_error, not_in_lab, win32_error
from tests.winlab.commands.roles import free_id
from tests.winlab.commands.settings import MB, is_clustered, set_machine
from tests.winlab.tables.hardware import drives
from tests.winlab.tables.machines import machines_on
from vms.domain import commands, settings
from vms.domain.hardware import Firmware, SecureBoot, VirtualDisk
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

MIGRATIONS = {"Live": commands.LiveMigrate, "Quick": commands.QuickMigrate}


@translates("Group", "Move-ClusterVirtualMachineRole")
def migrate(call: Call, node: str = "", migration_type: str = "Live", cancel: bool = False) -> Command:
    if call.state.migrates_only_on_owner and call.item.owner != call.node.id:
        raise win32_error(call.cmdlet, 5, call.lab.is_german)
    if call.facts.find(VirtualMachine, call.item.id) is None:
        refuse(say("invalid-state"), MoveRole.name)
    if migration_type not in MIGRATIONS:
        raise not_in_lab(f"a migration of the type {migration_type}")
    role = call.item.id
    return commands.CancelMigration(role) if cancel else MIGRATIONS[migration_type](role, call.node_id(node))


@translates("Resource", "Update-ClusterVirtualMachineConfiguration")
def refresh(call: Call) -> Command:
    if call.item.type != "virtual-machine-configuration":
        raise win32_error(call.cmdlet, 87, call.lab.is_german)
    return commands.RefreshConfiguration(call.item.role)


@translates("Machine", "Checkpoint-VM")
def add_checkpoint(call: Call, snapshot_name: str = "", passthru: bool = False) -> Found | None:
    kind = checkpoint_type(call.lab, call.item)
    if kind == "Disabled":
        raise hyperv_error(call.cmdlet, "OperationFailed", call.lab.is_german)
    falls_back = kind == "Production" and call.item.power is not Power.RUNNING
    call.submit(commands.CreateCheckpoint(role_of(call), snapshot_name, memory=kind == "Standard" or falls_back))
    machine = call.facts.find(VirtualMachine, call.item.id)
    call.state.checkpoint_types[f"{machine.id} {machine.checkpoint}"] = kind
    found = Found("Checkpoint", ids.checkpoint_id(machine, machine.checkpoint), machine, machine.checkpoint)
    return found if passthru else None


@translates("Checkpoint", "Restore-VMSnapshot")
def apply_checkpoint(call: Call) -> Command | None:
    """The checkpoint type returns with the other settings. Without memory, the machine is off afterwards."""
    machine, types = call.item, call.state.checkpoint_types
    call.submit(commands.ApplyCheckpoint(role_of(call), call.part))
    call.lab.view.applied[machine.id] = ids.guid("applied", call.task)
    types[machine.id] = types.get(f"{machine.id} {call.part}") or checkpoint_type(call.lab, machine)
    has_memory = next(checkpoint.has_memory for checkpoint in machine.checkpoints if checkpoint.id == call.part)
    return None if has_memory or machine.power in (Power.OFF, Power.SAVED) else commands.TurnOffMachine(machine.role)


@translates("Checkpoint", "Remove-VMSnapshot")
def delete_checkpoint(call: Call, include_all_child_snapshots: bool = False) -> Command:
    return commands.DeleteCheckpoint(role_of(call), call.part, include_all_child_snapshots)


@translates("Checkpoint", "Rename-VMSnapshot")
def rename_checkpoint(call: Call, new_name: str) -> Command:
    return commands.RenameCheckpoint(role_of(call), call.part, new_name)


@translates("Machine", "Move-VMStorage")
def move_storage(
    call: Call, destination_storage_path: str = "", vhds: list[dict[str, str]] | None = None,
    virtual_machine_path: str = "", snapshot_file_path: str = "", smart_paging_file_path: str = "",
) -> Command:  # fmt: skip
    """The simulator chooses the folder and the names of the files, and moves the configuration with the first disk."""
    if not destination_storage_path and not vhds:
        raise not_in_lab("Move-VMStorage without disks")
    disks = {
        drive.Path.lower(): disk.id
        for drive, disk in zip(drives(call.lab.view, call.item), call.item.disks, strict=True)
    }
    moved = tuple(disks.get(move["SourceFilePath"].lower()) for move in listed(vhds))
    if not all(moved):
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)
    paths = [*listed(destination_storage_path), *(move["DestinationFilePath"] for move in listed(vhds))]
    if any(files.stored(call, path) or files.user_of(call, path) for path in paths):
        raise hyperv_error(call.cmdlet, "OperationFailed", call.lab.is_german)
    paths += filter(None, (virtual_machine_path, snapshot_file_path, smart_paging_file_path))
    volumes = {files.volume_for_hyperv(call, path).id for path in paths}
    if len(volumes) != 1:
        raise not_in_lab("Move-VMStorage to several volumes")
    return commands.MoveStorage(role_of(call), volumes.pop(), moved)


@translates("", "Stop-WsfcJob")
def cancel_job(call: Call, id: str) -> None:  # noqa: A002 (the name of the parameter)
    job = call.lab.jobs.by_id.get(id.upper())
    if job is None or job.node != call.node.id:
        raise errors.of_module("WsfcObjectNotFound", f"This node has no job with the id '{id}'.", id)
    if job.ended is None and job.volume:
        call.engine.cancel(job.task)
    elif job.ended is None:
        call.engine.submit(f"winlab-cancel-{next(call.state.numbers)}", commands.CancelMigration(job.role))
    if job.ended is not None or job.role in call.engine.transfers or call.engine.is_open(job.task):
        raise errors.of_module("WsfcJobRefused", "Hyper-V does not cancel this job.", "32775")


@translates("", "New-VM")
def create(
    call: Call, name: str, generation: int, memory_startup_bytes: int, vhd_path: str, path: str, switch_name: str = ""
) -> Found:
    file, is_uefi = files.free_disk(call, vhd_path), int(generation) == 2
    refuse(next(settings.switch_refusals(call.facts, switch_name), None))
    identity, volume = free_id(call, name), files.volume_for_hyperv(call, path).id
    disk = VirtualDisk("disk-1", files.stem(file.id), file.volume, file.size_mb, files.used_mb(call, file), file.id)
    machine = VirtualMachine(
        identity, name, identity, ids.guid("new machine", identity, str(next(call.state.numbers))), owner=call.node.id,
        memory_mb=int(memory_startup_bytes) // MB, dirty_mb_s=10, disk=volume, guest_os=file.guest_os,
        created_at=call.engine.moment(), disks=(disk,), adapters=one_adapter(switch_name),
        firmware=Firmware.UEFI if is_uefi else Firmware.BIOS,
        secure_boot=SecureBoot.WINDOWS if is_uefi else SecureBoot.OFF,
    )  # fmt: skip
    forget_file(call.engine, file.id)
    call.lab.view.without_dvd_drive.discard(identity)
    if is_uefi:
        call.lab.view.without_dvd_drive.add(identity)
    call.put(UnclusteredMachine(identity, name, identity, machine, call.node.id))
    return Found("Machine", machine.uuid, machine)


@translates("", "Add-ClusterVirtualMachineRole")
def add_role(call: Call, vm_id: str) -> Found:
    machine = machine_here(call, vm_id)
    if is_clustered(call, machine) or call.lab.database.named([machine.name]):
        raise win32_error(call.cmdlet, 5010, call.lab.is_german)
    call.submit(commands.AddMachine(call.facts.find(UnclusteredMachine, machine.id).config))
    return Found("Group", ids.group_id(machine.role), call.facts.find(Role, machine.role))


@translates("Machine", "Remove-VM")
def delete(call: Call, force: bool) -> None:
    """The disks stay, and the checkpoints go."""
    machine = call.item
    if is_clustered(call, machine):
        raise not_in_lab("Remove-VM for a machine that is still a role")
    if machine.power not in (Power.OFF, Power.SAVED):
        refuse(say("turn-off-first"))
    for disk in machine.disks:
        files.keep(call, machine, disk)
    take_space(call.engine, machine.disk, -sum(checkpoint.size_mb or 0 for checkpoint in machine.checkpoints))
    call.engine.remove(Key(UnclusteredMachine.kind, machine.id))


@translates("", "Add-ClusterVMMonitoredItem", "Remove-ClusterVMMonitoredItem")
def monitor(call: Call, vm_id: str, service: str | list[str]) -> None:
    machine = machine_here(call, vm_id)
    kept = [name for name in machine.monitored_services if name not in listed(service)]
    set_machine(call, machine, monitored_services=(*kept, *(listed(service) if call.cmdlet.startswith("Add") else ())))


def machine_here(call: Call, vm_id: str) -> VirtualMachine:
    """Return the machine for a cmdlet of the cluster that takes its id."""
    for machine in machines_on(call.lab.view, call.node.id):
        if ids.machine_id(machine) == ids.plain(str(vm_id)):
            return machine
    raise win32_error(call.cmdlet, 5007, call.lab.is_german)


def role_of(call: Call) -> str:
    if not is_clustered(call, call.item):
        raise not_in_lab(f"{call.cmdlet} for a machine that is not a role")
    return call.item.role

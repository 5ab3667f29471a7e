"""Creates a virtual machine on its node, and gives it its hardware."""

from collections.abc import Iterator, Sequence
from typing import Any

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, WsfcKind, found, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View, read_on
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.creation_plan import CreationPlan
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.hyperv.procedures.setting_calls import to_switch
from clustermgr.backends.windows.hyperv.procedures.volume_files import LONG_SECONDS
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.records import MB, Record
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.hardware import Firmware, SecureBoot
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.windows_machines import firmware_of, secure_boot_for

SECURE_BOOT = {
    SecureBoot.OFF: {"EnableSecureBoot": "Off"},
    SecureBoot.UEFI_AUTHORITY: {"EnableSecureBoot": "On", "SecureBootTemplate": "MicrosoftUEFICertificateAuthority"},
}
"""A new machine of generation 2 starts only Windows."""


async def define_machine(run: Run, command: CreateMachine, plan: CreationPlan, disk: str) -> str:
    """Return the id of the machine. Hyper-V puts it into a folder with its name, below the path that it gets."""

    def with_the_disk(view: View) -> str:
        drives = (row for row in view.records("drives") if paths.compared(exact(row, "Path")) == paths.compared(disk))
        named = {row.guid("Id") for row in view.records("hardware") if exact(row, "Name") == command.machine}
        return next((row.guid("VMId") for row in drives if row.guid("VMId") in named), "")

    new = step(
        "New-VM", Name=command.machine, Generation=2 if firmware_of(command) is Firmware.UEFI else 1,
        MemoryStartupBytes=command.memory_mb * MB, VHDPath=disk, Path=plan.root,
        **to_switch(command.switch), Confirm=False,
    )  # fmt: skip
    call = Call((new,), node=plan.node, once=True, limit_s=LONG_SECONDS)  # Hyper-V allows two machines with one name
    uuid = await run.send("machine", call, Check(with_the_disk, reads=[read_on(run.state, plan.node, Part.HOST)]))
    if not uuid:
        raise Failed(say("windows-call-without-effect"))
    return uuid


async def equip(
    run: Run, command: CreateMachine, plan: CreationPlan, uuid: str, disk: str, media: Sequence[str]
) -> None:
    for cmdlet, values in _settings(run.state, command, plan):
        await run.send(cmdlet, Call(pipeline(WsfcKind.MACHINE, uuid, cmdlet, **values, Confirm=False), node=plan.node))
    if command.vlan:
        await _set_vlan(run, plan.node, uuid, command.vlan)
    if command.source is not DiskSource.EMPTY and command.size_mb:
        await _enlarge(run, plan.node, uuid, disk, command.size_mb)
    for medium in media:
        await _insert(run, plan.node, uuid, medium)
    if command.dvd:  # an empty disk is skipped, and an installed system does not start its setup again
        steps = found(WsfcKind.MACHINE, uuid), step("Set-WsfcBootOrder", Order=["Disk", "Dvd", "Network"])
        await run.send("boot order", Call(steps, node=plan.node))


def _settings(state: State, command: CreateMachine, plan: CreationPlan) -> Iterator[tuple[str, dict[str, Any]]]:
    yield "Set-VMProcessor", {"Count": command.cpus}
    yield "Set-VMNetworkAdapter", {"StaticMacAddress": plan.mac}  # a dynamic one changes with the node
    if command.memory_max_mb:
        least = command.memory_min_mb or command.memory_mb
        most = command.memory_max_mb
        sizes = {"StartupBytes": command.memory_mb * MB, "MinimumBytes": least * MB, "MaximumBytes": most * MB}
        yield "Set-VMMemory", {"DynamicMemoryEnabled": True, **sizes}
    if firmware_of(command) is Firmware.UEFI and (values := SECURE_BOOT.get(secure_boot_for(state, command))):
        yield "Set-VMFirmware", values


async def _set_vlan(run: Run, node: str, uuid: str, vlan: int) -> None:
    async def only_adapter() -> str:
        rows = await _table(run, node, Part.MACHINE, uuid, "adapters")
        if not rows:
            raise Failed(say("machine-read-incomplete"))
        return exact(rows[0], "Id")

    adapter = await run.step("adapter", only_adapter)
    steps = pipeline(WsfcKind.DEVICE, adapter, "Set-VMNetworkAdapterVlan", Access=True, VlanId=vlan, Confirm=False)
    await run.send("VLAN", Call(steps, node=node))


async def _enlarge(run: Run, node: str, uuid: str, disk: str, size_mb: int) -> None:
    """Only Hyper-V knows the size of the disk in a file. A larger one stays as it is."""

    async def present_mb() -> int:
        rows = await _table(run, node, Part.MACHINE_FILES, uuid, "files")
        sizes = (row.megabytes("Size") for row in rows if paths.compared(exact(row, "Path")) == paths.compared(disk))
        if not (size := next(sizes, None)):
            raise Failed(say("machine-read-incomplete"))
        return size

    if await run.step("size", present_mb) < size_mb:
        steps = step("Resize-VHD", Path=disk, SizeBytes=size_mb * MB, Confirm=False), NO_OUTPUT
        await run.send("enlarge", Call(steps, node=node, limit_s=LONG_SECONDS))


async def _insert(run: Run, node: str, uuid: str, medium: str) -> None:
    """A machine of generation 1 has an empty DVD drive, and one of generation 2 has none."""

    async def empty_drive() -> str:
        rows = await _table(run, node, Part.MACHINE, uuid, "dvds")
        return next((exact(row, "Id") for row in rows if not row.text("Path")), "")

    def is_inserted(view: View) -> bool:
        return any(paths.compared(exact(row, "Path")) == paths.compared(medium) for row in view.records("dvds"))

    drive = await run.step(f"drive for {medium}", empty_drive)
    target = (WsfcKind.DEVICE, drive, "Set-VMDvdDrive") if drive else (WsfcKind.MACHINE, uuid, "Add-VMDvdDrive")
    call = Call(pipeline(*target, Path=medium, Confirm=False), node=node, once=not drive)
    await run.send(f"insert {medium}", call, Check(is_inserted, reads=[read_on(run.state, node, Part.MACHINE, uuid)]))


async def _table(run: Run, node: str, part: Part, uuid: str, table: str) -> list[Record]:
    view = await run.read(read_on(run.state, node, part, uuid))
    if not any(answer.is_complete(table) for answer in view.answers):
        raise Failed(say("machine-read-incomplete"))
    return view.records(table)

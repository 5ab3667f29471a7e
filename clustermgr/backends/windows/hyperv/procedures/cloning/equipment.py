"""Gives a clone the devices and settings that a new machine lacks. The clone is still outside the cluster."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial

from clustermgr.backends.windows.acting.calls import WsfcKind, found, step
from clustermgr.backends.windows.acting.checks import Check, View, read_on
from clustermgr.backends.windows.acting.endings import Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.creation_plan import free_mac
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.hyperv.procedures.setting_calls import (
    TEMPLATES,
    Calls,
    on_device,
    on_machine,
    on_owner,
    to_switch,
)
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.records import Record
from clusters.domain.messages import say
from vms.domain.hardware import Firmware, NetworkAdapter, SecureBoot
from vms.domain.items import VirtualMachine
from vms.domain.windows import windows_paths as paths


async def attach_disk(run: Run, clone: VirtualMachine, path: str, controller: str) -> None:
    attached = _device(run, clone, "drives", lambda row: paths.compared(exact(row, "Path")) == paths.compared(path))
    call = on_machine(clone, "Add-VMHardDiskDrive", ControllerType=controller, Path=path)
    await run.send(f"attach {path}", replace(call, once=True), attached)
    await _expect(run, f"attached {path}", attached)


async def add_adapters(run: Run, clone: VirtualMachine) -> None:
    """A new machine has one adapter, which is not connected."""
    first = await _expect(run, "adapter 1", _device(run, clone, "adapters", lambda row: True))
    if not clone.adapters:
        is_gone = _check(run, clone, "adapters", lambda rows: not rows)
        await run.send("no adapter", on_device(clone, first, "Remove-VMNetworkAdapter"), is_gone)
    for number, adapter in enumerate(clone.adapters, 1):
        device = first if number == 1 else await _add_adapter(run, clone, number)
        await _send(run, _connection(clone, device, adapter))


async def copy_settings(run: Run, clone: VirtualMachine, services: Iterable[Record]) -> None:
    """`services` are the integration services of the original. The boot order needs all devices."""
    await _send(run, _settings(clone))
    wanted = {_service(row): row.is_on("Enabled") for row in services}

    async def differing() -> list[tuple[str, bool]]:
        view = await run.read(read_on(run.state, clone.owner, Part.MACHINE, clone.uuid))
        pairs = ((row, wanted.get(_service(row))) for row in _rows(view, "services"))
        return [(exact(row, "Id"), bool(is_on)) for row, is_on in pairs if is_on not in (None, row.is_on("Enabled"))]

    for device, is_wanted in await run.step("services", differing):
        cmdlet = "Enable-VMIntegrationService" if is_wanted else "Disable-VMIntegrationService"
        await run.send(f"service {device}", on_device(clone, device, cmdlet))


async def _add_adapter(run: Run, clone: VirtualMachine, number: int) -> str:
    mac = run.remember(f"MAC {number}", partial(free_mac, run.state))
    added = _device(run, clone, "adapters", lambda row: row.lookup("MacAddress") == mac.lower())
    call = on_machine(clone, "Add-VMNetworkAdapter", StaticMacAddress=mac)
    await run.send(f"add adapter {number}", replace(call, once=True), added)
    return await _expect(run, f"adapter {number}", added)


def _connection(clone: VirtualMachine, device: str, adapter: NetworkAdapter) -> Calls:
    if adapter.vlan:
        yield f"VLAN {device}", on_device(clone, device, "Set-VMNetworkAdapterVlan", Access=True, VlanId=adapter.vlan)
    if adapter.switch:
        yield f"switch {device}", on_device(clone, device, "Connect-VMNetworkAdapter", **to_switch(adapter.switch))


def _settings(clone: VirtualMachine) -> Calls:
    if clone.processor_compatibility:
        yield "compatibility", on_machine(clone, "Set-VMProcessor", CompatibilityForMigrationEnabled=True)
    if clone.firmware is Firmware.UEFI and clone.secure_boot is not SecureBoot.WINDOWS:
        template = TEMPLATES.get(clone.secure_boot or SecureBoot.OFF)
        values = {"EnableSecureBoot": "On", "SecureBootTemplate": template} if template else {"EnableSecureBoot": "Off"}
        yield "secure boot", on_machine(clone, "Set-VMFirmware", **values)
    if clone.boot_order:
        order = step("Set-WsfcBootOrder", Order=[device.title() for device in clone.boot_order])
        yield "boot order", on_owner(clone, (found(WsfcKind.MACHINE, clone.uuid), order))


def _service(row: Record) -> str:
    """Return the part of the id that is the same in all machines. Names are translated."""
    return row.lookup("Id").rpartition("\\")[2]


async def _send(run: Run, calls: Calls) -> None:
    for name, call in calls:
        await run.send(name, call)


async def _expect(run: Run, name: str, device: Check[str]) -> str:
    """Wait for a device, and return its id."""
    check: Check[str | None] = Check(lambda view: view.expect(device.result(view)), reads=device.reads)
    return await run.wait(name, check)


def _device(run: Run, clone: VirtualMachine, table: str, matches: Callable[[Record], bool]) -> Check[str]:
    return _check(run, clone, table, lambda rows: next((exact(row, "Id") for row in rows if matches(row)), ""))


def _check[T](run: Run, clone: VirtualMachine, table: str, result: Callable[[Sequence[Record]], T]) -> Check[T]:
    read = read_on(run.state, clone.owner, Part.MACHINE, clone.uuid)
    return Check(lambda view: result(_rows(view, table)), reads=[read])


def _rows(view: View, table: str) -> list[Record]:
    if not any(answer.is_complete(table) for answer in view.answers):
        raise Unread(say("machine-read-incomplete"))
    return view.records(table)

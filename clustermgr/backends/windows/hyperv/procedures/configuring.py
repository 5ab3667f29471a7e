"""Changes the settings, disks and adapters of a virtual machine. All is checked before the first change."""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, properties
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed, NoEffect, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import adapters, drives
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check, read_once
from clustermgr.backends.windows.hyperv.procedures.membership import refresh_after_change
from clustermgr.backends.windows.hyperv.procedures.role_calls import monitor, role_calls, show_monitored
from clustermgr.backends.windows.hyperv.procedures.setting_calls import (
    Wanted,
    as_configured,
    boot_calls,
    send_change,
    setting_calls,
)
from clustermgr.backends.windows.hyperv.procedures.tpm import enable_tpm
from clustermgr.backends.windows.hyperv.vmm import MANAGED
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Role, key_of
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.versions.features import not_in_version
from vms.domain import settings
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine
from vms.domain.setting_specs import READERS

TABLES = ("machines", "drives", "adapters", "checkpoints", "dvds", "services", "options", "boot")
OF_ROLE = frozenset({"priority", "offline_action", "monitor_heartbeat", "monitor_applications", "tags"})
"""Settings that need no call to Hyper-V. The console keeps tags itself."""


@handles(SetMachine)
async def set_machine(run: Run, command: SetMachine) -> Message:
    if command == SetMachine(command.role, command.values) and OF_ROLE.issuperset(dict(command.values)):
        await _set_only_role(run, command)
        return NOTHING
    tables = (*TABLES, "files") if command.sizes_mb else TABLES
    before = await read_once(run, "before", command.role, *tables, refuse=partial(_refuse, command))
    change = _Change(run, command, before, tables)
    disks = await run.step("new disks", partial(drives.plan_disks, run, before, command))
    try:
        remark = await change.carry_out(disks)
    except (Failed, NoEffect) as failed:
        if not change.has_begun:
            raise
        await refresh_after_change(run, command.role)
        raise _partly(failed) from failed
    not_refreshed = await refresh_after_change(run, command.role) if change.has_begun else NOTHING
    await change.confirm(disks)
    return remark or not_refreshed


async def _set_only_role(run: Run, command: SetMachine) -> None:
    """Any node can change these settings, also while the owner is down."""

    async def before() -> VirtualMachine:
        view = await run.read(roles=(command.role,))
        machine = view.item(VirtualMachine, command.role)
        _raise_first([not_in_version(view.state, command), settings.refusal(view.state, command)])
        return machine

    await run.step("before", before)
    await _set_role(run, command)


async def _set_role(run: Run, command: SetMachine) -> None:
    def missing(state: State) -> list[tuple[str, Call]]:
        return list(role_calls(state, View(state).item(VirtualMachine, command.role), _wanted(command)))

    calls = run.remember("role", lambda: [(name, call.steps) for name, call in missing(run.state)])
    for done, (name, steps) in enumerate(calls):
        try:
            await run.send(name, Call(steps))
        except Failed as failed:
            raise _partly(failed) if done else failed from None
    if calls:
        await run.wait("role changed", Check(lambda view: _is_done(missing(view.state), view), (command.role,)))


class _Change:
    """The steps of one command. `has_begun`: something has changed already."""

    def __init__(self, run: Run, command: SetMachine, before: Found, tables: tuple[str, ...]) -> None:
        self._run = run
        self._command = command
        self._before = before
        self._tables = tables
        self._machine = before.machine
        self._wanted = _wanted(command)
        # The form shows only the first protected switch. The others stay unless it changes.
        if self._wanted.get("protected_network") == self._machine.protected_network:
            self._wanted = {name: value for name, value in self._wanted.items() if name != "protected_network"}
        self.has_begun = False

    async def carry_out(self, disks: Iterable[tuple[str, int]]) -> Message:
        run = self._run
        command = self._command
        before = self._before
        wanted = self._wanted
        await self._rename_role()
        await self._send(setting_calls(before, command, wanted))
        await self._change_drives()
        await self._send(adapters.adapter_calls(before, command))
        await self._add_devices(disks)
        if wanted.keys() & {"boot_order", "protected_network"}:  # these include the new devices
            await self._send(self._last_calls(await read_once(run, "with devices", command.role, *TABLES)))
        remark = NOTHING
        if wanted.get("has_tpm") and not self._machine.has_tpm:
            remark = await enable_tpm(run, self._machine)
            self.has_begun = True
        for service, text in command.monitored:
            await monitor(run, self._machine, service, is_wanted=text == "on")
            self.has_begun = True
        if command.monitored:
            await show_monitored(run, self._machine)
        await _set_role(run, command)
        return remark

    async def confirm(self, disks: Iterable[tuple[str, int]]) -> None:
        """Read until the machine shows all changes. Raises Failed if Hyper-V has ignored one."""
        wanted = self._wanted
        paths = {disk.id: disk.path for disk in self._machine.disks}

        def is_done(now: Found, view: View) -> bool:
            same = {disk.id for disk in now.machine.disks if disk.path == paths.get(disk.id)}
            command = replace(self._command, detached_disks=tuple(same.intersection(self._command.detached_disks)))
            missing = [
                *setting_calls(now, command, wanted), *drives.drive_calls(now, command, wanted),
                *adapters.adapter_calls(now, command), *self._last_calls(now),
                *(path for path, _ in disks if not drives.has_disk(now.machine, path)),
                *(name for name in ("has_tpm", "dvd") if wanted.get(name) and not getattr(now.machine, name)),
            ]  # fmt: skip
            return _is_done(missing, view)

        check = machine_check(
            self._machine.id, is_done, *self._tables, with_files=bool(disks or self._command.sizes_mb)
        )
        await self._run.wait("changed", check)

    async def _rename_role(self) -> None:
        """The role comes first, because its name must be unique."""
        run = self._run
        role = self._machine.id
        name = self._wanted.get("name")
        if name is not None and name != run.original(Role, role).name:
            await self._send([("role name", Call(properties(WsfcKind.GROUP, role, Name=name)))])
            await run.read(Read(Part.GROUPS, groups=(name,)))

    async def _change_drives(self) -> None:
        def is_done(name: str, now: Found) -> bool:
            return name not in dict(drives.drive_calls(now, self._command, self._wanted))

        for name, call in drives.drive_calls(self._before, self._command, self._wanted):
            begun = _is_removed(self._machine.id, call)
            await send_change(self._run, name, call, begun, partial(is_done, name), *self._tables)
            self.has_begun = True

    async def _add_devices(self, disks: Iterable[tuple[str, int]]) -> None:
        run = self._run
        command = self._command
        machine = self._machine
        for path, size_mb in disks:
            await drives.add_disk(run, machine, path, size_mb)
            self.has_begun = True
        if self._wanted.get("dvd") and not self._before.tables["dvds"]:
            await drives.add_dvd_drive(run, machine, self._wanted["dvd"])
            self.has_begun = True
        for new in command.new_adapters:
            device = await adapters.add_adapter(run, self._before, new, command.removed_adapters)
            self.has_begun = True
            if new.vlan:
                now = await read_once(run, f"with {new.id}", machine.id, "adapters")
                rest = SetMachine(machine.id, switches=((device, new.switch),), vlans=((device, str(new.vlan)),))
                await self._send(adapters.adapter_calls(now, rest))
                self._command = replace(
                    self._command,
                    switches=self._command.switches + rest.switches,
                    vlans=self._command.vlans + rest.vlans,
                )

    def _last_calls(self, now: Found) -> list[tuple[str, Call]]:
        switch = self._wanted.get("protected_network")
        return [*boot_calls(now, self._wanted), *(() if switch is None else adapters.protection_calls(now, switch))]

    async def _send(self, calls: Iterable[tuple[str, Call]]) -> None:
        for name, call in calls:
            await self._run.send(name, call, _is_removed(self._machine.id, call))
            self.has_begun = True


def _is_removed(role: str, call: Call) -> Check[bool | None] | None:
    """Return the check for a call that removes a device: sent again, it would not find the device."""
    if not any(cmdlet.startswith("Remove-") for cmdlet, _ in call.steps):
        return None
    device = call.steps[0][1]["Id"]
    tables = ("drives", "adapters")
    return machine_check(
        role, lambda now, view: all(row.text("Id") != device for table in tables for row in now.tables[table]), *tables
    )


def _wanted(command: SetMachine) -> Wanted:
    return {name: READERS[name](text) for name, text in command.values}


def _refuse(command: SetMachine, now: Found, state: State) -> None:
    state = state.with_changes([(key_of(now.machine), as_configured(now))])
    _raise_first([not_in_version(state, command), settings.refusal(state, command)])
    wanted = _wanted(command)
    _raise_first(drives.drive_refusals(now, state, command, wanted))
    if "notes" in wanted and MANAGED in now.machine.remarks and now.first("machines").raw("Notes") is None:
        raise Failed(say("hyperv-vmm-notes-unread"))
    if wanted.get("has_tpm") and now.machine.has_tpm is None:
        raise Failed(say("tpm-not-in-version"))


def _partly(failed: Failed | NoEffect) -> Failed | Unknown:
    partly = say("settings-partly-changed", why=to_parameter([failed.message]))
    ending = Unknown if isinstance(failed, NoEffect) else Failed
    return ending(failed.message if failed.message.code == partly.code else partly)


def _raise_first(reasons: Iterable[Message]) -> None:
    for reason in filter(None, reasons):
        raise Failed(reason)


def _is_done(missing: object, view: View) -> bool:
    return view.expect(not missing)

"""Fills in the form with the settings of a machine."""

from collections.abc import Iterator
from pathlib import PureWindowsPath
from typing import Any

from clusters.api.problems import ApiProblem
from clusters.api.reading.finding import find
from clusters.domain.commands.setting_values import Megabytes, Names
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.api.tasks.choices import OFFLINE_ACTIONS, amount_text, file_id, spelled_as
from vms.api.tasks.settings_body import AddedDisk, ChangedSettings
from vms.domain.hardware import BootDevice, VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.windows.windows_settings import mac_digits
from vms.forms.hyperv_options import MAC, SERVICE
from vms.forms.new_machine import choices_of
from vms.forms.settings import DETACH, DISK_SIZE, SWITCH, UNPLUG, VLAN, MachineSettingsForm
from vms.presenters.machine_settings import BY_NAME, SETTINGS

Entries = Iterator[tuple[str, Any]]
"""Fields of the form with their values."""

CONVERTED = {"offline_action", "dvd", "boot_order", "memory_min_mb", "memory_max_mb"}
"""The settings whose value in the API does not follow from their kind."""
BEGINNINGS = {
    **dict.fromkeys((DISK_SIZE, DETACH), "disks"),
    **dict.fromkeys((SWITCH, UNPLUG, VLAN, MAC), "adapters"),
    **dict.fromkeys(("new_adapter", "new_vlan"), "new_adapter"),
    "new_": "new_disk",
    SERVICE: "integration_services",
}


def filled_form(state: State, vm: VirtualMachine, role: Role, body: ChangedSettings) -> MachineSettingsForm:
    """Return the form with the present values, and those of the request. Raises ApiProblem."""
    shown = MachineSettingsForm(state, vm, role)
    entered = dict(
        (*_settings(shown, body), *_memory_limits(shown, body), *_disks(shown, body), *_adapters(shown, body))
    )
    # The dialog does not offer these, and its form would ignore them.
    hidden = {*(("services",) if shown.hyperv else ()), *(("name",) if shown.has_definition_file else ())}
    for field, value in entered.items():
        if field not in shown.fields or (field in hidden and value != shown.stored[field]):
            raise ApiProblem(422, say("setting-not-offered", field=name_in_api(field)), field=name_in_api(field))
    return shown.with_entries(entered | {"tpm_confirmed": body.tpm_confirmed})


def name_in_api(field: str) -> str:
    """Return the field of the request that a field of the form belongs to."""
    names = {setting.field: setting.name for setting in SETTINGS}
    return names.get(field) or next((name for start, name in BEGINNINGS.items() if field.startswith(start)), field)


def _by_kind(shown: MachineSettingsForm, body: ChangedSettings) -> Entries:
    for name, value in body.model_dump(include=BY_NAME.keys() - CONVERTED, exclude_none=True).items():
        field, kind = BY_NAME[name].field, BY_NAME[name].spec.kind
        if isinstance(kind, Megabytes):
            yield field, f"{value} MB"
        elif not isinstance(kind, Names):
            yield field, value
        elif _as_set(",".join(value)) != _as_set(shown.stored[field]):
            yield field, ",".join(value)


def _settings(shown: MachineSettingsForm, body: ChangedSettings) -> Entries:
    yield from _by_kind(shown, body)
    if body.offline_action:
        yield "offline_action", int(OFFLINE_ACTIONS[body.offline_action])
    if body.dvd is not None and body.dvd != shown.stored["dvd"]:
        yield "dvd", file_id(shown.state, body.dvd, "dvd")
    if body.boot_order:
        yield "boot", list(dict.fromkeys((*body.boot_order, *shown.stored["boot"].split(","), *BootDevice)))
    for field, names in (("start_monitoring", body.start_monitoring), ("stop_monitoring", body.stop_monitoring)):
        if names:
            yield field, ",".join(names)
    for service in body.integration_services:
        name = spelled_as(service.name, (known.name for known in shown.vm.integration_services))
        yield SERVICE + name.encode().hex(), service.enabled


def _as_set(text: str) -> set[str]:
    return {part.strip().casefold() for part in text.split(",")} - {""}


def _memory_limits(shown: MachineSettingsForm, body: ChangedSettings) -> Entries:
    if body.memory_min_mb is None and body.memory_max_mb is None:
        return
    least = body.memory_min_mb or int(shown.stored["minimum"])
    most = body.memory_max_mb or int(shown.stored["maximum"])
    yield "dynamic", body.memory_max_mb != 0 and bool(body.memory_min_mb or most)
    yield from (("minimum", amount_text(least)), ("maximum", amount_text(most)))


def _disks(shown: MachineSettingsForm, body: ChangedSettings) -> Entries:
    ids = {disk.name: disk.id for disk in shown.vm.disks} | {disk.id: disk.id for disk in shown.vm.disks}
    kept = {disk.id: disk for disk in shown.vm.disks}
    for disk in body.disks:
        found = ids.get(spelled_as(disk.id, ids))
        if found is None and not disk.detach:
            raise ApiProblem(422, say("no-such-disk", disk=disk.id), field="disks")
        if found is not None:
            if disk.detach:
                kept.pop(found, None)
            yield DETACH + found, disk.detach
            yield from [(DISK_SIZE + found, amount_text(disk.size_mb))] if disk.size_mb else []
    new = body.new_disk
    if new is None:
        return
    volume = find(shown.state, "disk", new.volume, field="new_disk").id if new.volume else ""
    if any(_is_same_disk(new, volume, disk) for disk in kept.values()):
        return
    if not new.name.strip() and not new.file:
        raise ApiProblem(422, say("name-missing"), field="new_disk")
    yield from (("new_disk", new.name), ("new_size", amount_text(new.size_mb)))
    yield "new_file", file_id(shown.state, new.file, "new_disk")
    yield "new_volume", volume


def _is_same_disk(new: AddedDisk, volume: str, disk: VirtualDisk) -> bool:
    """Return whether nothing that the request says differs from what is known of the disk."""
    given = {new.name.strip().casefold(), new.file.strip().casefold()} - {""}
    names = {name.casefold() for name in (disk.name, disk.path, PureWindowsPath(disk.path).name)}
    if not given or not given <= names:
        return False
    if new.size_mb and disk.size_mb and new.size_mb != disk.size_mb:
        return False
    return not volume or disk.volume in ("", volume)


def _adapters(shown: MachineSettingsForm, body: ChangedSettings) -> Entries:
    adapters = {one.id: one for one in shown.vm.adapters}
    switches = dict(choices_of(shown.state)["switch"])
    for wanted in body.adapters:
        adapter = adapters.get(spelled_as(wanted.id, adapters))
        if adapter is None:
            if wanted.remove:
                continue
            raise ApiProblem(422, say("no-such-adapter", adapter=wanted.id), field="adapters")
        yield UNPLUG + adapter.id, wanted.remove
        if wanted.switch is not None:
            yield SWITCH + adapter.id, spelled_as(wanted.switch, switches)
        if wanted.vlan is not None and wanted.vlan != adapter.vlan:
            yield VLAN + adapter.id, wanted.vlan or ""
        if wanted.mac and (not mac_digits(wanted.mac) or mac_digits(wanted.mac) != mac_digits(adapter.mac)):
            yield MAC + adapter.id, wanted.mac
    if body.new_adapter:
        yield "new_adapter", spelled_as(body.new_adapter.switch, switches)
        yield "new_vlan", body.new_adapter.vlan or ""

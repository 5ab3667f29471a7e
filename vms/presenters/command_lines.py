"""Describes the commands of virtual machines in the words of their pages."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.commands import setting_text
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.presenters.actions.command_lines import OWN_LINES, Line, change_text
from clusters.presenters.words import values
from clusters.presenters.words.command_fields import (
    EXTRA_FIELDS,
    IN_TITLE,
    OTHER_NAMES,
    FieldWords,
    as_choice,
    as_flag,
    as_names,
)
from clusters.presenters.words.names import Names
from vms.domain import commands
from vms.domain.commands import DiskSource, WindowsSetup
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.presenters.device_changes import device_changes
from vms.presenters.machine_settings import BY_NAME
from vms.words.answer_files import SETUP_LABELS
from vms.words.hardware import FIRMWARE, SYSTEMS
from vms.words.settings import flag_text, memory_text

SOURCES = {
    DiskSource.TEMPLATE: lazy("Template"),
    DiskSource.EMPTY: lazy("Empty"),
    DiskSource.EXISTING: lazy("Existing disk"),
}


def _settings(
    command: commands.SetMachine | commands.SetOfflineAction | commands.ChangeOutside, state: State, names: Names
) -> Iterator[Line]:
    machine = state.find(VirtualMachine, command.role)
    role = state.find(Role, command.role)
    if isinstance(command, commands.SetOfflineAction):
        command = commands.SetMachine(command.role, (("offline_action", str(int(command.action))),))
    for name, text in command.values:
        setting = BY_NAME[name]
        if machine is None or role is None or name in unknown_settings(machine):
            before = str(values.NOT_READ)
        else:
            before = setting.show(setting.read(machine, role)) or "–"
        yield str(setting.label), change_text(before, setting.show(text))


def _machine(command: commands.SetMachine, state: State, names: Names) -> Iterator[Line]:
    machine = state.find(VirtualMachine, command.role) or VirtualMachine(command.role, command.role, command.role)
    yield from _settings(command, state, names)
    yield from ((change.label, change.text) for change in device_changes(machine, command, names))
    enabled = {service.name: flag_text(setting_text(service.is_enabled)) for service in machine.integration_services}
    for service, text in command.integration_services:
        yield service, change_text(enabled.get(service, ""), flag_text(text))
    for service, text in command.monitored:
        yield _("Monitoring of %(name)s") % {"name": service}, flag_text(text)


def _storage(command: commands.MoveStorage, state: State, names: Names) -> Iterator[Line]:
    machine = state.find(VirtualMachine, command.role)
    disks = [disk for disk in (machine.disks if machine else ()) if not command.disks or disk.id in command.disks]
    volumes = tuple(dict.fromkeys(disk.volume for disk in disks if disk.volume))
    yield _("Volume"), change_text(as_names(volumes, names), as_names(command.volume, names))
    if command.disks:
        yield _("Disks"), ", ".join(disk.name for disk in disks)


def _secret(value: str, names: Names) -> str:
    return _("Yes") if value else ""


def _memory(megabytes: int, names: Names) -> str:
    return memory_text(str(megabytes))


def _answer_file(setup: WindowsSetup, names: Names) -> str:
    return "; ".join(f"{SETUP_LABELS[name]}: {text}" for name, text in setup.texts().items())


NEW_MACHINE = {
    "windows": FieldWords(lazy("Answer file"), _answer_file),
    "source": FieldWords(lazy("Disk"), lambda value, names: str(SOURCES[value])),
    "image": FieldWords(lazy("File")),
    "volume": FieldWords(lazy("Volume"), as_names),
    "switch": FieldWords(lazy("Virtual switch")),
    "node": FieldWords(lazy("Owner Node"), as_names),
    "offline_action": FieldWords(lazy("Offline action"), as_choice("action")),
    "priority": FieldWords(lazy("Startup priority"), as_choice("priority")),
    "start": FieldWords(lazy("Start"), as_flag),
    "memory_min_mb": FieldWords(lazy("Minimum"), _memory),
    "memory_max_mb": FieldWords(lazy("Maximum"), _memory),
    "firmware": FieldWords(lazy("Firmware"), lambda value, names: str(FIRMWARE[value]) if value else ""),
    "dvd": FieldWords(lazy("DVD drive")),
    "user": FieldWords(lazy("User name")),
    "ssh_key": FieldWords(lazy("SSH key"), _secret),
    "password_hash": FieldWords(lazy("Password"), _secret),
    "system": FieldWords(lazy("Operating system"), lambda value, names: str(SYSTEMS[value])),
}
TEXTS = (
    OWN_LINES.plus(
        {
            commands.SetMachine: _machine,
            commands.SetOfflineAction: _settings,
            commands.ChangeOutside: _settings,
            commands.MoveStorage: _storage,
        }
    ),
    IN_TITLE.plus({commands.ShutDownMachine: ("forced",)}),
    OTHER_NAMES.plus({(commands.EvacuateVolume, "target"): "volume"}),
    EXTRA_FIELDS.plus(
        {
            commands.DiscardMachine: {"volume": FieldWords(lazy("Volume"), as_names)},
            commands.CreateMachine: NEW_MACHINE,
        }
    ),
)

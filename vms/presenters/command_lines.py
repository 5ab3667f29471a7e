"""Describes the commands of virtual machines in the words of their pages."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.commands import setting_text
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.presenters.actions.command_lines import OWN_LINES, Line, change_text
from clusters.presenters.words import values
from clusters.presenters.words.command_fields import as_names
from clusters.presenters.words.names import Names
from vms.domain import commands
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.presenters.device_changes import device_changes
from vms.presenters.machine_settings import BY_NAME
from vms.words.settings import flag_text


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
            before = setting.show(setting.last_entered(machine, role)) or "–"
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


TEXTS = (
    OWN_LINES.register(
        {
            commands.SetMachine: _machine,
            commands.SetOfflineAction: _settings,
            commands.ChangeOutside: _settings,
            commands.MoveStorage: _storage,
        }
    ),
)

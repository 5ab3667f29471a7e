"""Joins the spec of each setting of a virtual machine with its texts."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from django.utils.functional import Promise

from clusters.domain.commands import setting_text
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.confirmation.sources import SettingChange
from vms.domain.hardware import BootDevice
from vms.domain.items import VirtualMachine
from vms.domain.setting_specs import MACHINE_SETTINGS, SPECS, Known, MachineSettingSpec
from vms.words.settings import FIELDS, OF_SCENARIOS, SettingText


@dataclass(frozen=True, slots=True)
class MachineSetting:
    """A setting of the machine or its role: the field of the form, its name in commands, and how it is shown."""

    field: str
    name: str
    label: Promise | str
    show: Callable[[str], str]

    @property
    def spec(self) -> MachineSettingSpec:
        return MACHINE_SETTINGS[self.name]

    def read(self, vm: VirtualMachine, role: Role) -> str:
        """Return the present value as the text that commands contain."""
        match self.name:
            case "priority":
                return str(role.priority)
            case "boot_order":
                return _with_all_devices(vm.boot_order or ())
        return setting_text(vm.setting(self.name))

    def last_entered(self, vm: VirtualMachine, role: Role) -> str:
        """Return the value that waits for the next start, or else the present one."""
        waiting = dict(vm.pending).get(self.name)
        if not waiting:
            return self.read(vm, role)
        if self.name == "boot_order":
            return _with_all_devices(waiting.split(","))
        return waiting


def _with_all_devices(order: Iterable[str]) -> str:
    """Return all boot devices, first those that the machine tries, as the page shows them."""
    return ",".join(dict.fromkeys((*order, *BootDevice)))


def _settings() -> Iterator[MachineSetting]:
    texts = {
        text.name or field: (field, text)
        for field, text in (FIELDS | OF_SCENARIOS).items()
        if isinstance(text, SettingText)
    }
    for spec in SPECS:
        field, text = texts[spec.name]
        yield MachineSetting(field, spec.name, text.alone if isinstance(text.alone, Promise) else text.label, text.show)


BY_NAME = {setting.name: setting for setting in _settings()}

SETTINGS = tuple(
    setting
    for name, setting in BY_NAME.items()
    if setting.spec.known is not Known.ON_HYPERV and name not in ("firmware", *OF_SCENARIOS)
)
"""Those that the dialog can change on every kind of cluster."""
HYPERV_SETTINGS = tuple(setting for setting in BY_NAME.values() if setting.spec.known is Known.ON_HYPERV)


def pending_changes(state: State, key: Key) -> list[SettingChange]:
    """Return the settings that the machine gets at its next start."""
    machine, role = state.find(VirtualMachine, key.id), state.find(Role, key.id)
    if machine is None or role is None:
        return []
    pending = ((BY_NAME[name], text) for name, text in machine.pending)
    return [SettingChange(str(one.label), one.show(one.read(machine, role)), one.show(text)) for one, text in pending]

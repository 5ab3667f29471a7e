"""The settings that several roles can get together, and their present values."""

from collections.abc import Callable, Mapping
from functools import cache, cached_property
from operator import attrgetter

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import setting_text
from clusters.domain.commands.role_settings import POSSIBLE_OWNERS, ROLE_SETTINGS, SettingSpec
from clusters.domain.commands.setting_values import Names, Nodes, Text
from clusters.domain.editing.dependencies import main_resources
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.text.name_lists import split_names
from clusters.domain.unread import has_unread_services, is_windows_machine
from clusters.domain.values.traits import Trait
from vms.domain.hardware import BootDevice
from vms.domain.items import Power, VirtualMachine
from vms.domain.setting_specs import SPECS, BootOrder, Known, MachineSettingSpec
from vms.domain.vlans import VLAN_NUMBER
from vms.domain.windows.windows_settings import is_real_windows

SWITCH = SettingSpec("switch", Text(255))
VLAN = SettingSpec("vlan", VLAN_NUMBER)
"""These two belong to the only network adapter of a machine."""

OF_MACHINES: Mapping[str, SettingSpec] = {
    **{spec.name: spec for spec in SPECS if spec.in_bulk and spec.name not in ROLE_SETTINGS},
    **{spec.name: spec for spec in (SWITCH, VLAN)},
}
SHARED: Mapping[str, SettingSpec] = {**OF_MACHINES, **ROLE_SETTINGS}
READABLE: Mapping[str, SettingSpec] = {**{spec.name: spec for spec in SPECS}, **SHARED}
"""Also the settings that only one machine can get."""
OF_ONE_CLUSTER = frozenset(
    {"dvd", "protected_network", SWITCH.name, *(name for name, spec in SHARED.items() if isinstance(spec.kind, Nodes))}
)
"""Their values name objects of a cluster."""

NOT_OFFERED = say("bulk-not-offered")
NOT_READ = say("bulk-not-read")

Present = str | Message
"""A value as commands contain it, or why there is none."""
Reader = Callable[[str], Present]


class PresentValues:
    """Reads the settings of the roles in one state. A value that waits for the next start counts already."""

    def __init__(self, state: State) -> None:
        self.state = state
        self.role = state.finder(Role)
        self.machine = state.finder(VirtualMachine)
        self.reader: Callable[[str], Reader] = cache(self._reader)
        self._is_hyperv = is_real_windows(state)

    def of(self, setting: str, role: str) -> Present:
        return self.reader(setting)(role)

    @cached_property
    def resources(self) -> Mapping[str, Resource]:
        """The resources that have the possible owners, by role."""
        keys = main_resources(self.state, [key_of(role) for role in self.state.all(Role)])
        return {found.role: found for key in keys if (found := self.state.find(Resource, key.id))}

    @cached_property
    def all_nodes(self) -> str:
        return ",".join(node.id for node in self.state.nodes())

    def _reader(self, setting: str) -> Reader:
        spec = READABLE[setting]
        if isinstance(spec, MachineSettingSpec):
            return self._of_machine(spec)
        if spec in (SWITCH, VLAN):
            return lambda role: self._of_adapter(role, setting)
        if setting == POSSIBLE_OWNERS:
            return lambda role: self.owners_of(self.resources.get(role))
        # These actions depend on the kind of cluster, not on the role.
        keys = [key_of(role) for role in self.state.all(Role)[:1]]
        if not any(ACTIONS[name].applies(self.state, key) for name in ROLE_SETTINGS[setting].actions for key in keys):
            return lambda role: NOT_OFFERED
        read = attrgetter(setting)
        return lambda role: setting_text(read(found)) if (found := self.role(role)) else NOT_OFFERED

    def _of_machine(self, spec: MachineSettingSpec) -> Reader:
        name = spec.name
        lacks_it = Trait.MACHINE_FILES in self.state.cluster.traits and not spec.in_libvirt
        if lacks_it or (name == "monitored_services" and has_unread_services(self.state)):
            return lambda role: NOT_OFFERED
        needs_hardware = spec.known is Known.WITH_HARDWARE or name in ("tags", "notes")
        without_value = NOT_OFFERED if spec.known is Known.ON_HYPERV and not self._is_hyperv else NOT_READ

        def read(role: str) -> Present:
            if (machine := self.machine(role)) is None:
                return NOT_OFFERED
            if needs_hardware and not machine.is_hardware_known:
                return NOT_READ
            if name == "offline_action" and not machine.is_offline_action_known:
                return NOT_READ
            if machine.pending and (waiting := dict(machine.pending).get(name)) is not None:
                return waiting
            value = self._startup_mb(machine) if name == "memory_mb" else getattr(machine, name)
            return without_value if value is None else setting_text(value)

        return read

    def _startup_mb(self, machine: VirtualMachine) -> int | None:
        """With dynamic memory, Hyper-V reports what a running machine uses."""
        if self._is_hyperv and machine.memory_max_mb and machine.power not in (Power.OFF, Power.SAVED):
            return machine.startup_mb or None
        return machine.startup_mb or machine.memory_mb

    def _of_adapter(self, role: str, setting: str) -> Present:
        machine = self.machine(role)
        if machine is None:
            return NOT_OFFERED
        if not machine.is_hardware_known or len(machine.adapters) != 1:
            return say("bulk-needs-one-adapter" if machine.is_hardware_known else "machine-not-read")
        return str(getattr(machine.adapters[0], setting) or "")

    def owners_of(self, resource: Resource | None) -> Present:
        if resource is None:
            return NOT_OFFERED
        if resource.possible_owners is None:
            return NOT_READ if is_windows_machine(self.state, resource.role) else self.all_nodes
        return ",".join(resource.possible_owners)


def is_same(setting: str, one: Present, other: Present) -> bool:
    """Return whether two values mean the same. An unknown one is never the same as another."""
    if not isinstance(one, str) or not isinstance(other, str):
        return False
    return one == other or comparable(setting, one) == comparable(setting, other)


def comparable(setting: str, value: str) -> str:
    """Return the one text for all values that mean the same."""
    kind = READABLE[setting].kind
    if isinstance(kind, BootOrder):  # a machine reports only the devices that it has
        return ",".join(_all_devices(value))
    if isinstance(kind, Names) and not kind.is_ordered:
        return ",".join(sorted(split_names(value)))
    return value


def is_reached(setting: str, present: Present, wanted: str) -> bool:
    """Return whether the cluster reports the value that was sent."""
    if isinstance(SHARED[setting].kind, BootOrder) and isinstance(present, str):
        devices = split_names(present)
        return devices == tuple(device for device in _all_devices(wanted) if device in devices)
    return is_same(setting, present, wanted)


def _all_devices(order: str) -> list[str]:
    return list(dict.fromkeys((*split_names(order), *BootDevice)))

"""Finds the settings of roles and virtual machines that a command overwrites."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from clusters.domain.commands import SetResource, SetRole
from clusters.domain.commands.role_settings import POSSIBLE_OWNERS, ROLE_SETTINGS
from clusters.domain.impacts.overwrites import Overwrite, of_fields
from clusters.domain.items import Resource
from clusters.domain.state import State, for_last_state
from vms.domain.commands import ChangeOutside, SetMachine, SetOfflineAction
from vms.domain.items import VirtualMachine
from vms.domain.shared_settings import READABLE, SWITCH, VLAN, Present, PresentValues, comparable

_values_of = for_last_state(PresentValues)


def _of_role(command: SetRole | SetMachine, state: State) -> Iterator[Overwrite]:
    values = _values_of(state)
    specs = READABLE if isinstance(command, SetMachine) else ROLE_SETTINGS
    for name, wanted in command.values:
        if name in specs:
            yield _overwrite(name, values.of(name, command.role), wanted)
        else:
            yield from (found for found in of_fields(command, state) if found.setting == name)


def _of_machine(command: SetMachine, state: State) -> Iterator[Overwrite]:
    yield from _of_role(command, state)
    for adapter, switch in command.switches:
        yield _of_adapter(state.find(VirtualMachine, command.role), adapter, SWITCH.name, switch)
    for adapter, vlan in command.vlans:
        yield _of_adapter(state.find(VirtualMachine, command.role), adapter, VLAN.name, "" if vlan == "0" else vlan)


def _of_adapter(machine: VirtualMachine | None, identity: str, setting: str, wanted: str) -> Overwrite:
    present = None
    for adapter in machine.adapters if machine else ():
        if adapter.id == identity:
            present = str(getattr(adapter, setting) or "")
    return Overwrite(f"{setting}:{identity}", present, wanted)


def _of_offline_action(command: SetOfflineAction, state: State) -> Iterator[Overwrite]:
    yield _overwrite("offline_action", _values_of(state).of("offline_action", command.role), str(int(command.action)))


def _of_resource(command: SetResource, state: State) -> Iterator[Overwrite]:
    values = _values_of(state)
    for found in of_fields(command, state):
        if found.setting == POSSIBLE_OWNERS:
            wanted = values.all_nodes if found.wanted == "all" else found.wanted
            yield _overwrite(POSSIBLE_OWNERS, values.owners_of(state.find(Resource, command.resource)), wanted)
        else:
            yield found


def _overwrite(setting: str, present: Present, wanted: str) -> Overwrite:
    known = comparable(setting, present) if isinstance(present, str) else None
    return Overwrite(setting, known, comparable(setting, wanted))


OF_ROLES: dict[type, Callable[[Any, State], Iterable[Overwrite]]] = {
    SetRole: _of_role,
    SetMachine: _of_machine,
    SetOfflineAction: _of_offline_action,
    SetResource: _of_resource,
    ChangeOutside: lambda command, state: (),  # the cluster keeps its values until a refresh
}

"""The changed settings of a virtual machine as calls of the API."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from urllib.parse import quote

from clusters.domain.actions import registry
from clusters.domain.state import State
from clusters.presenters.as_command.calls import action_call, readable_names
from clusters.presenters.as_command.texts import Call
from vms.domain.actions.settings import MONITORING, SETTINGS, TEXTS, values
from vms.domain.commands import SetMachine
from vms.domain.items import OfflineAction
from vms.domain.setting_specs import READERS
from vms.domain.windows.windows_settings import is_real_windows

QUESTIONS = {"set-machine": SETTINGS, "set-monitoring": MONITORING, "configure-machine": TEXTS}
Fields = Iterator[tuple[str, object]]


def settings_calls(state: State, command: SetMachine, permitted: Collection[str], reason: str) -> list[Call]:
    """Return calls of permitted actions if these cover all changes, because each client has commands for them."""
    changed = dict(command.values)
    answers = {action: dict(values(changed, names)) for action, names in QUESTIONS.items() if action in permitted}
    if command == SetMachine(command.role, command.values) and sum(map(len, answers.values())) == len(changed):
        asked = ((registry.ACTIONS[action], given) for action, given in answers.items() if given)
        return [action_call(state, action, [command.subject], given, reason) for action, given in asked]
    further = (*_disks(state, command), *_adapters(command), *_services(command), ("reason", reason.strip()))
    body = dict(_values(command)) | {name: value for name, value in further if value}
    path = f"machines/{quote(command.role, safe='')}/settings"
    names = readable_names(state, "role", [command.role])
    return [Call(path, "machines settings change", "", {}, names, data=body, method="PATCH")]


def _values(command: SetMachine) -> Fields:
    for name, text in command.values:
        value = READERS[name](text)
        yield name, value.name.lower().replace("_", "-") if isinstance(value, OfflineAction) else value
    if ("has_tpm", "on") in command.values:
        yield "tpm_confirmed", True


def _disks(state: State, command: SetMachine) -> Fields:
    grown = [{"id": disk, "size_mb": int(size)} for disk, size in command.sizes_mb]
    yield "disks", [*grown, *({"id": disk, "detach": True} for disk in command.detached_disks)]
    for new in command.new_disks:
        name = "" if new.path and is_real_windows(state) else new.name  # Hyper-V uses that of the file
        fields = {"name": name, "size_mb": new.size_mb, "volume": new.volume, "file": new.path}
        yield "new_disk", {field: value for field, value in fields.items() if value}


def _adapters(command: SetMachine) -> Fields:
    changes = defaultdict[str, dict[str, object]](dict)
    for field, pairs in (("switch", command.switches), ("vlan", command.vlans), ("mac", command.macs)):
        for adapter, text in pairs:
            changes[adapter][field] = int(text) if field == "vlan" else text
    for adapter in command.removed_adapters:
        changes[adapter]["remove"] = True
    yield "adapters", [{"id": adapter, **fields} for adapter, fields in changes.items()]
    for new in command.new_adapters:
        yield "new_adapter", {"switch": new.switch, "vlan": new.vlan}


def _services(command: SetMachine) -> Fields:
    yield "integration_services", [{"name": name, "enabled": on == "on"} for name, on in command.integration_services]
    yield "start_monitoring", [name for name, text in command.monitored if text == "on"]
    yield "stop_monitoring", [name for name, text in command.monitored if text == "off"]

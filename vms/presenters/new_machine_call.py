"""The request for a new virtual machine as a call of the API."""

from clusters.domain.actions.json_answers import Value
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.presenters.as_command.calls import readable_names
from clusters.presenters.as_command.texts import Call
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.items import OfflineAction, StoredFile


def new_machine_call(state: State, command: CreateMachine) -> Call:
    """Return the call, without the password and without most values that the API assumes."""
    is_existing = command.source is DiskSource.EXISTING
    offline_action = command.offline_action.name.lower().replace("_", "-")
    chosen: dict[str, Value] = {
        "name": command.machine,
        "memory_mb": command.memory_mb,
        "memory_min_mb": command.memory_min_mb,
        "memory_max_mb": command.memory_max_mb,
        "cpus": command.cpus,
        "file" if is_existing else "template": command.image,
        "medium": command.dvd,
        "size_mb": command.size_mb,
        "volume": "" if is_existing else readable_names(state, "disk", [command.volume])[0],
        "node": readable_names(state, "node", [command.node])[0],
        "offline_action": "" if command.offline_action is OfflineAction.SAVE else offline_action,
        "firmware": command.firmware.value,
        "system": command.system.value,
        "vlan": command.vlan,
        "ssh_key": command.ssh_key,
    }
    fields: dict[str, Value] = {name: value for name, value in chosen.items() if value}
    fields["switch"] = command.switch  # empty: not connected
    if command.source is DiskSource.TEMPLATE and (image := state.find(StoredFile, command.image)) and image.cloud_init:
        fields["user"] = command.user  # empty: the image has its own accounts
    if command.windows:
        fields.update(command.windows.texts())
        if command.windows.dns_servers:
            fields["dns_servers"] = list(command.windows.dns_servers)
    if command.priority != Priority.MEDIUM:
        fields["priority"] = int(command.priority)
    if not command.start:
        fields["start"] = False
    secrets = ("password",) if command.password_hash or command.windows else ()
    return Call("machines", "machines create", "New-ConClusterVirtualMachine", fields, secrets=secrets)

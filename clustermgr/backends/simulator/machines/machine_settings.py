"""Changes the settings, disks and adapters of virtual machines in simulated clusters."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.machines import checkpoint_settings, files
from clustermgr.backends.simulator.machines.lookup import machine_of, not_a_machine
from clustermgr.backends.simulator.roles import free_memory, placing
from clustermgr.backends.simulator.roles.role_commands import by_user
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from vms.domain import settings
from vms.domain.commands import SetMachine
from vms.domain.drift import changes
from vms.domain.hardware import VirtualDisk
from vms.domain.items import StoredFile, VirtualMachine
from vms.domain.setting_specs import READERS


@handles(SetMachine)
def set_machine(engine: Engine, key: str, command: SetMachine) -> None:
    """Change settings through the cluster, which needs no refresh (F22). Some wait for the next start."""
    reason = not_a_machine(engine, command.role) or settings.refusal(engine.facts, command)
    reason = reason or memory_refusal(engine, command.role, int(dict(command.values).get("memory_mb", 0)))
    if reason:
        engine.finish(key, reason)
        return
    machine = machine_of(engine, command.role)
    now = settings.immediate_values(engine.facts, machine, command.values)
    now["pending"] = settings.pending_after(engine.facts, machine, command.values)
    now["drift"] = tuple((name, text) for name, text in machine.drift if name not in dict(command.values))
    with engine.caused_by(by_user(key)):
        if (priority := now.pop("priority", None)) is not None:
            engine.change(engine.facts.role(command.role), priority=priority)
        configure(engine, command.role, now)
        _change_hardware(engine, command)
    engine.finish(key)
    # Another role may be waiting for the memory that is free now.
    placing.reconsider(engine)


def configure(engine: Engine, role_id: str, values: dict[str, Any]) -> VirtualMachine:
    """Change fields of a machine, and what its role shows of them."""
    checkpoint_settings.remember(engine, machine_of(engine, role_id))
    if "memory_mb" in values:  # only copies of real clusters have a startup memory of their own
        values = {"startup_mb": 0} | values
    machine = engine.change(machine_of(engine, role_id), **values)
    role = engine.facts.role(role_id)
    name = values.get("name", role.name)  # in a copy of a Windows cluster, the two names can differ
    if name != role.name:
        _rename_resources(engine, role, name)
    engine.put(replace(role, memory_mb=machine.memory_mb, name=name, drift=changes(machine), tags=machine.tags))
    return machine


def _rename_resources(engine: Engine, role: Role, name: str) -> None:
    """Let the resources of a machine have its new name. Those that were renamed themselves keep their names."""
    for resource in engine.facts.resources_of(role.id):
        if resource.name.endswith(f" {role.name}"):
            engine.change(resource, name=f"{resource.name.removesuffix(role.name)}{name}")


def apply_pending(engine: Engine, machine: VirtualMachine) -> VirtualMachine:
    """Apply the settings that were stored for the next start."""
    if not machine.pending:
        return machine
    values = {name: READERS[name](text) for name, text in machine.pending}
    return configure(engine, machine.role, values | {"pending": ()})


def pending_memory_fits(engine: Engine, machine: VirtualMachine) -> bool:
    """Return whether the machine's node has the memory that was stored for the next start."""
    role = engine.facts.role(machine.role)
    host = engine.facts.node(role.owner)
    needed_mb = int(dict(machine.pending).get("memory_mb", 0))
    if needed_mb <= role.known_memory_mb or host.memory_mb is None:
        return True
    others_mb = host.memory_used_mb or 0
    if role.state not in INACTIVE:
        others_mb -= role.known_memory_mb
    return others_mb + needed_mb <= host.memory_for_machines_mb


def _change_hardware(engine: Engine, command: SetMachine) -> None:
    machine = machine_of(engine, command.role)
    disks = _changed_disks(engine, machine, command)
    switches = dict(command.switches)
    vlans = dict(command.vlans)
    kept = [adapter for adapter in machine.adapters if adapter.id not in command.removed_adapters]
    adapters = [
        replace(adapter, switch=switches.get(adapter.id, adapter.switch), vlan=int(vlans.get(adapter.id, adapter.vlan)))
        for adapter in kept
    ]
    adapters += command.new_adapters
    volume = disks[0].volume if disks else machine.disk
    engine.change(machine, disks=tuple(disks), adapters=tuple(adapters), disk=volume)


def _changed_disks(engine: Engine, machine: VirtualMachine, command: SetMachine) -> list[VirtualDisk]:
    sizes = dict(command.sizes_mb)
    disks = []
    for disk in machine.disks:
        if disk.id in command.detached_disks:
            files.keep_file(engine, machine.id, disk)
        else:
            disks.append(replace(disk, size_mb=int(sizes.get(disk.id, disk.size_mb))))
    for new in command.new_disks:
        file = engine.facts.find(StoredFile, new.path)
        volume = (file.volume if file else new.volume) or machine.disk
        size_mb = file.size_mb if file else new.size_mb
        used_mb = size_mb if file else 0
        disks.append(VirtualDisk(_free_id(disks), new.name, volume, size_mb, used_mb, new.path))
        files.forget_file(engine, new.path)
    return disks


def _free_id(disks: Iterable[VirtualDisk]) -> str:
    used = {disk.id for disk in disks}
    return next(found for number in range(1, len(used) + 2) if (found := f"disk-{number}") not in used)


def memory_refusal(engine: Engine, role_id: str, memory_mb: int) -> Message:
    """Return why a running machine cannot get that much memory on its node, or NOTHING."""
    role = engine.facts.role(role_id)
    node = engine.facts.node(role.owner)
    kept_mb = free_memory.reserved_mb(engine, role, node.id)
    more = memory_mb - role.known_memory_mb
    free = (node.memory.free_mb if node.memory else 0) - kept_mb
    runs = role.state not in INACTIVE
    return say("not-enough-memory", needed_mb=more, free_mb=max(free, 0)) if runs and more > max(free, 0) else NOTHING

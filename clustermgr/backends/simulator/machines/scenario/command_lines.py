"""Writes the commands of virtual machines that have no usage as the words of a line in a scenario."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.scenario.lifecycle_verbs import OFFLINE_ACTIONS, WITH_LATER
from clustermgr.backends.simulator.recordings import command_lines
from clustermgr.backends.simulator.recordings.command_lines import Writers, given, pairs, switch
from vms.domain import commands
from vms.domain.commands import DiskSource
from vms.domain.items import VirtualMachine

OFFLINE_WORDS = {action: word for word, action in OFFLINE_ACTIONS.items()}


def _set_machine(engine: Engine, command: commands.SetMachine) -> list[str]:
    """Return the first change. A command with several kinds of changes has no line."""
    role = command.role
    lines = [
        *(["add-disk", role, *given(disk=new.name, size=new.size_mb, csv=new.volume, file=new.path)]
          for new in command.new_disks),
        *(["grow-disk", role, *given(disk=disk, size=size)] for disk, size in command.sizes_mb),
        *(["detach-disk", role, *given(disk=disk)] for disk in command.detached_disks),
        *(["add-adapter", role, *given(adapter=new.id, switch=new.switch, vlan=new.vlan)]
          for new in command.new_adapters),
        *(["connect-adapter", role, *given(adapter=adapter, switch=name)] for adapter, name in command.switches),
        *(["set-vlan", role, *given(adapter=adapter, vlan=vlan)] for adapter, vlan in command.vlans),
        *(["remove-adapter", role, *given(adapter=adapter)] for adapter in command.removed_adapters),
    ]  # fmt: skip
    return lines[0] if lines else ["set", "vm", role, *pairs(command.values)]


def _create(engine: Engine, command: commands.CreateMachine) -> list[str]:
    image = {"template" if command.source is DiskSource.TEMPLATE else "file": command.image}
    values = given(
        memory=command.memory_mb, cpus=command.cpus, size=command.size_mb or "", csv=command.volume,
        switch=command.switch, on=command.node, offline=OFFLINE_WORDS.get(command.offline_action, ""),
        priority=command.priority, start=switch(command.start), dvd=command.dvd, vlan=command.vlan or "",
        windows=switch(True) if command.system else "",
        dynamic=f"{command.memory_min_mb}-{command.memory_max_mb}" if command.memory_max_mb else "", **image,
    )  # fmt: skip
    return ["create", command.machine, *values]


def _clone(engine: Engine, command: commands.CloneMachine) -> list[str]:
    values = given(csv=command.volume, on=command.node, connect=switch(command.connect), start=switch(command.start))
    return ["clone", command.role, f"as={command.machine}", *values]


def _of_checkpoint(engine: Engine, verb: str, role: str, checkpoint: str) -> list[str]:
    machine = engine.facts.find(VirtualMachine, role)
    names = (stored.name for stored in (machine.checkpoints if machine else ()) if stored.id == checkpoint)
    return [verb, role, f"name={next(names, checkpoint)}"]


def _apply(engine: Engine, command: commands.ApplyCheckpoint) -> list[str]:
    return [*_of_checkpoint(engine, "apply-checkpoint", command.role, command.checkpoint), *given(keep=command.keep_as)]


def _delete(engine: Engine, command: commands.DeleteCheckpoint) -> list[str]:
    flags = [WITH_LATER] if command.with_later else []
    return _of_checkpoint(engine, "delete-checkpoint", command.role, command.checkpoint) + flags


def _rename(engine: Engine, command: commands.RenameCheckpoint) -> list[str]:
    return [*_of_checkpoint(engine, "rename-checkpoint", command.role, command.checkpoint), f"as={command.label}"]


def _checkpoint(engine: Engine, command: commands.CreateCheckpoint) -> list[str]:
    return ["checkpoint", command.role, *given(name=command.label, memory=switch(command.memory) or "default")]


def _offline_action(engine: Engine, command: commands.SetOfflineAction) -> list[str]:
    return ["set", "vm", command.role, *given(offline=OFFLINE_WORDS.get(command.action, ""))]


WRITERS: Writers = {
    **command_lines.WRITERS,
    commands.SetMachine: _set_machine,
    commands.SetOfflineAction: _offline_action,
    commands.ChangeOutside: lambda _, command: ["change-outside", command.role, *pairs(command.values)],
    commands.CreateMachine: _create,
    commands.CloneMachine: _clone,
    commands.AddMachine: lambda _, command: ["add", command.config],
    commands.CreateCheckpoint: _checkpoint,
    commands.ApplyCheckpoint: _apply,
    commands.DeleteCheckpoint: _delete,
    commands.RenameCheckpoint: _rename,
    commands.MoveStorage: lambda _, command: ["move-storage", command.role, f"to={command.volume}"],
}
"""For all commands, including those of clusters."""

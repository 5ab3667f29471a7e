"""The verbs of scenarios that create, configure, pause and delete virtual machines, and for checkpoints and storage."""

from collections.abc import Callable

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.files import folder, named_path, take_space
from clustermgr.backends.simulator.scenario.forms import OBJECTS, Form, object_id
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine, size_mb
from clustermgr.backends.simulator.scenario.vocabulary import MakeCommands, Rows
from clusters.domain.commands import Command
from clusters.domain.values.priorities import priority
from vms.domain import commands
from vms.domain.commands import DiskSource
from vms.domain.hardware import GuestSystem, NetworkAdapter, NewDisk
from vms.domain.items import FileType, OfflineAction, StoredFile, UnclusteredMachine, VirtualMachine

OFFLINE_ACTIONS = {
    "save": OfflineAction.SAVE, "shut-down": OfflineAction.SHUT_DOWN,
    "shut-down-forced": OfflineAction.SHUT_DOWN_FORCED, "turn-off": OfflineAction.TURN_OFF,
}  # fmt: skip

WITH_LATER = "with-later"


def offline(line: ScenarioLine, text: str) -> OfflineAction:
    """Return the offline action of that name. Raises ScenarioError."""
    if text.lower() not in OFFLINE_ACTIONS:
        raise ScenarioError(line.number, f"there is no offline action {text}")
    return OFFLINE_ACTIONS[text.lower()]


def stored_file(engine: Engine, line: ScenarioLine) -> None:
    """file debian type=template csv=vol1 size=2g: a file that new machines can use."""
    for name in line.words:
        volume = line.value("csv")
        size = line.size("size", "2g")
        path = f"{folder(engine, volume)}\\{name}"
        engine.put(StoredFile(path, name, line.choice("type", FileType.TEMPLATE), volume, size))
        take_space(engine, volume, size)


def _path(engine: Engine, line: ScenarioLine, name: str) -> str:
    """Return the path of the file that a value names, or ""."""
    return named_path(engine.facts, line.values.get(name, ""))


def _create(engine: Engine, line: ScenarioLine) -> list[Command]:
    image = "template" if "template" in line.values else "file"
    source = {"template": DiskSource.TEMPLATE, "file": DiskSource.EXISTING}[image]
    least, _, most = line.values.get("dynamic", "").partition("-")
    return [
        commands.CreateMachine(
            machine=name,
            memory_mb=line.size("memory", "2g"),
            cpus=line.count("cpus", 2, minimum=1),
            source=source if image in line.values else DiskSource.EMPTY,
            image=_path(engine, line, image),
            size_mb=line.size("size", "0"),
            volume=line.values.get("csv", ""),
            switch=line.values.get("switch", ""),
            node=line.values.get("on", ""),
            offline_action=offline(line, line.values.get("offline", "save")),
            priority=priority(line.values.get("priority", "medium")),
            start=line.switch("start", True),
            memory_min_mb=size_mb(least, line.number) if most else 0,
            memory_max_mb=size_mb(most, line.number) if most else 0,
            dvd=_path(engine, line, "dvd"),
            vlan=line.count("vlan", 0),
            system=GuestSystem.WINDOWS if line.switch("windows", False) else GuestSystem.OTHER,
        )
        for name in line.words
    ]


def _clone(engine: Engine, line: ScenarioLine, name: str) -> Command:
    volume, node = (line.values.get(value, "") for value in ("csv", "on"))
    connect, start = (line.switch(value, False) for value in ("connect", "start"))
    return commands.CloneMachine(name, line.value("as"), volume, node, connect, start)


def _machine(engine: Engine, line: ScenarioLine, name: str) -> VirtualMachine:
    machine = engine.facts.find(VirtualMachine, name)
    return machine or VirtualMachine(name, name, name)


def _disk(engine: Engine, line: ScenarioLine, name: str) -> str:
    """Return the id of the disk that a value names. The cluster refuses one that does not exist."""
    wanted = line.value("disk")
    return next((disk.id for disk in _machine(engine, line, name).disks if disk.name == wanted), wanted)


def _checkpoint(engine: Engine, line: ScenarioLine, name: str) -> str:
    wanted = line.value("name")
    checkpoints = _machine(engine, line, name).checkpoints
    return next((checkpoint.id for checkpoint in checkpoints if checkpoint.name == wanted), wanted)


Make = Callable[[Engine, ScenarioLine, str], Command]


def _each(make: Make) -> MakeCommands:
    """Return a function that makes a command for each machine."""
    return lambda engine, line: [
        make(engine, line, object_id(engine, word, "vm")) for word in line.words if word != WITH_LATER
    ]


def _add_disk(engine: Engine, line: ScenarioLine, name: str) -> Command:
    new = NewDisk(line.value("disk"), line.size("size", "0"), line.values.get("csv", ""), _path(engine, line, "file"))
    return commands.SetMachine(name, new_disks=(new,))


def _grow_disk(engine: Engine, line: ScenarioLine, name: str) -> Command:
    return commands.SetMachine(name, sizes_mb=((_disk(engine, line, name), str(line.size("size", "0"))),))


def _add_adapter(engine: Engine, line: ScenarioLine, name: str) -> Command:
    adapter = NetworkAdapter(line.value("adapter"), line.values.get("switch", ""), vlan=line.count("vlan", 0))
    return commands.SetMachine(name, new_adapters=(adapter,))


def _connect_adapter(engine: Engine, line: ScenarioLine, name: str) -> Command:
    return commands.SetMachine(name, switches=((line.value("adapter"), line.values.get("switch", "")),))


def _create_checkpoint(engine: Engine, line: ScenarioLine, name: str) -> Command:
    memory = None if line.values.get("memory") == "default" else line.switch("memory", True)
    return commands.CreateCheckpoint(name, line.values.get("name", ""), memory)


def _apply_checkpoint(engine: Engine, line: ScenarioLine, name: str) -> Command:
    return commands.ApplyCheckpoint(name, _checkpoint(engine, line, name), line.values.get("keep", ""))


def _delete_checkpoint(engine: Engine, line: ScenarioLine, name: str) -> Command:
    return commands.DeleteCheckpoint(name, _checkpoint(engine, line, name), line.has(WITH_LATER))


def _rename_checkpoint(engine: Engine, line: ScenarioLine, name: str) -> Command:
    return commands.RenameCheckpoint(name, _checkpoint(engine, line, name), line.value("as"))


def _add(engine: Engine, line: ScenarioLine) -> list[Command]:
    """Return the commands for machines outside the cluster, which are not objects with a role."""
    configs = {machine.name.lower(): machine.config for machine in engine.facts.all(UnclusteredMachine)}
    return [commands.AddMachine(configs.get(word.lower(), word)) for word in line.words]


VOLUME = {"csv": "disk"}
COMMANDS: Rows = {
    "create": (
        Form(
            ("on", "memory", "dynamic", "cpus", "template", "file", "size", "csv", "switch", "offline", "priority",
             "start", "dvd", "vlan", "windows"),
            objects={"on": "node", **VOLUME},
        ),
        _create,
    ),
    "clone": (Form(("as", "csv", "on", "connect", "start"), objects={"on": "node", **VOLUME}), _each(_clone)),
    "add": (OBJECTS, _add),
    "add-disk": (Form(("disk", "size", "csv", "file"), objects=VOLUME), _each(_add_disk)),
    "grow-disk": (Form(("disk", "size")), _each(_grow_disk)),
    "detach-disk": (
        Form(("disk",)),
        _each(lambda engine, line, name: commands.SetMachine(name, detached_disks=(_disk(engine, line, name),))),
    ),
    "add-adapter": (Form(("adapter", "switch", "vlan")), _each(_add_adapter)),
    "connect-adapter": (Form(("adapter", "switch")), _each(_connect_adapter)),
    "set-vlan": (
        Form(("adapter", "vlan")),
        _each(
            lambda engine, line, name: commands.SetMachine(
                name, vlans=((line.value("adapter"), line.values.get("vlan", "0")),)
            )
        ),
    ),
    "remove-adapter": (
        Form(("adapter",)),
        _each(lambda engine, line, name: commands.SetMachine(name, removed_adapters=(line.value("adapter"),))),
    ),
    "checkpoint": (Form(("name", "memory")), _each(_create_checkpoint)),
    "apply-checkpoint": (Form(("name", "keep")), _each(_apply_checkpoint)),
    "delete-checkpoint": (Form(("name",), (WITH_LATER,)), _each(_delete_checkpoint)),
    "rename-checkpoint": (Form(("name", "as")), _each(_rename_checkpoint)),
    "move-storage": (
        Form(("to",), objects={"to": "disk"}),
        _each(lambda engine, line, name: commands.MoveStorage(name, line.value("to"))),
    ),
}  # fmt: skip

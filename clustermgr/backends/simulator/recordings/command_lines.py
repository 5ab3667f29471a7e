"""Writes commands as lines of a scenario. A line is only used if reading it gives the same command again."""

import shlex
from collections.abc import Callable, Iterable, Mapping
from dataclasses import fields
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine, parse
from clustermgr.backends.simulator.scenario.vocabulary import Vocabulary
from clusters.domain import commands
from clusters.domain.commands import Command, Failback
from clusters.domain.commands.proof import accepting, needing_proof

Writers = Mapping[type, Callable[[Engine, Any], list[str]]]
"""By class of command: a function that returns the words of its line."""

RULE_NAMES = {"rule_type": "type", "members": "roles"}
SET_NAMES = {"providers": "after", "startup_delay_s": "delay"}
DEPENDENCY_NAMES = {"depends_on": "all", "depends_on_any": "any"}
FAILBACK_WORDS = {Failback.IMMEDIATE: ["failback"], Failback.POLICY: ["policy"]}


def line_for(
    engine: Engine, vocabulary: Vocabulary, writers: Writers, command: Command
) -> tuple[str, ScenarioLine] | None:
    """Return the text of the command and its parsed line; None if scenarios cannot express it."""
    command = needing_proof(command, is_needed=False)  # a simulated cluster always answers
    command = accepting(command, ())  # lines of scenarios pass no gate
    write = writers.get(type(command), _by_usage)
    text = shlex.join(write(engine, command))
    try:
        lines = [line for block in parse(text).blocks for line in block.lines]
        is_same = len(lines) == 1 and runner.commands(engine, vocabulary, lines[0]) == [command]
    except ScenarioError, ValueError:
        return None
    return (text, lines[0]) if is_same else None


def pairs(values: Iterable[tuple[str, str]], names: Mapping[str, str] | None = None) -> list[str]:
    """Return settings as words, with the names that scenarios have for them."""
    return [f"{(names or {}).get(name, name)}={text}" for name, text in values]


def given(**values: object) -> list[str]:
    """Return the values that are not empty as words."""
    return [f"{name}={value}" for name, value in values.items() if value != ""]


def switch(value: bool | None) -> str:
    if value is None:
        return ""
    if value:
        return "on"
    return "off"


def _by_usage(engine: Engine, command: Any) -> list[str]:
    """Return the words of a command that says itself how scenarios write it (`scenario/usage.py`)."""
    words = command.scenario.split()[:1]
    usage = command.scenario.split()[1:]
    for text, field in zip(usage, fields(command), strict=False):
        value = getattr(command, field.name)
        (name, equals, _) = text.strip("[]").partition("=")
        if text.startswith("<"):
            words += value if isinstance(value, tuple) else [value]
        elif value:
            words.append(f"{name}={value}" if equals else name)
    return [str(word) for word in words]


def _set(target: str, names: Mapping[str, str] | None = None) -> Callable[[Engine, Any], list[str]]:
    return lambda _, command: ["set", target, getattr(command, fields(command)[0].name), *pairs(command.values, names)]


def _fail(engine: Engine, command: commands.InjectFault) -> list[str]:
    fault = command.fault
    return ["fail", *filter(None, (fault.type.value, fault.target)), *pairs(fault.params)]


def _witness(engine: Engine, command: commands.SetWitness) -> list[str]:
    values = given(
        disk=command.disk, share=command.share, account=command.account, voters=",".join(command.voters or ()),
        dynamic=switch(command.dynamic),
    )  # fmt: skip
    return ["set", "witness", str(command.type), *(["only"] if command.disk_only else []), *values]


def _add_node(engine: Engine, command: commands.AddNode) -> list[str]:
    values = given(
        cpus=command.cpus, memory=command.memory_mb, site=command.site, version=command.version,
        without=",".join(command.without_networks), storage=switch(command.has_storage),
    )  # fmt: skip
    return ["add-node", command.server, f"hardware={command.hardware}", *values]


def _create_role(engine: Engine, command: commands.CreateRole) -> list[str]:
    values = given(
        type=command.role_type, runs=command.runs, client=command.access_name, address=command.address,
        disk=command.disk, on=command.node, priority=command.priority,
    )  # fmt: skip
    return ["configure-role", command.new_role, *values]


def _add_resource(engine: Engine, command: commands.AddResource) -> list[str]:
    values = given(type=command.resource_type, runs=command.runs, address=command.address)
    return ["add-resource", command.role, *values]


def _add_share(engine: Engine, command: commands.AddShare) -> list[str]:
    return ["add-share", command.role, *given(share=command.share, disk=command.disk, folder=command.folder)]


def _dependencies(engine: Engine, command: commands.SetDependencies) -> list[str]:
    values = ((name, text or "none") for name, text in command.values)
    return ["set", "dependencies", command.resource, *pairs(values, DEPENDENCY_NAMES)]


WRITERS: Writers = {
    commands.InjectFault: _fail,
    commands.ClearFault: lambda _, command: ["heal", *filter(None, (command.type, command.target))],
    commands.ResumeNode: lambda _, command: ["resume", command.node, *FAILBACK_WORDS.get(command.failback, ())],
    commands.SetStorageMaintenance: lambda _, command: ["storage-maintenance", command.node, switch(command.on)],
    commands.BringOnline: lambda _, command: ["bring-online", command.resource],
    commands.TakeOffline: lambda _, command: ["take-offline", command.resource],
    commands.BringDiskOnline: lambda _, command: ["bring-online", command.disk],
    commands.TakeDiskOffline: lambda _, command: ["take-offline", command.disk],
    commands.SetCluster: lambda _, command: ["set", "cluster", *pairs(command.values)],
    commands.SetNode: _set("node"),
    commands.SetRole: _set("role"),
    commands.SetResource: _set("resource"),
    commands.SetDisk: _set("disk"),
    commands.SetNetwork: _set("network"),
    commands.SetAffinityRule: _set("rule", RULE_NAMES),
    commands.ChangeStartSet: _set("start-set", SET_NAMES),
    commands.AddAffinityRule: lambda _, command: ["add-rule", command.rule, *pairs(command.values, RULE_NAMES)],
    commands.AddStartSet: lambda _, command: ["add-set", command.start_set, *pairs(command.values, SET_NAMES)],
    commands.SetWitness: _witness,
    commands.AddNode: _add_node,
    commands.CreateRole: _create_role,
    commands.AddResource: _add_resource,
    commands.AddShare: _add_share,
    commands.SetDependencies: _dependencies,
}
"""The commands of clusters that have no usage."""

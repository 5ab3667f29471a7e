"""The verbs that create and configure roles other than virtual machines."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.forms import Form, object_id
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine
from clustermgr.backends.simulator.scenario.vocabulary import Rows
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.states import RoleType
from clusters.domain.values.priorities import priority

DEPENDENCIES = {"all": "depends_on", "any": "depends_on_any"}


def _create(engine: Engine, line: ScenarioLine) -> list[Command]:
    values = line.values
    try:
        rank = priority(values.get("priority", "medium"))
    except ValueError as error:
        raise ScenarioError(line.number, f"priority={values['priority']} is not a valid value") from error
    kind = line.choice("type", RoleType.GENERIC_SERVICE)
    runs, client, address, disk, node = (values.get(name, "") for name in ("runs", "client", "address", "disk", "on"))
    return [
        commands.CreateRole(
            new_role=line.word(0),
            role_type=kind,
            runs=runs,
            access_name=client,
            address=address,
            disk=disk,
            node=node,
            priority=rank,
        )
    ]


def _add_resource(engine: Engine, line: ScenarioLine) -> list[Command]:
    role = object_id(engine, line.word(0), "role")
    kind = line.choice("type", commands.NewResource.SERVICE)
    runs = object_id(engine, line.value("runs"), "disk") if kind is commands.NewResource.DISK else line.value("runs")
    return [commands.AddResource(role, kind, runs, line.values.get("address", ""))]


def _add_share(engine: Engine, line: ScenarioLine) -> list[Command]:
    role = object_id(engine, line.word(0), "role")
    disk = line.value("disk")
    return [commands.AddShare(role, line.value("share"), disk, line.values.get("folder", ""))]


def _set_dependencies(engine: Engine, line: ScenarioLine) -> list[Command]:
    values = tuple((DEPENDENCIES[name], "" if text == "none" else text) for name, text in line.pairs())
    return [commands.SetDependencies(object_id(engine, name, "resource"), values) for name in line.words[1:]]


COMMANDS: Rows = {
    "configure-role": (
        Form(
            ("type", "runs", "client", "address", "disk", "on", "priority"),
            max_words=1,
            objects={"disk": "disk", "on": "node"},
        ),
        _create,
    ),
    "add-resource": (Form(("type", "runs", "address"), max_words=1), _add_resource),
    "add-share": (Form(("share", "disk", "folder"), max_words=1, objects={"disk": "disk"}), _add_share),
}
TARGETS: Rows = {
    "dependencies": (
        Form(DEPENDENCIES, min_words=2, objects=dict.fromkeys(DEPENDENCIES, "resource")),
        _set_dependencies,
    ),
}

"""The verbs that scenarios derive from the commands."""

from dataclasses import fields
from typing import Any

import pytest

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario import usage
from clustermgr.backends.simulator.scenario.language import ScenarioError, ScenarioLine, parse
from clusters.domain import commands
from clusters.domain.commands import Command
from tests.backends.simulator.random_commands import cluster
from vms.domain import commands as vm_commands

USABLE = [command for command in (*commands.COMMANDS, *vm_commands.COMMANDS) if command.scenario]


@pytest.fixture
def engine() -> Engine:
    return cluster()


def line(text: str) -> ScenarioLine:
    return parse(text).blocks[0].lines[0]


def written(engine: Engine, text: str) -> list[Command]:
    form, make = usage.rows(USABLE)[line(text).verb]
    return make(engine, form.fit(line(text)))


@pytest.mark.parametrize("command", USABLE, ids=lambda command: command.name)
def test_each_word_of_a_usage_fits_its_field(command: Any) -> None:
    _verb, *words = command.scenario.split()
    is_flag = ["<" not in word for word in words]
    assert is_flag == [field.type is bool for field in fields(command)][: len(words)]


def test_flags_and_values_become_the_fields_of_a_command(engine: Engine) -> None:
    assert written(engine, "pause N1 N2 drain to=N3") == [
        commands.PauseNode("N1", True, "N3"),
        commands.PauseNode("N2", True, "N3"),
    ]
    assert written(engine, "pause N1") == [commands.PauseNode("N1", drain=False)]


def test_a_command_for_several_objects_gets_all_of_them(engine: Engine) -> None:
    assert written(engine, "migration-networks a b") == [commands.SetMigrationNetworks(("a", "b"))]


@pytest.mark.parametrize("text", ["repair-disk d1", "rename-cluster", "rename-cluster a b", "start-cluster N1"])
def test_a_line_with_too_few_or_too_many_words_is_refused(engine: Engine, text: str) -> None:
    with pytest.raises(ScenarioError):
        written(engine, text)

"""Rights and risks read the fields of commands through base classes, so no command may declare such a field itself."""

from dataclasses import fields

import pytest

from clusters.domain import commands
from clusters.domain.commands import OfRole, WithTarget, WithValues, fields_in, role_in, target_in, values_in
from vms.domain import commands as machines

ALL = (*commands.COMMANDS, *machines.COMMANDS)


@pytest.mark.parametrize(
    ("field", "bases"),
    [("values", WithValues), ("role", OfRole), ("target", WithTarget | commands.PauseNode | commands.ClearFault)],
)
def test_a_shared_field_comes_from_its_base_class(field, bases):
    with_field = [command for command in ALL if field in (one.name for one in fields(command))]
    assert with_field == [command for command in ALL if issubclass(command, bases)]


def test_the_object_comes_before_the_shared_field():
    assert fields_in(commands.MoveRole("web", "node2")) == {"role": "web", "target": "node2", "shown_node": ""}
    assert values_in(commands.SetRole("web", (("priority", "1000"),))) == (("priority", "1000"),)


def test_the_cancellation_of_a_migration_belongs_to_its_role():
    assert role_in(machines.CancelMigration("web")) == "web"


def test_a_drain_has_a_target_to_move_to_but_a_fault_has_none():
    assert target_in(commands.PauseNode("node1", target="node2")) == "node2"
    assert target_in(commands.ClearFault("power", "node2")) == ""

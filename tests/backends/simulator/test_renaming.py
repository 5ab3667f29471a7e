"""A role or virtual machine with another name keeps its id, by which links, history and alerts find it."""

from datetime import UTC, datetime

from clustermgr.backends.simulator.machines import samples
from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import Command, SetRole
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Phase
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine

ORIGIN = datetime(2026, 1, 5, 8, 0, tzinfo=UTC)
MACHINE, FILE_SERVER = "APP-PROD-03", "FS-CLUSTER01"


def test_a_new_name_is_that_of_the_role_its_machine_and_their_resources() -> None:
    engine = samples.amsterdam(ORIGIN)
    commands: tuple[Command, ...] = (
        SetMachine(MACHINE, (("name", "ORDERS-03"),)), SetRole(FILE_SERVER, (("name", "Files"),)),
    )  # fmt: skip
    for number, command in enumerate(commands):
        assert admission.refusal(command, ActionContext(engine.state())) == NOTHING
        engine.submit(f"op-{number}", command)
        assert engine.tasks[f"op-{number}"].phase is Phase.SUCCEEDED
    machine = engine.facts.find(VirtualMachine, MACHINE)
    assert machine is not None
    assert (engine.facts.role(MACHINE).name, machine.name) == ("ORDERS-03", "ORDERS-03")
    assert "Virtual Machine ORDERS-03" in {resource.name for resource in engine.facts.resources_of(MACHINE)}
    assert engine.facts.role(FILE_SERVER).name == "Files"


def test_a_name_that_another_role_has_is_refused() -> None:
    state = samples.amsterdam(ORIGIN).state()
    names = {role.name for role in state.all(Role)}
    assert "SQL-PROD-01" in names
    for command in (SetMachine(MACHINE, (("name", "sql-prod-01"),)), SetRole(FILE_SERVER, (("name", "sql-prod-01"),))):
        assert admission.refusal(command, ActionContext(state)).code in ("name-in-use", "role-name-in-use")

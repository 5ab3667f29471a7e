"""What a Windows cluster cannot do is refused with a reason before anything is sent."""

from unittest.mock import AsyncMock

import pytest

from clustermgr.backends.windows import backend, rights
from clustermgr.backends.windows.acting.limits import WITHOUT_PROCEDURE
from clustermgr.server.backend_table.real import COMMANDS, WINDOWS_HANDLERS
from clusters.domain import commands
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import AddResource, CreateRole, NewResource, StopRole
from clusters.domain.items import Limits, Node, Role, key_of
from clusters.domain.limits import Refusals
from clusters.domain.operations import Phase
from clusters.domain.states import RoleType, WitnessKind
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.connecting import PATIENCE_SECONDS
from tests.backends.windows.lab.example_calls import PIPELINES
from tests.winlab.lab import READER, Lab
from vms.domain import screens
from vms.domain.commands import CreateCheckpoint, SetMachine

ACTS = {"acts": True}
PROGRAM = CreateRole("tool", RoleType.GENERIC_APPLICATION, runs=r"C:\tool.exe")


async def refusal(console, command):
    task = await console.carry_out(command)
    assert (task.phase, console.lab.commands.calls) == (Phase.FAILED, [])
    return task.message.code


def stopping(console):
    return Refusals(console.state).reason(StopRole, key_of(console.find(Role, "VM-0001"))).code


def test_every_command_without_a_procedure_has_its_own_reason():
    assert {command.name for command in COMMANDS if command not in WINDOWS_HANDLERS} == WITHOUT_PROCEDURE.keys()


@pytest.mark.slow
async def test_every_menu_shows_the_limits_and_they_do_not_grow_with_the_cluster():
    async with controlled(Lab.sized(machines=30)) as console:
        state, role = console.state, console.id(Role, "VM-0001")
        for action in registry.ACTIONS.values():
            for key in (key for kind in action.kinds for key in list(state.kinds.get(kind, ()))[:1]):
                entry = registry.check_action(action, state, [key], Tier.SUPERUSER)
                assert entry.refusal == WITHOUT_PROCEDURE.get(action.command.name, entry.refusal)
        assert not screens.refusal(state, role, Tier.OPERATOR)
        assert len(list(state.all(Limits))) < 15


def too_new(console):
    """Return a command for each kind that pipelines.json has only since 2016 or later."""
    node, role = console.id(Node, "N1"), console.id(Role, "VM-0001")
    return (
        commands.StartNode(node, clear_quarantine=True), commands.SetSite(node, "North"),
        commands.SetWitness(WitnessKind.CLOUD, account="store"), commands.AddAffinityRule("a", ()),
        commands.SetAffinityRule("a", ()), commands.RemoveAffinityRule("a"), commands.AddStartSet("a", ()),
        commands.ChangeStartSet("a", ()), commands.RemoveStartSet("a"), CreateCheckpoint(role, memory=False),
        SetMachine(role, (("secure_boot", "uefi-authority"),)), commands.SetStorageMaintenance(node, on=True),
    )  # fmt: skip


@pytest.mark.slow
async def test_what_an_old_version_cannot_do_is_refused_before_anything_is_changed():
    async with controlled(Lab.sized("2012R2", machines=1)) as console:
        codes = {command.name: await refusal(console, command) for command in too_new(console)}
    assert codes.keys() == {line["command"] for line in PIPELINES["commands"] if line["since"] > "2012R2"}
    others = {code for code in codes.values() if not code.endswith("-not-in-version")}
    assert others == {"windows-no-quarantine", "checkpoint-needs-memory", "no-storage-pool"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("endpoint", "code"), [("WsfcConsole", "windows-account-is-reader"), ("", "windows-account-only-reads")]
)
async def test_the_account_of_a_reader_is_a_limit_until_it_becomes_an_operator(monkeypatch, endpoint, code):
    monkeypatch.setattr(rights, "REFRESH_SECONDS", 0)
    async with controlled(Lab.sized(machines=1), options={**ACTS, "user": READER, "endpoint": endpoint}) as console:
        await console.until(lambda: stopping(console) == code)
        assert await refusal(console, StopRole(console.id(Role, "VM-0001"))) == code
        console.lab.readers = set()
        await console.until(lambda: not stopping(console))


@pytest.mark.slow
async def test_the_guess_that_an_account_only_reads_can_be_overridden(monkeypatch):
    monkeypatch.setattr(rights, "_access", AsyncMock(return_value=rights.Rights.READ_ACCESS))
    async with controlled(
        Lab.sized(machines=1), options={**ACTS, "endpoint": "", "assume_full_access": True}
    ) as console:
        await console.until(lambda: rights._access.await_count)
        task = await console.carry_out(StopRole(console.id(Role, "VM-0001")))
    assert (task.phase, bool(stopping(console))) == ("succeeded", False)


@pytest.mark.slow
@pytest.mark.parametrize("has_programs", [False, True])
async def test_programs_are_refused_unless_the_endpoint_allows_them(monkeypatch, has_programs):
    monkeypatch.setattr(backend, "RIGHTS_SECONDS", PATIENCE_SECONDS)
    lab = Lab.sized(machines=1)
    lab.has_programs = has_programs
    async with controlled(lab, options=ACTS) as console:
        if has_programs:
            assert (await console.carry_out(PROGRAM)).phase is Phase.SUCCEEDED
            return
        script = AddResource(console.id(Role, "VM-0001"), NewResource.SCRIPT, r"C:\check.vbs")
        assert {await refusal(console, command) for command in (PROGRAM, script)} == {"windows-no-programs"}
        assert not stopping(console)

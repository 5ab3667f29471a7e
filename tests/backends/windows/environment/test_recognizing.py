"""The console recognizes its environment, and says what follows from it."""

from dataclasses import replace

import pytest

from clustermgr.backends.windows.checks.access import WindowsAccess
from clustermgr.backends.windows.checks.environment import environment
from clustermgr.backends.windows.endpoint.files import Endpoint, write_endpoint
from clustermgr.backends.windows.state.editions import AZURE_LOCAL
from clustermgr.connections.presenters.windows_findings import CHECKS
from clusters.api.reading.finding import Finder
from clusters.contract.backend import Refused
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import PatchNode, StartUpdating
from clusters.domain.items import Node, Role, key_of
from clusters.domain.operations import Phase
from clusters.domain.requests.out_of_service import command_refusal
from clusters.domain.state import State
from clusters.domain.text.role_names import find_roles
from clusters.presenters.words.names import machine_text, names_of
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, in_lab, lab_with
from tests.winlab.environment import manage_with_vmm
from tests.winlab.lab import Lab
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine


async def findings(lab, **options):
    async def password(name):
        return lab.password

    return await WindowsAccess().tests(lab.options(**options), password)


@pytest.mark.slow
async def test_the_tests_say_what_follows_from_the_environment():
    with Lab.sized(nodes=1, machines=1, german=True) as lab:
        lab.set(is_azure_local=True, is_in_workgroup=True)
        manage_with_vmm(lab)
        shown = {row.title: row.problems[0].text for row in CHECKS.results(await findings(lab)) if row.problems}
    assert "Azure Local" in shown["Edition of Windows"]
    assert "de-DE" in shown["Language of Windows"]
    assert "LocalAccountTokenFilterPolicy" in shown["Domain or workgroup"]
    assert "#CLUSTER-INVARIANT#" in shown["Virtual Machine Manager"]


def test_a_reply_without_tables_passes_no_test_of_the_environment():
    assert [found.message.code for found in environment({"end": None}, {})] == ["check-edition-unknown"]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("endpoint", "is_trusted"), [("", True), ("WsfcConsole", False), ("WsfcConsole", True)])
async def test_constrained_language_is_named_with_its_remedy(endpoint, is_trusted):
    with Lab.sized(nodes=1, machines=1) as lab:
        lab.set(is_constrained=True, trusts_endpoint=is_trusted)
        found = (await findings(lab, endpoint=endpoint))["N1"]
    failed = [(result.check, result.message.code) for result in found if result.verdict.value == "failed"]
    assert failed == ([] if endpoint and is_trusted else [("check-powershell", "windows-language-constrained")])


@pytest.mark.slow
async def test_azure_local_gets_no_windows_update():
    lab = lab_with()
    lab.set(is_azure_local=True)
    async with controlled(lab) as console:
        node = console.id(Node, "N3")
        assert command_refusal(console.state, [node]) == AZURE_LOCAL
        for command in (PatchNode(node), StartUpdating()):
            with pytest.raises(Refused, match=AZURE_LOCAL.code):
                await console.backend.submit("key", command)


@pytest.mark.slow
async def test_the_names_and_the_mark_of_vmm_are_kept():
    lab = lab_with()
    manage_with_vmm(lab)
    async with controlled(lab) as console:
        role, mark = console.find(Role, "SCVMM web01 Resources"), in_lab(console).notes
        assert Finder(console.state).lookup("role", "WEB01") == role
        assert find_roles(console.state, VM) == (role.id,)
        assert machine_text(role, names_of(console.state)) == "Virtual machine: web01"
        for typed, shown in ((f"sales {in_lab(console, 'web02').notes}", "sales"), ("", "")):
            task = await console.carry_out(SetMachine(role.id, (("notes", typed),)))
            assert (task.phase, in_lab(console).notes.split()) == (Phase.SUCCEEDED, [*shown.split(), mark]), (
                task.message
            )
            machine = console.state.find(VirtualMachine, role.id)
            assert (machine.notes, [remark.code for remark in machine.remarks]) == (shown, ["hyperv-managed-by-vmm"])
        other = replace(console.find(Role, "SCVMM web02 Resources"), name=VM)
        assert Finder(console.state.with_changes([(key_of(other), other)])).lookup("role", VM) == other


@pytest.mark.slow
async def test_dialogs_warn_about_disks_on_a_share():
    async with controlled(Lab.sized(nodes=1, machines=1)) as console:
        state, machine = console.state, console.find(VirtualMachine, "VM-0001")
    on_share = replace(machine, disks=(replace(machine.disks[0], path=r"\\files\vms\a.vhdx"),))
    for name in ("move-storage", "delete-machine", "delete-checkpoint"):
        for variant in (machine, on_share):
            effects = ACTIONS[name].effects(state.with_changes([(key_of(variant), variant)]), key_of(variant))
            assert ("disks-on-share" in [effect.code for effect in effects]) is (variant is on_share)


def test_the_endpoint_takes_local_groups_but_no_local_service_account(tmp_path):
    write_endpoint(tmp_path, Endpoint(r".\Readers"))
    assert "'Readers' = @{ RoleCapabilities" in (tmp_path / "WsfcConsole.pssc").read_text()
    with pytest.raises(Refused, match="endpoint-account-is-local"):
        write_endpoint(tmp_path, Endpoint(r".\Readers", account=r".\wsfc"))


@pytest.mark.parametrize("role_name", ["web01-new", "SCVMM web01 Resources (1)"])
def test_a_second_machine_with_the_name_does_not_answer_for_a_deleted_role(role_name):
    state = State.of([Role("second", role_name), VirtualMachine("second", "web01", "second")])
    assert Finder(state).lookup("role", "web01").code == "object-not-found"

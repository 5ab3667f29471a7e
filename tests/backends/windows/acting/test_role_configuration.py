"""Changes of roles, resources, shares, disks and rules that fail: what is refused, and what remains."""

from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import NewResource
from clusters.domain.items import Disk, GroupSet, Node, Resource, Role
from clusters.domain.operations import Phase
from clusters.domain.states import RoleType
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.cases.disks import mode, move, of
from tests.backends.windows.acting.cases.placement_rules import WITH_RULE, with_values
from tests.backends.windows.acting.cases.role_configuration import add, print_role
from tests.backends.windows.acting.cases.role_settings import set_resource, set_role
from tests.backends.windows.acting.configured_lab import FREE, NAME, SERVER, has, named
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.lab.example_calls import example_lab

pytestmark = pytest.mark.slow


@asynccontextmanager
async def configured(before="", version="2025"):
    lab = example_lab(version)
    if before:
        lab.run(before)
    async with controlled(lab) as console:
        yield console


async def failure(console, command):
    """Return the code and the text with which a command fails."""
    task = await console.carry_out(command(console))
    assert task.phase is Phase.FAILED, task
    return task.message.code, sentence(task.message, names_of(console.state))


def share(name="plans"):
    return lambda console: commands.AddShare(console.id(Role, "FS"), name, console.id(Disk, "Shares"))


def sent(console, cmdlet):
    return [values for _, steps in console.lab.commands.calls for name, values in steps if name == cmdlet]


IMPOSSIBLE = [
    (set_role("FS", preferred_owners=["N1"], failback_to_h=24), "not-a-value"),
    (set_role("FS", priority=3000, colour="red"), "no-such-property"),
    (set_role("FS", preferred_owners="9"), "no-such-node"),
    (set_resource(SERVER, restart_period_s=4_294_968), "not-a-value"),
    (set_resource(SERVER, possible_owners=""), "not-a-value"),
    (set_resource(SERVER, locked="on"), "no-such-property"),
    (set_resource(NAME, commands.SetDependencies, depends_on=[SERVER]), "dependencies-in-a-circle"),
    (set_resource("Virtual Machine web1", commands.SetDependencies, depends_on=[]), "windows-dependencies-not-read"),
    (lambda console: replace(print_role(console), new_role="AVAILABLE storage"), "role-name-in-use"),
    (lambda console: replace(print_role(console), address="fd00::7"), "windows-address-needs-ipv4"),
    (add(NewResource.ACCESS_POINT, "files"), "access-name-in-use"),
    (lambda console: commands.RemoveRole(console.id(Role, "web1")), "not-for-this-role"),
    (lambda console: commands.RemoveResource(console.id(Resource, NAME)), "resource-is-needed"),
    (lambda console: commands.SimulateFailure(console.id(Resource, "Virtual Machine db1")), "not-online"),
    (lambda console: commands.RemoveShare(console.id(Role, "FS"), "*"), "no-share-named"),
    (of(commands.AssignDisk, "Shares"), "resource-is-needed"),
    (of(commands.RemoveDisk, "Shares"), "disk-belongs-to-role"),
    (of(commands.TakeDiskOffline, "Witness"), "witness-disk-stays"),
    (move("Shares", "N2"), "disk-belongs-to-role"),
    (mode("Shares", "shared", "on"), "disk-in-use"),
    (mode(FREE, "redirected", "on"), "not-a-shared-volume"),
    (mode("Witness", "maintenance", "on"), "witness-no-maintenance"),
    (with_values(commands.AddAffinityRule, "APART", members="web1,db1"), "rule-name-in-use"),
    (with_values(commands.SetAffinityRule, "apart", rule_type="near"), "not-a-value"),
    (with_values(commands.AddStartSet, "Domain", members="db1"), "rule-name-in-use"),
    (with_values(commands.ChangeStartSet, "domain", providers="domain"), "start-sets-in-a-circle"),
]


async def test_an_impossible_command_is_refused_before_the_first_call():
    async with configured(WITH_RULE) as console:
        assert [(await failure(console, command))[0] for command, _ in IMPOSSIBLE] == [code for _, code in IMPOSSIBLE]
        assert console.lab.commands.calls == []


async def test_2022_has_no_preferred_rules():
    async with configured(version="2022") as console:
        command = with_values(commands.AddAffinityRule, "apart", members="web1,db1")  # preferred by default
        assert (await failure(console, command))[0] == "preferred-rules-not-in-version"


async def test_refused_and_ignored_properties_are_named_and_the_others_are_saved():
    async with configured() as console:
        console.lab.commands.refused, console.lab.commands.ignored = {"Priority": 5}, {"FailbackWindowStart"}
        _, text = await failure(console, set_role("FS", priority=3000, failback_from_h=2, failback="on", name="new"))
        assert "Priority" in text
        assert "FailbackWindowStart" in text
        assert text.endswith("The other settings were saved.")
        assert has(Role, "new", failback=True, priority=2000)(console.state)


async def test_values_that_stay_are_not_sent():
    """The intervals come from the type of the resource, and would no longer follow it."""
    async with configured() as console:
        await console.carry_out(set_resource(SERVER, looks_alive_ms=5000, restart_threshold=4)(console))
        assert sent(console, "Set-WsfcProperty") == [{"Values": {"RestartThreshold": 4}}]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("change", "command"),
    [
        ("set role FS preferred_owners=N3", set_role("FS", preferred_owners=["N2"])),
        ("set resource FS.server possible_owners=N1", set_resource(SERVER, possible_owners=["N1", "N2"])),
        ("set dependencies FS.server any=FS.ip", set_resource(SERVER, commands.SetDependencies, depends_on=[NAME])),
    ],
)
async def test_a_list_that_the_console_has_not_read_is_not_overwritten(change, command):
    async with configured() as console:
        console.lab.set(loses_events=True)
        console.lab.run(change)
        assert (await failure(console, command))[0] == "windows-setting-was-different"
        assert console.lab.commands.calls == []
        assert (await console.carry_out(command(console))).phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("cmdlet", "command", "remains"),
    [
        ("Set-ClusterParameter", print_role, "The role print exists, but is incomplete"),
        ("Start-ClusterGroup", print_role, "The role print was created."),
        ("Set-ClusterParameter", add(NewResource.SERVICE, "Spooler"), "The resource Spooler exists, but is incomplete"),
        ("Start-ClusterResource", add(NewResource.SERVICE, "Spooler"), "The resource Spooler was added."),
        ("Remove-ClusterGroup", lambda console: commands.RemoveRole(console.id(Role, "FS")), "The role FS is offline"),
        (
            "Remove-ClusterResource", lambda console: commands.RemoveResource(console.id(Resource, SERVER)),
            f"The resource {SERVER} still exists",
        ),
        (
            "Move-ClusterResource", lambda console: commands.AssignDisk(console.id(Disk, FREE), console.id(Role, "FS")),
            f"{FREE} stays where it was, and is offline.",
        ),
        ("New-SmbShare", share(), "The folder S:\\Shares\\plans stays"),
        (
            "Add-ClusterGroupToAffinityRule", with_values(commands.AddAffinityRule, "pair", members="web*"),
            "The rule pair exists",
        ),
        ("Add-ClusterGroupToSet", with_values(commands.AddStartSet, "app", members="db1"), "The set app exists"),
        ("Add-ClusterGroupToSet", with_values(commands.ChangeStartSet, "domain", members="db1"), "Some of the changes"),
    ],
)  # fmt: skip
async def test_a_failure_says_what_remains(cmdlet, command, remains):
    async with configured() as console:
        console.lab.commands.refused = {cmdlet: 5}
        assert remains in (await failure(console, command))[1]


async def test_a_call_without_effect_has_an_unknown_result():
    ignored = {
        "Set-ClusterOwnerNode": set_role("FS", preferred_owners=["N2"]),
        "Set-ClusterResourceDependency": set_resource(SERVER, commands.SetDependencies, depends_on=[]),
        "Stop-ClusterResource": of(commands.TakeDiskOffline, "CSV2"),
        "Stop-ClusterGroup": lambda console: commands.RemoveRole(console.id(Role, "FS")),
        "Suspend-ClusterResource": mode("CSV1", "redirected", "on"),
        "Remove-ClusterResource": of(commands.RemoveDisk, FREE),
        "Remove-ClusterGroupSet": lambda console: commands.RemoveStartSet("domain"),
        "Move-ClusterSharedVolume": move("CSV1", "N2"),
    }
    async with configured() as console:
        console.lab.commands.ignored = set(ignored)
        for cmdlet, command in ignored.items():
            task = await console.carry_out(command(console))
            assert (task.phase, task.message.code) == (Phase.UNKNOWN, "windows-no-effect-yet"), cmdlet


async def test_a_resource_that_does_not_start_names_the_one_that_failed():
    before = "stop FS\nsettle\nset resource FS.name restart_action=0\nfail resource-fails FS.name"
    async with configured(before) as console:
        _, text = await failure(console, lambda console: commands.BringOnline(console.id(Resource, SERVER)))
        assert text.startswith(f"{NAME} did not come online.")


@pytest.mark.parametrize(
    ("cmdlet", "other", "command", "is_untouched"),
    [
        (
            "Add-ClusterGroup", "configure-role print type=generic-service runs=Fax", print_role,
            lambda facts: named(facts, Resource, "Spooler") is None,
        ),
        (
            "New-ClusterAffinityRule", WITH_RULE, with_values(commands.AddAffinityRule, "apart", members="FS,db1"),
            has(AffinityRule, "apart", members=("web1", "web2")),
        ),
        (
            "New-ClusterGroupSet", "add-set app members=web1", with_values(commands.AddStartSet, "app", members="db1"),
            has(GroupSet, "app", members=("web1",)),
        ),
        (
            "New-SmbShare", "add-share FS share=plans disk=Shares folder=other", share(),
            lambda facts: named(facts, Role, "FS").shares[0].path == "\\other",
        ),
    ],
)  # fmt: skip
async def test_an_object_of_somebody_else_is_not_taken_over_after_a_lost_call(cmdlet, other, command, is_untouched):
    def lose_first_call(moment, node, steps):
        if steps[0][0] == cmdlet and not lost:
            lost.append(console.lab.run(other))
            raise ConnectionResetError

    async with configured() as console:
        lost, console.wire = [], lose_first_call
        await failure(console, command)
        assert console.lab.commands.calls[-1][1][0][0] == cmdlet
        assert is_untouched(console.lab.engine.facts)


async def test_a_new_role_avoids_the_paused_node_that_has_created_it():
    async with configured("pause N1\nsettle") as console:
        task = await console.carry_out(commands.CreateRole("print", RoleType.GENERIC_SERVICE, "Spooler"))
        assert task.phase is Phase.SUCCEEDED, task
        assert console.find(Role, "print").owner != console.id(Node, "N1")


async def test_an_address_gets_the_mask_and_the_name_of_its_network():
    async with configured() as console:
        await console.carry_out(add(NewResource.ACCESS_POINT, "docs", "10.0.0.78")(console))
        assert [values["Multiple"] for values in sent(console, "Set-ClusterParameter")] == [
            {"Address": "10.0.0.78", "SubnetMask": "255.255.255.0", "Network": "Cluster Network 1", "EnableDhcp": 0},
            {"Name": "DOCS", "DnsName": "docs"},
        ]


async def test_shares_of_a_stopped_file_server_are_refused():
    async with configured("stop FS\nsettle") as console:
        assert (await failure(console, share()))[0] == "windows-file-server-offline"


@pytest.mark.parametrize(
    ("command", "kind", "name"), [(commands.RemoveResource, Resource, "Fax"), (commands.RemoveRole, Role, "fax")]
)
async def test_a_failed_resource_does_not_prevent_a_removal(command, kind, name):
    before = (
        "configure-role fax type=generic-service runs=Fax\nsettle\nset resource fax.service restart_action=0\n"
        "simulate-failure fax.service\nsettle"
    )
    async with configured(before) as console:
        console.lab.commands.refused = {"Stop-ClusterResource": 5038}
        assert console.find(Resource, "Fax").state == "failed"
        task = await console.carry_out(command(console.id(kind, name)))
        assert task.phase is Phase.SUCCEEDED, task
        assert console.find(kind, name) is None

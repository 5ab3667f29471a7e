"""Actions for roles, disks and rules offer only what a real Windows cluster can do, and keep what is not read."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions import admission, registry
from clusters.domain.actions.definition import ActionContext
from clusters.domain.affinity import AffinityRule
from clusters.domain.editing import client_access
from clusters.domain.items import ClusterInfo, Disk, Network, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.requests.claims import claims
from clusters.domain.state import State
from clusters.domain.states import DiskUse, ResourceState, RoleState, RoleType
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.fields import dialog_field

NAME = Resource("name", "FILES", "files", "network-name", ResourceState.ONLINE)
ITEMS = (
    Node("1", "N1"), Network("a", "A", subnet="10.0.0.0/24"), Network("b", "B", subnet="10.1.0.0/16"),
    Role("vm", "vm", RoleType.VIRTUAL_MACHINE, owner="1"), Resource("machine", "machine", "vm", "virtual-machine"),
    Role("files", "files", RoleType.FILE_SERVER, RoleState.ONLINE, owner="1", shares=(FileShare("a", "own", "\\a"),)),
    NAME, Resource("own", "own", "files", "physical-disk"), Disk("own", "own", use=DiskUse.ROLE, role="files"),
    Disk("free", "free"), Disk("volume", "volume", use=DiskUse.SHARED_VOLUME),
)  # fmt: skip


def cluster(*changed, trait=Trait.WINDOWS, version="2025", address=""):
    return State.of((ClusterInfo("self", "LAB", version, traits=(trait,), address=address), *ITEMS, *changed))


def refusal(state, command):
    return admission.refusal(command, ActionContext(state)).code


@pytest.mark.parametrize(
    "command",
    [
        commands.SetResource("machine", (("possible_owners", "1"),)),
        commands.AddDisk("spare"),
        commands.RemoveDisk("free"),
        commands.RemoveShare("files", "a"),
    ],
    ids=lambda command: command.name,
)
def test_there_is_no_undo_without_the_former_values(command):
    assert command.undo(cluster()) is None
    assert command.undo(cluster(trait=Trait.SIMULATED)) is not None


@pytest.mark.parametrize("resource", ["machine", "name"])
def test_dependencies_that_are_not_known_cannot_be_replaced(resource):
    state = cluster(replace(NAME, information=say("windows-dependencies", expression="([a] or [b]) and ([c] or [d])")))
    assert refusal(state, commands.SetDependencies(resource, (("depends_on", ""),))) == "windows-dependencies-not-read"
    assert not refusal(state, commands.SetDependencies("own", (("depends_on", ""),)))


@pytest.mark.parametrize("command", [commands.AddShare("files", "b", "own"), commands.RemoveShare("files", "a")])
def test_shares_change_only_while_the_file_server_is_online(command):
    offline = replace(NAME, state=ResourceState.OFFLINE)
    assert refusal(cluster(offline), command) == "windows-file-server-offline"
    assert not refusal(cluster(), command)
    assert not refusal(cluster(offline, trait=Trait.SIMULATED), command)


def test_maintenance_that_is_not_read_can_be_turned_off():
    action = registry.ACTIONS["maintenance-off"]
    keys = [Key("disk", "free"), Key("disk", "volume")]
    assert registry.check_action(action, cluster(), keys, action.tier).accepts == (keys[0],)


def test_no_address_is_proposed_on_a_real_network():
    assert client_access.free_address(cluster()) == ""
    assert client_access.address_refusal(cluster(), "fd00::7").code == "windows-address-needs-ipv4"


@pytest.mark.parametrize(
    ("address", "own", "network"), [("10.1.2.3", "", "b"), ("", "10.1.0.9", "b"), ("", "", "a"), ("", "fd00::1", "a")]
)
def test_an_address_belongs_to_its_network(address, own, network):
    assert client_access.network_of(cluster(address=own), address)[0].id == network


@pytest.mark.parametrize(("version", "offered"), [("2022", ["enforced"]), ("2025", ["preferred", "enforced"])])
def test_preferred_rules_are_offered_where_windows_has_them(version, offered):
    state = cluster(AffinityRule("r", "r", strength="enforced", members=("vm", "files")), version=version)
    for name, key in (("add-affinity-rule", commands.CLUSTER), ("set-affinity-rule", Key("rule", "r"))):
        action = registry.ACTIONS[name]
        fields = {question.name: dialog_field(question, action, state, [key], {}) for question in action.questions}
        assert [option.value for option in fields["strength"].options] == offered
        assert len(fields["rule_type"].options) == 4


def test_a_role_that_is_being_created_is_claimed_by_its_real_id():
    command = commands.CreateRole("print", RoleType.GENERIC_SERVICE, "Spooler")
    assert Key("role", "guid") in claims(command, cluster(Role("guid", "print")))

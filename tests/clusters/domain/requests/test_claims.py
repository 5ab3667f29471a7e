"""The objects that a command claims, so that no other operation changes them meanwhile."""

import pytest

from clusters.domain import commands
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.requests.claims import claims, is_setting, is_shared, switched_off_node
from clusters.domain.requests.form_tokens import form_token
from tests.clusters.domain.verdicts.small_cluster import cluster
from vms.domain.commands import CloneMachine

STATE = cluster(Resource("part", "part", "web"), Role("guid", "twin"))
WEB = Key("role", "web")


@pytest.mark.parametrize(
    "command",
    [
        *(kind("N1") for kind in (commands.PauseNode, commands.StopNode, commands.ShutDownNode, commands.EvictNode)),
        *(kind("part") for kind in (commands.BringOnline, commands.TakeOffline, commands.SimulateFailure)),
        commands.RemoveResource("part"),
        commands.SetResource("part", ()),
        commands.SetDependencies("part", ()),
    ],
)
def test_a_command_for_its_node_or_its_resource_claims_the_role(command):
    assert claims(command, STATE) == {command.subject, WEB}


@pytest.mark.parametrize("command", [commands.TakeOffline("gone"), commands.AssignDisk("gone")])
def test_an_object_that_is_gone_has_no_role_to_claim(command):
    assert claims(command, STATE) == {command.subject}


def test_a_clone_claims_the_role_that_windows_has_made_for_it():
    assert Key("role", "guid") in claims(CloneMachine("web", "twin"), STATE)


def test_only_clones_share_their_original():
    clone = CloneMachine("web", "twin")
    assert is_shared(WEB, clone, clone.name, "web")
    assert not is_shared(WEB, clone, "start-role", "web")
    assert not is_shared(Key("role", "twin"), clone, clone.name, "twin")
    assert not is_shared(WEB, commands.StartRole("web"), "start-role", "web")


def test_one_request_may_have_several_commands_that_change_settings():
    kinds = (commands.SetRole, commands.SetResource, commands.SetDependencies, commands.SetNode, commands.SetSite)
    assert all(is_setting(kind.name) for kind in (*kinds, commands.SetCluster, commands.RenameCluster))


@pytest.mark.parametrize(
    ("command", "node"),
    [
        (commands.FenceNode("N1"), "N1"),
        (commands.InjectFault(Fault(FaultType.POWER, "N1")), "N1"),
        (commands.InjectFault(Fault(FaultType.ISOLATE, "N1")), ""),
    ],
)
def test_fencing_and_a_power_failure_switch_a_node_off(command, node):
    assert switched_off_node(command) == node


def test_a_form_cannot_send_the_token_of_a_request_of_the_console():
    reserved = ["again-1", "Patching-1-N1", "undo-1", "validation"]
    assert [form_token(token) for token in reserved] == [f"form-{token}" for token in reserved]
    assert form_token("4f2a") == "4f2a"


def test_a_node_can_be_fenced_while_its_start_waits_for_an_answer():
    fence = commands.FenceNode("n1")
    assert is_shared(fence.subject, fence, commands.StartNode.name, "n1")
    assert not is_shared(fence.subject, fence, commands.FenceNode.name, "n1")

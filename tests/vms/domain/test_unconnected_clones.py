"""Which machines are remembered as clones that have never been on a network."""

from dataclasses import replace

import pytest

from clusters.domain.actions.command_risks import Assessment, risk_of
from clusters.domain.actions.definition import Risk
from clusters.domain.commands import BringOnline, StartRole
from clusters.domain.items import Resource
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Operation, Status
from tests.support.remembering import Remembering
from vms.domain.commands import CloneMachine, CreateMachine, DeleteMachine, ResumeMachine, SetMachine
from vms.domain.hardware import NetworkAdapter
from vms.domain.items import Power, UnconnectedClone, VirtualMachine

TWIN = VirtualMachine("twin", "twin", "twin", "AB-1", adapters=(NetworkAdapter("a"),))
CONNECTED = replace(TWIN, adapters=(NetworkAdapter("a", "LAN"),))
RESOURCE = Resource("twin-vm", "twin", "twin", "virtual-machine")
CLONE = CloneMachine("web", "twin")
CONNECT = SetMachine("twin", switches=(("a", "LAN"),))
STARTS = StartRole("twin"), BringOnline("twin-vm"), ResumeMachine("twin")


def cloning(status, message=NOTHING):
    return Operation("cloning", CLONE, status, message=message)


@pytest.fixture
def console():
    console = Remembering()
    console.see([], cloning(Status.RUNNING))
    return console


def warnings(console, command):
    return [effect.code for effect in Assessment([command], console.state).content_effects]


@pytest.mark.parametrize("power", [Power.OFF, Power.RUNNING])
@pytest.mark.parametrize("command", [CONNECT, SetMachine("twin", new_adapters=(NetworkAdapter("b", "LAN"),))])
def test_connecting_interrupts_and_needs_no_further_scope(console, command, power):
    console.see([replace(TWIN, power=power)], cloning(Status.SUCCEEDED))
    assert warnings(console, command) == ["clone-first-connected"]
    assert risk_of(command, console.state) is Risk.INTERRUPTS
    assert not Assessment([command], console.state).destroying_effects


@pytest.mark.parametrize("command", [*STARTS, SetMachine("twin", (("cpus", "2"),), switches=(("a", ""),))])
def test_a_disconnected_clone_starts_and_changes_without_a_warning(console, command):
    console.see([TWIN, RESOURCE], cloning(Status.SUCCEEDED))
    assert warnings(console, command) == []


@pytest.mark.parametrize("command", STARTS)
def test_starting_warns_if_the_clone_is_connected_or_may_be(console, command):
    console.see([CONNECTED, RESOURCE], cloning(Status.SUCCEEDED))
    assert warnings(console, command) == ["clone-first-connected"]
    console.see([replace(TWIN, uuid="", adapters=(), is_hardware_known=False), RESOURCE])
    assert warnings(console, command) == ["clone-adapters-unread"]


def test_the_clone_is_known_before_its_uuid_and_later_under_another_name_and_role(console):
    console.see([replace(TWIN, uuid="")], cloning(Status.SUCCEEDED))
    assert warnings(console, CONNECT)
    console.see([TWIN])
    console.see([])
    console.see([replace(TWIN, id="7", role="7", name="shop"), replace(TWIN, uuid="another")])
    assert (bool(warnings(console, replace(CONNECT, role="7"))), warnings(console, CONNECT)) == (True, [])


def test_a_clone_that_is_renamed_before_its_operation_ends_stays_known(console):
    console.see([TWIN], Operation("other", CloneMachine("web", "other"), Status.RUNNING))
    console.see([replace(TWIN, id="7", role="7", name="shop")], cloning(Status.SUCCEEDED))
    assert warnings(console, replace(CONNECT, role="7"))


@pytest.mark.parametrize(
    ("machines", "operation", "stays"),
    [
        ([TWIN], Operation("next", CONNECT, Status.SUCCEEDED), False),
        ([TWIN], Operation("next", CONNECT, Status.FAILED), True),
        ([TWIN], Operation("next", SetMachine("twin", (("cpus", "2"),)), Status.SUCCEEDED), True),
        ([replace(CONNECTED, power=Power.RUNNING)], Operation("next", STARTS[0], Status.RUNNING), False),
        ([replace(TWIN, power=Power.RUNNING)], Operation("next", STARTS[0], Status.SUCCEEDED), True),
        ([], Operation("next", DeleteMachine("twin"), Status.SUCCEEDED), False),
    ],
)
def test_only_a_connection_or_its_deletion_ends_the_warning(console, machines, operation, stays):
    console.see([TWIN], cloning(Status.SUCCEEDED))
    console.see(machines, operation)
    assert bool(console.state.all(UnconnectedClone)) is stays


@pytest.mark.parametrize(
    ("ended", "stays"),
    [
        (cloning(Status.FAILED, say("clone-removed")), False),
        (cloning(Status.CANCELLED), False),
        (cloning(Status.FAILED, say("clone-left")), True),
        (cloning(Status.UNKNOWN), True),
    ],
)
def test_a_clone_that_may_be_left_is_recognized_when_it_appears(console, ended, stays):
    console.see([], ended)
    console.see([TWIN])
    assert bool(warnings(console, CONNECT)) is stays


def test_a_new_machine_with_the_name_of_a_clone_that_never_appeared_is_no_clone(console):
    console.see([], cloning(Status.UNKNOWN))
    console.see([], Operation("next", CreateMachine("twin"), Status.RUNNING))
    console.see([TWIN])
    assert warnings(console, CONNECT) == []


def test_a_clone_that_was_requested_with_connected_adapters_does_not_warn_again():
    console = Remembering()
    console.see([CONNECTED], Operation("cloning", replace(CLONE, connect=True), Status.SUCCEEDED))
    assert warnings(console, STARTS[0]) == []

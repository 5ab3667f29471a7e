"""What a version of Windows cannot do is refused in the same way wherever it is requested."""

from collections.abc import Iterator
from datetime import UTC, datetime
from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.backends.simulator.machines import samples
from clusters.domain.actions import admission, registry
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import (
    AddAffinityRule,
    AddStartSet,
    Command,
    CreateRole,
    PauseNode,
    SetCluster,
    SetRole,
    SetSite,
    SetWitness,
)
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.values.priorities import BY_NAME, PRIORITIES
from clusters.domain.versions.features import known_priorities, missing_feature, not_in_version
from clusters.domain.versions.profiles import PROFILES
from clusters.presenters.actions.fields import dialog_field
from tests.support.random_values import any_of
from vms.domain.commands import CreateMachine, MoveStorage, SetMachine
from vms.domain.hardware import Firmware, NetworkAdapter, NewDisk
from vms.domain.items import Power, VirtualMachine
from vms.forms.new_machine import NewMachineForm
from vms.forms.settings import MachineSettingsForm

ORIGIN = datetime(2026, 1, 5, 8, 0, tzinfo=UTC)
OLD, BEFORE_2016, BEFORE_2022 = {"2008R2"}, {"2008R2", "2012R2"}, {"2008R2", "2012R2", "2016", "2019"}


def commands(state: State) -> Iterator[tuple[Command, set[str]]]:
    """Yield commands that every version knows, each with the versions that refuse it."""
    machine = next(vm for vm in state.all(VirtualMachine) if vm.power is Power.RUNNING)
    role, node, disk = machine.role, state.nodes()[0].id, machine.disks[0]
    others = ",".join(role.id for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE)
    for priority in BY_NAME:
        refusing = OLD if priority in ("high", "low") else set()
        yield SetRole(role, (("priority", priority),)), refusing
        yield SetMachine(role, (("priority", str(BY_NAME[priority])),)), refusing
        yield CreateMachine("new", priority=BY_NAME[priority], size_mb=1, start=False), refusing
        yield CreateRole("new", RoleType.GENERIC_SERVICE, "spooler", priority=BY_NAME[priority]), refusing
    yield PauseNode(node), OLD
    yield PauseNode(node, drain=False), set()
    yield SetCluster((("DrainOnShutdown", "1"),)), OLD
    yield SetCluster((("AutoBalancerMode", "1"),)), BEFORE_2016
    yield SetWitness("cloud", account="storage1"), BEFORE_2016
    yield SetWitness("share", share="\\\\files\\witness", dynamic=True), OLD
    yield SetSite(node, "North"), BEFORE_2016
    yield AddStartSet("First", (("members", role),)), BEFORE_2016
    yield AddAffinityRule("Apart", (("members", others), ("rule_type", "different-node"))), BEFORE_2022
    yield SetMachine(role, (("monitor_applications", "on"), ("monitored_services", "spooler"))), OLD
    yield SetMachine(role, (("firmware", "uefi"),)), OLD
    if machine.firmware is Firmware.UEFI:
        yield SetMachine(role, (("secure_boot", "windows"),)), set()
        yield SetMachine(role, (("secure_boot", "uefi-authority"),)), BEFORE_2016
    yield SetMachine(role, new_disks=(NewDisk("Logs", 1000),)), set()
    yield SetMachine(role, sizes_mb=((disk.id, str(disk.size_mb + 1)),)), OLD
    yield SetMachine(role, new_adapters=(NetworkAdapter("net9"),)), BEFORE_2016
    yield SetMachine(role, switches=((machine.adapters[0].id, ""),)), set()
    volumes = [disk.id for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk.id != machine.disk]
    if volumes:
        yield MoveStorage(role, volumes[0]), OLD


@pytest.mark.parametrize("version", PROFILES)
def test_the_console_and_the_cluster_refuse_the_same_commands(version: str) -> None:
    engine = samples.sized(ORIGIN, "C", version, 3, 4)
    for number, (command, refusing) in enumerate(commands(engine.state())):
        state, key = engine.state(), f"command-{number}"
        expected = not_in_version(state, command)
        assert bool(expected) is (version in refusing), command
        accepted = admission.refusal(command, ActionContext(state))
        if expected:
            engine.submit(key, command)
            assert (accepted, engine.tasks[key].message) == (expected, expected), command
        else:
            assert "version" not in dict(accepted.params), command


@cache
def context(version: str) -> ActionContext:
    return ActionContext(samples.sized(ORIGIN, "C", version, 3, 4).state())


@pytest.mark.thorough
@settings(max_examples=300)
@given(any_of(*(command for command, _kind in registry.commands())), st.sampled_from(list(PROFILES)))
def test_the_console_never_accepts_a_command_that_the_version_cannot_carry_out(command: Command, version: str) -> None:
    if not_in_version(context(version).state, command):
        assert admission.refusal(command, context(version))


@pytest.mark.parametrize(("version", "count"), [("2008R2", 2), ("2012R2", 4), ("2025", 4)])
def test_every_form_offers_the_priorities_of_the_version(version: str, count: int) -> None:
    state = samples.sized(ORIGIN, "C", version, 2, 2).state()
    machine = state.all(VirtualMachine)[0]
    role = state.find(Role, machine.role)
    assert role is not None
    offered = {str(priority) for priority in known_priorities(state)}
    assert len(offered) == count
    assert len(PRIORITIES) == 4
    forms = NewMachineForm(state), MachineSettingsForm(state, machine, role)
    for form in forms:
        assert {str(value) for value, _label in form.fields["priority"].choices} == offered
    dialog = registry.ACTIONS["set-priority"]
    field = dialog_field(dialog.questions[0], dialog, state, [Key("role", role.id)], {})
    assert {option.value for option in field.options} == offered


def test_menus_name_the_version_that_lacks_the_feature() -> None:
    state = samples.sized(ORIGIN, "C", "2012R2", 2, 2).state()
    assert missing_feature(state, SetSite).code == "sites-not-in-version"
    assert missing_feature(state, PauseNode) == NOTHING

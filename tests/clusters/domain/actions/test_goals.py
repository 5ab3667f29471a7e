"""A goal is reached only if the cluster is known to be as the command would make it."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clusters.domain import commands
from clusters.domain.actions.origins import action_of, destroys
from clusters.domain.actions.registry import spec_of
from clusters.domain.items import Disk, Resource
from clusters.domain.states import DiskState, DrainState, NodeState, RoleState
from tests.support.small_cluster import VM, WEB, cluster, node
from vms.domain import commands as machines
from vms.domain.items import Power

OFFLINE, OFF = replace(WEB, state=RoleState.OFFLINE), replace(VM, power=Power.OFF)
MEMORY = machines.SetMachine("web", (("memory_mb", "8192"),))
OWNERS = commands.SetResource("r", (("possible_owners", "N2,N1"),))

CASES = [
    (commands.PauseNode("N1"), [node(paused=True, drain=DrainState.DRAINED)],
     [node(paused=True, drain=DrainState.FAILED)]),
    (commands.PauseNode("N1", drain=False), [node(paused=True)], []),
    (commands.ResumeNode("N1"), [], [node(NodeState.DOWN)]),
    (commands.StopNode("N1"), [node(NodeState.DOWN)], [node(NodeState.UNKNOWN)]),
    (commands.SetNode("N1", (("assigned_vote", "1"),)), [], [replace(node(), assigned_vote=0)]),
    (commands.StartRole("web"), [], [replace(VM, power=Power.PAUSED)]),
    (commands.SetRole("web", (("failback", "off"),)), [], [replace(WEB, failback=True)]),
    (machines.LiveMigrate("web", "N1"), [], [replace(WEB, target="N2")]),
    (machines.ShutDownMachine("web"), [OFFLINE, OFF], [replace(WEB, state=RoleState.FAILED), OFF]),
    (machines.TurnOffMachine("web"), [OFFLINE, OFF], [OFFLINE, replace(VM, power=Power.SAVED)]),
    (MEMORY, [replace(VM, memory_mb=8192)], [replace(VM, memory_mb=None)]),
    (MEMORY, [replace(VM, pending=MEMORY.values)], [replace(VM, memory_mb=8192, pending=(("memory_mb", "512"),))]),
    (machines.SetMachine("web", (("tags", "b,a"),)), [replace(VM, tags=("a", "b"))], [replace(VM, tags=("a",))]),
    (OWNERS, [Resource("r", "r", "web", possible_owners=("N1", "N2"))], [Resource("r", "r", "web")]),
    (commands.SetDisk("d", (("maintenance", "off"),)), [Disk("d", "d")], [Disk("d", "d", DiskState.MAINTENANCE)]),
]  # fmt: skip


@pytest.mark.parametrize(("command", "reached", "not_reached"), CASES)
def test_a_goal_is_reached_only_in_its_state(command, reached, not_reached):
    assert spec_of(command).is_reached(cluster(*reached), command)
    assert not spec_of(command).is_reached(cluster(*not_reached), command)
    assert not spec_of(command).is_reached(cluster(*reached, has_quorum=None), command)


@pytest.mark.parametrize(
    "command",
    [machines.LiveMigrate("web"), commands.ShutDownNode("N1", restart=True), machines.CreateCheckpoint("web")],
)
def test_some_commands_always_change_something(command):
    assert not spec_of(command).is_reached(cluster(), command)


def test_the_action_of_a_command_depends_on_its_values():
    assert action_of(commands.SetRole("web", (("priority", "0"), ("failback", "on"))), cluster()) is None
    assert not destroys(commands.StartNode("N1"), cluster())
    assert destroys(commands.StartNode("N1", force_quorum=True), cluster())
    assert destroys(commands.StartNode("N1", force_quorum=True, clear_quarantine=True), cluster())


@pytest.mark.parametrize("condition", [{"needs_proof": True}, {"not_after": datetime(2026, 1, 5, tzinfo=UTC)}])
@pytest.mark.parametrize(
    ("command", "name"),
    [
        (commands.PauseNode("N1", before_updates=True), "pause-drain"),
        (commands.PauseNode("N1", drain=False), "pause"),
        (commands.ShutDownNode("N1", restart=True), "restart-node"),
        (commands.ShutDownNode("N1"), "shut-down-node"),
    ],
)
def test_a_condition_for_the_start_does_not_change_the_action(command, name, condition):
    assert action_of(replace(command, **condition), cluster()).name == name

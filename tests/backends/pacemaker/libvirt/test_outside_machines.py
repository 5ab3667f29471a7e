"""Machines that run on a node, but not in the cluster, need its shared volumes."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.outside_machines import command_refusal
from clustermgr.backends.pacemaker.libvirt.misplaced_machines import MisplacedMachine
from clusters.contract.backend import Refused
from clusters.domain.commands import PauseNode, StartRole, StopNode
from clusters.domain.items import Disk, Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.role_statuses import RoleStatus
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster
from vms.domain.hardware import VirtualDisk
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

ON_VOLUME = (VirtualDisk("d", "d", volume="volume1"),)
RUNNING = VirtualMachine("lone", "lone", "", power=Power.RUNNING, owner="1", disks=ON_VOLUME)
REASON = say("volumes-in-use", node="node1", machines="lone")


def outside(machine: VirtualMachine) -> State:
    return State.of([Node("1", "node1"), Node("2", "node2"), UnclusteredMachine("lone", "lone", "", machine, "1")])


@pytest.mark.parametrize("command", [PauseNode, StopNode])
def test_a_node_with_a_machine_outside_the_cluster_is_not_emptied(command: type) -> None:
    assert command_refusal(command, Key("node", "1"), outside(RUNNING), {}) == REASON
    assert not command_refusal(command, Key("node", "2"), outside(RUNNING), {})


@pytest.mark.parametrize("change", [{"power": Power.OFF}, {"disks": (VirtualDisk("d", "d"),)}])
def test_a_machine_that_uses_no_volume_prevents_nothing(change: dict[str, object]) -> None:
    assert not command_refusal(PauseNode, Key("node", "1"), outside(replace(RUNNING, **change)), {})


def test_a_machine_with_only_its_dvd_on_a_volume_keeps_the_volume_mounted() -> None:
    volume = Disk("volume1", "volume1", path="/srv/one")
    state = outside(replace(RUNNING, disks=(), dvd="/srv/one/setup.iso")).with_changes([(key_of(volume), volume)])
    assert command_refusal(PauseNode, Key("node", "1"), state, {}) == REASON


def test_a_role_that_runs_where_the_cluster_does_not_run_it_is_protected_too() -> None:
    role = Role("lone", "lone", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, owner="2")
    state = State.of([Node("1", "node1"), Node("2", "node2"), role, replace(RUNNING, role="lone", owner="2")])
    misplaced = {"lone": MisplacedMachine(RoleStatus.RUNNING_OUTSIDE, ("1",), say("running-outside"))}
    assert command_refusal(PauseNode, Key("node", "1"), state, misplaced) == REASON
    assert not command_refusal(PauseNode, Key("node", "2"), state, misplaced)
    assert command_refusal(StartRole, Key("role", "lone"), state, misplaced) == say("running-outside")


async def test_the_pause_is_refused_before_anything_changes() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    backend._state = outside(RUNNING)
    with pytest.raises(Refused) as refused:
        await backend.submit("k", PauseNode("1"))
    assert refused.value.message == REASON
    assert not [argv for node in nodes.values() for argv in node.changes()]

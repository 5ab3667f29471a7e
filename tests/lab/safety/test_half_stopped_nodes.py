"""Pacemaker is stopped on a node whose machine it leaves alone. Handing that machine back would get the node fenced."""

import pytest

from clusters.contract.backend import Refused
from clusters.domain.commands import FenceNode, MaintainCluster, MaintainNode, ManageRole, StartNode
from clusters.domain.items import Node, Role
from clusters.domain.states import RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.of_commands import verdict_on
from tests.lab.conftest import all_joined
from tests.lab.machines.test_machine_actions import do
from tests.lab.test_backend import until

pytestmark = [pytest.mark.lab, pytest.mark.thorough]

NODE2 = "2"
MODES = {
    "role": (ManageRole("vm2", on=False), ManageRole("vm2", on=True)),
    "node": (MaintainNode(NODE2, on=True), MaintainNode(NODE2, on=False)),
    "cluster": (MaintainCluster(on=True), MaintainCluster(on=False)),
}


def process_of_guest(lab):
    return lab.run("exec", "node2", "cat", "/run/libvirt/qemu/vm2.pid")


async def expect_refusal(backend, command, information):
    seen = (await until(backend, lambda seen: seen.state.find(Node, NODE2).information.code == information))[-1]
    assert verdict_on(seen.state, [command]).answer == "no"
    with pytest.raises(Refused) as refused:
        await backend.submit(f"while-{information}", command)
    return refused.value.message.code


async def start_and_hand_back(lab, backend, command):
    await do(backend, "start", StartNode(NODE2))
    lab.wait_until(lambda: all_joined(lab))

    def is_back(seen):
        return (
            seen.state.find(Node, NODE2).state in IN_SERVICE and seen.state.find(Role, "vm2").state is RoleState.ONLINE
        )

    assert verdict_on((await until(backend, is_back))[-1].state, [command]).is_yes
    await do(backend, "hand-back", command)
    lab.settle()


@pytest.mark.parametrize("mode", MODES)
async def test_nothing_is_handed_back_until_the_cluster_service_runs_again(lab, backend, reset_machines, mode):
    leave_alone, hand_back = MODES[mode]
    process = process_of_guest(lab)
    await backend.observe("")
    await do(backend, "leave-alone", leave_alone)
    lab.run("exec", "node2", "systemctl", "stop", "pacemaker")
    assert await expect_refusal(backend, hand_back, "cluster-service-stopped") == "would-fence-machines"
    lab.run("exec", "node2", "systemctl", "stop", "corosync")
    assert await expect_refusal(backend, hand_back, "node-left") in ("would-fence-machines", "node-not-online")
    await start_and_hand_back(lab, backend, hand_back)
    assert process_of_guest(lab) == process


async def test_maintenance_mode_does_not_end_after_corosync_has_crashed(lab, backend, reset_machines):
    leave_alone, hand_back = MODES["cluster"]
    process = process_of_guest(lab)
    await backend.observe("")
    await do(backend, "leave-alone", leave_alone)
    lab.run("exec", "node2", "systemctl", "kill", "corosync")
    lab.wait_until(lambda: not lab.run("exec", "node2", "cibadmin", "--query", exit_codes=range(256)))
    with pytest.raises(Refused, match="would-fence-unclean-node"):  # the other nodes have not noticed it yet
        await backend.submit("at-once", hand_back)
    assert await expect_refusal(backend, hand_back, "node-unclean") == "would-fence-unclean-node"
    lab.run("exec", "node2", "systemctl", "stop", "pacemaker")
    lab.run("exec", "node2", "systemctl", "start", "corosync")
    assert await expect_refusal(backend, hand_back, "node-unclean-online") == "would-fence-unclean-node"
    await start_and_hand_back(lab, backend, hand_back)
    assert process_of_guest(lab) == process


async def test_a_machine_that_was_moved_by_hand_to_a_node_that_falls_silent_does_not_start_twice(
    lab, backend, connect, reset_machines
):
    def web(seen):
        return seen.state.find(Role, "vm1")

    await backend.observe("")
    await do(backend, "leave-alone", ManageRole("vm1", on=False))
    hand_back = ManageRole("vm1", on=True)
    for service in ("pacemaker", "corosync"):
        lab.run("exec", "node2", "systemctl", "stop", service)
    lab.settle()
    definition = lab.run("exec", "node1", "crm_resource", "--resource=vm1", "--get-parameter=config").strip()
    lab.run("exec", "node1", "virsh", "destroy", "vm1")
    lab.run("exec", "node2", "virsh", "create", definition)
    with pytest.raises(Refused, match="would-start-twice"):
        await backend.submit("at-once", hand_back)
    lab.run("exec", "node1", "crm_resource", "--refresh", "--resource=vm1", "--node=node1")
    await until(backend, lambda seen: web(seen).information.code == "runs-outside-cluster")
    lab.run("unplug", "node2")
    seen = (await until(backend, lambda seen: web(seen).information.code != "runs-outside-cluster"))[-1]
    assert (web(seen).information.code, verdict_on(seen.state, [hand_back]).answer) == ("last-seen-outside", "no")
    after_restart = await connect().observe("")
    assert "left-and-silent" in [one.message.code for one in verdict_on(after_restart.state, [hand_back]).missing]
    lab.run("plug", "node2")
    await do(backend, "fence", FenceNode(NODE2))
    await until(backend, lambda seen: web(seen).status != "running-outside")
    lab.run("power-on", "node2")
    await until(backend, lambda seen: seen.state.find(Node, NODE2).state in IN_SERVICE)
    await do(backend, "hand-back", hand_back)
    lab.settle()

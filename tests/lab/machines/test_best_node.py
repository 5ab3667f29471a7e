"""Machines reach a node with room on the real cluster, where Pacemaker alone would choose a full one."""

import re

import pytest

from clusters.contract.backend import Question
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.items import Role
from tests.lab.machines.test_cloning import PATIENCE
from tests.lab.machines.test_life_of_a_machine import NODES, do
from tests.lab.machines.test_machine_actions import is_clean
from tests.lab.test_backend import ended, until
from vms.domain.commands import CloneMachine, CreateMachine, LiveMigrate, TurnOffMachine
from vms.domain.items import OfflineAction

pytestmark = [pytest.mark.lab, pytest.mark.timeout(1200)]

FULL = "node3"


@pytest.fixture
def large(lab, reset_machines):
    """Return the commands for machines of which a node holds only one. Without a system, they use no memory."""
    lab.run("add-volume", "first")
    for name, node in (("vm4", "node1"), ("vm5", "node2")):  # so the full node has the fewest resources
        lab.run("add-vm", name, "--node", node)
    node_kb = int(re.search(r"Memory size: +(\d+)", lab.run("exec", "node1", "virsh", "nodeinfo"))[1])
    sizes = {"memory_mb": node_kb // 1024 * 55 // 100, "cpus": 1, "size_mb": 16}
    yield lambda name, **more: CreateMachine(
        name, volume="first", offline_action=OfflineAction.TURN_OFF, **sizes, **more
    )
    for name in ("twin", "web", "big", "vm4", "vm5"):
        lab.run("rm-vm", name)
    lab.run("rm-volume", "first")


async def test_creating_starting_moving_and_cloning_avoid_the_full_node(lab, connect, large):
    ids = {node.name: node.id for node in (await connect().observe("")).state.nodes()}
    await do(connect, large("big", node=ids[FULL]), PATIENCE)
    await do(connect, large("web", shown_node=ids["node2"]), 2)  # the console is stopped often
    assert (lab.runs("big", *NODES), lab.runs("web", *NODES)) == ([FULL], ["node2"])

    await do(connect, TurnOffMachine("web"), PATIENCE)
    # libvirt takes the volume of the lab for a local folder.
    lab.run("exec", "node1", "crm_resource", "-r", "web", "-p", "migrate_options", "--parameter-value=--unsafe")
    killed = connect()
    await until(killed, is_clean(lab))
    await killed.submit("steered", StartRole("web"))
    await killed.close()
    lab.settle()
    assert lab.runs("web", *NODES) in (["node1"], ["node2"])
    assert "console-steer-from-steered--to-0-until" in lab.constraints()

    backend = connect()
    await until(backend, is_clean(lab))
    for key, command in (("live", LiveMigrate("web")), ("move", MoveRole("web"))):
        (other,) = {"node1", "node2"} - set(lab.runs("web", *NODES))
        assert (await backend.ask(Question("forecast", command))).state.find(Role, "web").owner == ids[other]
        await backend.submit(key, command)
        await backend.close()
        lab.wait_until(lambda other=other: lab.runs("web", *NODES) == [other])
        backend = connect()
        assert (await until(backend, ended(key)))[-1].tasks[key].phase == "succeeded"
        await until(backend, is_clean(lab))

    await do(connect, TurnOffMachine("web"), PATIENCE)
    await do(connect, CloneMachine("web", "twin", start=True), PATIENCE)
    await do(connect, StartRole("web"), PATIENCE)
    await until(backend, is_clean(lab))
    assert sorted(node for name in ("big", "web", "twin") for node in lab.runs(name, *NODES)) == list(NODES)

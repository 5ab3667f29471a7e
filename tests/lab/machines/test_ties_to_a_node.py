"""What the verdict says about things that only one node has or lacks, and what then really happens."""

import pytest

from clusters.domain.commands import PauseNode, ResumeNode, StartNode
from clusters.domain.items import Node, Role
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.quorum import votes_without
from clusters.domain.states import NodeState
from clusters.domain.verdicts.can_run import can_run
from tests.lab.machines.test_machine_actions import do, machine, names
from tests.lab.test_backend import until
from vms.domain.items import VirtualMachine

pytestmark = [pytest.mark.lab, pytest.mark.thorough, pytest.mark.timeout(900)]

PIPE = "/run/only-here"
DEFINITION = "/srv/ClusterStorage/Volume1/tied/tied.xml"


@pytest.fixture
def tied(lab):
    """A machine on node1, with a port on a pipe that only node1 has."""
    lab.run("add-vm", "tied", "--node", "node1")
    lab.run("exec", "node1", "mkfifo", "--mode=666", PIPE)
    port = f"<parallel type='pipe'><source path='{PIPE}'/></parallel>"
    lab.run("exec", "node1", "sed", "--in-place", f"s|</devices>|{port}</devices>|", DEFINITION)
    yield
    lab.run("rm-vm", "tied")
    lab.run("exec", "node1", "rm", PIPE)


def has_parts(seen):
    found = seen.state.find(VirtualMachine, "tied")
    return bool(found and found.host_parts and all(node.hardware for node in seen.state.nodes()))


async def test_a_machine_with_a_pipe_of_one_node_gets_no_yes(lab, backend, tied):
    ids, seen = await names(backend), (await until(backend, has_parts))[-1]
    assert machine(seen, "tied").host_parts == (("<parallel type='pipe'>", "doubtful"),)
    found = can_run(seen.state, seen.state.find(Role, "tied"), ids["node2"], ArrivalMethod.STARTS)
    assert "host-part-may-be-missing" in [one.message.code for one in found.missing]
    # A copy without disks, so that only the pipe can keep it from starting.
    copy = "s|<name>tied|<name>copy|;s|<uuid>.*</uuid>||;/<disk/,/<.disk>/d;w /run/copy.xml"
    lab.run("exec", "node2", "sed", "--quiet", copy, DEFINITION)
    assert PIPE in lab.run("exec", "node2", "sh", "-c", "virsh create /run/copy.xml 2>&1", exit_codes=(1,))


async def test_a_node_whose_pacemaker_is_stopped_is_down_and_can_be_started(lab, backend):
    identity = (await names(backend))["node3"]
    lab.run("exec", "node3", "systemctl", "stop", "pacemaker")

    def is_in(state):
        return lambda seen: seen.state.find(Node, identity).state is state

    try:
        state = (await until(backend, is_in(NodeState.DOWN)))[-1].state
        assert state.find(Node, identity).information.code == "cluster-service-stopped"
        assert "cluster-versions-differ" not in {remark.code for remark in state.cluster.remarks}
        assert votes_without(state, {identity}).present == 2  # its Corosync still votes
        await do(backend, "start", StartNode(identity))
        await until(backend, is_in(NodeState.UP))
    finally:
        lab.run("exec", "node3", "systemctl", "start", "pacemaker")


async def test_a_drain_overfills_no_node(lab, backend, two_large_machines):
    def both_run(seen):
        return sum(vm.power == "running" and vm.name.startswith("big") for vm in seen.state.all(VirtualMachine)) == 2

    await until(backend, both_run)
    node, constraints = (await names(backend))["node1"], lab.constraints()
    await do(backend, "drain", PauseNode(node, needs_proof=True))
    assert lab.runs("big1", "node1", "node2", "node3") == ["node3"]
    await until(backend, lambda seen: lab.constraints() == constraints)
    await do(backend, "resume", ResumeNode(node))

"""Recommended moves for a Pacemaker cluster, from the state that the console observes."""

from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clusters.contract.ssh.transport import Finished
from clusters.domain.actions.definition import ActionContext
from clusters.domain.messages import say
from clusters.domain.placement.balancing import Mode, ProcessorUse, mode, recommend
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster
from vms.domain.balancing import movable

SMALL = "CPU model:           x86_64\nCPU(s):              2\nMemory size:         110592 KiB\n"


async def test_a_machine_should_leave_a_host_that_it_fills() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    nodes["node1"].answers[*VIRSH_READ, "nodeinfo"] = Finished(0, SMALL, "")
    state = (await backend.observe("")).state
    (found,) = recommend(state, ProcessorUse(), movable(ActionContext(state)))
    assert mode(state.cluster) is Mode.NEVER
    assert (found.role, found.source) == ("vm1", "1")
    assert found.reason == say("memory-overloaded", source="1", used=89, limit=80, target=found.target, target_used=2)

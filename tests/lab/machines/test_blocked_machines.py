"""The real cluster cannot start a machine, and an administrator ends a pause outside the console."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.commands import PauseNode, StartRole, StopRole
from clusters.domain.items import Role
from clusters.domain.messages import from_parameter
from clusters.domain.operations import Phase
from clusters.domain.states import RoleState
from tests.lab.conftest import HOSTS
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, names
from tests.lab.test_backend import ended, until

pytestmark = pytest.mark.lab


async def test_a_machine_without_a_possible_node_starts_when_one_is_allowed(
    lab: Lab, backend: Libvirt, restored_settings: None
) -> None:
    await backend.observe("")
    await do(backend, "off", StopRole("vm2"))
    for host in HOSTS:
        lab.run("exec", host, "crm_resource", "--ban", "--resource", "vm2", "--node", host)
    await backend.submit("held", StartRole("vm2"))
    task = (await until(backend, ended("held")))[-1].tasks["held"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "start-held")
    assert {message.code for message in from_parameter(dict(task.message.params)["why"])} == {"why-node-forbidden"}
    lab.run("exec", "node1", "crm_resource", "--clear", "--resource", "vm2")
    await until(
        backend, lambda seen: any(role.id == "vm2" and role.state is RoleState.ONLINE for role in seen.state.all(Role))
    )


async def test_a_pause_that_was_ended_elsewhere_forgets_its_drained_roles(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids = await names(backend)
    seen = await do(backend, "drain", PauseNode(ids["node1"]))
    assert "vm1" in {role.id for role in seen.state.all(Role) if role.home == ids["node1"]}
    lab.run("exec", "node2", "crm_attribute", "--node=node1", "--name=standby", "--delete")
    await until(backend, lambda seen: not any(role.home for role in seen.state.all(Role)))
    # The console would delete this attribute only at the next pause of the node.
    lab.run("exec", "node2", "crm_attribute", "--node=node1", "--name=console-drained", "--delete")

"""Actions on nodes of the real cluster, and settings of roles."""

from collections.abc import Callable

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation
from clusters.domain.commands import (
    CleanUp,
    Failback,
    FenceNode,
    MaintainNode,
    PauseNode,
    ResumeNode,
    SetResource,
    SetRole,
    StartNode,
    StartRole,
    StopNode,
    StopRole,
)
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState, Priority, RoleState
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, names
from tests.lab.test_backend import ended, until

pytestmark = pytest.mark.lab


def node_is(node: str, state: NodeState) -> Callable[[Observation], bool]:
    return lambda seen: any(member.id == node and member.state is state for member in seen.state.nodes())


def owner(seen: Observation, role: str) -> str:
    found = seen.state.find(Role, role)
    assert found
    return found.owner


@pytest.mark.essential
async def test_a_drained_node_gets_its_machines_back_without_a_stop(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    seen = await do(backend, "drain", PauseNode(ids["node1"]))
    drained = seen.state.find(Role, "vm1")
    assert drained
    assert drained.owner != ids["node1"]
    assert drained.home == ids["node1"]
    await backend.submit("back", ResumeNode(ids["node1"], Failback.IMMEDIATE))
    observations = await until(backend, ended("back"))
    assert observations[-1].tasks["back"].phase is Phase.SUCCEEDED
    assert owner(observations[-1], "vm1") == ids["node1"]
    moved = {
        (transition.key.id, transition.cause, transition.operation)
        for seen in observations
        for transition in seen.transitions
    }
    assert ("vm1", Cause.FAILBACK, "back") in moved
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    await until(backend, is_clean(lab))


async def test_a_node_resumed_without_failback_stays_empty(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids = await names(backend)
    await do(backend, "drain-2", PauseNode(ids["node2"]))
    await do(backend, "resume-2", ResumeNode(ids["node2"], Failback.NONE))
    lab.settle()
    assert owner(await backend.observe(""), "vm2") != ids["node2"]
    await until(backend, is_clean(lab))


async def test_a_machine_is_taken_offline_and_started(backend: Libvirt, restored_settings: None) -> None:
    await backend.observe("")
    seen = await do(backend, "off", StopRole("vm2"))
    role = seen.state.find(Role, "vm2")
    assert role
    assert (role.state, role.persistent_online) == (RoleState.OFFLINE, False)
    await do(backend, "on", StartRole("vm2"))


async def test_machines_are_not_monitored_on_a_node_in_maintenance(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids = await names(backend)
    seen = await do(backend, "maintain", MaintainNode(ids["node1"], on=True))
    assert node_is(ids["node1"], NodeState.PAUSED)(seen)
    assert owner(seen, "vm1") == ids["node1"]
    seen = await do(backend, "unmaintain", MaintainNode(ids["node1"], on=False))
    assert node_is(ids["node1"], NodeState.UP)(seen)


async def test_failures_can_be_cleaned_up(lab: Lab, backend: Libvirt, reset_machines: dict[str, str]) -> None:
    lab.run("exec", "node2", "crm_resource", "--fail", "--resource", "vm2", "--node", "node2")
    await until(backend, lambda seen: bool(backend_failures(lab)))
    await do(backend, "clean", CleanUp("vm2"))
    assert not backend_failures(lab)
    lab.settle()


def backend_failures(lab: Lab) -> bool:
    return "<failure " in lab.run("exec", "node1", "crm_mon", "-1", "--output-as=xml")


async def test_priority_and_owners_are_settings_of_the_cluster(
    lab: Lab, backend: Libvirt, restored_settings: None
) -> None:
    ids = await names(backend)
    wanted = f"{ids['node3']},{ids['node1']}"
    values = (("priority", str(Priority.HIGH)), ("preferred_owners", wanted), ("failover_threshold", "3"))
    seen = await do(backend, "set", SetRole("vm1", values))
    role = seen.state.find(Role, "vm1")
    assert role
    assert (role.priority, ",".join(role.preferred_owners), role.failover_threshold) == (Priority.HIGH, wanted, 3)
    seen = await do(backend, "bar", SetResource("vm1", (("possible_owners", wanted),)))
    resource = seen.state.find(Resource, "vm1")
    assert resource
    assert set(resource.possible_owners or ()) == {ids["node1"], ids["node3"]}
    everybody = ",".join(ids.values())
    await do(backend, "unbar", SetResource("vm1", (("possible_owners", everybody),)))
    await until(backend, lambda seen: not lab.temporary_settings())  # only a console that observes removes them


async def test_the_cluster_service_of_a_node_is_stopped_and_started(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm2")
    seen = await do(backend, "leave", StopNode(ids["node2"]))
    assert node_is(ids["node2"], NodeState.DOWN)(seen)
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted  # it was live migrated
    await do(backend, "join", StartNode(ids["node2"]))
    lab.settle()


async def test_a_fenced_node_is_off_and_its_machine_starts_elsewhere(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm2")
    try:
        await do(backend, "fence", FenceNode(ids["node2"]))
        assert "off" in lab.run("status").split("node2")[1].splitlines()[0]
        await until(backend, lambda seen: guest.output().boots == 1 and owner(seen, "vm2") not in ("", ids["node2"]))
    finally:
        lab.run("power-on", "node2")
    await until(backend, node_is(ids["node2"], NodeState.UP))
    lab.settle()

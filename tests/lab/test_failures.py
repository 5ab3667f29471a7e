"""Failures of hosts and guests on the real cluster. No machine ever runs twice."""

import time
from collections.abc import Callable

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation
from clusters.domain.items import Node, Role
from clusters.domain.states import NodeState, RoleState
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import names
from tests.lab.test_backend import until
from vms.domain.commands import LiveMigrate, QuickMigrate

pytestmark = pytest.mark.lab

PLANNED = (LiveMigrate, QuickMigrate)  # planned moves are refused for lost machines (F04, F09)
Reached = Callable[[Observation], bool]


def node(seen: Observation, name: str) -> Node:
    return next(candidate for candidate in seen.state.nodes() if candidate.name == name)


def role(seen: Observation, name: str) -> Role:
    found = seen.state.find(Role, name)
    assert found
    return found


def runs_elsewhere(name: str, left: str) -> Reached:
    return lambda seen: role(seen, name).state is RoleState.ONLINE and role(seen, name).owner not in ("", left)


async def observe_until(backend: Libvirt, reached: Reached) -> list[Observation]:
    """Return all observations until the condition is met, and print the duration."""
    began = time.monotonic()
    observations = await until(backend, reached)
    print(f"{time.monotonic() - began:.1f} s")
    return observations


@pytest.mark.essential
async def test_a_host_that_crashes_is_fenced_and_its_machine_starts_elsewhere(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str], repaired: None
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm1")
    lab.run("power-off", "node1")
    observations = await observe_until(backend, runs_elsewhere("vm1", ids["node1"]))
    states = [node(seen, "node1").state for seen in observations]
    assert set(states) <= {
        NodeState.UP,
        NodeState.UNKNOWN,
        NodeState.DOWN,
    }  # the state "unclean" may end between two observations
    assert states[-1] is NodeState.DOWN
    assert node(observations[-1], "node1").information.code == "node-fenced"
    assert role(observations[-1], "vm2").state is RoleState.ONLINE
    await until(backend, lambda _: guest.output().boots == 1)
    assert not guest.output().buttons  # a failure runs no offline action (F16)


async def test_a_disconnected_host_is_fenced_and_its_machine_runs_once(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str], repaired: None
) -> None:
    ids = await names(backend)
    lab.run("unplug", "node1")
    await observe_until(backend, runs_elsewhere("vm1", ids["node1"]))
    assert len(lab.runs("vm1", "node2", "node3")) == 1


async def test_if_fencing_fails_no_machine_is_moved(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str], repaired: None
) -> None:
    ids = await names(backend)
    lab.run("break-fencing", "node1")
    lab.run("unplug", "node1")
    observations = await observe_until(backend, lambda seen: role(seen, "vm1").state is RoleState.UNKNOWN)
    assert role(observations[-1], "vm1").information.code == "owner-unclean"
    assert all(backend.refusal(planned, LiveMigrate("vm1").subject) for planned in PLANNED)
    for _ in range(10):
        assert not lab.runs("vm1", "node2", "node3")
        assert role(await backend.observe(""), "vm1").state is RoleState.UNKNOWN
    lab.run("mend-fencing", "node1")
    await observe_until(backend, runs_elsewhere("vm1", ids["node1"]))


async def test_a_killed_guest_is_restarted(lab: Lab, backend: Libvirt, reset_machines: dict[str, str]) -> None:
    guest = Guest(lab, "vm1")
    await backend.observe("")
    lab.run("exec", "node1", "virsh", "destroy", "vm1")
    observations = await observe_until(
        backend, lambda seen: guest.output().boots == 1 and role(seen, "vm1").state is RoleState.ONLINE
    )
    causes = {move.cause for seen in observations for move in seen.transitions}
    assert "user" not in causes
    lab.run("exec", "node1", "crm_resource", "--cleanup", "--resource", "vm1")
    lab.settle()

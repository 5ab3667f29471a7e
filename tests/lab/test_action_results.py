"""Actions on the real cluster that fail or are refused."""

from collections.abc import Iterator

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.stopping import guest_shutdown
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Refused
from clusters.domain.commands import MoveRole, PauseNode, StartRole, StopRole
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.lab.cluster.plan import VOLUME
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, is_clean, machine, names
from tests.lab.machines.test_queued_migrations import MODERATE, migrating_machines, one_at_a_time  # noqa: F401 (a fixture)
from tests.lab.test_backend import ended, until
from vms.domain.commands import LiveMigrate, SetOfflineAction, ShutDownMachine, TurnOffMachine
from vms.domain.items import OfflineAction, Power

pytestmark = pytest.mark.lab


async def test_a_drain_that_would_stop_a_machine_is_refused(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    """The machine has reached its failure limit on all other nodes."""
    ids, guest = await names(backend), Guest(lab, "vm1")
    for node in ("node2", "node3"):
        count = ("--name", "fail-count-vm1#start_0", "--update", "INFINITY")
        lab.run("exec", "node1", "crm_attribute", "--node", node, "--lifetime", "reboot", *count)
    await backend.observe("")
    with pytest.raises(Refused) as refused:
        await backend.submit("stranding", PauseNode(ids["node1"]))
    assert (refused.value.message.code, dict(refused.value.message.params)["roles"]) == ("drain-would-stop", "vm1")
    lab.run("exec", "node1", "crm_resource", "--cleanup", "--resource", "vm1")
    lab.settle()
    assert lab.runs("vm1", "node1", "node2", "node3") == ["node1"]
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted


async def test_a_cancelled_drain_ends_and_the_other_machine_is_not_moved(
    lab: Lab,
    backend: Libvirt,
    reset_machines: dict[str, str],
    one_at_a_time: None,  # noqa: F811
) -> None:
    ids = await names(backend)
    await do(backend, "gather", LiveMigrate("vm2", ids["node1"]))
    await until(backend, is_clean(lab))
    guests = {name: Guest(lab, name) for name in reset_machines}
    for name in reset_machines:
        lab.limit_migrations(name, "node1", MODERATE)
    await backend.submit("unwanted-drain", PauseNode(ids["node1"]))
    (first,) = migrating_machines((await until(backend, lambda seen: bool(migrating_machines(seen))))[-1])
    (second,) = set(reset_machines) - {first}
    await backend.cancel("unwanted-drain")
    seen = (await until(backend, ended("unwanted-drain")))[-1]
    assert seen.tasks["unwanted-drain"].phase is Phase.CANCELLED
    await until(backend, is_clean(lab))
    lab.settle()
    seen = await backend.observe("")
    assert machine(seen, second).owner == ids["node1"]
    assert {node.state for node in seen.state.nodes()} == {NodeState.UP}
    for guest in guests.values():
        guest.wait_for_heartbeats()
        assert guest.output().is_uninterrupted


@pytest.fixture
def no_room_to_save(lab: Lab, reset_machines: dict[str, str]) -> Iterator[None]:
    """The storage for the memory of vm1 is full on every node."""
    full = f"{VOLUME}/full"
    change = ("exec", "node1", "crm_resource", "--resource=vm1")
    for node in ("node1", "node2", "node3"):
        lab.run("exec", node, "mkdir", "--parents", full)
        lab.run("exec", node, "mount", "-t", "tmpfs", "-o", "size=4k", "tmpfs", full)
    lab.run(*change, "--set-parameter=state_dir", f"--parameter-value={full}")
    lab.settle()
    yield
    lab.run(*change, "--set-parameter=state_dir", f"--parameter-value={VOLUME}")
    lab.settle()
    for node in ("node1", "node2", "node3"):
        lab.run("exec", node, "umount", full)
    lab.run("exec", "node1", "rmdir", full)


async def test_a_move_and_a_stop_that_lose_the_memory_fail(lab: Lab, backend: Libvirt, no_room_to_save: None) -> None:
    ids = await names(backend)
    for key, command in (("forgetful-move", MoveRole("vm1", ids["node2"])), ("forgetful-stop", StopRole("vm1"))):
        await backend.submit(key, command)
        task = (await until(backend, ended(key)))[-1].tasks[key]
        assert (task.phase, task.message.code) == (Phase.FAILED, "memory-not-kept")
        await until(backend, is_clean(lab))
    await do(backend, "once-more", StartRole("vm1"))
    await until(backend, is_clean(lab))
    lab.run("exec", "node1", "crm_resource", "--resource", "vm1", "--meta", "--delete-parameter", "target-role")


@pytest.fixture
def unresponsive(lab: Lab, machines: dict[str, str]) -> Iterator[str]:
    """A guest that ignores the power button."""
    lab.run("add-vm", "deaf", "--node", "node3", "--deaf")
    yield "deaf"
    lab.run("rm-vm", "deaf")


async def test_a_guest_that_does_not_shut_down_is_reported_and_can_be_turned_off(
    lab: Lab, backend: Libvirt, unresponsive: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    backend.watch(lambda: None)  # notifications of the hypervisors contain how a guest has stopped
    await backend.observe("")
    await backend.submit("unheard", ShutDownMachine(unresponsive))
    observations = await until(backend, lambda seen: seen.tasks["unheard"].message.code == "guest-shutdown-awaited")
    assert observations[-1].tasks["unheard"].phase is Phase.RUNNING
    await backend.submit("cut", TurnOffMachine(unresponsive))
    seen = (await until(backend, ended("cut")))[-1]
    assert (seen.tasks["cut"].phase, machine(seen, unresponsive).power) == (Phase.SUCCEEDED, Power.OFF)
    await do(backend, "awake", StartRole(unresponsive))
    monkeypatch.setattr(guest_shutdown, "WAIT_MINUTES", 0.3)  # longer than the grace of a forced offline action
    await backend.submit("unheard-again", ShutDownMachine(unresponsive, forced=True))
    seen = (await until(backend, ended("unheard-again")))[-1]
    task = seen.tasks["unheard-again"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "guest-keeps-running")
    assert machine(seen, unresponsive).power is Power.RUNNING
    await until(backend, is_clean(lab))
    await do(backend, "forced", SetOfflineAction(unresponsive, OfflineAction.SHUT_DOWN_FORCED))
    await backend.submit("offline", StopRole(unresponsive))
    task = (await until(backend, ended("offline")))[-1].tasks["offline"]
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "guest-turned-off")
    await until(backend, is_clean(lab))

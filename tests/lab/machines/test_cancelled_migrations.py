"""Cancelled live migrations on the real cluster do not affect the guest."""

import time
from collections.abc import Callable

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation
from clusters.domain.items import Role
from clusters.domain.log import Level
from clusters.domain.operations import Phase
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, machine, names
from tests.lab.test_backend import ended, until
from vms.domain.commands import CancelMigration, LiveMigrate

pytestmark = pytest.mark.lab

SLOW = "1"  # MiB a second: a migration takes 90 seconds


def is_migrating(seen: Observation) -> bool:
    role = seen.state.find(Role, "vm1")
    return role is not None and role.status == "live-migrating" and bool(machine(seen, "vm1").migration_progress)


async def start_slow_migration(lab: Lab, backend: Libvirt, key: str, speed: str = SLOW) -> dict[str, str]:
    """Start a slow live migration of vm1 away from node1."""
    ids = await names(backend)
    lab.limit_migrations("vm1", "node1", speed)
    await backend.submit(key, LiveMigrate("vm1", ids["node2"]))
    await until(backend, is_migrating)
    return ids


async def check_unaffected(lab: Lab, backend: Libvirt, guest: Guest, node: str) -> None:
    """Check that the guest kept running on its node, without a failure, and that the temporary settings are removed."""
    await until(backend, has_output(guest))
    seen = (await until(backend, is_clean(lab)))[-1]
    role = seen.state.find(Role, "vm1")
    assert role
    assert (role.owner, role.status, role.information.code) == (node, "running", "")
    lab.settle()
    assert "vm1" in lab.run("exec", "node1", "virsh", "list", "--name")
    guest.wait_for_heartbeats()  # also after Pacemaker has finished
    assert not guest.output().boots
    assert guest.output().is_uninterrupted


async def test_after_a_cancelled_migration_the_guest_keeps_running_on_its_node(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    """Pacemaker remembers an earlier migration in the other direction, see `maintenance.delete_old_migrations`."""
    ids = await names(backend)
    await do(backend, "there", LiveMigrate("vm1", ids["node2"]))
    await do(backend, "and-back", LiveMigrate("vm1", ids["node1"]))
    await until(backend, is_clean(lab))
    guest = Guest(lab, "vm1")
    await start_slow_migration(lab, backend, "unwanted")
    began = time.monotonic()
    await backend.cancel("unwanted")
    observations = await until(backend, ended("unwanted"))
    print(f"cancelled: {time.monotonic() - began:.1f} s")
    assert observations[-1].tasks["unwanted"].phase is Phase.CANCELLED, observations[-1].tasks
    observations += await until(backend, is_clean(lab))
    assert {role.status for seen in observations if (role := seen.state.find(Role, "vm1"))} <= {
        "live-migrating",
        "running",
    }
    assert not [entry for seen in observations for entry in seen.log if entry.level >= Level.ERROR]
    await check_unaffected(lab, backend, guest, ids["node1"])


async def test_a_restarted_console_continues_a_cancellation(
    lab: Lab, connect: Callable[[], Libvirt], reset_machines: dict[str, str]
) -> None:
    guest, first = Guest(lab, "vm1"), connect()
    ids = await start_slow_migration(lab, first, "unwanted-killed")
    await first.cancel("unwanted-killed")
    await until(first, lambda _: "--cancel-0" in lab.run("exec", "node1", "cibadmin", "--query", "-o", "resources"))
    await first.close()
    second = connect()
    seen = (await until(second, ended("unwanted-killed")))[-1]
    assert seen.tasks["unwanted-killed"].phase is Phase.CANCELLED, seen.tasks
    await check_unaffected(lab, second, guest, ids["node1"])


async def test_a_migration_can_be_cancelled_by_an_action_of_the_machine(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    guest = Guest(lab, "vm1")
    ids = await start_slow_migration(lab, backend, "unwanted-act")
    seen = await do(backend, "cancel-act", CancelMigration("vm1"))
    assert seen.tasks["unwanted-act"].phase is Phase.CANCELLED
    await check_unaffected(lab, backend, guest, ids["node1"])


async def test_a_migration_by_another_administrator_cannot_be_cancelled(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    await backend.observe("")
    assert backend.refusal(CancelMigration, LiveMigrate("vm1").subject).code == "move-not-from-console"

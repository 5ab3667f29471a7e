"""Adding and removing machines, anti-affinity, cancelled migrations and maintenance by clicks on the real cluster."""

from collections.abc import Iterator

import pytest

from tests.lab.administrator import Administrator
from tests.lab.conftest import move_machine, owner_node
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab

FOLDER = "/srv/ClusterStorage/Volume1"
SLOW = "1"  # MiB a second: a migration takes 90 seconds


def query(lab: Lab, *words: str) -> str:
    """Return the output of a program on node1, or "" if the value is not set."""
    return lab.run("exec", "node1", *words, exit_codes=(0, 1, 6, 105)).strip()


def meta(lab: Lab, resource: str, name: str) -> str:
    return query(lab, "crm_resource", "--resource", resource, "--meta", "--get-parameter", name, "--quiet")


@pytest.fixture
def slow_migration(lab: Lab, reset_machines: dict[str, str]) -> Iterator[None]:
    """Limit the speed of live migrations of vm1 from node1."""
    before = query(lab, "virsh", "migrate-getspeed", "vm1")
    lab.run("exec", "node1", "virsh", "migrate-setspeed", "vm1", SLOW)
    yield
    query(lab, "virsh", "migrate-setspeed", "vm1", before)


@pytest.fixture
def together(lab: Lab, reset_machines: dict[str, str]) -> Iterator[None]:
    """Run both machines on node1, without constraints that keep them there."""
    assert move_machine(lab, "vm2", "node1")
    lab.run("exec", "node1", "crm_resource", "--clear", "--resource", "vm2")
    lab.settle()
    assert owner_node(lab, "vm2") == "node1"
    yield
    for name in ("vm1", "vm2"):
        query(lab, "crm_resource", "--resource", name, "--meta", "--delete-parameter", "console-apart")
    query(lab, "cibadmin", "--delete", "-o", "constraints", "-X", '<rsc_colocation id="console-apart-vm1--vm2"/>')


def test_a_running_machine_is_removed_and_added_without_a_stop(lab: Lab, third: str, admin: Administrator) -> None:
    guest = Guest(lab, third)
    admin.runs_action("roles/", third, "remove-machine")
    admin.sees_no_row(third)
    admin.sees_result(third, "Remove from the cluster", "Done")
    assert f'id="{third}"' not in query(lab, "cibadmin", "--query", "-o", "resources")
    admin.runs_action("", "", "add-machine", config=f"{FOLDER}/{third}/{third}.xml")
    admin.opens("roles/")
    admin.sees(third, "Running", "node3")
    admin.sees_result("lab", "Make highly available", "Done")
    assert owner_node(lab, third) == "node3"
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted


def test_anti_affinity_live_migrates_one_of_two_machines(lab: Lab, together: None, admin: Administrator) -> None:
    guests = [Guest(lab, name) for name in ("vm1", "vm2")]
    for name in ("vm1", "vm2"):
        admin.runs_action("roles/", name, "set-anti-affinity", anti_affinity="web")
        admin.sees_result(name, "Change properties", "Done")
    lab.wait_until(lambda: owner_node(lab, "vm1") != owner_node(lab, "vm2"))
    admin.opens("roles/")
    for name in ("vm1", "vm2"):
        admin.sees(name, "Running", owner_node(lab, name))
    admin.sees_on("roles/vm2", "Anti-affinity", "web")
    for guest in guests:
        guest.wait_for_heartbeats()
        assert guest.output().is_uninterrupted
    for name in ("vm1", "vm2"):
        admin.runs_action("roles/", name, "set-anti-affinity", anti_affinity="")
        admin.sees_result(name, "Change properties", "Done")
    assert "console-apart" not in "\n".join(lab.configuration())


def test_after_a_cancelled_migration_the_guest_keeps_running_on_its_node(
    lab: Lab, slow_migration: None, admin: Administrator
) -> None:
    guest = Guest(lab, "vm1")
    admin.runs_action("roles/", "vm1", "live-migrate", "node2")
    admin.sees("vm1", "Live migrating")
    admin.runs_action("roles/", "vm1", "cancel-migration")
    admin.opens("roles/")
    admin.sees("vm1", "Running", "node1")
    admin.sees_result("vm1", "Live migration", "Cancelled")
    admin.sees_result("vm1", "Cancel live migration", "Done")
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted
    assert lab.runs("vm1", "node1", "node2") == ["node1"]
    lab.wait_until(lambda: not lab.temporary_settings())


def test_maintenance_mode_of_the_cluster_can_be_turned_on_and_off(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    said = "The cluster is in maintenance mode"
    mode = ("crm_attribute", "--name=maintenance-mode", "--query", "--quiet")
    admin.runs_action("", "", "cluster-maintenance-on")
    admin.sees_on("", said)
    admin.sees_result("lab", "Maintenance mode for the cluster", "Done")
    assert query(lab, *mode) == "true"
    admin.runs_action("", "", "cluster-maintenance-off")
    admin.no_longer_sees(said)
    admin.sees_result("lab", "Maintenance mode for the cluster", "Done")
    assert query(lab, *mode) != "true"


def test_management_of_a_machine_can_be_disabled_and_enabled(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    admin.runs_action("roles/", "vm1", "unmanage")
    admin.sees("vm1", "Unmanaged: Pacemaker does not start or stop this resource")
    admin.sees_result("vm1", "Manage or unmanage", "Done")
    assert meta(lab, "vm1", "is-managed") == "false"
    admin.opens("roles/")
    admin.records_row("vm1")
    admin.runs_action("roles/", "vm1", "manage")
    admin.sees_result("vm1", "Manage or unmanage", "Done")
    admin.opens("roles/")
    admin.sees("vm1", "Running")
    assert meta(lab, "vm1", "is-managed") != "false"

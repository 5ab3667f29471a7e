"""Machines and nodes of the real cluster are stopped and started by clicks."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import expect

from tests.lab.administrator import Administrator
from tests.lab.browser.test_role_actions_in_browser import query
from tests.lab.conftest import HOSTS, all_joined, owner_node
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab


@pytest.fixture
def stoppable_node(lab: Lab, reset_machines: dict[str, str]) -> Iterator[str]:
    """A node whose Cluster service can be stopped. It is started after the test."""
    yield "node2"
    lab.run("exec", "node2", "systemctl", "start", "pacemaker")
    lab.wait_until(lambda: all_joined(lab))
    lab.settle()


@pytest.mark.parametrize(
    ("action", "operation", "state", "boots", "buttons"),
    [
        ("stop-machine", "Take offline", "Saved", 0, 0),  # runs the offline action, which is "save" by default
        ("save", "Save", "Saved", 0, 0),
        ("shut-down", "Shut down", "Off", 1, 1),
        ("turn-off", "Turn off", "Off", 1, 0),
    ],
)
def test_a_machine_is_stopped_by_the_chosen_method_and_started(
    lab: Lab,
    restored_settings: None,
    admin: Administrator,
    action: str,
    operation: str,
    state: str,
    boots: int,
    buttons: int,
) -> None:
    guest = Guest(lab, "vm2")
    guest.wait_for_heartbeats()
    (admin.runs_dangerous_action if action == "turn-off" else admin.runs_action)("roles/", "vm2", action)
    admin.sees("vm2", state)
    admin.sees_result("vm2", operation, "Done")
    assert not lab.runs("vm2", *HOSTS)
    assert not owner_node(lab, "vm2")
    admin.runs_action("roles/", "vm2", "start-role")
    admin.sees("vm2", "Running")
    admin.sees_result("vm2", "Start", "Done")
    guest.wait_for_heartbeats()
    assert (guest.output().boots, guest.output().buttons) == (boots, buttons)
    assert boots or guest.output().is_uninterrupted
    assert len(lab.runs("vm2", *HOSTS)) == 1


def test_stopping_the_cluster_service_live_migrates_the_machine(
    lab: Lab, stoppable_node: str, admin: Administrator
) -> None:
    guest = Guest(lab, "vm2")
    admin.runs_action("nodes/?view=list", stoppable_node, "stop-node")
    admin.sees(stoppable_node, "Out of service", f"{stoppable_node} left the cluster.")
    admin.sees_result(stoppable_node, "Stop Cluster service", "Done")
    admin.opens("roles/")
    admin.sees_running_on("vm2", ("node1", "node3"))
    assert owner_node(lab, "vm2") != stoppable_node
    assert "inactive" in lab.run("exec", stoppable_node, "systemctl", "is-active", "pacemaker", exit_codes=(3,))
    admin.runs_action("nodes/?view=list", stoppable_node, "start-node")
    admin.sees(stoppable_node, "Up")
    admin.sees_result(stoppable_node, "Start Cluster service", "Done")
    assert all_joined(lab)
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted


def test_machines_are_not_monitored_on_a_node_in_maintenance(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    guest, mode = Guest(lab, "vm1"), ("crm_attribute", "--node=node1", "--name=maintenance", "--query", "--quiet")
    admin.runs_action("nodes/?view=list", "node1", "node-maintenance-on")
    admin.sees("node1", "Paused", "node1 is in maintenance mode. Its roles are not monitored.")
    admin.sees_result("node1", "Maintenance mode", "Done")
    assert query(lab, *mode) == "true"
    assert owner_node(lab, "vm1") == "node1"
    admin.runs_action("nodes/?view=list", "node1", "node-maintenance-off")
    admin.sees("node1", "Up")
    admin.sees_result("node1", "Maintenance mode", "Done")
    assert query(lab, *mode) != "true"
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted


def test_fencing_a_node_needs_its_typed_name(
    lab: Lab, reset_machines: dict[str, str], repaired: None, admin: Administrator
) -> None:
    admin.opens_dialog("nodes/?view=list", "node1", "fence")
    expect(admin.page.locator("#ask button.danger")).to_be_disabled()
    admin.page.fill("#ask [name=typed]", "node2")
    expect(admin.page.locator("#ask button.danger")).to_be_disabled()
    admin.fences("node1")
    admin.sees("node1", "Down", "node1 was fenced.")
    assert "node1 off" in lab.run("status")
    admin.opens("roles/")
    admin.sees_running_on("vm1", ("node2", "node3"))
    admin.sees_result("node1", "Fence", "Done")
    assert len(lab.runs("vm1", "node2", "node3")) == 1

"""What the pages show during failures on the real cluster."""

import pytest

from tests.lab.administrator import Administrator
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab

OTHERS = ("node2", "node3")


def test_a_host_that_crashes_is_fenced_and_its_machine_starts_elsewhere(
    lab: Lab, reset_machines: dict[str, str], repaired: None, admin: Administrator
) -> None:
    admin.opens("nodes/?view=list")
    admin.records_row("node1")
    lab.run("power-off", "node1")
    admin.sees("node1", "Down", "node1 was fenced.")
    assert any("Unknown" in text and "has not been fenced yet" in text for text in admin.recorded_texts()), (
        admin.recorded_texts()
    )
    admin.opens("roles/")
    admin.sees_running_on("vm1", OTHERS)
    admin.sees_cause("vm1", "Last move: failover. node1 failed or lost its connection.")
    removed = "Node node1 was removed from the active cluster membership"
    admin.sees_events("fencing (off) of node1", removed, "Role vm1 is online.")


def test_a_disconnected_host_is_fenced_and_its_machine_runs_once(
    lab: Lab, reset_machines: dict[str, str], repaired: None, admin: Administrator
) -> None:
    admin.opens("roles/")
    admin.records_row("vm1")
    lab.run("unplug", "node1")
    admin.sees_running_on("vm1", OTHERS)
    assert any("Unknown" in text and "has not been fenced yet" in text for text in admin.recorded_texts()), (
        admin.recorded_texts()
    )
    assert len(lab.runs("vm1", *OTHERS)) == 1
    admin.sees_cause("vm1", "Last move: failover. node1 failed or lost its connection.")
    admin.sees_events("fencing (off) of node1")


def test_if_fencing_fails_the_page_says_why_no_machine_is_moved(
    lab: Lab, reset_machines: dict[str, str], repaired: None, admin: Administrator
) -> None:
    lab.run("break-fencing", "node1")
    lab.run("unplug", "node1")
    admin.opens("roles/")
    admin.sees("vm1", "Unknown", "node1 has not been fenced yet.")
    admin.opens("nodes/?view=list")
    admin.sees("node1", "Unknown", "node1 left the cluster unexpectedly and has not been fenced yet.")
    admin.sees_events("fencing (off) of node1")
    assert not lab.runs("vm1", *OTHERS)
    lab.run("mend-fencing", "node1")
    admin.fences("node1")
    admin.opens("roles/")
    admin.sees_running_on("vm1", OTHERS)
    admin.sees_result("node1", "Fence", "Done")
    assert len(lab.runs("vm1", *OTHERS)) == 1


def test_a_killed_guest_is_restarted_once_and_then_fails_over(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    vm1 = ("exec", "node1", "crm_resource", "--resource", "vm1")
    lab.run(*vm1, "--meta", "--set-parameter", "migration-threshold", "--parameter-value", "2")
    lab.run(*vm1, "--cleanup")  # failures of earlier tests would count
    lab.settle()
    guest = Guest(lab, "vm1")
    admin.opens("roles/")
    lab.run("exec", "node1", "virsh", "destroy", "vm1")
    lab.wait_until(lambda: guest.output().boots == 1)
    admin.sees("vm1", "Running", "node1")
    lab.settle()
    lab.run("exec", "node1", "virsh", "destroy", "vm1")
    admin.sees_running_on("vm1", OTHERS)
    admin.sees_cause("vm1", "Last move: failover. monitor failed on node1")
    admin.sees_events("vm1: monitor on node1: not running")
    admin.runs_action("roles/", "vm1", "clean-up")
    admin.sees_result("vm1", "Clean up failures", "Done")

"""Live migration and quick migration by clicks on the real cluster; the output of the guest proves the method."""

import pytest

from tests.lab.administrator import Administrator
from tests.lab.guest_console import Guest, Heartbeats
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab

MAX_INTERRUPTION_SECONDS = 3.0


def test_a_machine_is_live_migrated_without_a_stop(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    guest = Guest(lab, "vm1")
    with Heartbeats(lab, "vm1") as heartbeats:
        admin.opens_dialog("roles/", "vm1", "live-migrate")
        admin.records_row("vm1")
        admin.confirms("node2")
        admin.sees("vm1", "node2", "Running")
        shown = admin.recorded_texts()
        admin.sees_result("vm1", "Live migration", "Done")
    print(f"live migration: the guest was silent for {heartbeats.interruption_s:.2f} s at most")
    assert any("Live migrating" in text for text in shown)
    assert guest.output().is_uninterrupted
    assert heartbeats.interruption_s < MAX_INTERRUPTION_SECONDS
    assert "vm1" in lab.run("exec", "node2", "virsh", "list", "--name")


def test_a_quick_migration_saves_and_restores_the_machine(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    guest = Guest(lab, "vm1")
    with Heartbeats(lab, "vm1") as heartbeats:
        admin.runs_action("roles/", "vm1", "quick-migrate", "node3")
        admin.sees("vm1", "node3", "Running")
        admin.sees_result("vm1", "Quick migration", "Done")
    print(f"quick migration: the guest was silent for {heartbeats.interruption_s:.2f} s at most")
    assert guest.output().is_uninterrupted  # it counts on from where it was saved
    assert "vm1" in lab.run("exec", "node3", "virsh", "list", "--name")

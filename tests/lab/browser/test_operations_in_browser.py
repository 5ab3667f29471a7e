"""Operations by clicks on the real cluster, and manual changes by others, as the pages show them."""

import pytest

from tests.lab.administrator import Administrator
from tests.lab.guest_console import Guest, Heartbeats
from tests.lab.lab_cluster import Lab
from tests.support.console_process import Console

pytestmark = pytest.mark.lab


@pytest.mark.parametrize(
    ("action", "boots", "buttons"),
    [("Save", 0, 0), ("Shut down", 1, 1), ("Shut down (forced)", 1, 1), ("Turn off", 1, 0)],
)
def test_a_move_runs_the_chosen_offline_action(
    lab: Lab, restored_settings: None, admin: Administrator, action: str, boots: int, buttons: int
) -> None:
    admin.runs_action("roles/", "vm1", "set-offline-action", action)
    admin.sees_result("vm1", "Offline action", "Done")
    guest = Guest(lab, "vm1")
    if action == "Turn off":  # the move then destroys, and needs the name
        admin.opens_dialog("roles/", "vm1", "move-machine")
        admin.page.locator("#ask .node-choice", has_text="node3").click()
        admin.confirms_with_name("vm1")
    else:
        admin.runs_action("roles/", "vm1", "move-machine", "node3")
    admin.sees("vm1", "node3", "Running")
    admin.sees_result("vm1", "Move", "Done")
    guest.wait_for_heartbeats()
    assert (guest.output().boots, guest.output().buttons) == (boots, buttons)
    admin.sees_cause("vm1", "requested by admin")


def test_a_drained_node_gets_its_roles_back(lab: Lab, reset_machines: dict[str, str], admin: Administrator) -> None:
    guest = Guest(lab, "vm1")
    with Heartbeats(lab, "vm1") as heartbeats:
        admin.drains("node1")
        admin.sees_cause("vm1", "drain")
        admin.runs_action("nodes/?view=list", "node1", "resume-fail-back")
        admin.opens("roles/")
        admin.sees("vm1", "node1", "Running")
        admin.sees_result("node1", "Resume", "Done")
    print(f"drain and resume: the guest was silent for {heartbeats.interruption_s:.2f} s at most")
    admin.sees_cause("vm1", "Last move: failback.")
    assert guest.output().is_uninterrupted


def test_a_console_that_was_killed_during_a_migration_shows_the_result(
    lab: Lab, reset_machines: dict[str, str], managing: Console, admin: Administrator
) -> None:
    guest = Guest(lab, "vm2")
    admin.runs_action("roles/", "vm2", "live-migrate", "node3")
    admin.sees("vm2", "Live migrating")
    managing.kill()
    assert "console-live-to-" in lab.constraints()
    managing.serve(managing.port)
    admin.sees_result("vm2", "Live migration", "Done")
    admin.opens("roles/")
    admin.sees("vm2", "node3", "Running")
    admin.sees_cause("vm2", "admin")
    guest.wait_for_heartbeats()
    assert guest.output().is_uninterrupted
    lab.wait_until(lambda: "console-live-to-" not in lab.constraints())


def test_manual_changes_are_shown_as_made_outside_the_console(
    lab: Lab, reset_machines: dict[str, str], admin: Administrator
) -> None:
    admin.opens("roles/")
    admin.records_row("vm1")
    lab.run("exec", "node1", "virsh", "suspend", "vm1")
    admin.sees("vm1", "Paused")
    lab.run("exec", "node1", "virsh", "resume", "vm1")
    admin.sees("vm1", "Running")
    lab.run("exec", "node1", "crm_resource", "--move", "--resource", "vm1", "--node", "node2")
    admin.sees("vm1", "node2", "Running")
    admin.sees_cause("vm1", "outside this console")
    lab.run("exec", "node1", "crm_resource", "--clear", "--resource", "vm1")

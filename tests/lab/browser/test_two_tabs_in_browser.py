"""The real cluster changes in one tab while a confirmation is open in another."""

from collections.abc import Callable

import pytest

from tests.lab.administrator import Administrator
from tests.lab.conftest import allow_machines, move_machine
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.support.browser.two_tabs import change_offline_action_under_move, move_machine_under_drain

pytestmark = pytest.mark.lab


def test_the_offline_action_changes_under_an_open_move(
    lab: Lab, restored_settings: None, admin: Administrator, sign_in: Callable[[], Administrator]
) -> None:
    # After a clean-up, Pacemaker has only found the machine running, and would restart it for another offline action.
    for node in ("node2", "node1"):
        assert move_machine(lab, "vm1", node)
    lab.run("exec", "node1", "crm_resource", "--clear", "--resource", "vm1")
    lab.settle()
    guest = Guest(lab, "vm1")
    change_offline_action_under_move(admin, sign_in(), "vm1", "node1")
    guest.wait_for_heartbeats()
    assert guest.output().boots == 1


def test_a_machine_arrives_under_an_open_drain(
    lab: Lab, restored_settings: None, admin: Administrator, sign_in: Callable[[], Administrator]
) -> None:
    no_live_migration = ("--meta", "--set-parameter", "allow-migrate", "--parameter-value", "false")
    lab.run("exec", "node1", "crm_resource", "--resource", "vm1", *no_live_migration)
    lab.settle()
    guest = Guest(lab, "vm1")
    try:
        move_machine_under_drain(admin, sign_in(), "vm1", "node2")
    finally:
        allow_machines(lab, "node2")
        lab.settle()
    assert guest.output().is_uninterrupted  # it counts on from where it was saved

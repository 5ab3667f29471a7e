"""Machines with much memory: the dialog warns of the timeout, and Pacemaker saves them one after the other."""

import pytest
from playwright.sync_api import expect

from tests.lab.whole_cluster import power_work

pytestmark = [pytest.mark.lab, pytest.mark.timeout(600)]

LIMIT = ("grep", "-c", 'name="batch-limit" value="1"', "/var/lib/pacemaker/cib/cib.xml")


def test_the_dialog_names_a_machine_that_may_not_be_saved_in_time(lab, reset_machines, admin):
    lab.run("add-vm", "large", "--node", "node3", "--memory", "3200")  # its stop has a minute; the memory stays unused
    try:
        admin.sees_on("roles/", "large")
        admin.opens_dialog("", "", "stop-cluster")
        dialog = admin.page.locator("#dialog")
        expect(dialog).to_contain_text("may not be saved in time", timeout=30_000)
        expect(dialog).to_contain_text("only 1 at a time")
        admin.confirms_with_name("Lab")
        lab.wait_until(lambda: power_work.has_ended(lab), patience_s=120)
        assert lab.run("exec", "node1", *LIMIT).strip() == "1"
        admin.sees_on("", "You can switch")
    finally:
        power_work.restore(lab)
        lab.run("rm-vm", "large")

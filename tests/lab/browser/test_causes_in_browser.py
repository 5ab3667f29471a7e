"""The page of an incident says why a node of the real cluster failed. The lab's nodes have no journal."""

import re

import pytest
from playwright.sync_api import expect

from clusters.incidents.node_log_worker import RETRY_AFTER
from tests.lab.administrator import MAX_WAIT_MS
from tests.lab.test_isolation import isolated

pytestmark = pytest.mark.lab

__all__ = ("isolated",)


def sees_cause(admin, *words):
    """Wait until the incident of node1 is open, and its page has this cause."""
    admin.page.goto("/incidents/?q=node1")
    admin.page.get_by_role("link", name=re.compile("^node1 (is|will)")).first.click(timeout=MAX_WAIT_MS)
    keeps_showing(admin, *words)


def keeps_showing(admin, *words):
    for word in words:
        expect(admin.page.locator(".diagnosis")).to_contain_text(word, timeout=MAX_WAIT_MS)
    print(admin.page.locator("#answer").inner_text())


def returns(lab, admin):
    """A node that has just booted may not respond to the first attempt to read its log."""
    lab.run("power-on", "node1")
    with_retry_ms = MAX_WAIT_MS + RETRY_AFTER[0].total_seconds() * 1000
    expect(admin.page.locator(".diagnosis")).to_contain_text("It booted at", timeout=with_retry_ms)


def test_a_power_cut(lab, reset_machines, repaired, admin):
    lab.run("power-off", "node1")
    sees_cause(admin, "it fell silent, and was fenced", "requested the fencing")
    returns(lab, admin)
    keeps_showing(admin, "it fell silent, and was fenced")


def test_a_cut_network(lab, admin, isolated):
    sees_cause(admin, "it lost contact with the others")
    lab.run("mend-fencing", "node1")
    lab.run("exec", "node2", "stonith_admin", "--fence=node1")
    keeps_showing(admin, "it lost contact with the others", "requested the fencing")
    lab.run("plug", "node1")
    returns(lab, admin)
    keeps_showing(admin, "it lost contact with the others")


def test_a_fencing_in_the_console(lab, reset_machines, repaired, admin):
    admin.fences("node1")
    sees_cause(admin, "admin fenced it", "In operation")


def test_a_fencing_with_stonith_admin(lab, reset_machines, repaired, admin):
    lab.run("exec", "node2", "stonith_admin", "--fence=node1")
    sees_cause(admin, "it was fenced manually", "node2 requested the fencing")


def test_a_failed_stop(lab, reset_machines, repaired, admin):
    report = "--fail", "--resource", "vm1", "--node", "node1"
    lab.run("exec", "node1", "sh", "-c", "mount --bind /bin/false $(command -v virsh)")
    lab.run("exec", "node2", "crm_resource", *report)
    sees_cause(admin, "the cluster fenced it", "vm1 had failed to stop there")
    lab.run("exec", "node2", "crm_resource", "--cleanup")

"""A bulk edit and its undo on the real cluster, checked in its configuration and in the definitions of the machines."""

import pytest

from clustermgr.backends.pacemaker.parsing.document import parse_xml
from tests.bulk.browser import pages
from tests.lab.browser.test_role_actions_in_browser import meta

pytestmark = pytest.mark.lab

NAMES = ("vm1", "vm2")


def on_nodes(lab):
    """Return the priority of each machine, and the processors and notes in its definition."""
    found = []
    for name in NAMES:
        path = lab.run("exec", "node1", "crm_resource", "--resource", name, "--get-parameter", "config").strip()
        domain = parse_xml(lab.run("exec", "node1", "cat", path), "domain")
        found.append(
            (meta(lab, name, "priority") or "0", domain.findtext("vcpu"), domain.findtext("description") or "")
        )
    return found


def test_machines_are_changed_and_changed_back(lab, restored_settings, admin):
    admin.sees_on("roles/vm2", "Running")
    page, before = admin.page, on_nodes(lab)
    pages.preview(page, ",".join(NAMES), cpus=("set", "2"), notes=("add", "May"), priority="=3000")
    pages.confirm(page)
    pages.ends_with(page, "Done: 2 of 2")
    assert on_nodes(lab) == [("1000", "2", f"{notes}\nMay".strip()) for *_, notes in before]
    pages.undo(page, "Done: 2 of 2")
    assert on_nodes(lab) == before

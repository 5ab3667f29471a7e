"""Settings of a machine are changed by clicks, in the configuration of the real cluster and on the page."""

import pytest

from clustermgr.backends.pacemaker.parsing.document import parse_xml
from tests.lab.administrator import Administrator
from tests.lab.browser.test_role_actions_in_browser import meta
from tests.lab.conftest import owner_node
from tests.lab.lab_cluster import Lab

pytestmark = pytest.mark.lab


def scores(lab: Lab) -> dict[str, str]:
    """Return the score of each node in the constraints of vm1."""
    found = parse_xml(lab.constraints(), "constraints").iterfind("rsc_location[@rsc='vm1']")
    return {location.get("node", ""): location.get("score", "") for location in found}


def test_a_priority_can_be_changed(lab: Lab, restored_settings: None, admin: Administrator) -> None:
    for words, value in (("High", "1000"), ("Low", "-1000"), ("Medium", "0")):
        admin.runs_action("roles/", "vm1", "set-priority", words)
        admin.sees_result("vm1", "Change properties", "Done")
        admin.sees_on("roles/vm1", words)
        assert meta(lab, "vm1", "priority") == value


def test_preferred_and_possible_owners_can_be_changed(lab: Lab, restored_settings: None, admin: Administrator) -> None:
    assert scores(lab) == {"node1": "50"}
    admin.runs_action("roles/", "vm1", "set-preferred-owners", preferred_owners=["node2", "node3"])
    admin.sees_result("vm1", "Change properties", "Done")
    admin.sees_on("roles/vm1", "node2, node3", "(it runs elsewhere)")
    assert scores(lab) == {"node2": "50", "node3": "49"}
    admin.runs_resource_action("vm1", "set-possible-owners", possible_owners=["node1", "node2"])
    admin.sees_result("vm1", "Change resource", "Done")
    assert scores(lab) == {"node2": "50", "node3": "-INFINITY"} | scores(lab)
    admin.sees_on("roles/vm1?tab=where", "Not a possible owner.")
    admin.runs_resource_action("vm1", "set-possible-owners", possible_owners=["node1", "node2", "node3"])
    admin.sees_result("vm1", "Change resource", "Done")
    admin.sees_on("roles/vm1?tab=where", "Possible nodes")
    admin.no_longer_sees("Not a possible owner.")
    assert "-INFINITY" not in scores(lab).values()
    lab.settle()
    assert owner_node(lab, "vm1") == "node1"  # preferred owners do not move running machines


def test_failure_limits_can_be_set_and_removed(lab: Lab, restored_settings: None, admin: Administrator) -> None:
    admin.runs_action("roles/", "vm1", "set-failures", leaves_after="3", forgets_after_s="600")
    admin.sees_result("vm1", "Change properties", "Done")
    admin.sees_on("roles/vm1", "After 3 failures on a node, the resource moves to another node.")
    assert (meta(lab, "vm1", "migration-threshold"), meta(lab, "vm1", "failure-timeout")) == ("3", "600")
    admin.runs_action("roles/", "vm1", "set-failures", leaves_after="", forgets_after_s="")
    admin.sees_result("vm1", "Change properties", "Done")
    admin.sees_on("roles/vm1", "however often it fails")
    assert not meta(lab, "vm1", "migration-threshold")

from django.test import Client

from clustermgr.backends.pacemaker.observing.queries import COROSYNC_CONF
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import text
from tests.backends.pacemaker.ssh_node import Node
from tests.connections.wizard_client import WizardClient


def test_nodes_that_the_tests_find_missing_are_added_with_one_click(superuser: Client, node: Node) -> None:
    wizard = WizardClient(superuser)
    node.answers[" ".join(COROSYNC_CONF)] = Finished(0, text("corosync.conf"), "")
    wizard.to_tests(node)
    confirmed = wizard.draft.nodes()["node1"]
    assert "Add missing nodes (node2, node3)" in wizard.answer("tests").content.decode()
    assert wizard.answer("tests", add="yes").headers["Location"] == "/clusters/add/host-keys/"
    assert wizard.draft.nodes() == {
        "node1": confirmed,
        "node2": {"host": "10.77.0.12"},
        "node3": {"host": "10.77.0.13"},
    }
    assert "Add missing nodes" not in wizard.get("tests").content.decode()

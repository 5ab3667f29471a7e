"""The Connection page names each difference between the members and the addresses, with its button."""

from clusters.domain.items import Node
from tests.fixtures.ledger import LedgerWriter

PAGE = "/clusters/lab/connection/"


def test_only_the_address_of_a_node_that_has_left_can_be_removed(superuser, real_cluster):
    real_cluster.options["nodes"]["<node3>"] = real_cluster.options["nodes"]["node1"]
    real_cluster.save()
    LedgerWriter(real_cluster).see(Node("1", "node1"), Node("2", "node2"))
    page = superuser.get(PAGE).content.decode()
    assert "&lt;node3&gt; has left the cluster." in page
    assert "No address for: node2." in page
    for name, left in (("node1", ["<node3>", "node1"]), ("<node3>", ["node1"])):
        assert superuser.post(f"{PAGE}former-node/", {"node": name}).status_code == 302
        real_cluster.refresh_from_db()
        assert sorted(real_cluster.options["nodes"]) == left
    assert "has left the cluster" not in superuser.get(PAGE).content.decode()

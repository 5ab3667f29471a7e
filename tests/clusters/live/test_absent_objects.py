"""An open page says the same about an object that does not exist as a page that is loaded."""

import pytest

from clusters.domain.items import ClusterInfo, Node, key_of
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.page_updates import update_page
from tests.clusters.live.simulated_browser import Browser, read

NODE = Node("n1", "N1")
ROLE = role("alpha", owner="n1")


@pytest.mark.slow_variants
@pytest.mark.parametrize(("path", "item"), [(f"roles/{ROLE.id}", ROLE), ("nodes/n1", NODE)])
def test_the_page_of_a_removed_object_equals_a_new_load(client, administrator, path, item):
    ledger = LedgerWriter("lab", ClusterInfo("self", "LAB"), NODE, ROLE)
    browser = Browser(client, f"/clusters/lab/{path}")
    ledger.write(gone=(key_of(item),))
    update_page(browser, administrator)
    loaded = read(client.get(browser.address).content.decode())
    assert "Object not found" in browser.text("details")
    assert browser.text("details") == loaded.find("details").text()

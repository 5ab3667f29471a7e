from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.items import ClusterInfo, Node
from clusters.domain.states import NodeState
from clusters.ledger import positions
from clusters.live import updates
from clusters.live.updates import Frame
from tests.clusters.live.ledger_writer import LedgerWriter, role
from tests.clusters.live.page_updates import page_of
from tests.clusters.live.simulated_browser import Browser


def test_the_summary_of_selected_objects_is_updated(db: None, client: Client, administrator: User) -> None:
    nodes = Node("n1", "N1", NodeState.UP), Node("n2", "N2", NodeState.UP)
    ledger = LedgerWriter("lab", ClusterInfo("self", "LAB"), *nodes, role("alpha"))
    browser = Browser(client, "/clusters/lab/nodes/?sel=n1&sel=n2")
    opened = page_of(browser, administrator)
    ledger.write(Node("n2", "N2", NodeState.DOWN))
    frame = updates.render_frame(opened, positions.now(opened.view.clusters))
    assert isinstance(frame, Frame)
    details = frame.html.partition('id="details"')[2].partition("</section>")[0]
    assert "2 selected" in details
    assert "Down" in details
    assert "Up" in details


def test_a_new_page_shows_the_same_summary(db: None, client: Client, administrator: User) -> None:
    LedgerWriter("lab", ClusterInfo("self", "LAB"), Node("n1", "N1"), Node("n2", "N2"))
    client.force_login(administrator)
    assert "2 selected" in client.get("/clusters/lab/nodes/?sel=n1&sel=n2").content.decode()

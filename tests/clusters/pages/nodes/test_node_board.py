"""The page Nodes as a board: a card for each node, its roles, and what the cards answer while a role is dragged."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.observing import move_steps
from clusters.domain.states import DrainState, NodeState
from clusters.models import Cluster, Incident
from clusters.presenters.board.board import present_board
from clusters.presenters.board.board_facts import Look
from clusters.presenters.board.cards import NodeCard
from clusters.presenters.board.looks import look_for
from clusters.presenters.board.machines import MachineTile
from clusters.presenters.board.processors import present_processors
from clusters.presenters.current_state import state_of
from tests.clusters.live.simulated_browser import Element, read
from tests.support import sample_cluster, sample_incident
from tests.support.sample_readings import SampleReadings

NODES, BOARD = "/clusters/ams/nodes/", "/clusters/ams/nodes/?view=board"


def page_of(browser: Client, address: str = BOARD) -> Element:
    answer = browser.get(address)
    assert answer.status_code == 200
    return read(answer.content.decode())


def card(cluster: Cluster, node: str) -> NodeCard:
    return next(found for found in present_board(cluster).cards if found.id == node)


def tile(cluster: Cluster, node: str, role: str) -> MachineTile:
    return next(found for found in card(cluster, node).machines if found.id == role)


def answers(browser: Client, *roles: str) -> dict[str, Element]:
    """Return the answer of each card to these roles."""
    page = read(browser.get("/clusters/ams/node-answers/", {"key": roles}).content.decode())
    return {found.attrs["data-node"]: found for found in page.walk() if "data-node" in found.attrs}


def test_each_node_has_a_card_with_state_vote_and_memory(bob: Client) -> None:
    cards = [found for found in page_of(bob).walk() if found.attrs.get("class", "").startswith("node-card")]
    assert [found.attrs["data-name"] for found in cards] == [f"AMS-HV0{number}" for number in range(1, 7)]
    assert re.search(r"AMS-HV01 Up .*1 vote Memory .* of \d+ GB", cards[0].text())


def test_roles_that_need_attention_come_first_and_say_why(cluster: Cluster) -> None:
    first, second = card(cluster, "ams-hv02").machines[:2]
    assert (first.name, first.mark.tone, first.room) == ("GIS-01", "crit", "wide")
    assert first.text
    assert second.mark.tone == "calm"


def test_a_moving_role_is_on_both_nodes(cluster: Cluster) -> None:
    leaving, arriving = tile(cluster, "ams-hv03", "exch-02"), tile(cluster, "ams-hv06", "exch-02")
    assert (leaving.text, arriving.text) == ("To AMS-HV06, 81 %", "Arriving, 81 %")
    assert (leaving.is_arriving, arriving.is_arriving) == (False, True)


def test_a_node_that_does_not_respond_shows_its_last_figures_in_brackets(cluster: Cluster) -> None:
    node = state_of(cluster).find(Node, "ams-hv01")
    assert node
    sample_cluster.store(cluster, instead=(replace(node, state=NodeState.UNKNOWN),))
    found = card(cluster, "ams-hv01")
    assert found.mark.tone == "unk"
    assert found.memory
    assert found.memory.meter.text.startswith("(")


def test_roles_of_a_node_that_is_gone_have_a_card(cluster: Cluster) -> None:
    sample_cluster.store(cluster, without=("ams-hv06",))
    last = present_board(cluster).cards[-1]
    assert (last.name, last.href) == ("Without a node", "")
    assert last.machines


@pytest.mark.parametrize(
    ("nodes", "roles", "look"),
    [(2, 40, Look.NAMES), (8, 251, Look.SQUARES), (9, 40, Look.SQUARES), (33, 40, Look.PATTERNS),
     (4, 4000, Look.PATTERNS)],
)  # fmt: skip
def test_the_look_depends_on_the_size_of_the_cluster(nodes: int, roles: int, look: Look) -> None:
    assert look_for(nodes, roles) is look


def test_a_large_cluster_has_one_drawing_for_each_node(cluster: Cluster) -> None:
    more = tuple(Node(f"more-{number:02}", f"MORE-{number:02}", memory_mb=1024) for number in range(30))
    sample_cluster.store(cluster, instead=more)
    found = card(cluster, "ams-hv02")
    assert found.drawing
    assert [mark.tone for mark in found.drawing.marks] == ["crit"]
    assert found.machines == ()


@pytest.mark.slow
def test_the_choice_between_board_and_list_is_stored_for_the_user(alice: Client, bob: Client) -> None:
    assert bob.get(NODES)["Location"] == BOARD
    assert bob.post("/views/node/", {"view": "list"}).status_code == 204
    other = Client()
    other.force_login(User.objects.get(username="bob"))
    assert page_of(other, NODES).find("grid")
    assert alice.get(NODES)["Location"] == BOARD
    bob.post("/views/node/", {"view": "board"})
    assert bob.get(NODES)["Location"] == BOARD


def test_an_address_with_a_selected_node_keeps_showing_the_list(bob: Client) -> None:
    bob.post("/views/node/", {"view": "board"})
    assert page_of(bob, f"{NODES}?sel=ams-hv01").find("grid")


def test_only_the_list_of_nodes_has_another_view(bob: Client) -> None:
    assert bob.post("/views/role/", {"view": "board"}).status_code == 404


def test_each_card_answers_whether_a_role_fits(alice: Client) -> None:
    found = answers(alice, "dc-02")
    assert len(found) == 6
    owner = found.pop("ams-hv03")
    assert owner.text() == "DC-02 is on this node."
    fitting = [node for node, answer in found.items() if "data-dialog" in answer.attrs]
    assert fitting
    assert all(answer.text() for answer in found.values())


def test_the_answer_opens_the_dialog_with_its_node_selected(alice: Client) -> None:
    node, answer = next(
        (node, found) for node, found in answers(alice, "dc-02").items() if "data-dialog" in found.attrs
    )
    dialog = alice.get(answer.attrs["data-dialog"]).content.decode()
    assert re.search(rf'value="{node}"[^>]* checked', dialog)


def test_several_roles_are_compared_with_the_free_memory_together(alice: Client) -> None:
    texts = {answer.text() for answer in answers(alice, "dc-01", "dc-02").values() if "data-dialog" in answer.attrs}
    assert any("is already here" in text and "free" in text for text in texts)


def test_a_reader_learns_why_nothing_can_be_moved(bob: Client) -> None:
    page = bob.get("/clusters/ams/node-answers/?key=dc-02").content.decode()
    assert "data-refused" in page
    assert "data-dialog" not in page


def test_a_role_that_is_gone_has_no_answers(alice: Client) -> None:
    assert alice.get("/clusters/ams/node-answers/?key=gone").status_code == 404


def test_the_processor_use_of_all_nodes_is_one_request(bob: Client, cluster: Cluster) -> None:
    now = timezone.now()
    SampleReadings(cluster).record(now, {Key("node", "ams-hv01"): Reading(31, 1024)})
    page = read(bob.get("/clusters/ams/processors/").content.decode())
    texts = {part.attrs["data-of"]: part.text() for part in page.walk() if "data-of" in part.attrs}
    assert texts["ams-hv01"].startswith("31 %")
    assert texts["ams-hv02"] == "unknown"
    version = next(part.attrs["data-version"] for part in page.walk() if "data-version" in part.attrs)
    assert bob.get(f"/clusters/ams/processors/?at={version}").status_code == 204
    later = present_processors(cluster, now + timedelta(minutes=5))
    assert {use.gauge.meter.text for use in later} == {"unknown"}


def test_selecting_a_role_keeps_the_actions_of_the_page(alice: Client) -> None:
    page = alice.get("/clusters/ams/selection/?kind=role&sel=dc-02&list=node").content.decode()
    assert "Patch nodes" in page
    assert "Configure role" not in page


def test_the_board_shows_no_internal_roles(cluster: Cluster) -> None:
    core = state_of(cluster).find(Role, "core")
    assert core
    assert core.name not in {tile.name for found in present_board(cluster).cards for tile in found.machines}


@pytest.mark.slow
def test_a_role_that_was_restarted_says_when_until_somebody_acknowledges_the_failure(cluster: Cluster) -> None:
    role = state_of(cluster).find(Role, "dc-02")
    assert role
    sample_cluster.store(cluster, instead=(replace(role, owner="ams-hv01"),))
    lost_node = sample_incident.store(cluster, sample_incident.incident())
    assert tile(cluster, "ams-hv01", "dc-02").restarted_at == sample_incident.BEGAN + timedelta(seconds=45)
    Incident.objects.filter(pk=lost_node.pk).update(acknowledged_at=timezone.now())
    assert tile(cluster, "ams-hv01", "dc-02").restarted_at is None


@pytest.mark.slow
def test_a_role_that_could_not_leave_says_why_and_the_card_leads_to_the_cures(cluster: Cluster, bob: Client) -> None:
    node = state_of(cluster).find(Node, "ams-hv03")
    assert node
    sample_cluster.store(cluster, instead=(replace(node, paused=True, drain=DrainState.FAILED),))
    stayed = tile(cluster, "ams-hv03", "dc-02")
    assert (stayed.mark.tone, stayed.room) == ("warn", "wide")
    assert stayed.text
    found = next(part for part in page_of(bob).walk() if part.attrs.get("data-node") == "ams-hv03")
    solve = next(part for part in found.walk() if part.text() == "Solve…" and "href" in part.attrs)
    assert solve.attrs["href"] == "/clusters/ams/nodes/ams-hv03"


def test_users_choose_the_size_of_the_tiles(bob: Client, cluster: Cluster) -> None:
    bob.post("/views/node/", {"view": "board", "tiles": "squares"})
    address = bob.get(NODES)["Location"]
    assert "look-squares" in bob.get(address).content.decode()
    bob.post("/views/node/", {"view": "list"})
    bob.post("/views/node/", {"view": "board"})
    assert bob.get(NODES)["Location"] == address
    assert look_for(6, 8000, "names") is Look.PATTERNS


def test_the_server_says_which_nodes_have_roles_with_a_name_or_tag(bob: Client) -> None:
    assert bob.get("/clusters/ams/node-matches/?q=DC-02").json() == ["ams-hv03"]
    assert bob.get("/clusters/ams/node-matches/?q=nowhere").json() == []


@pytest.mark.slow
def test_a_quick_migration_shows_its_step_and_its_target(cluster, bob):
    role = state_of(cluster).find(Role, "exch-02")
    saving = replace(role, status="quick-migrating", progress=None, information=move_steps.SAVING)
    sample_cluster.store(cluster, instead=(saving,))
    cluster.refresh_from_db()
    assert tile(cluster, "ams-hv03", "exch-02").text == "Saving → AMS-HV06"
    assert tile(cluster, "ams-hv06", "exch-02").text == "Saving"
    assert "Saving → AMS-HV06" in page_of(bob, "/clusters/ams/roles/?q=exch-02").text()


@pytest.mark.slow_variants
@pytest.mark.parametrize("view", ["board", "list"])
def test_nodes_are_sorted_by_the_numbers_in_their_names(cluster, bob, view):
    names = ["N1", "N2", "n3", "N10", "N11", "N100"]
    renamed = [replace(node, name=name) for node, name in zip(state_of(cluster).nodes(), reversed(names), strict=True)]
    sample_cluster.store(cluster, instead=tuple(renamed))
    main = next(found for found in page_of(bob, f"{NODES}?view={view}").walk() if found.tag == "main")
    shown = [found.attrs.get("data-name") for found in main.walk()]
    assert [name for name in shown if name in names] == names


@pytest.mark.slow_variants
@pytest.mark.parametrize(("should_run", "tone"), [(False, "calm"), (True, "warn")])
def test_a_role_without_a_node_is_a_warning_only_if_it_should_run(cluster: Cluster, should_run, tone) -> None:
    role = sample_cluster.machine("OFF-01", "", status="off")[0]
    sample_cluster.store(cluster, instead=(replace(role, persistent_online=should_run),))
    assert present_board(cluster).cards[-1].mark.tone == tone


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("state", "drain", "labels"),
    [
        (NodeState.PAUSED, DrainState.DRAINED, ["Resume, fail roles back…"]),
        (NodeState.PAUSED, DrainState.NONE, ["Resume, do not fail roles back…"]),
        (NodeState.PAUSED, DrainState.DRAINING, []),
        (NodeState.DOWN, DrainState.DRAINED, []),
    ],
)
def test_the_card_of_a_paused_node_offers_resume(cluster: Cluster, alice: Client, state, drain, labels) -> None:
    node = state_of(cluster).find(Node, "ams-hv03")
    sample_cluster.store(cluster, instead=(replace(node, state=state, paused=True, drain=drain),))
    offers = [note for note in card(cluster, "ams-hv03").notes if note.action_href]
    assert [note.action_label for note in offers] == labels
    for note in offers:
        assert "Resume AMS-HV03" in alice.get(note.action_href).text

"""The search finds objects, actions, settings and pages."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.items import Node
from clusters.domain.states import NodeState
from clusters.domain.text.synonyms import SYNONYMS
from clusters.models import Cluster, LogEntry
from clusters.presenters.current_state import state_of
from clusters.presenters.search.offers import offers
from clusters.presenters.search.places import CONSOLE_PAGES, COPY_PAGES
from tests.support import sample_cluster

HTMX = {"hx-request": "true"}


def results(client: Client, text: str, page: str = "/", language: str = "en", recent: Sequence[str] = ()) -> list[str]:
    """Return the text of each result, the best one first."""
    headers = {**HTMX, "hx-current-url": f"http://testserver{page}", "accept-language": language}
    response = client.get("/find/", {"q": text, "recent": recent}, headers=headers)
    found = re.sub("</?mark>", "", response.content.decode())
    lines = re.findall(r'role="option".*?</a>', found, re.DOTALL)
    lines = [line for line in lines if 'lang="en"' not in line]  # test_find_manual.py has the sections of the manual
    return [" ".join(unescape(re.sub(r"<[^>]*>", " ", line.partition(">")[2])).split()) for line in lines]


def first(client: Client, text: str, page: str = "/", language: str = "en") -> str:
    return (results(client, text, page, language) or ["nothing"])[0]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("drain ams-hv02", "Drain AMS-HV02"),
        ("apply checkpoint dc-01", "Apply a checkpoint of DC-01"),
        ("create checkpoint dc-01", "Create a checkpoint of DC-01"),
        ("ams-hv02 leegmaken", "Drain AMS-HV02"),
        ("maintenance mode ams-hv02", "Drain AMS-HV02"),
        ("snapshot SQL-PROD-01", "Create a checkpoint of SQL-PROD-01"),
        ("vmotion sql-prod-01", "Live migrate SQL-PROD-01"),
        ("connect sql-prod-01", "Connect: SQL-PROD-01"),
    ],
)
def test_an_action_with_an_object_is_offered_first(alice: Client, text: str, expected: str) -> None:
    assert first(alice, text).startswith(expected)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("snapshot", "Create a checkpoint… VMware vSphere: “snapshot”"),
        ("maintenance mode", "Pause, drain roles… VMware vSphere: “maintenance mode”"),
        ("CAU", "Patch nodes… Failover Cluster Manager: “CAU”"),
        ("vMotion", "Live migration… VMware vSphere: “vMotion”"),
        ("HA groups", "Preferred owners… Proxmox VE: “HA groups”"),
    ],
)
def test_a_term_of_another_product_finds_ours_and_names_the_product(alice: Client, text: str, expected: str) -> None:
    assert any(expected in " ".join(result.split()) for result in results(alice, text)), results(alice, text)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"),
    [("create cluster", "Add cluster"), ("new volume", "Add disk"), ("performance", "Load and capacity")],
)
def test_everyday_words_find_their_page_first(admin_client, cluster, text, expected):
    assert first(admin_client, text).startswith(expected)


@pytest.mark.parametrize(("language", "label"), [("en", "Networks"), ("nl", "Netwerken")])
@pytest.mark.parametrize("text", ["networks", "netwerken"])
def test_a_page_is_found_in_each_language(alice: Client, language: str, label: str, text: str) -> None:
    assert first(alice, text, language=language).startswith(label)


@pytest.mark.parametrize("text", ["live migration", "livemigratie"])
def test_a_term_is_explained(alice: Client, text: str) -> None:
    expected = "live migration A running virtual machine moves to another node without stopping. Term"
    assert expected in results(alice, text)


def test_a_space_after_an_action_lists_its_objects(alice: Client) -> None:
    found = results(alice, "drain ")
    assert len(found) == 6
    assert all(result.startswith("Drain AMS-HV0") for result in found)


def test_a_move_lists_the_nodes(alice: Client) -> None:
    found = results(alice, "live migrate sql-prod-01 to ")
    assert found[0].startswith("AMS-HV0")
    assert "Best" in found[0]
    assert "SQL-PROD-01 is on this node." in found[-1]
    assert len(results(alice, "live migrate sql-prod-01 to hv02")) == 1


def test_a_reader_sees_why_an_action_is_refused(bob: Client) -> None:
    assert "You have read-only access to this cluster." in first(bob, "drain ams-hv02")


def test_an_impossible_action_is_shown_with_its_reason(alice: Client) -> None:
    found = alice.get("/find/", {"q": "resume ams-hv01"}, headers=HTMX).content.decode()
    assert 'aria-disabled="true"' in found
    assert "hx-get" not in found


def test_results_change_nothing_by_themselves(alice: Client) -> None:
    for text in ("start", "resume ", "refresh", "save "):
        assert "hx-post" not in alice.get("/find/", {"q": text}, headers=HTMX).content.decode()


@pytest.mark.slow
def test_only_accessible_objects_are_found(charlie: Client) -> None:
    for text in ("sql", "drain ams-hv02", "drain ", "hv-ams", "nodes", "live migrate sql-prod-01 to "):
        assert not [result for result in results(charlie, text) if "AMS" in result.upper() or "SQL" in result]


def test_at_most_twelve_results_are_shown(alice: Client) -> None:
    assert len(results(alice, "a")) == 12


def test_what_fits_the_page_is_offered_before_anything_is_entered(alice: Client) -> None:
    found = results(alice, "", "/clusters/ams/roles/?sel=sql-prod-01")
    assert found[0].startswith("Live migrate SQL-PROD-01")
    assert any(result.startswith("New virtual machine…") for result in found)
    assert any(result.startswith("Nodes") for result in found)


def test_a_paused_node_is_offered_to_be_resumed(cluster: Cluster, alice: Client) -> None:
    node = next(iter(state_of(cluster).all(Node)))
    sample_cluster.store(cluster, instead=(replace(node, state=NodeState.PAUSED),))
    assert any(result.startswith(f"Resume {node.name}") for result in results(alice, "", "/clusters/ams/"))


def test_recent_pages_are_shown_as_they_are_now(alice: Client, charlie: Client) -> None:
    recent = ["/clusters/ams/roles/?sel=sql-prod-01", "/clusters/ams/nodes/none", "/handover/", "//", "no address"]
    assert results(alice, "", recent=recent)[:2] == ["SQL-PROD-01 Running AMS-HV03 · hv-ams", "Handover"]
    assert not [result for result in results(charlie, "", recent=recent) if "SQL" in result]


def test_a_setting_shows_its_present_value(alice: Client) -> None:
    assert "Witness OK" in first(alice, "quorum")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"), [("drian ams-hv02", "Drain AMS-HV02"), ("sql-prd-01", "SQL-PROD-01"), ("snapshto", "Create")]
)
def test_typing_mistakes_are_corrected(alice: Client, text: str, expected: str) -> None:
    assert first(alice, text).startswith(expected)


def test_an_error_is_found_by_its_description_and_its_object(cluster: Cluster, alice: Client) -> None:
    facts = {"cluster": cluster, "seq": 1, "at": datetime(2026, 12, 1, 12, tzinfo=UTC), "params": {"node": "ams-hv02"}}
    LogEntry.objects.create(code=1677, level=3, subject="ams-hv02", native_id="stopped", **facts)
    found = [result for result in results(alice, "stopped ams-hv02") if result.startswith("Event 1677: Drain failed")]
    assert "The drain of node AMS-HV02 stopped because some roles could not leave." in found[0]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("checkpoint", "Create a checkpoint…"),
        ("new virtual machine", "New virtual machine… hv-ams"),
        ("node", "Nodes"),
        ("shut down", "Shut down…"),
    ],
)
def test_the_first_result_is_what_the_text_most_probably_means(alice: Client, text: str, expected: str) -> None:
    assert first(alice, text).startswith(expected)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("How do I add a user?", "New local account"),
        ("add a colleague", "New local account"),
        ("add user", "New local account"),
        ("gebruiker toevoegen", "New local account"),
        ("disable a user", "Accounts"),
        ("revoke token", "Tokens"),
        ("how to create an API token", "New token"),
        ("new service account", "New service account"),
        ("send alerts", "Add a receiver"),
        ("shut down the whole cluster", "Shut down cluster…"),
        ("how do I add a node", "Add node…"),
        ("how can I remove a node", "Evict…"),
        ("knooppunt verwijderen", "Evict…"),
        ("add a silence", "Silence for maintenance"),
        ("remove cluster", "Connection"),
        ("cancel a migration", "Cancel live migration…"),
        ("how do I drain ams-hv02?", "Drain AMS-HV02"),
    ],
)
def test_the_button_of_an_everyday_task_is_found(alice, text, expected):
    User.objects.filter(username="alice").update(is_superuser=True, is_staff=True)
    assert first(alice, text).startswith(expected)


def test_the_selected_object_comes_first(alice: Client) -> None:
    assert first(alice, "drain", "/clusters/ams/nodes/ams-hv02").startswith("Drain AMS-HV02")


def test_settings_of_the_console_are_refused_to_other_users(alice: Client) -> None:
    assert "Only administrators of this console can do this." in first(alice, "quiet hours")
    User.objects.filter(username="alice").update(is_superuser=True)
    assert first(alice, "quiet hours") == "Quiet hours Off"


def test_the_dutch_word_for_maintenance_finds_patching(alice: Client) -> None:
    assert any("patchen" in found.casefold() for found in results(alice, "onderhoud", language="nl"))


def test_every_synonym_belongs_to_an_action_or_a_page(db: None) -> None:
    names = {offer.name for offer in offers()} | {page.name for page in (*CONSOLE_PAGES, *COPY_PAGES)}
    assert not SYNONYMS.keys() - names

"""Every page: who may see it, what it shows, and how names are escaped."""

import re
from dataclasses import replace
from datetime import timedelta
from html.parser import HTMLParser
from urllib.parse import urljoin

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.states import DrainState
from clusters.models import Cluster, Grant, Ledger, LogEntry
from clusters.operations import services
from tests.support import sample_cluster, sample_incident
from tests.support.sample_cluster import NOON

HOSTILE = "<script>alert(1)</script>\"'&--><img src=x onerror=alert(1)>"

PAGES = (
    "/clusters/ams/",
    "/clusters/ams/roles/",
    "/clusters/ams/roles/?sel=sql-prod-02&tab=history",
    "/clusters/ams/roles/?q=sql&chip=busy&sort=-name",
    "/clusters/ams/roles/sql-prod-02",
    "/clusters/ams/roles/sql-prod-02?tab=where",
    "/clusters/ams/roles/sql-prod-02?tab=offline",
    "/clusters/ams/roles/sql-prod-02?tab=guests",
    "/clusters/ams/roles/sql-prod-02?tab=history&period=year",
    "/clusters/ams/roles/sofs-01",
    "/clusters/ams/nodes/?sel=ams-hv03",
    "/clusters/ams/nodes/ams-hv03?tab=disks",
    "/clusters/ams/disks/?sel=csv-03&tab=access",
    "/clusters/ams/disks/?sel=csv-02&tab=machines",
    "/clusters/ams/networks/?sel=net-1&tab=connections",
    "/clusters/ams/events/?chip=critical",
    "/clusters/ams/operations/",
    "/clusters/ams/break/",
    "/clusters/ams/selection/?kind=role&sel=dc-01&sel=dc-02",
    "/clusters/ams/menu/?kind=role&key=dc-01",
    "/clusters/ams/menu/node/ams-hv01",
    "/clusters/ams/break/faults/?target=role/dc-01",
    "/clusters/ams/do/live-migrate?kind=role&key=dc-01",
    "/clusters/ams/do/evict?kind=node&key=ams-hv06",
    "/clusters/ams/plan/pause-drain?kind=node&key=ams-hv01",
)


class Tags(HTMLParser):
    """Counts elements that a browser would run or load."""

    def __init__(self) -> None:
        super().__init__()
        self.bad: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        names = {name for name, _ in attrs}
        if (tag == "script" and "src" not in names) or tag == "style" or any(name.startswith("on") for name in names):
            self.bad.append(self.get_starttag_text() or tag)
        if "style" in names:
            self.bad.append(self.get_starttag_text() or tag)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("page", PAGES)
def test_operators_and_readers_see_every_page(alice: Client, bob: Client, page: str) -> None:
    assert alice.get(page).status_code == 200
    assert bob.get(page).status_code == 200


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", PAGES)
def test_a_user_without_access_sees_no_page(charlie: Client, page: str) -> None:
    answer = charlie.get(page)
    assert answer.status_code == 404
    assert b"SQL-PROD" not in answer.content


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["/", *PAGES])
def test_a_page_asks_users_to_sign_in(cluster: Cluster, page: str) -> None:
    assert Client().get(page).headers["Location"].startswith("/accounts/login/")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("page", ["/", "/find/?q=script", *PAGES])
def test_names_contain_no_markup(alice: Client, cluster: Cluster, page: str) -> None:
    sample_cluster.store(cluster, HOSTILE)
    tags = Tags()
    tags.feed(alice.get(page).content.decode())
    assert tags.bad == []


@pytest.mark.slow_variants
@pytest.mark.parametrize("language", ["en", "nl"])
@pytest.mark.parametrize("page", ["/", "/find/?q=sql", *PAGES])
def test_no_text_has_an_empty_placeholder(alice: Client, page: str, language: str) -> None:
    assert "%(" not in alice.get(page, headers={"accept-language": language}).content.decode()


def test_a_name_with_markup_is_shown_escaped(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, HOSTILE)
    assert "&lt;script&gt;alert(1)" in alice.get("/clusters/ams/roles/").content.decode()


def test_the_start_page_describes_the_quorum(bob: Client) -> None:
    assert re.search(r'data-head="Can lose">\s*<b>[^<]*\d nodes?</b>', bob.get("/").text)


def test_the_start_page_shows_only_accessible_clusters(charlie: Client) -> None:
    assert "hv-ams" not in charlie.get("/").content.decode()


def test_a_search_finds_names_in_all_accessible_clusters(alice: Client, charlie: Client) -> None:
    assert "SQL-PROD-02" in alice.get("/find/?q=sql").content.decode()
    assert "SQL-PROD-02" not in charlie.get("/find/?q=sql").content.decode()


def test_the_page_of_search_results_contains_them_once(alice: Client) -> None:
    page = alice.get("/find/?q=sql").content.decode()
    assert page.count('id="hits"') == 1
    assert 'role="option"' not in page
    assert 'role="option"' in alice.get("/find/?q=sql", headers={"hx-request": "true"}).content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("path", "expected"), [("roles", "owner node"), ("networks", "subnets"), ("events", "event IDs")]
)
def test_a_filter_without_matches_says_what_was_searched(alice: Client, path: str, expected: str) -> None:
    page = alice.get(f"/clusters/ams/{path}/?q=nobody-of-this-name").content.decode()
    assert expected in page.partition('id="empty"')[2].partition("</p>")[0]


def test_the_search_says_if_there_are_more_results(alice: Client, cluster: Cluster) -> None:
    assert "There are more" not in alice.get("/find/?q=1201").content.decode()
    facts = {"level": 1, "code": 1201, "at": NOON, "seq": 1}
    LogEntry.objects.bulk_create(LogEntry(cluster=cluster, native_id=f"more-{number}", **facts) for number in range(51))
    page = alice.get("/find/?q=1201").content.decode()
    assert "There are more" in page
    assert page.count("Event 1201: ") == 50


def test_a_page_without_a_tree_has_a_back_link(alice: Client) -> None:
    page = alice.get("/clusters/ams/roles/dc-02/screen/").content.decode()
    assert 'aria-label="Back to DC-02"' in page
    assert "Back to" not in alice.get("/").content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("tab", ["resources", "history"])
def test_tables_have_aria_roles(alice: Client, tab: str) -> None:  # styles for phones remove the implicit roles
    page = alice.get(f"/clusters/ams/roles/sql-prod-02?tab={tab}").content.decode()
    table = page.partition("<table")[2].partition("</table>")[0]
    without_role = [
        element for element in re.findall(r"<(?:thead|tbody|tr|th|td)\b[^>]*>", table) if 'role="' not in element
    ]
    assert table
    assert not without_role


def test_a_removed_object_is_not_found(alice: Client) -> None:
    assert alice.get("/clusters/ams/roles/nobody").status_code == 404


def test_pages_are_available_in_dutch(alice: Client) -> None:
    answer = alice.get("/clusters/ams/roles/", headers={"accept-language": "nl"})
    assert '<html lang="nl"' in answer.content.decode()


def test_the_break_panel_keeps_its_selection_when_it_is_updated(alice: Client) -> None:
    page = alice.get("/clusters/ams/break/?target=role/dc-02").content.decode()
    assert '<option value="role/dc-02" selected>' in page
    offered = page.partition('id="target-faults"')[2].partition("</section>")[0]
    assert set(re.findall(r"key=([\w-]+)", offered)) == {"dc-02"}
    assert alice.get("/clusters/ams/break/?target=nothing").status_code == 404


def test_a_cluster_without_an_observation_can_be_shown(alice: Client, cluster: Cluster) -> None:
    user = User.objects.get(username="alice")
    other = services.add_cluster("new", "new", "simulator")
    Grant.objects.create(user=user, cluster=other, tier=Grant.Tier.OPERATOR)
    assert "Quorum unknown" in alice.get("/clusters/new/").content.decode()


@pytest.mark.parametrize("target", ["interface/ams-hv01@net-1", "disk/csv-01", "resource/cluster-name"])
def test_the_break_panel_offers_failures_of_links_disks_and_resources(alice: Client, target: str) -> None:
    assert (
        'hx-get="/clusters/ams/do/break-' in alice.get(f"/clusters/ams/break/faults/?target={target}").content.decode()
    )


def test_a_live_migration_shows_its_remaining_memory(bob: Client) -> None:
    assert "Copying memory, 512 MB left" in bob.get("/clusters/ams/roles/exch-02").content.decode()


def test_a_drained_node_says_why_it_is_not_safe_to_reboot(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Node("ams-hv03", "AMS-HV03", paused=True, drain=DrainState.DRAINED),))
    assert "The node still owns CSV-02" in alice.get("/clusters/ams/nodes/ams-hv03").content.decode()


def test_a_disabled_cluster_is_hidden(alice: Client, cluster: Cluster) -> None:
    Cluster.objects.filter(pk=cluster.pk).update(enabled=False)
    assert alice.get("/clusters/ams/roles/").status_code == 404


@pytest.mark.slow_variants
@pytest.mark.parametrize("key", ["a\nb", "a b/../c?d#e", "%00", "<i>", "\u202etxt"])
def test_an_object_with_any_key_has_a_link(alice: Client, cluster: Cluster, key: str) -> None:
    sample_cluster.store(cluster, instead=(Node(key, "odd"),))
    assert reverse("node", args=["ams", key]) in alice.get("/clusters/ams/nodes/?view=list").content.decode()
    assert alice.get(reverse("node", args=["ams", key])).status_code == 200


@pytest.mark.slow_variants
@pytest.mark.parametrize("key", ["..", ".", "../x", "a/./b", "~..", "a/~~.", "..."])
def test_a_key_of_dots_links_to_its_own_page(alice: Client, cluster: Cluster, key: str) -> None:
    sample_cluster.store(cluster, instead=(Node(key, "odd one"),))
    link = reverse("node", args=["ams", key])
    assert urljoin("/", link) == link
    assert "odd one" in alice.get(link).content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("seen", ["[U+202E]gnp.exe", "DC[U+200B]-01", "a[U+000A]b", "a[U+2028]b"])
def test_invisible_characters_in_names_are_shown(alice: Client, cluster: Cluster, seen: str) -> None:
    raw = re.sub(r"\[U\+(.{4})\]", lambda found: chr(int(found[1], 16)), seen)
    sample_cluster.store(cluster, instead=(Node(raw, raw),))
    for place in ("/clusters/ams/nodes/?view=list", reverse("node", args=["ams", raw])):
        page = alice.get(place).content.decode()
        assert seen in page
        assert f">{raw}<" not in page


def test_the_start_page_shows_the_age_of_the_data_of_each_cluster(alice: Client, cluster: Cluster) -> None:
    assert f'<time data-seen-of="{cluster.pk}" data-show="wall-age">' in alice.get("/").content.decode()


def test_the_overview_says_since_when_a_role_needs_attention(alice: Client, cluster: Cluster) -> None:
    at = sample_cluster.NOON - timedelta(minutes=19)
    failed = replace(sample_incident.incident(), rule="role-failed", subject=Key("role", "gis-01"), roles=())
    sample_incident.store(cluster, replace(failed, began_at=at))
    needed = alice.get("/clusters/ams/").content.decode().partition('id="causes"')[2]
    assert at.isoformat() in needed


@pytest.mark.slow
def test_a_cluster_without_an_observation_is_not_shown_as_empty(alice: Client, cluster: Cluster) -> None:
    Ledger.objects.filter(cluster=cluster).delete()
    assert "hv-ams has not been read yet" in alice.get("/clusters/ams/roles/").content.decode()


def test_bulk_edits_are_offered_only_to_staff_who_may_change_something(alice, bob, cluster):
    User.objects.update(is_staff=True)
    for url, offer in (("/", "Edit in bulk"), (f"/clusters/{cluster.slug}/roles/", "Edit in bulk")):
        assert [offer in person.get(url).text for person in (alice, bob)] == [True, False]

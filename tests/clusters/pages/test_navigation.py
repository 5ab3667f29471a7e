"""Each page has one place: an entry of the tree, then a tab. The search finds it by the name of that tab."""

import re
from html import unescape
from urllib.parse import urljoin, urlsplit

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import get_resolver

from clusters.presenters.pages.places import CLUSTER_ENTRIES, CONSOLE_ENTRIES, place_of
from tests.support.responses import text

AMS = "/clusters/ams/"
PLACES = {
    "entry-history": ["/incidents/", "/handover/", "/access/audit/", "/look-back/"],
    "tree-ams-roles": [f"{AMS}roles/"],
    "tree-ams-nodes": [f"{AMS}nodes/"],
    "tree-ams-storage": [f"{AMS}disks/"],
    "tree-ams-networks": [f"{AMS}networks/"],
    "tree-ams-events": [
        f"{AMS}events/", "/incidents/", *(f"{AMS}{page}/" for page in ("operations", "compare", "audit", "look-back")),
    ],
    "tree-ams-what-if": [f"{AMS}{page}/" for page in ("rehearsals", "capacity", "break", "recordings")],
    "tree-ams-maintenance": [f"{AMS}{page}/" for page in ("patching", "validation/latest", "logs")],
    "tree-ams-configuration": [
        f"{AMS}{page}/" for page in ("configuration", "quorum", "network-settings", "placement", "connection")
    ],
    "entry-settings": [
        "/access/", "/access/requests/", "/access/sign-in/", "/tokens/", "/alerts/", "/walls/", "/health/details/",
        "/admin/",
    ],
}  # fmt: skip
BELOW = {
    ("entry-start", ""): ["/", "/clusters/add/", "/clusters/add/file/"],
    ("entry-history", "Audit log"): ["/access/audit/receivers/add/"],
    ("tree-ams-roles", ""): ["roles/dc-02", "machines/new/", "new-role/", "settings/dc-02", "dependencies/dc-02"],
    ("tree-ams-nodes", ""): ["nodes/ams-hv01", "add-node/", "plan/pause-drain?kind=node&key=ams-hv01"],
    ("tree-ams-storage", ""): ["add-disk/", "evacuate/csv-02"],
    ("tree-ams-what-if", "Forecast"): ["lost/ams-hv01"],
    ("tree-ams-what-if", "Copies"): ["copy/"],
    ("tree-ams-maintenance", "Validation"): ["validation/"],
    ("tree-ams-configuration", "Connection"): ["connection/remove/"],
    ("entry-settings", "Access"): ["/access/give/", "/access/groups/new/", "/access/view-as/"],
    ("entry-settings", "Tokens"): ["/tokens/new/"],
    ("entry-document", ""): ["/help/terms/"],
    ("", ""): ["/find/", "/sessions/", "/accounts/factors/", "/accounts/password_change/"],
}
"""The pages below an entry and its tab."""
WORDS = {
    f"{AMS}rehearsals/": ["rehearsal", "rehearse", "oefening", "what if", "wat als"],
    f"{AMS}recordings/": ["recording", "recorded rehearsals", "opname"],
    f"{AMS}capacity/": ["capacity planning", "capaciteitsplanning"],
    f"{AMS}copy/": ["copy as a simulated cluster", "kopie maken"],
    f"{AMS}nodes/": ["board", "bord"],
    f"{AMS}events/": ["event 1135", "gebeurtenis 1135"],
    "/admin/": ["bulk edit", "bulkbewerking"],
    "/sessions/": ["sign out", "afmelden"],
    "Settings…": ["vm settings", "vm instellingen"],
    "Pause, drain roles": ["knooppunt leegmaken"],
}
LEAVE_THEIR_PLACE = (f"{AMS}look-back/", "/admin/")


@pytest.fixture
def root(cluster):
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def entry_address(page, entry):
    pattern = 'class="tree-foot"' if entry == "entry-settings" else f'id="{entry}"'
    return unescape(re.search(rf'{pattern}.*?href="([^"]+)"', page, re.DOTALL)[1])


def tabs_of(page):
    """Return the address and the text of each tab, and whether it is the current one."""
    bar = page.partition('id="page-tabs"')[2].partition("</nav>")[0]
    found = re.findall(r'<a href="([^"]+)"( aria-current="page")?[^>]*>([^<]+)', bar)
    return [(unescape(address), label.strip(), bool(current)) for address, current, label in found]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("entry", PLACES)
def test_each_page_is_two_clicks_away_and_has_tree_and_bell(root, entry):
    assert entry_address(text(root.get("/")), "tree-ams") == AMS
    first = entry_address(text(root.get(AMS)), entry)
    addresses = [address for address, *_ in tabs_of(text(root.get(first, follow=True)))] or [first]
    assert [urlsplit(address).path for address in addresses] == PLACES[entry]
    for address in addresses:
        answer = root.get(address, follow=True)
        assert answer.status_code == 200, address
        if address not in LEAVE_THEIR_PLACE:
            page = text(answer)
            assert f'data-line="{entry}"' in page, address
            assert "data-bell" in page, address
            assert [own for own, _, is_current in tabs_of(page) if is_current] == [address] * (len(addresses) > 1)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("entry", ["entry-settings", "entry-history", "tree-ams-maintenance", "tree-ams-configuration"])
def test_a_reader_can_open_each_tab_that_is_shown(bob, entry):
    tabs = tabs_of(text(bob.get(entry_address(text(bob.get(AMS)), entry), follow=True)))
    assert {bob.get(address, follow=True).status_code for address, *_ in tabs} == {200}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "nl"])
def test_the_search_finds_each_tab_by_its_name(root, language):
    root.cookies["django_language"] = language
    overview = text(root.get(AMS))
    missing = []
    for entry in PLACES:
        for address, label, _ in tabs_of(text(root.get(entry_address(overview, entry), follow=True))):
            results = text(root.get("/find/", {"q": unescape(label), "cluster": "ams"})).partition('id="main"')[2]
            path = urlsplit(address).path.removesuffix("latest/")
            missing += [] if re.search(rf'="{path}["?#]', results) else [(label, address)]
    assert not missing


def test_pages_outside_clusters_name_no_cluster_without_access(charlie):
    assert "tree-ams" not in text(charlie.get("/tokens/"))
    assert not tabs_of(text(charlie.get(f"{AMS}quorum/")))
    assert 'data-line="entry-history"' in text(charlie.get("/incidents/?cluster=ams"))


@pytest.mark.thorough
def test_pages_below_a_tab_keep_its_place_and_the_bell(root):
    wrong = []
    for (entry, tab), addresses in BELOW.items():
        for address in addresses:
            page = text(root.get(urljoin(AMS, address), follow=True))
            current = "".join(label for _, label, is_current in tabs_of(page) if is_current)
            wrong += [] if f'data-line="{entry}"' in page and "data-bell" in page and current == tab else [address]
    assert not wrong


@pytest.mark.parametrize(
    ("folder", "tab"),
    [
        ("access/audit/receivers/", "audit-log"), ("access/people/", "access"), ("access/rights/", "access"),
        ("access/requests/", "approvals"), ("access/sign-in/", "access-sign-in"), ("tokens/", "tokens"),
        ("alerts/", "alerts"), ("…/recordings/", "recordings"), ("…/copy/", "recordings"), ("…/patching/", "patching"),
        ("…/validation/%", "validation-latest"),
    ],
)  # fmt: skip
def test_all_addresses_of_a_folder_belong_to_its_tab(folder, tab):
    routes = {name: found[0][0][0] for name, found in get_resolver().reverse_dict.items() if isinstance(name, str)}
    names = [name for name, route in routes.items() if route.replace("clusters/%(slug)s", "…").startswith(folder)]
    tabs = {name: place_of(name, CLUSTER_ENTRIES if "…" in folder else CONSOLE_ENTRIES)[1] for name in names}
    assert {found.page if found else name for name, found in tabs.items()} == {tab}


@pytest.mark.slow
def test_the_search_knows_the_words_that_people_use(root):
    def results(word):
        return text(root.get("/find/", {"q": word}, headers={"HX-Request": "true"}))

    assert not [word for wanted, words in WORDS.items() for word in words if wanted not in results(word)]


def test_the_break_panel_of_a_real_cluster_only_offers_a_copy(root, cluster):
    cluster.backend = "pacemaker"
    cluster.save()
    page = text(root.get(f"{AMS}break/"))
    assert f'href="{AMS}copy/"' in page
    assert "/do/break-" not in page
    assert root.get(f"{AMS}break/faults/?target=role/dc-02").status_code == 404

"""Each page has one place: an entry of the tree, then a tab. The search finds it by the name of that tab."""

import re
from html import unescape
from urllib.parse import urlsplit

import pytest
from django.contrib.auth.models import User
from django.test import Client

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
    "tree-ams-what-if": [f"{AMS}{page}/" for page in ("rehearsals", "capacity", "break", "copy", "recordings")],
    "tree-ams-maintenance": [f"{AMS}{page}/" for page in ("patching", "validation/latest", "logs")],
    "tree-ams-configuration": [f"{AMS}{page}/" for page in ("quorum", "network-settings", "placement", "connection")],
    "entry-settings": [
        "/access/", "/access/requests/", "/access/sign-in/", "/tokens/", "/alerts/", "/walls/", "/health/details/",
        "/admin/",
    ],
}  # fmt: skip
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
    found = re.findall(r'<a href="([^"]+)"( aria-current="page")?>([^<]+)', bar)
    return [(unescape(address), label.strip(), bool(current)) for address, current, label in found]


@pytest.mark.slow_variants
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


@pytest.mark.slow_variants
@pytest.mark.parametrize("entry", ["entry-settings", "entry-history", "tree-ams-maintenance", "tree-ams-configuration"])
def test_a_reader_can_open_each_tab_that_is_shown(bob, entry):
    tabs = tabs_of(text(bob.get(entry_address(text(bob.get(AMS)), entry), follow=True)))
    assert {bob.get(address, follow=True).status_code for address, *_ in tabs} == {200}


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

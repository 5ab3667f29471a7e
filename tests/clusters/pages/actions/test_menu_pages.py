"""Menu items open a dialog, or a page of its own. A page never appears inside a dialog."""

import re
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.models import Cluster
from tests.support.menus import whole_menu

OBJECTS = {
    "cluster": ("self",),
    "node": ("ams-hv01", "ams-hv03"),
    "role": ("dc-01", "dev-03", "gis-01", "sofs-01"),
    "disk": ("csv-02", "csv-03"),
    "network": ("net-1",),
    "resource": ("cluster-name", "dc-01-vm"),
}
LISTS = ("", "roles/", "nodes/?view=list", "disks/", "networks/", "events/", "operations/")
FROM_A_MENU = {"HX-Request": "true", "HX-Target": "dialog"}


@pytest.fixture
def administrator(cluster: Cluster) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root", password="unused"))
    return client


def _dialogs_of(html: str) -> set[str]:
    """Return the addresses whose answers are shown in the dialog."""
    buttons = [tag for tag in re.findall(r"<(?:button|a)\b[^>]*>", html) if 'hx-target="#dialog"' in tag]
    return {unescape(found[1]) for tag in buttons if (found := re.search(r'hx-get="([^"]+)"', tag))}


def _assert_no_page_in_a_dialog(client: Client, addresses: set[str]) -> int:
    """Check every address. Return how many of them open a page."""
    pages = 0
    for address in sorted(addresses):
        answer = client.get(address, headers=FROM_A_MENU)
        if page := answer.headers.get("HX-Redirect"):
            pages += 1
            assert "<html" in client.get(page, follow=True).content.decode(), address
        else:
            assert answer.status_code == 200, address
            assert not re.search(r'<html|<header|class="skip"|id="strip"', answer.content.decode()), address
    return pages


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("kind", OBJECTS)
def test_every_menu_item_opens_a_dialog_or_a_page(administrator: Client, kind: str) -> None:
    addresses = set[str]()
    for key in OBJECTS[kind]:
        addresses |= _dialogs_of(whole_menu(administrator, f"/clusters/ams/menu/{kind}/{key}"))
    assert addresses
    pages = _assert_no_page_in_a_dialog(administrator, addresses)
    assert pages or kind == "resource"


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("page", LISTS)
def test_every_link_of_the_actions_pane_opens_a_dialog_or_a_page(administrator: Client, page: str) -> None:
    _assert_no_page_in_a_dialog(administrator, _dialogs_of(whole_menu(administrator, f"/clusters/ams/{page}")))


def test_a_plan_for_another_volume_stays_on_its_page(administrator: Client) -> None:
    address = "/clusters/ams/evacuate/csv-02"
    field = re.search(r'<select [^>]*name="volume"[^>]*>', administrator.get(address).text)[0]
    assert f'hx-get="{address}"' in field
    chosen = re.findall(
        r'<option value="([^"]+)" selected', administrator.get(f"{address}?volume=csv-04").content.decode()
    )
    assert chosen == ["csv-04"]

"""People with limited rights find their machines in the list of roles."""

import pytest

from clusters.access import permissions
from clusters.live.page_views import view_of
from clusters.presenters.lists import listing
from tests.clusters.live.simulated_browser import Browser, read
from tests.clusters.pages.limits import people
from tests.clusters.pages.limits.oracle import Given
from tests.support import responses
from tests.support.form_fields import Fields

ROLES = "/clusters/ams/roles/"
MINE = f"{ROLES}?chip=mine"


@pytest.fixture
def user(cluster):
    people.store(cluster, {"dc-01": ("Web",)})
    return people.user_with(people.OPERATE_WEB)


def chip_of(page):
    return next((one for one in read(page.text).walk() if one.attrs.get("data-place") == "mine"), None)


def test_the_list_opens_with_the_own_machines_and_one_click_shows_all(user, alice):
    client = people.browser_of(user)
    assert client.get(ROLES)["Location"] == MINE
    assert Browser(client, MINE).names == ["DC-01"]
    chip = chip_of(client.get(MINE))
    assert (chip.text(), chip.attrs["aria-pressed"]) == ("My machines (1)", "true")
    assert Browser(client, chip.attrs["href"]).names == Browser(alice, ROLES).names


@pytest.mark.slow
def test_selecting_all_the_file_and_the_updates_have_the_same_machines(user, cluster):
    client = people.browser_of(user)
    dialog = client.get("/clusters/ams/do/set-priority?kind=role&all=1&chip=mine")
    assert Fields(dialog.text).values["key"] == ["dc-01"]
    sheet = responses.text(client.get(client.get(MINE).context["list"].sheet))
    assert (len(sheet.splitlines()), "DC-01" in sheet) == (2, True)
    spec = view_of(MINE, permissions.audience(user), "en").page_list.spec
    assert listing.find(cluster, spec).keys == ("dc-01",)
    people.store(cluster, {})
    assert listing.find(cluster, spec).keys == ()


@pytest.mark.slow
def test_people_without_machines_of_their_own_see_all_roles(user, alice):
    others = (Given("tag", "db", "use"), Given("cluster", "", "use"))
    for client in (alice, *(people.browser_of(people.user_with(given)) for given in others)):
        page = client.get(ROLES)
        assert (page.status_code, chip_of(page)) == (200, None)
        assert Browser(client, MINE).names == []

"""Somebody who may operate only the machines with a tag, while an administrator changes the tags."""

import pytest
from playwright.sync_api import expect

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser
PASSWORD = "only the web servers"
ONLY_SHOP = "You may do this only for machines with the tag shop."
ADD_USER = f"""
from django.contrib.auth.models import User
user = User.objects.create_user("shop", password="{PASSWORD}")
user.limited_permissions.create(limit_kind="tag", limit_value="shop", action_set="operate-machines")
"""


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """An installation of its own, because the test changes a machine."""
    prepared = Console(
        tmp_path_factory.mktemp("limits"), DJANGO_SETTINGS_MODULE="tests.support.browser.settings"
    ).prepare()
    prepared.manage("shell", "-c", ADD_USER)
    with prepared.serve() as serving:
        yield serving


@pytest.mark.thorough
def test_the_open_page_follows_the_tags_of_its_machine(console, sign_in):
    page = sign_in()
    cookies = Visitor(console, "shop", PASSWORD).cookies
    page.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
    page.goto("/clusters/amsterdam/roles/WEB-PROD-01")
    migrate = page.locator("#actions #act-live-migrate")
    expect(migrate).to_have_attribute("aria-disabled", "true")
    expect(page.locator("#actions")).to_contain_text(ONLY_SHOP)

    admin = Visitor(console, "admin", console.password)
    assert admin.post("/clusters/amsterdam/do/configure-machine?kind=role", key="WEB-PROD-01", tags="Shop") == 204
    expect(migrate).not_to_have_attribute("aria-disabled", "true")
    page.keyboard.press("m")
    expect(page.locator("#dialog, #menu").filter(visible=True)).not_to_contain_text(ONLY_SHOP)

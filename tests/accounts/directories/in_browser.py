"""The life of a directory in Chromium, with a real console."""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPResponse
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.request import Request, urlopen

from clusters.access import tokens
from tests.accounts.directories.server import PASSWORD, DirectoryServer
from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.support.console_process import Console

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

GROUP = """
from django.contrib.auth.models import Group
from clusters.models import GroupGrant
GroupGrant.objects.create(group=Group.objects.create(name="Night operators"), tier=2)
"""


def connect_sign_in_and_remove(
    chromium: Browser, folder: Path, server: DirectoryServer, group: str, name: str, remove: Callable[[], None]
) -> None:
    """An administrator connects the directory. A person signs in, is removed there, and loses page and stream."""
    from playwright.sync_api import expect

    settings = {"DJANGO_SETTINGS_MODULE": "tests.support.browser.settings", "DATABASE_URL": "", "REDIS_URL": ""}
    with Console(folder / "console", **settings) as console:
        console.prepare().manage("shell", "-c", GROUP)
        console.serve()
        with (
            chromium.new_context(base_url=console.address) as first,
            chromium.new_context(base_url=console.address) as second,
        ):
            administrator, person = first.new_page(), second.new_page()
            _sign_in(administrator, "admin", console.password)
            _connect(administrator, server, name)
            _map(administrator, group)
            _test_again(administrator, name)
            _sign_in(person, name, PASSWORD)
            cluster = person.locator('main a[href^="/clusters/"]').first.get_attribute("href").split("/")[2]
            stream = _open_stream(person, console, cluster)
            expect(person.locator("[data-live-word]")).to_have_text("Live")
            remove()
            with closing(sqlite3.connect(console.folder / "console.sqlite3", timeout=60)) as database, database:
                database.execute("UPDATE clusters_directory SET claimed_at = NULL")  # instead of waiting two minutes
            expect(person.get_by_text("You no longer have access to this page")).to_be_visible()
            with stream:
                assert b"token-owner-disabled" in stream.read()
            person.goto("/")
            assert "/accounts/login/" in person.url
        assert "Traceback" not in console.errors


def _sign_in(page: Page, name: str, password: str) -> None:
    page.set_default_timeout(PATIENCE_MILLISECONDS)
    page.add_init_script(CLICK_AT_ONCE)
    page.goto("/accounts/login/")
    page.fill("[name=username]", name)
    page.fill("[name=password]", password)
    page.press("[name=password]", "Enter")
    page.wait_for_url("/")


def _connect(page: Page, server: DirectoryServer, name: str) -> None:
    page.goto("/access/sign-in/")
    page.get_by_role("link", name="Connect a directory").click()
    for field, value in server.fields.items():
        control = page.locator(f".directory-form [name={field}]")
        control.select_option(value) if field in ("kind", "outage_minutes") else control.fill(value)
    _test(page, name, "Failed")


def _map(page: Page, group: str) -> None:
    page.get_by_role("button", name=f"Save and map… {group}").click()
    page.select_option("[name=group]", label="Night operators")
    page.get_by_role("button", name="Save mapping").click()
    page.get_by_role("link", name="Night operators", exact=True).wait_for()


def _test_again(page: Page, name: str) -> None:
    from axe_playwright_python.sync_playwright import Axe

    page.goto("/access/sign-in/directory/")
    _test(page, name, "Passed")
    assert "Night operators" in page.inner_text(".directory-steps")
    assert not Axe().run(page).response["violations"]


def _test(page: Page, name: str, last_result: str) -> None:
    from playwright.sync_api import expect

    page.wait_for_load_state()
    page.fill("[name=person]", name)
    page.get_by_role("button", name="Test the connection").click()
    expect(page.locator(".directory-steps .state")).to_have_text([*["Passed"] * 5, last_result])


def _open_stream(page: Page, console: Console, cluster: str) -> HTTPResponse:
    """Create a token for the person of this page, and follow the changes of the cluster with it."""
    fields = {"name": "script", "days": "30", "scope": "read", "all_clusters": "yes"}
    fields["csrfmiddlewaretoken"] = next(own["value"] for own in page.context.cookies() if own["name"] == "csrftoken")
    token = tokens.FORMAT.search(page.request.post("/tokens/new/", form=fields).text())[0]
    headers = {"Authorization": f"Bearer {token}", "Accept": "text/event-stream"}
    address = f"{console.address}/api/v1/clusters/{cluster}/changes"
    return urlopen(Request(address, headers=headers), timeout=120)  # noqa: S310

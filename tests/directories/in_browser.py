"""The life of a directory in Chromium, with a real console."""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING

from tests.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS
from tests.console_process import Console
from tests.directories.server import PASSWORD, DirectoryServer

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

MAPPING = """
from django.contrib.auth.models import Group
from clusters.models import DirectoryGroup, GroupGrant
group = Group.objects.create(name="Night operators")
GroupGrant.objects.create(group=group, tier=2)
DirectoryGroup.objects.create(source="directory-1", identifier={identifier!r}, group=group)
"""


def connect_sign_in_and_remove(
    chromium: "Browser", folder: Path, server: DirectoryServer, group: str, name: str, remove: Callable[[], None]
) -> None:
    """An administrator connects the directory. A person signs in, is removed there, and loses the open page."""
    from playwright.sync_api import expect

    settings = {"DJANGO_SETTINGS_MODULE": "tests.browser.settings", "DATABASE_URL": "", "REDIS_URL": ""}
    with Console(folder / "console", **settings) as console:
        console.prepare().manage("shell", "-c", MAPPING.format(identifier=group))
        console.serve()
        with chromium.new_context(base_url=console.address) as first, chromium.new_context(base_url=console.address) as second:
            administrator, person = first.new_page(), second.new_page()
            _sign_in(administrator, "admin", console.password)
            _connect(administrator, server, name)
            _sign_in(person, name, PASSWORD)
            with person.expect_websocket():
                person.goto("/")
            expect(person.locator('main a[href^="/clusters/"]').first).to_be_visible()
            remove()
            with closing(sqlite3.connect(console.folder / "console.sqlite3", timeout=60)) as database, database:
                database.execute("UPDATE clusters_directory SET claimed_at = NULL")  # instead of waiting two minutes
            expect(person.get_by_role("link", name="Sign in").or_(person.locator("[name=password]"))).to_be_visible()
            person.goto("/")
            assert "/accounts/login/" in person.url
        assert "Traceback" not in console.errors


def _sign_in(page: "Page", name: str, password: str) -> None:
    page.set_default_timeout(PATIENCE_MILLISECONDS)
    page.add_init_script(CLICK_AT_ONCE)
    page.goto("/accounts/login/")
    page.fill("[name=username]", name)
    page.fill("[name=password]", password)
    page.press("[name=password]", "Enter")
    page.wait_for_url("/")


def _connect(page: "Page", server: DirectoryServer, name: str) -> None:
    from axe_playwright_python.sync_playwright import Axe
    from playwright.sync_api import expect

    page.goto("/access/sign-in/")
    page.get_by_role("link", name="Connect a directory").click()
    for field, value in (server.fields | {"person": name}).items():
        control = page.locator(f".directory-form [name={field}]")
        control.select_option(value) if field in ("kind", "outage_minutes") else control.fill(value)
    page.get_by_role("button", name="Test the connection").click()
    expect(page.locator(".directory-steps .state")).to_have_text(["Passed"] * 6)
    expect(page.locator(".directory-steps")).to_contain_text("Night operators")
    assert not Axe().run(page).response["violations"]
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("link", name="Mapped groups")).to_be_visible()

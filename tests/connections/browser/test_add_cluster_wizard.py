"""A real cluster is added in Chromium over a real SSH server. Every page of the wizard is accessible."""

import os
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.backends.pacemaker.ssh_node import HOST, USER, Node
from tests.connections.ssh_hosts import host
from tests.fixtures.browser import APPEARANCES
from tests.support.console_process import Console

pytestmark = pytest.mark.browser

SCREENSHOT_FOLDER = os.environ.get("SHOTS", "")  # the folder for screenshots, if wanted
WORDS = {
    "en": ("Next", "Add cluster", "All required tests have passed.", "Read only"),
    "nl": ("Volgende", "Cluster toevoegen", "Alle vereiste tests zijn geslaagd.", "Alleen lezen"),
}


@pytest.fixture
def node(tmp_path: Path) -> Iterator[Node]:
    with host(tmp_path / "node1") as running:
        yield running


def check_page(page: Page, name: str) -> None:
    """Check that the page is accessible and not wider than the screen."""
    found = Axe().run(page).response["violations"]
    assert not {fault["id"]: fault["nodes"][0]["html"] for fault in found}, name
    assert page.evaluate("document.documentElement.scrollWidth") <= page.viewport_size["width"], name
    if SCREENSHOT_FOLDER:
        page.screenshot(path=f"{SCREENSHOT_FOLDER}/{name}.png", full_page=True)


class WizardPages:
    """Goes through the wizard, and checks each page."""

    def __init__(self, page: Page, variant: str, forward: str) -> None:
        self.page, self._variant, self._forward = page, variant, forward

    def check(self, step: str) -> None:
        self.page.wait_for_load_state()
        check_page(self.page, f"{step}-{self._variant}")

    def next_page(self, word: str = "") -> None:
        """Press the button or follow the link to the next page."""
        link = {"name": word or self._forward, "exact": True}
        main = self.page.locator("main")
        main.get_by_role("button", **link).or_(main.get_by_role("link", **link)).click()

    def enter_cluster(self, slug: str, node: Node) -> None:
        """Enter kind, name and nodes. An invalid address is refused."""
        if self.page.locator("#start-actions").is_hidden():
            self.page.locator("[popovertarget=start-actions]").click()
        self.page.locator("main a[href='/clusters/add/']").click()
        self.page.check("[value=pacemaker]")
        self.check("1-kind")
        self.next_page()
        self.page.fill("[name=name]", slug)
        self.check("2-name")
        self.next_page()
        self.page.fill("[name=nodes]", f"node1 {HOST}:99999")
        self.page.fill("[name=user]", USER)
        self.next_page()
        expect(self.page.locator(".wrong")).to_be_visible()
        self.check("3-nodes-wrong")
        self.page.fill("[name=nodes]", f"node1 {HOST}:{node.port}")
        self.next_page()

    def enter_connection(self, key: str) -> None:
        """Generate a key, then use another one. Open the settings of a jump host, but connect directly."""
        self.page.check("[value=generate]")
        self.next_page()
        expect(self.page.locator(".key-text").first).to_contain_text("ssh-ed25519")
        self.check("4-key-made")
        self.page.locator("details.other-key > summary").click()
        self.page.check("[value=paste]")
        self.page.fill("[name=private_key]", key)
        self.check("4-key-pasted")
        self.next_page()
        self.page.check("[value=jump]")
        self.page.check("[name=own_key]")
        self.check("5-way")
        self.page.check("[value=direct]")
        self.next_page()

    def confirm_and_test(self, passed: str) -> None:
        """Confirm the host keys, which the console has read, and run the tests."""
        expect(self.page.locator("[name=key]")).to_be_visible()
        self.check("6-host-keys")
        self.page.check("[name=key]")
        self.next_page()
        expect(self.page.locator(".test-summary")).to_contain_text(passed)
        self.check("7-tests")
        self.next_page()

    def remove(self, slug: str) -> None:
        self.page.goto(f"/clusters/{slug}/connection/")
        self.check("9-connection")
        self.page.goto(f"/clusters/{slug}/connection/remove/")
        self.check("10-remove")
        self.page.fill("[name=typed]", slug)
        self.page.locator("button.danger").click()
        self.page.wait_for_url(re.compile(r"://[^/]+/$"))


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("size", "scheme", "language"),
    APPEARANCES,
)
def test_a_cluster_is_added_step_by_step(
    sign_in: Callable[..., Page], console: Console, node: Node, size: tuple[int, int], scheme: str, language: str
) -> None:
    forward, add, passed, read_only = WORDS[language]
    slug = f"lab-{size[0]}-{scheme}"
    page = sign_in(size, scheme, language)
    wizard = WizardPages(page, f"{size[0]}-{scheme}-{language}", forward)
    wizard.enter_cluster(slug, node)
    wizard.enter_connection((node.folder / "id").read_text())
    wizard.confirm_and_test(passed)
    expect(page.get_by_text(read_only)).to_be_visible()
    wizard.check("8-finish")
    wizard.next_page(add)
    page.wait_for_url(f"**/clusters/{slug}/")
    expect(page.locator("#ranked-nodes")).to_contain_text("node3")
    assert "PRIVATE KEY" not in console.errors
    wizard.remove(slug)
    expect(page.locator("main")).not_to_contain_text(slug)

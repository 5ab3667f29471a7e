"""From an alert to its cure: the incident, its moment, the day before, a copy, and the same failure on the copy."""

import json
import re
import time

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.alerts.delivery.conftest import webhook
from tests.fixtures.browser import NARROW, WIDE
from tests.support.browser.administrator import Administrator
from tests.support.browser.story_history import MACHINE, NODE, REASON
from tests.support.collected_files import add_static_files
from tests.support.console_process import Console, Visitor
from tests.support.migrated_database import with_database

__all__ = ("webhook",)
pytestmark = [pytest.mark.browser, pytest.mark.thorough, pytest.mark.timeout(900)]

OTHER_APPEARANCES = ((WIDE, "dark", "nl"), (NARROW, "light", "nl"))
WAIT_SECONDS, CHECK_SECONDS = 240, 0.2
MAX_STEPS = 5
FITS = "document.documentElement.scrollWidth <= innerWidth"


@pytest.fixture
def console(tmp_path, webhook):
    """A console of its own, because the story needs a longer history than the demo has."""
    own = Console(with_database(tmp_path / "console"), DJANGO_SETTINGS_MODULE="tests.support.browser.settings")
    own.manage("shell", "-c", f"from tests.support.browser.story_history import add; add({webhook.url!r})")
    add_static_files(own.folder)
    own.manage("firststart")  # adds no demo, because there is a cluster
    with own.serve() as serving:
        yield serving


def test_a_failure_is_understood_and_its_cure_is_tried_on_a_copy(console, sign_in, webhook, tmp_path):
    page = sign_in()
    admin = Administrator(page, Visitor(console, "admin", console.password))
    admin.has_requested("story", "break-power", "node", NODE)
    windows, faults = [(sign_in(*appearance), appearance) for appearance in OTHER_APPEARANCES], []

    def check(name):
        """Keep pictures of the page in the folder of the test."""
        page.screenshot(path=tmp_path / f"{name}.png")
        faults.extend((name, violation["id"]) for violation in Axe().run(page).response["violations"])
        for window, (size, scheme, language) in windows:
            window.goto(page.url)
            window.screenshot(path=tmp_path / f"{name}-{size[0]}-{scheme}-{language}.png")
            faults.extend([] if window.evaluate(FITS) else [(name, size)])

    page.goto(link_in_alert(webhook))
    admin.sees(MACHINE)
    check("1-incident")
    admin.has_requested("story", "heal-all", "cluster", "self")
    play_until_the_machine_fails(admin)
    check("2-moment")
    admin.presses("Compare with the day before")
    limited = page.locator(".differences tr", has_text="Possible owners")
    expect(limited).to_contain_text(re.compile(rf"{MACHINE}.*Weaker.*All nodes.*{NODE}.*operator.*{REASON}", re.DOTALL))
    check("3-comparison")
    # The moment of that change: the machine is limited to its node, and the node is still up.
    admin.clicks_on(limited.locator("td.nowrap a"))
    admin.presses("Make a copy")
    expect(page.locator("#earlier")).to_be_checked()
    check("4-copy")
    admin.presses("Create copy")
    admin.sees("Copy of AMS-STORY", ".copy-band")
    copy = re.search(r"/clusters/[^/]+", page.url)[0]
    allow_all_nodes(admin, copy)
    cut_the_power(admin, copy)
    page.goto(f"{copy}/roles/?q=BUILD&sel={MACHINE}")
    restarted = re.compile(rf"Running.*(?!{NODE})AMS-HV", re.DOTALL)
    expect(admin.row(MACHINE)).to_contain_text(restarted, timeout=1000 * WAIT_SECONDS)
    admin.sees("Failover", "#details")
    check("5-result")
    assert not faults


def link_in_alert(webhook):
    until = time.monotonic() + WAIT_SECONDS
    while not (alerts := [json.dumps(message) for message in webhook.received if NODE in message["title"]]):
        assert time.monotonic() < until, webhook.received
        time.sleep(CHECK_SECONDS)
    assert MACHINE in alerts[0]
    return re.search(r"/clusters/story/incidents/\d+/", alerts[0])[0]


def play_until_the_machine_fails(admin):
    """Open the moment of the incident, step back to before the failure, and play."""
    page = admin.page
    admin.presses("Show this moment")
    admin.sees("AMS-STORY on", "#past-band")
    admin.begins_at(page.locator("#tree-story-roles-link").get_attribute("href") + "&q=BUILD")
    admin.sees("Until", "#grid")
    for _step in range(MAX_STEPS):
        if "Running" in admin.row(MACHINE).inner_text():
            break
        shown = page.locator("#timebar").get_attribute("data-at")
        admin.clicks_on("#previous-change")
        expect(page.locator("#timebar")).not_to_have_attribute("data-at", shown)
    expect(admin.row(MACHINE)).to_contain_text("Running")
    admin.clicks_on("#time-play")
    expect(admin.row(MACHINE)).not_to_contain_text("Running")
    page.reload()  # ends playing, whether or not it has stopped at the incident
    admin.clicks_on(admin.row(MACHINE).locator(".name"))
    admin.sees(f"Possible owners: All nodes → {NODE}", ".around")


def allow_all_nodes(admin, copy):
    admin.begins_at(f"{copy}/roles/{MACHINE}?tab=resources")
    admin.clicks_on(admin.page.locator("#main tr", has_text=f"Virtual Machine {MACHINE}"), right=True)
    admin.chooses("Properties")
    admin.page.locator("#dialog").get_by_text("Possible owners").first.click()
    for box in admin.page.locator("#dialog input[type=checkbox][name*=possible_owners]").all():
        box.check()
    admin.clicks_on("#dialog .dialog-footer .btn.primary")
    expect(admin.page.locator("#dialog")).to_be_hidden()
    admin.sees("Done", "#tray")


def cut_the_power(admin, copy):
    admin.begins_at(f"{copy}/break/?sel={NODE}")
    admin.sees(NODE, "#faults-node")
    admin.presses("Cut the power")
    admin.confirms()

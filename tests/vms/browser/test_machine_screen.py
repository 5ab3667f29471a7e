"""The screen of a machine in Chromium, with noVNC and a VNC server on this computer."""

import json
import re
import time
from urllib.parse import urlencode

import pytest
from playwright.sync_api import expect

from tests.fixtures.browser import NARROW
from tests.support import screen_backend
from tests.support.console_process import Console, Visitor
from tests.support.vnc_server import FLOOD_BYTES, HEIGHT, PASSWORD, WIDTH, vnc_server_in_thread

pytestmark = pytest.mark.browser
PAGE = "/clusters/amsterdam/roles/WEB-PROD-01/screen/"
COLOUR = "canvas => [...canvas.getContext('2d').getImageData(9, 9, 1, 1).data].slice(0, 3)"


@pytest.fixture(scope="module")
def vnc():
    with vnc_server_in_thread() as vnc:
        yield vnc


@pytest.fixture(scope="module")
def console(tmp_path_factory, vnc):
    """An installation of its own, whose machines have a screen. No other process may control its clusters."""
    environment = {
        "DJANGO_SETTINGS_MODULE": "tests.support.browser.screen_settings",
        screen_backend.PORT: str(vnc.port),
    }
    with Console(tmp_path_factory.mktemp("screens"), **environment).prepare().serve() as serving:
        yield serving


@pytest.mark.thorough
def test_the_picture_is_shown_and_keys_arrive(sign_in, vnc):
    page = sign_in()
    page.goto(PAGE)
    expect(page.locator("#main")).to_have_attribute("data-view", "on")
    picture = page.locator("#screen canvas")
    expect(page.locator("#size")).to_have_text(f" · {WIDTH} × {HEIGHT}")
    page.wait_for_function(f"() => ({COLOUR})(document.querySelector('#screen canvas'))[0] === 0xc0")
    assert page.locator(".screen-page").bounding_box()["height"] > 0.85 * page.viewport_size["height"]
    picture.click()
    page.keyboard.press("a")
    page.wait_for_function(f"() => ({COLOUR})(document.querySelector('#screen canvas'))[1] === 0xc0")
    assert vnc.keys == [ord("a")]
    page.keyboard.press("Control+Alt+Shift")
    expect(page.locator("[data-keys-cad]")).to_be_focused()


@pytest.mark.thorough
def test_after_a_loss_the_last_picture_stays_and_the_page_connects_again(sign_in, vnc, monkeypatch):
    page = sign_in(NARROW)
    page.goto(PAGE)
    expect(page.locator("#main")).to_have_attribute("data-view", "on")
    page.wait_for_function(f"() => ({COLOUR})(document.querySelector('#screen canvas')).some(Boolean)")
    monkeypatch.setattr(vnc, "asks_password", True)
    vnc.drop_clients()
    expect(page.locator(".screen-message.view-lost")).to_contain_text(
        re.compile("WEB-PROD-01 is still running on AMS-HV")
    )
    assert page.locator("#last canvas").evaluate(COLOUR) != [0, 0, 0]
    page.fill("#vnc-password [name=password]", PASSWORD)
    page.press("#vnc-password [name=password]", "Enter")
    expect(page.locator("#main")).to_have_attribute("data-view", "on")
    expect(page.locator("#last")).to_have_count(0)


@pytest.mark.thorough
def test_a_browser_that_does_not_read_fills_no_memory(console, vnc, monkeypatch):
    """The console stops reading from the machine, so that the machine stops sending."""
    visitor = Visitor(console, "admin", console.password)
    ticket = json.loads(visitor.send(f"{PAGE}ticket/")[1])["ticket"]
    monkeypatch.setattr(vnc, "floods", True)
    query = urlencode({"cluster": "amsterdam", "role": "WEB-PROD-01", "ticket": ticket})
    with visitor.connect(f"/screen/?{query}") as browser:
        sent = -1
        while vnc.flooded != sent or not sent:
            sent = vnc.flooded
            time.sleep(1)
        assert sent < FLOOD_BYTES / 2
        assert browser.recv()

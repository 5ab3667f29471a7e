"""Dialogs with few and many nodes: what enables their button is always in sight."""

import html
import re
import time
from urllib.parse import urlencode

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from clusters.domain.actions.registry import ACTIONS
from tests.support.console_process import Console, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.thorough]

MACHINE = "VM-0001"
SCREENS = (((1440, 900), "light", "en"), ((1280, 720), "dark", "en"), ((390, 844), "dark", "nl"))
SIZES = (2, 6, 64)


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    with Console(tmp_path_factory.mktemp("moves")) as own:
        add = (
            "from django.core.management import call_command\n"
            f"for n in {SIZES}: call_command('addcluster', f'n{{n}}', backend='simulator', "
            "option=['sample=sized', 'profile=2025', f'nodes={n}', f'machines={n}'])"
        )
        own.prepare().manage("shell", "-c", add)
        yield own.serve()


def open_dialog(page, nodes, action):
    address = f"/clusters/n{nodes}/do/{action}?kind=role&key={MACHINE}"
    page.evaluate("address => htmx.ajax('GET', address, {target: '#dialog', swap: 'innerHTML'})", address)
    expect(page.locator("#dialog .node-choice")).to_have_count(nodes - 1)


def test_the_keyboard_chooses_a_kind_and_the_typed_name_stands_beside_the_button(console, sign_in):
    visitor = Visitor(console, "admin", console.password)
    for nodes in SIZES:
        while MACHINE not in visitor.get(f"/clusters/n{nodes}/roles/"):
            time.sleep(0.2)
        address = f"/clusters/n{nodes}/do/set-offline-action?kind=role"
        visitor.confirm(address, key=MACHINE, action="0", typed=MACHINE)
        while "Power cut" not in visitor.get(f"/clusters/n{nodes}/do/move-machine?kind=role&key={MACHINE}"):
            time.sleep(0.2)
    for screen in SCREENS:
        page = sign_in(*screen)
        for nodes in SIZES:
            open_dialog(page, nodes, "live-migrate")
            page.locator(".move-kinds :checked").focus()
            for action in ("quick-migrate", "move-machine"):
                expect(page.locator(".htmx-settling, .htmx-added")).to_have_count(0)
                page.keyboard.press("ArrowRight")
                expect(page.locator(f"#ask[action*='/{action}?'] .move-kinds :checked")).to_be_focused()
            for needed in ("#dialog-effects", "[name=typed]", "button.danger"):
                expect(page.locator(f"#ask {needed}")).to_be_in_viewport(ratio=1)
            expect(page.locator("#ask button.danger")).to_contain_text(f" N{nodes}-HV")
            if nodes == max(SIZES):
                page.locator("[data-find-node]").fill("hv64")
                expect(page.locator(".node-choice:visible:not(:has(:checked))")).to_contain_text(["N64-HV64"])
                assert page.locator(".node-choice:visible").count() == 2
                page.locator("[data-find-node]").clear()  # or Escape would only do that
                assert not Axe().run(page, context="#dialog").response["violations"]
            page.keyboard.press("Escape")
            expect(page.locator("#ask")).to_have_count(0)


OUT_OF_SIGHT = """async address => {
  await htmx.ajax('GET', address, {target: '#dialog', swap: 'innerHTML'});
  const needed = [...document.querySelectorAll('#ask :is(.dialog-footer button, [name=typed], [required])')];
  const isSeen = (element) => {
    const {left, top, width, height} = element.getBoundingClientRect();
    return [top + 3, top + height - 3].every(y => element.contains(document.elementFromPoint(left + width / 2, y)));
  };
  const empty = needed.filter(one => one.checkVisibility() && (one.matches('button') || !one.value));
  return [empty.length, empty.filter(one => !isSeen(one)).map(one => one.name || one.textContent.trim())];
}"""
LISTS = {"role": "roles/", "node": "nodes/?view=list", "disk": "disks/", "network": "networks/"}


def dialog_addresses(visitor, nodes):
    keys = {"cluster": "self", "resource": f"{MACHINE}.vm"}
    for kind, path in LISTS.items():
        pattern = rf'role="row"[^>]*data-kind="{kind}"\s+data-id="([^"]+)"'
        while not (found := re.search(pattern, visitor.get(f"/clusters/n{nodes}/{path}"))):
            time.sleep(0.2)
        keys[kind] = html.unescape(found[1])
    pairs = ((action, kind) for action in ACTIONS.values() for kind in keys if kind in action.kinds)
    return [f"/clusters/n{nodes}/do/{one.name}?{urlencode({'kind': kind, 'key': keys[kind]})}" for one, kind in pairs]


@pytest.mark.parametrize("screen", SCREENS, ids=lambda screen: str(screen[0][0]))
@pytest.mark.parametrize("nodes", SIZES)
def test_every_dialog_shows_its_button_and_what_it_needs_without_scrolling(console, sign_in, nodes, screen):
    page = sign_in(*screen)
    hidden, opened = {}, 0
    for address in dialog_addresses(Visitor(console, "admin", console.password), nodes):
        count, missing = page.evaluate(OUT_OF_SIGHT, address)
        opened += bool(count)
        hidden |= {address: missing} if missing else {}
        page.evaluate("() => { dialog.close(); dialog.replaceChildren() }")
    assert opened > 100
    assert not hidden

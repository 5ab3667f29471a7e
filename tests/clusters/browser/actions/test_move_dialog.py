"""The dialog of a move with few and many nodes: what enables its button is always in sight."""

import time

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.support.console_process import Console, Visitor

pytestmark = pytest.mark.browser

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
        visitor.post(address, key=MACHINE, action="0", typed=MACHINE)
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
            if nodes == max(SIZES):
                page.locator("[data-find-node]").fill("hv64")
                expect(page.locator(".node-choice:visible:not(:has(:checked))")).to_contain_text(["N64-HV64"])
                assert page.locator(".node-choice:visible").count() == 2
                page.locator("[data-find-node]").clear()  # or Escape would only do that
                assert not Axe().run(page, context="#dialog").response["violations"]
            page.keyboard.press("Escape")
            expect(page.locator("#ask")).to_have_count(0)

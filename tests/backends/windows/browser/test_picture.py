"""The small picture of a machine of the Windows lab: beside its VM console, after a move and after a shutdown."""

import pytest
from playwright.sync_api import expect

from tests.backends.windows.browser.test_screen import MACHINE, open_screen
from tests.backends.windows.browser.test_screen import console as console
from tests.backends.windows.browser.test_screen import lab as lab

pytestmark = pytest.mark.browser

HAS_TEXT = """() => new Set(document.querySelector('#picture canvas')?.getContext('2d')
    .getImageData(0, 0, 320, 240).data.filter((_, place) => place % 4 === 0)).size > 1"""


def small_pictures(lab, node):
    calls = [steps[0] for steps in list(lab.nodes[node].calls)]
    return sum(name == "Get-WsfcScreen" and arguments["Width"] == 320 for name, arguments, *_ in calls)


@pytest.mark.thorough
def test_the_picture_follows_the_machine_and_leaves_its_vm_console_alone(sign_in, lab, tmp_path):
    vm_console = sign_in()
    open_screen(vm_console)
    canvas = vm_console.locator("#screen canvas").element_handle()
    page = sign_in()
    page.goto(MACHINE)
    page.wait_for_function(HAS_TEXT)
    page.screenshot(path=tmp_path / "running.png")
    assert canvas.evaluate("canvas => canvas.isConnected")

    with page.expect_response("**/screen/picture/"):
        lab.run("live-migrate web01 to=N2\nsettle")
    page.wait_for_function("() => document.getElementById('picture').dataset.version.includes(' 2 ')")
    page.reload()
    page.wait_for_function(HAS_TEXT)
    assert small_pictures(lab, "N2") == 1

    lab.run("shut-down web01\nsettle")
    expect(page.locator("#picture")).to_contain_text("No picture while it is off")
    expect(page.locator("#picture canvas")).to_have_count(0)
    page.screenshot(path=tmp_path / "off.png")
    page.click("#picture button")
    expect(page.locator("#dialog")).to_contain_text("web01")

"""A dialog follows its answers."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.choosing import choose
from tests.support.delayed_responses import DelayedResponse

pytestmark = pytest.mark.browser

MACHINE = "/clusters/amsterdam/roles/BUILD-01"


def test_the_name_is_asked_for_while_the_answers_lose_something(sign_in):
    page = sign_in()
    page.goto(MACHINE)
    choose(page, "apply-checkpoint")
    name, keep_as = page.locator("#ask [name=typed]"), page.locator("#ask [name=keep_as]")
    keep_as.fill("")
    expect(name).to_be_visible()
    page.fill("#ask [name=reason]", "CHG-1")
    keep_as.fill("Today")
    expect(name).to_have_count(0)
    expect(keep_as).to_be_focused()
    expect(page.locator("#ask .primary")).to_be_enabled()
    expect(page.locator("#ask .confirm-source")).to_contain_text("Forecast of")
    keep_as.fill("")
    expect(name).to_be_visible()
    expect(page.locator("#ask .danger")).to_be_disabled()
    expect(page.locator("#ask [name=reason]")).to_have_value("CHG-1")


@pytest.mark.thorough
def test_the_dialog_of_one_checkpoint_follows_its_field(sign_in):
    page = sign_in()
    page.goto(f"{MACHINE}?tab=checkpoints")
    page.locator("#checkpoints").get_by_role("button", name="Apply").first.click()
    page.fill("#ask [name=keep_as]", "")
    page.fill("#ask [name=typed]", "BUILD-01")
    expect(page.locator("#ask .danger")).to_be_enabled()


@pytest.mark.thorough
def test_late_effects_do_not_enter_another_dialog(sign_in):
    page = sign_in()
    page.goto(MACHINE)
    choose(page, "apply-checkpoint")
    late = DelayedResponse(page, "**/do/apply-checkpoint?*", lambda request: request.method == "POST")
    page.fill("#ask [name=keep_as]", "Today")
    late.wait_for_request()
    page.keyboard.press("Escape")
    choose(page, "delete-checkpoint")
    expect(page.locator("#ask .confirm-source")).to_contain_text("Forecast of")
    impact = page.locator("#dialog-impact [name=impact]").input_value()
    late.deliver()
    page.fill("#ask [name=typed]", "BUILD-01")
    expect(page.get_by_role("button", name="Delete checkpoint")).to_be_enabled()
    expect(page.locator("#dialog-impact [name=impact]")).to_have_value(impact)

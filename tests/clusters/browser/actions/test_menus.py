"""The lines of the actions pane, the menus of the tree, and the form "Properties"."""

import re
from collections.abc import Callable

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page, expect

from tests.fixtures.browser import NARROW

pytestmark = pytest.mark.browser

ROLE = "/clusters/amsterdam/roles/MON-02"


def test_a_line_of_the_pane_opens_its_menu_beside_the_pane(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    power, menu = page.locator("#act-power"), page.locator("#menu")
    power.click()
    expect(menu.get_by_role("menuitem", name="Shut down…")).to_be_visible()
    expect(power).to_have_attribute("aria-expanded", "true")
    pane, box = page.locator("#actions").bounding_box(), menu.bounding_box()
    assert pane is not None
    assert box is not None
    assert box["x"] + box["width"] <= pane["x"]
    assert not Axe().run(page).response["violations"]
    power.click()
    expect(menu).to_be_hidden()
    expect(power).to_have_attribute("aria-expanded", "false")


@pytest.mark.thorough
def test_the_pane_fits_without_scrolling(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/roles/?sel=MON-02")
    expect(page.locator("#act-remove")).to_be_in_viewport()


@pytest.mark.thorough
def test_submenus_open_on_a_phone_and_lead_back(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)
    page.goto(ROLE)
    page.locator("#main [data-acts]").first.click()
    page.locator("#menu-item-power").click()
    expect(page.locator("#menu-item-turn-off")).to_be_visible()
    page.locator("#submenu [data-back]").click()
    expect(page.locator("#menu-item-power")).to_be_visible()


@pytest.mark.thorough
def test_the_tree_has_the_menus_of_its_objects(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    menu = page.locator("#menu")
    for line, item in (("amsterdam", "Patch nodes…"), ("amsterdam-roles", "New virtual machine…")):
        page.locator(f"#tree-{line}-link").click(button="right")
        expect(menu.get_by_role("menuitem", name=item)).to_be_visible()
        page.keyboard.press("Escape")
        expect(menu).to_be_hidden()
    page.goto("/clusters/amsterdam/nodes/AMS-HV02")
    node = page.get_by_role("treeitem", name=re.compile("AMS-HV02")).last
    node.focus()
    page.keyboard.press("Shift+F10")
    expect(menu.get_by_role("menuitem").first).to_be_focused()
    expect(page.locator("#menu-head")).to_contain_text("AMS-HV02")
    page.keyboard.press("Escape")
    expect(node).to_be_focused()


def test_the_form_counts_changes_and_loses_none_without_a_question(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    page.keyboard.press("Alt+Enter")
    form = page.locator("form.properties")
    expect(form.locator("[data-apply]")).to_be_disabled()
    assert not Axe().run(page).response["violations"]
    priority = form.locator("[name=priority]")
    before = priority.locator(":checked").text_content() or ""
    other = "1000" if before != "Low" else "2000"
    priority.select_option(other)
    form.locator("[name=anti_affinity]").fill("monitoring")
    expect(form.locator(".dialog-footer")).to_contain_text("2 changes")
    expect(form.locator("[data-name=priority] .was")).to_have_text(f"Was: {before}")
    for _ in range(3):  # asks, returns to the form, and asks again
        page.keyboard.press("Escape")
    form.get_by_role("button", name="Keep editing").click()
    form.get_by_role("button", name="Undo: Keep apart from").click()
    expect(form.locator("[name=anti_affinity]")).to_have_value("")
    expect(form.locator(".dialog-footer")).to_contain_text("1 change")
    form.locator("[data-apply]").click()
    expect(page.locator("#dialog")).to_be_hidden()
    expect(page.locator("dt:text-is('Priority') + dd")).not_to_have_text(before)


def test_a_setting_is_found_by_its_name(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    page.locator("#act-properties").click()
    page.locator("[data-find-setting]").fill("processors")
    expect(page.locator("[data-name=cpus]")).to_be_visible()
    expect(page.locator("[data-name=priority]")).to_be_hidden()


@pytest.mark.thorough
def test_selecting_text_beyond_the_properties_does_not_ask_to_discard_them(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    page.locator("#act-properties").click()
    field, question = page.locator("#dialog [name=anti_affinity]"), page.locator(".discard-question")
    field.fill("selected")
    field.hover()
    page.mouse.down()
    page.mouse.move(5, 5)
    page.mouse.up()
    expect(question).to_be_hidden()
    page.mouse.click(5, 5)
    expect(question).to_be_visible()


@pytest.mark.thorough
def test_a_long_press_opens_the_menu_beside_the_finger(sign_in: Callable[..., Page]) -> None:
    page = sign_in((1024, 1366))
    page.goto("/clusters/amsterdam/roles/")
    finger = {"identifier": 0, "clientX": 400, "clientY": 300}
    page.locator("#rows > .row").first.dispatch_event("touchstart", {"changedTouches": [finger]})
    expect(page.locator("#menu")).to_be_visible()
    box = page.locator("#menu").bounding_box()
    assert (box["x"], box["y"]) == (412, 300)


@pytest.mark.thorough
def test_an_open_menu_follows_its_row(sign_in):
    page, other = sign_in(), sign_in()
    page.goto("/clusters/amsterdam/roles/?sel=MON-02")
    page.locator('#rows > .row[data-id="MON-02"]').click(button="right")
    page.locator("#menu-item-power").click()
    resume = page.locator("#submenu #menu-item-resume-machine")
    expect(page.locator("#submenu #menu-item-pause-machine")).to_be_enabled()
    expect(resume).to_have_count(0)
    other.goto(ROLE)
    other.locator("#act-power").click()
    other.locator("#menu-item-pause-machine").click()
    other.locator("#dialog").get_by_role("button", name=re.compile("^Pause")).click()
    expect(resume).to_be_enabled()
    expect(page.locator("#menu-item-power")).to_have_attribute("aria-expanded", "true")
    resume.click()
    page.locator("#dialog").get_by_role("button", name=re.compile("^Resume")).click()
    expect(page.locator('#rows > .row[data-id="MON-02"] .cell-state')).to_contain_text("Running")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("way", ["click", "Enter"])
def test_choosing_a_refused_entry_shows_its_whole_reason(sign_in: Callable[..., Page], way: str) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/nodes/AMS-HV01")
    page.locator("#act-power").click()
    entry, reason = page.locator("#menu-item-start-node"), page.locator("#whole-reason")
    expect(entry).to_have_accessible_name("Start Cluster service…")
    expect(entry).to_have_accessible_description("The Cluster service is already running.")
    assert len({line.bounding_box()["height"] for line in page.locator("#menu .menu-item:visible").all()}) == 1
    if way == "click":
        entry.click(force=True)
    else:
        entry.press(way)
    expect(reason).to_be_visible()
    expect(reason).to_have_text("The Cluster service is already running.")
    page.keyboard.press("ArrowDown")
    expect(reason).to_be_hidden()


def test_a_shared_frame_keeps_the_rights_of_the_user_in_the_strip(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(ROLE)
    shown = page.evaluate("""() => {
      const strip = (items) => `<section class="strip" id="strip"><ul><li>Normal</li>${items}</ul></section>`;
      const shared = '<li id="own-rights" data-personal hidden></li>';
      const show = (items) => {
        window.clusterConsole.applyParts(strip(items));
        return document.getElementById('strip').innerText.split(/\\s+/).join(' ').trim();
      };
      return [
        show('<li class="allow-actions" id="own-rights">Allow</li>'),
        show(`<li class="restriction" data-by-setting>Read-only</li>${shared}`),
        show(shared),
      ];
    }""")
    assert shown == ["Normal", "Normal Read-only Allow", "Normal"]

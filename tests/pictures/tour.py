"""Follows docs/start/tour.md in a browser."""

from playwright.sync_api import expect

from tests.bulk.browser import pages
from tests.pictures.camera import MAX_SCENE_SECONDS, Film, photograph

MACHINE = "APP-PROD-07"
SELECTED = "WEB-PROD-05"  # has just been live migrated
FAILING_NODE = "AMS-HV03"
CAUSE = "without a shutdown"
CONFIRM = "#ask .dialog-footer .btn:not([data-close])"


def follow_tour(page):
    page.goto("/")
    page.get_by_role("heading", name="Recent activity").wait_for()
    page.locator("[data-processors]", has_text="%").last.wait_for()
    photograph(page, "start")
    page.goto("/clusters/amsterdam/", wait_until="networkidle")
    photograph(page, "overview")
    _select_a_machine(page)
    _bulk_edit(page)
    _wall(page)
    _first_step(page, "Drain a node")
    expect(page.locator(".margin-left")).to_be_visible()
    page.wait_for_load_state("networkidle")
    photograph(page, "drain")
    page.locator("#tree").get_by_role("link", name="What if?").or_(
        page.get_by_role("treeitem", name="What if?", exact=True)
    ).first.click()
    expect(page.locator("#main")).to_contain_text("DC-PROD")
    page.wait_for_load_state("networkidle")
    photograph(page, "survives")
    _first_step(page, "Look back")
    photograph(page, "look-back")
    _first_step(page, "Move a machine")
    film = Film(page)
    _live_migrate(page, film)
    _cut_the_power(page, film)
    film.save("failover")
    _repair(page)


def _first_step(page, name):
    page.goto("/")
    with page.expect_navigation(wait_until="networkidle"):
        page.locator(".first-steps").get_by_role("button", name=name).click()


def _select_a_machine(page):
    page.goto("/clusters/amsterdam/roles/")
    page.locator(f'#rows > .row[data-id="{SELECTED}"] .name').click()
    expect(page.locator("#picture")).to_contain_text(SELECTED)
    page.mouse.move(0, 0)
    page.wait_for_load_state("networkidle")
    photograph(page, "machine")


def _bulk_edit(page):
    pages.preview(page, memory_mb=("increase", "1"))
    page.wait_for_load_state("networkidle")
    photograph(page, "bulk-edit")


def _wall(page):
    size = page.viewport_size
    page.set_viewport_size({"width": 1600, "height": 900})
    _first_step(page, "Open the wall")
    expect(page.locator("#wall-chart .edge").first).to_be_visible()
    photograph(page, "wall")
    page.set_viewport_size(size)


def _live_migrate(page, film):
    film.show(1000)
    machine = page.locator(f".machine[data-name='{MACHINE}']")
    machine.hover()
    box = machine.bounding_box()
    page.mouse.down()
    page.mouse.move(box["x"] + 30, box["y"] + 30, steps=4)
    target = page.locator(f".node-card:not([data-name='{FAILING_NODE}']) button.node-answer").first
    target.wait_for()
    film.show(700)
    target.hover()
    film.show(1200)
    photograph(page, "nodes")
    page.mouse.up()
    page.locator(CONFIRM).wait_for()
    film.show(1500)
    page.locator(CONFIRM).click()
    arriving = page.locator(".machine.is-arriving")
    arriving.wait_for()
    film.record_until(arriving.is_hidden)
    film.show(1200)


def _cut_the_power(board, film):
    panel = board.context.new_page()
    _first_step(panel, "Cut the power")
    panel.locator("#faults-node").get_by_text("Cut the power").click()
    panel.locator(CONFIRM).click()
    expect(panel.locator("#dialog")).to_be_hidden()
    panel.close()
    node = board.locator(f".node-card[data-name='{FAILING_NODE}']")
    expect(node).not_to_contain_text("1 vote")
    film.record_until(lambda: not (node.locator(".machine").count() or board.locator(".machine.tone-work").count()))
    expect(node).not_to_contain_text("starting")
    film.show(3000)
    with board.expect_navigation(wait_until="networkidle"):
        node.get_by_role("link", name="Show the incident").click()


def _repair(incident):
    """Bring the node back, so that its incident has the cause from its log."""
    panel = incident.context.new_page()
    panel.goto("/clusters/amsterdam/break/")
    panel.get_by_role("button", name="Repair everything").click()
    expect(incident.locator("#main")).to_contain_text(CAUSE, timeout=1000 * MAX_SCENE_SECONDS)
    panel.close()
    incident.reload(wait_until="networkidle")
    photograph(incident, "incident")

"""The clicks of a bulk edit."""

from playwright.sync_api import expect

MACHINES = "/admin/vms/virtualmachine/"
END_MILLISECONDS = 300_000


def open_form(page, search="", action="change-settings"):
    """Select all machines that the search finds, and choose the action."""
    page.goto(f"{MACHINES}?q={search}")
    choose_all(page, action)


def choose_all(page, action):
    page.locator("#action-toggle").check()
    if (of_all_pages := page.locator(".actions .question a")).is_visible():
        of_all_pages.click()
    page.locator("select[name=action]").select_option(action)
    page.locator("button[name=index]").click()


def enter(page, **wishes):
    """Each wish is the chosen option, or that and the typed value."""
    for setting, wish in wishes.items():
        how, value = (wish, "") if isinstance(wish, str) else wish
        page.locator(f"#change-{setting}").select_option(how)
        if value:
            page.locator(f"[name=value-{setting}]").fill(value)


def preview(page, search="", **wishes):
    open_form(page, search)
    enter(page, **wishes)
    page.locator("[name=preview]").click()
    expect(page.locator("#answer")).to_be_visible()


def confirm(page):
    """Accept all harms, and apply the preview."""
    page.locator("[name=ask-reason]").fill("A new release")
    for box in page.locator("[name=accept]").all():
        box.check()
    page.locator("[name=confirm]").click()


def ends_with(page, title):
    """Wait for the end of the edit, without loading the page again."""
    expect(page.locator("#result:not([data-progress])")).to_be_visible(timeout=END_MILLISECONDS)
    assert title in page.locator("#result").inner_text()


def undo(page, title):
    page.locator("#undo").click()
    confirm(page)
    ends_with(page, title)

"""Chooses an action of the selected objects, also if it is in a submenu."""

from playwright.sync_api import Locator, Page

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.actions.submenus import PROPERTIES

OPEN_DIALOG = "address => htmx.ajax('GET', address, { target: '#dialog', swap: 'innerHTML' })"


def opens_own_dialog(page: Page, properties: Locator, name: str) -> None:
    """The form "Properties" contains the setting. Its own dialog still has an address."""
    page.evaluate(OPEN_DIALOG, properties.get_attribute("hx-get").replace("/properties/", f"/do/{name}"))


def choose(page: Page, name: str) -> None:
    """Choose an action in the actions pane, or in the menu on a narrow page."""
    submenu = ACTIONS[name].submenu
    first = submenu.name if submenu else name
    prefix = "act"
    if not page.locator("#actions").is_visible():
        page.locator("#main [data-acts]").first.click()
        prefix = "menu-item"
    line = page.locator(f"#{prefix}-{first}, #{prefix}-{name}").first  # the only action of a submenu replaces it
    if submenu is PROPERTIES and line.get_attribute("hx-get"):
        opens_own_dialog(page, line, name)
        return
    is_in_submenu = line.get_attribute("id") != f"{prefix}-{name}"
    line.click()
    if is_in_submenu:
        page.locator(f"#menu-item-{name}").click()

"""Updates the page of a simulated browser as its websocket would."""

from django.contrib.auth.models import User

from clusters.access import permissions
from clusters.ledger import positions
from clusters.live import page_views, updates
from clusters.live.updates import Frame, Page
from tests.clusters.live.simulated_browser import Browser


def page_of(browser: Browser, user: User, language: str = "en") -> Page:
    """Return the page that the server restores from the position of the browser."""
    view = page_views.view_of(browser.address, permissions.audience(user), language)
    assert view is not None, browser.address
    return updates.restore_page(view, positions.parse(browser.position), browser.token)


def update_page(browser: Browser, user: User, language: str = "en") -> str:
    """Apply one update, and return it."""
    page = page_of(browser, user, language)
    outcome = updates.render_frame(page, positions.now(page.view.clusters))
    html = outcome.html if isinstance(outcome, Frame) else "<i data-resync hidden></i>"
    browser.apply(html)
    return html

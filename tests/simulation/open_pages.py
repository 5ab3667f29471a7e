"""An open page of a simulated browser: frames update it as its websocket would, and it is compared with a new page."""

from collections.abc import Iterable, Iterator
from copy import deepcopy
from datetime import datetime
from difflib import unified_diff
from itertools import islice

from django.contrib.auth.models import User
from django.test import Client

from clusters.access import permissions
from clusters.ledger import positions
from clusters.live import page_views, updates
from clusters.live.updates import Frame, Page
from clusters.presenters.lists.specification import MAX_LIMIT
from tests.clusters.live.simulated_browser import Browser, Element
from tests.support.process_memory import forget_everything

MAX_ROWS = 1000
REGIONS = (
    "strip", "tray", "treebox", "chips", "list-count", "more", "start-head", "start-clusters", "main", "details",
    "speed", "faults-on", "topology", "actions", "wall-counts", "wall-answer", "wall-map", "wall-lines",
    "wall-outage", "incidents", "machine", "handover", "node-board", "node-count",
)  # fmt: skip


class OpenPage:
    """A page that a user has open. `page` is the state of its websocket, or None while it is not connected."""

    def __init__(self, user: User, language: str, address: str) -> None:
        client = Client()
        client.force_login(user)
        client.cookies["django_language"] = language
        self.user, self.language = user, language
        self.browser = Browser(client, address)
        self.page: Page | None = None
        self.is_forbidden = False

    def disconnect(self) -> None:
        """Lose the connection. The next update connects again."""
        self.page = None

    def update(self) -> bool:
        """Check the permissions, then apply one update. Return whether the page is up to date."""
        browser, before = self.browser, [row.id for row in self.browser.rows]
        audience = permissions.audience(User.objects.get(pk=self.user.pk))
        view = page_views.view_of(browser.address, audience, self.language)
        self.is_forbidden = view is None
        if view is None:
            return True
        at = positions.parse(browser.position)
        page = self.page or updates.restore_page(view, at, browser.token)
        if page.view != view or tuple(mark.cluster for mark in at) != view.clusters:
            return self._load()
        newest = positions.now(view.clusters)
        if updates.is_current(page, newest):
            return True
        outcome = updates.render_frame(page, newest)
        if not isinstance(outcome, Frame):
            return self._load()
        browser.apply(outcome.html)
        after = [row.id for row in browser.rows]
        assert 'id="list"' in outcome.html or _in_order(before, after), (before, after)
        self.page = outcome.page
        return False

    def _load(self) -> bool:
        self.browser.load()
        self.page = None
        return False

    def differences(self, slugs: Iterable[str]) -> Iterator[str]:
        """Return the differences from a newly loaded page, which is computed without any earlier result."""
        browser = self.browser
        forget_everything()
        fresh = Browser(browser.client, browser.address)
        for name in (*REGIONS, *(f"{part}-{slug}" for slug in slugs for part in ("line", "notices"))):
            if name == "more" and not fresh.rows:
                continue  # without matches, the last number stays
            if name == "main" and _main(fresh).attrs.get("data-one") != "self":
                continue  # only the overview of a cluster is one region; rows of lists are compared below
            if name == "actions" and not fresh.page.find("speed"):
                continue  # the menu of the selected objects, which the browser requests by itself
            if name == "treebox" and fresh.page.find("more-clusters"):
                yield from _other_tree_lines(browser, fresh)
            elif _with_clocks(browser.page.find(name)) != _with_clocks(fresh.page.find(name)):
                yield f"{browser.address} {name}: {_changed(browser.page.find(name), fresh.page.find(name))}"
        yield from _other_rows(browser, fresh)


def _changed(shown: Element | None, fresh: Element | None) -> str:
    """Return the first parts in which two elements differ."""
    parts = (str(element).split("Element(") for element in (fresh, shown))
    return "\n".join(islice(unified_diff(*parts, "new page", "open page", n=1, lineterm=""), 20))


def _with_clocks(region: Element | None) -> Element | None:
    """Return the region with clocks instead of the two times that define each: others can mean the same clock."""
    copy = deepcopy(region)
    for element in copy.walk() if copy else ():
        if "data-cluster-time" in element.attrs:
            cluster, wall = (
                datetime.fromisoformat(element.attrs.pop(f"data-{name}-time")).timestamp()
                for name in ("cluster", "wall")
            )
            element.attrs["clock"] = str(round(cluster - wall * float(element.attrs["data-speed"])))
    return copy


def _main(browser: Browser) -> Element:
    found = browser.page.find("main")
    assert found is not None
    return found


def _in_order(before: list[str], after: list[str]) -> bool:
    """Return whether earlier rows kept their order and new rows follow them."""
    kept = [name for name in before if name in after]
    return after[: len(kept)] == kept


def _other_tree_lines(browser: Browser, fresh: Browser) -> Iterator[str]:
    """Compare the clusters that both trees have. Of many clusters, a page keeps those that it was loaded with."""
    for line in fresh.page.find("treebox").children:
        is_cluster = isinstance(line, Element) and line.id.startswith("tree-")
        if is_cluster and (shown := browser.page.find(line.id)) and shown != line:
            yield f"{browser.address} {line.id}: {shown} is not {line}"


def _current_rows(browser: Browser, fresh: Browser) -> dict[str, Element]:
    """Return the rows of new pages by id. A row that has kept its place may belong to any page of the whole list."""
    found = {row.id: row for row in fresh.rows}
    for offset in range(0, MAX_ROWS, MAX_LIMIT):
        if not fresh.rows or all(row.id in found for row in browser.rows):
            break
        rows = Browser(browser.client, f"{browser.address.partition('?')[0]}?limit={MAX_LIMIT}&offset={offset}").rows
        found = {row.id: row for row in rows} | found
        if len(rows) < MAX_LIMIT:
            break
    return found


def _other_rows(browser: Browser, fresh: Browser) -> Iterator[str]:
    expected = _current_rows(browser, fresh)
    # New events and operations are only counted, and deleted ones stay until the page is loaded again.
    is_log = any(path in browser.address for path in ("/events/", "/operations/"))
    if not is_log and (missing := {row.id for row in fresh.rows} - {row.id for row in browser.rows}):
        yield f"{browser.address} lacks {sorted(missing)}"
    if "limit" not in browser.address and fresh.rows:
        shown = [row for row in browser.rows if row.id in expected or not is_log]
        old = [row for row in shown if expected.get(row.id) != row]
        yield from (f"{browser.address} {row.id}: {_changed(row, expected.get(row.id))}" for row in old)

"""Measures how long Chromium takes from the release of a link, or from Back, until it has painted the whole page."""

import time
from collections.abc import Iterator
from typing import Any

from playwright.sync_api import BrowserContext

HELD_SECONDS = 0.08  # people hold the mouse button about this long
REST_SECONDS = 0.8
PATIENCE_SECONDS = 120
RECORD_PAINTS = """
const noteNextPaint = (way) => requestAnimationFrame(() => setTimeout(() => {
  sessionStorage.painted ??= JSON.stringify([Date.now() - sessionStorage.began, way]);
}));
addEventListener('pointerup', () => (sessionStorage.began = Date.now()), true);
addEventListener('DOMContentLoaded', () => noteNextPaint('load'));
addEventListener('pageshow', (event) => event.persisted && noteNextPaint('cache'));
document.addEventListener('page:shown', () => noteNextPaint('frame'));
"""
PLACE_OF_LINK = """((link) => {{
  link.scrollIntoView({{ block: 'nearest' }});
  const box = link.getBoundingClientRect();
  return {{ x: box.x + Math.min(box.width / 2, 120), y: box.y + box.height / 2 }};
}})([...document.querySelectorAll('{}')].at(-1))"""
CLICKS = {
    "Roles": '#tree a[href$="{path}roles/"]',
    "Nodes": '#tree a[href$="{path}nodes/"]',
    "Storage": '#tree a[href$="{path}disks/"]',
    "Cluster Events": '#tree a[href$="{path}events/"]',
    "a tab": '#page-tabs a[href$="{path}operations/"]',
    "overview": '#tree a[href$="{path}"]',
}


class Tab:
    """A tab that is driven through the DevTools protocol, because Playwright loses pages of the back/forward cache."""

    def __init__(self, context: BrowserContext, url: str) -> None:
        self.page = context.new_page()
        self.page.add_init_script(RECORD_PAINTS)
        self.page.goto(url)
        self._session = context.new_cdp_session(self.page)

    def click(self, selector: str) -> float:
        """Return the milliseconds from the release of the button."""
        self._rest()
        place = self._evaluate(PLACE_OF_LINK.format(selector)) | {"button": "left", "clickCount": 1}
        self._session.send("Input.dispatchMouseEvent", place | {"type": "mouseMoved", "button": "none"})
        self._session.send("Input.dispatchMouseEvent", place | {"type": "mousePressed"})
        time.sleep(HELD_SECONDS)
        self._session.send("Input.dispatchMouseEvent", place | {"type": "mouseReleased"})
        return self._painted()[0]

    def back(self) -> float:
        """Return the milliseconds. Raises AssertionError if the browser's cache was not used for a whole page."""
        self._rest()
        self._evaluate("sessionStorage.began = Date.now(); setTimeout(() => history.back())")
        milliseconds, way = self._painted()
        assert way != "load", "the back/forward cache is off"
        return milliseconds

    def _rest(self) -> None:
        time.sleep(REST_SECONDS)
        self._evaluate("delete sessionStorage.painted")

    def _painted(self) -> tuple[float, str]:
        until = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < until:
            time.sleep(REST_SECONDS)  # asking earlier would slow the page
            if found := self._evaluate("JSON.parse(sessionStorage.painted ?? 'null')"):
                return found[0], found[1]
        raise TimeoutError("no page was painted")

    def _evaluate(self, expression: str) -> Any:
        answer = self._session.send("Runtime.evaluate", {"expression": expression, "returnByValue": True})
        assert "exceptionDetails" not in answer, answer
        return answer["result"].get("value")


def page_changes(context: BrowserContext, address: str, path: str) -> Iterator[tuple[str, float]]:
    """Yield the milliseconds of each click, and of Back, in the cluster at `path`."""
    tab = Tab(context, address + path)
    for name, selector in CLICKS.items():
        yield name, tab.click(selector.format(path=path))
    for name in ("Roles", "Storage"):
        tab.click(CLICKS[name].format(path=path))
    yield "Back to Roles", tab.back()
    yield "Back to the overview", tab.back()
    tab.page.close()

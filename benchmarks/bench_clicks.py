"""Measures in Chromium how long people wait after common clicks, on the demo or with 8,000 machines.

Each figure is the median of several clicks, in milliseconds. The peer is the version of `--beside`.
"""

import sys
import time
from argparse import Namespace
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from statistics import geometric_mean, median

from playwright.sync_api import BrowserContext, Page

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.browser import chromium, open_page
from benchmarks.support.page_changes import CLICKS, page_changes
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

ROUNDS = 5
REST_SECONDS = 0.6  # a click on something that has just moved is ignored
DEMO = "from django.core.management import call_command; call_command('loaddemo')"
LIVE = "document.querySelector('[data-live-word]')?.textContent.trim() == 'Live' && window.positions.length"
FORECAST = "document.querySelector('[name=foretold]')"


def _timed(page: Page, act: Callable[[], object], condition: str) -> float:
    time.sleep(REST_SECONDS)
    began = time.monotonic()
    act()
    page.wait_for_function(f"() => {condition}", polling=10)
    return 1000 * (time.monotonic() - began)


def _click(page: Page, selector: str) -> Callable[[], object]:
    """Without the checks of Playwright, which take longer than some clicks."""
    target = page.locator(selector).first
    target.scroll_into_view_if_needed()
    box = target.bounding_box()
    assert box
    return partial(page.mouse.click, box["x"] + min(box["width"] / 2, 120), box["y"] + box["height"] / 2)


def _round(context: BrowserContext, cluster: str) -> Iterator[tuple[str, float]]:
    page = context.new_page()
    context.new_cdp_session(page).send("Network.clearBrowserCache")
    requests: list[object] = []
    page.on("request", lambda request: requests.append(request))
    yield "first load", _timed(page, partial(page.goto, f"{cluster}nodes/?view=list", wait_until="commit"), LIVE)
    yield "its requests", len(requests)
    page.goto(f"{cluster}roles/")
    page.wait_for_function(f"() => {LIVE}")
    row = '#rows > .row[data-name*="VM-0003"], #rows > .row[data-name="APP-PROD-01"]'
    name = page.locator(row).first.get_attribute("data-name")
    yield (
        "row to details",
        _timed(page, _click(page, row), f"document.getElementById('details').textContent.includes('{name}')"),
    )
    time.sleep(REST_SECONDS)
    yield (
        "move dialog",
        _timed(page, partial(page.keyboard.press, "m"), "document.querySelector('#dialog[open] [type=radio]')"),
    )
    page.close()
    page = open_page(context, f"{cluster}nodes/?view=list")
    _click(page, "#rows > .row")()
    page.wait_for_selector("#act-pause-drain")
    yield "drain plan", _timed(page, _click(page, "#act-pause-drain"), FORECAST)
    page.close()


def _medians(rounds: list[dict[str, float]]) -> dict[str, float]:
    """The first round only fills the caches."""
    return {name: median(one[name] for one in rounds[1:]) for name in rounds[0]}


def measure(options: Namespace, checkout: Path) -> Figures:
    server = Server(checkout, 1, nodes=64, machines=8000, add_clusters="" if options.large else DEMO)
    viewport = {"width": 1440, "height": 900}
    with server, chromium(server.address, Visitor(server).cookie("sessionid"), viewport=viewport) as context:
        path = f"/clusters/{'bench001' if options.large else 'amsterdam'}/"
        changes = _medians([dict(page_changes(context, server.address, path)) for _ in range(ROUNDS + 1)])
        others = _medians([dict(_round(context, server.address + path)) for _ in range(ROUNDS + 1)])
    return {"another page, geometric mean": geometric_mean(changes[name] for name in CLICKS), **changes, **others}


def main() -> None:
    parser = arguments(str(__doc__))
    parser.add_argument("--large", action="store_true", help="use a cluster with 8,000 machines instead of the demo")
    options = parser.parse_args()
    report("8,000 machines" if options.large else "the demo", options, partial(measure, options), {"its requests": 12})


if __name__ == "__main__":
    main()

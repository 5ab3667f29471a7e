"""A status wall shows changes of the clusters and the age of its data, and recovers without a user."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Route, expect

from tests.fixtures.browser import IGNORE_UPDATES
from tests.support.console_process import Console, Visitor
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

SCREEN = (1920, 1080)
NODE = "UTR-HV02"
ADD_WALL = """
from clusters.models import Wall
Wall.objects.get_or_create(slug="room", defaults={"name": "Operations room", "time_zone": "Europe/Amsterdam"})
"""
KEEP_FRAMES_APART = f"window.applyFrame = window.clusterConsole.applyFrame; {IGNORE_UPDATES}"
"""From then on, only the frames of the test change the wall, and not those of the server."""
SEND_FRAMES = """async count => {
  const { applyFrame } = window;
  const at = document.getElementById('at').outerHTML;
  const parts = ['wall-strips', 'wall-problems', 'wall-board'].map(id => document.getElementById(id).outerHTML);
  const row = '<li class="problem-row crit"><svg class="shape"></svg><b>SQL-01</b><span>Failed</span></li>';
  for (let round = 0; round < count; round++) {
    const rows = row.repeat(round % 7);
    applyFrame(parts.join('').replace('<li class="more', `${rows}<li class="more`).replaceAll('OK', `${round}`) + at);
    document.dispatchEvent(new CustomEvent('live:frame'));
  }
  applyFrame(parts.join('') + at);
  document.dispatchEvent(new CustomEvent('live:frame'));
  return document.getElementsByTagName('*').length;
}"""
COUNT_HIDDEN = """() => {
  const { applyFrame } = window.clusterConsole, list = document.getElementById('wall-problems');
  const row = '<li class="problem-row" data-count="5"><svg class="shape"></svg><b>SQL-01</b><span>Failed</span></li>';
  applyFrame(list.outerHTML.replace('<li class="more', `${row.repeat(30)}<li class="more`));
  document.dispatchEvent(new CustomEvent('live:frame'));
  const shown = document.getElementById('wall-problems');
  return [shown.querySelectorAll('[data-count="5"][hidden]').length, shown.querySelector('.more').textContent];
}"""
FONT_SIZES = """() => {
  const row = document.createElement('li');
  row.className = 'none';
  row.append(document.createElement('small'));
  document.getElementById('wall-problems').append(row);
  return [row.firstChild, document.body].map(element => getComputedStyle(element).fontSize);
}"""
MAX_GROWTH = 300_000  # bytes, for a thousand updates


@pytest.fixture
def wall(console: Console, sign_in: Callable[..., Page]) -> Page:
    """A browser with the size of a screen, and a wall that it can open."""
    console.manage("shell", "-v0", "-c", ADD_WALL)
    return sign_in(SCREEN)


def test_a_wall_follows_the_clusters_and_recovers_from_a_lost_connection(
    wall: Page, console: Console, resumed: Callable[[str, str], None]
) -> None:
    connection = Connection(wall)
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    wall.evaluate("window.untouched = true")
    strip, band, paused = wall.locator(".wall-strip").last, wall.locator("#band"), wall.locator(".board-node.work")
    expect(paused).to_have_count(0)

    resumed("utrecht", NODE)
    visitor = Visitor(console, "admin", console.password)
    visitor.post("/clusters/utrecht/do/pause?kind=node", key=NODE, token="a-wall")
    expect(paused).to_have_count(1)
    expect(band).to_be_hidden()

    connection.interrupt()
    expect(band).to_be_visible()
    expect(band).to_contain_text("NO CONNECTION since")
    expect(strip.get_by_text("Unknown")).to_be_visible()
    seconds = wall.locator("#wall-seconds")
    expect(seconds).not_to_have_text(seconds.inner_text())

    visitor.post("/clusters/utrecht/do/resume?kind=node", key=NODE, token="a-wall-again")
    connection.restore()
    expect(paused).to_have_count(0)
    expect(band).to_be_hidden()
    expect(strip.get_by_text("Unknown")).to_be_hidden()
    assert wall.evaluate("window.untouched")


def test_a_wall_shows_the_right_time_after_the_clock_of_its_computer_was_set(wall: Page) -> None:
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    wall.evaluate("{ const right = Date.now; window.right = right; Date.now = () => right() + 3 * 3600e3; }")
    wall.wait_for_function("() => Math.abs(clusterConsole.now() - right()) < 5000")
    wall.wait_for_function("() => Math.abs(clusterConsole.lastMessage() - right()) < 15000")


def test_the_time_since_when_there_is_no_problem_is_readable(wall: Page) -> None:
    wall.goto("/wall/room/")
    sizes = wall.evaluate(FONT_SIZES)
    assert sizes[0] == sizes[1]


def test_updates_do_not_increase_the_memory_of_a_wall(wall: Page) -> None:
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    wall.evaluate(KEEP_FRAMES_APART)
    elements, devtools = wall.evaluate(SEND_FRAMES, 100), wall.context.new_cdp_session(wall)

    def memory() -> int:
        devtools.send("HeapProfiler.collectGarbage")
        return int(devtools.send("Runtime.getHeapUsage")["usedSize"])

    before = memory()
    assert wall.evaluate(SEND_FRAMES, 1000) == elements
    assert memory() - before < MAX_GROWTH


def test_the_number_of_further_problems_counts_the_roles_of_each_row(wall: Page) -> None:
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    hidden, text = wall.evaluate(COUNT_HIDDEN)
    assert hidden
    assert text == f"+ {hidden * 5} more"


def test_a_long_note_of_a_cluster_is_readable(wall: Page) -> None:
    wall.goto("/wall/room/")
    line, note = wall.locator(".wall-strip").first, wall.locator(".wall-strip .strip-note").first
    height = line.evaluate("line => line.offsetHeight")
    note.evaluate("note => { note.textContent = 'Disk witness offline'; }")
    assert note.evaluate("note => note.scrollWidth <= note.clientWidth && note.scrollHeight < note.clientHeight * 1.1")
    assert line.evaluate("line => line.offsetHeight") == height


def test_an_unchanged_wall_has_no_animations(wall: Page) -> None:
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    assert wall.evaluate("document.getAnimations().length") == 0
    shift = 4  # pixels by which the picture moves
    assert wall.evaluate("document.documentElement.scrollHeight - innerHeight") <= shift


def test_a_wall_loads_a_new_version_by_itself_but_no_error_page(wall: Page) -> None:
    connection, server = Connection(wall), {"is": "away"}

    def answer(route: Route) -> None:
        """Answer the script of the page like a proxy without its server, or like a server with another version."""
        if "x-requested-with" not in route.request.headers:
            route.fallback()
        elif server["is"] == "away":
            route.fulfill(status=503, body="The server is away")
        else:
            page = route.fetch()
            route.fulfill(response=page, body=page.text().replace("/js/wall.", "/js/wall.new."))

    wall.clock.install()
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("live")
    wall.evaluate("document.body.dataset.first = ''")
    wall.route("**/wall/room/", answer)
    band, first = wall.locator("#band"), wall.locator("body[data-first]")
    for state in ("away", "new"):
        server["is"] = state
        expect(band).to_be_hidden()
        expect(first).to_have_count(1)
        connection.interrupt()
        expect(band).to_be_visible()
        connection.restore()
        expect(band).to_be_hidden()
        with wall.expect_response("**/wall/room/"):
            wall.clock.run_for(25_000)
    expect(first).to_have_count(0)
    expect(wall.locator("#wall-age")).to_contain_text("live")

"""A status wall shows changes of the clusters and the age of its data, and recovers without a user."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.console_process import Console, Visitor
from tests.support.interrupted_connection import Connection

pytestmark = pytest.mark.browser

SCREEN = (1920, 1080)
NODE = "UTR-HV02"
ADD_WALL = """
from clusters.models import Wall
Wall.objects.get_or_create(slug="room", defaults={"name": "Operations room", "time_zone": "Europe/Amsterdam"})
"""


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
    expect(wall.locator("#wall-age")).to_contain_text("Live")
    wall.evaluate("window.untouched = true")
    answer, band, paused = wall.locator("#wall-answer"), wall.locator("#band"), wall.locator(".column .node.work")
    expect(paused).to_have_count(0)

    resumed("utrecht", NODE)
    visitor = Visitor(console, "admin", console.password)
    visitor.post("/clusters/utrecht/do/pause?kind=node", key=NODE, token="a-wall")
    expect(paused).to_have_count(1)
    expect(band).to_be_hidden()

    connection.interrupt()
    expect(band).to_be_visible()
    expect(band).to_contain_text("No connection to the console.")
    expect(answer).to_be_hidden()

    visitor.post("/clusters/utrecht/do/resume?kind=node", key=NODE, token="a-wall-again")
    connection.restore()
    expect(paused).to_have_count(0)
    expect(band).to_be_hidden()
    expect(answer).to_be_visible()
    assert wall.evaluate("window.untouched")


@pytest.mark.thorough
def test_a_wall_shows_the_right_time_after_the_clock_of_its_computer_was_set(wall: Page) -> None:
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("Live")
    wall.evaluate("{ const right = Date.now; window.right = right; Date.now = () => right() + 3 * 3600e3; }")
    wall.wait_for_function("() => Math.abs(clusterConsole.now() - right()) < 5000")
    wall.wait_for_function("() => Math.abs(clusterConsole.lastMessage() - right()) < 15000")


@pytest.mark.thorough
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
            route.fulfill(response=page, body=page.text().replace("/js/all.", "/js/all.new."))

    wall.clock.install()
    wall.goto("/wall/room/")
    expect(wall.locator("#wall-age")).to_contain_text("Live")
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
    expect(wall.locator("#wall-age")).to_contain_text("Live")

"""The use of processor, memory, storage and network on a page is loaded and updated automatically."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, Route, expect

from tests.fixtures.browser import LOAD_READINGS_ONCE, NARROW, WIDE
from tests.support.browser.choosing import choose

pytestmark = pytest.mark.browser

MACHINE = "/clusters/amsterdam/roles/SQL-PROD-02"
IN_A_LIST = "/clusters/amsterdam/roles/?q=SQL-PROD&sel=SQL-PROD-02"
NODE = "/clusters/utrecht/nodes/?sel=UTR-HV01"
INTERVAL_MILLISECONDS = 10_000
SHOW_DISCONNECTED_PAGE = """() => {
  fetch('/find/?q=earlier');
  document.body.classList.add('stale');
  document.dispatchEvent(new Event('visibilitychange'));
  fetch('/find/?q=later');
}"""
"""One script, so that no update from the server can reconnect the page in between. Its first and its last request show
which requests the page sends meanwhile."""


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("size", "scheme", "language", "words"),
    [(WIDE, "light", "en", "Storage: "), (NARROW, "dark", "nl", "Opslag: ")],
    ids=["wide", "narrow"],
)
def test_the_page_of_a_machine_shows_readings_with_a_text_alternative(
    sign_in: Callable[..., Page], size: tuple[int, int], scheme: str, language: str, words: str
) -> None:
    page = sign_in(size, scheme, language)
    page.goto(MACHINE)
    expect(page.locator(".lanes b").first).to_contain_text(" %")
    pictures = page.get_by_role("img").and_(page.locator(".curve"))
    assert [words in (pictures.nth(place).get_attribute("aria-label") or "") for place in range(4)].count(True) == 1
    assert pictures.first.bounding_box()["width"] > 200
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_new_page_loads_readings_once(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    requests: list[str] = []

    def answer_late(route: Route) -> None:
        requests.append(route.request.url)
        expect(page.locator("[data-live-word]")).to_have_text(
            "Live"
        )  # at the first update, the page might load readings again
        route.continue_()

    page.add_init_script("AbortSignal.timeout = () => new AbortController().signal")  # wait also on a slow computer
    page.route("**/usage/**", answer_late)
    page.goto(MACHINE)
    page.locator(".lanes").wait_for()
    assert len(requests) == 1


@pytest.mark.thorough
def test_readings_are_updated_while_the_page_is_visible(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.clock.install()
    page.goto(MACHINE)
    page.locator(".lanes").wait_for()
    with page.expect_response(lambda answer: "/usage/role/" in answer.url and "at=2" in answer.url) as requests:
        page.clock.fast_forward(INTERVAL_MILLISECONDS)
    assert requests.value.status in (200, 204)


@pytest.mark.thorough
def test_hidden_readings_are_not_loaded(sign_in: Callable[..., Page]) -> None:
    page = sign_in(NARROW)  # where lists show no details of roles
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url) if "/readings/" in request.url else None)
    page.clock.install()
    page.goto(IN_A_LIST)
    expect(page.locator("[data-live-word]")).to_have_text("Live")
    page.clock.fast_forward(2 * INTERVAL_MILLISECONDS)
    assert requests == []


def test_selecting_another_machine_shows_its_readings(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(IN_A_LIST)
    page.locator(".curves").wait_for()
    page.locator('#rows [data-name="SQL-PROD-03"]').click()
    expect(page.locator('[data-readings$="/SQL-PROD-03"] .curves')).to_be_visible()


def test_an_update_of_the_page_keeps_the_readings(
    sign_in: Callable[..., Page], resumed: Callable[[str, str], None]
) -> None:
    resumed("utrecht", "UTR-HV01")
    page = sign_in()
    page.add_init_script(LOAD_READINGS_ONCE)
    page.goto(NODE)
    expect(page.locator(".curves b").nth(1)).to_contain_text("GB")
    page.evaluate("window.kept = document.querySelector('.curves')")
    for action, word in (("pause", "Paused"), ("resume", "Up")):
        choose(page, action)
        page.locator("#ask button.primary").click()
        expect(page.locator(".glance-headline")).to_contain_text(word)
        assert page.evaluate("document.querySelector('.curves') === window.kept && window.kept.isConnected")


def test_readings_are_not_loaded_without_a_connection(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto(MACHINE)
    page.locator(".lanes").wait_for()
    requests: list[str] = []
    page.on("request", lambda request: requests.append(request.url.rpartition("/")[2]))
    with page.expect_response("**/find/?q=later"):
        page.evaluate(SHOW_DISCONNECTED_PAGE)
    assert requests[requests.index("?q=earlier") + 1 : requests.index("?q=later")] == []


@pytest.mark.thorough
def test_another_period_stays_chosen_and_keeps_the_focus(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.clock.install()
    page.goto(MACHINE)
    page.get_by_role("button", name="Day", exact=True).focus()
    page.keyboard.press("Enter")
    expect(page.locator('[data-span="day"]')).to_have_attribute("aria-pressed", "true")
    page.clock.fast_forward(INTERVAL_MILLISECONDS)
    expect(page.locator('[data-span="day"]')).to_be_focused()
    page.reload()
    expect(page.locator('[data-span="day"]')).to_have_attribute("aria-pressed", "true")


@pytest.mark.thorough
def test_the_buttons_of_a_panel_that_was_loaded_later_work(sign_in: Callable[..., Page]) -> None:
    page = sign_in()
    page.goto("/clusters/amsterdam/placement/")
    page.locator("#balancing").get_by_role("button", name="Change settings").click()
    expect(page.get_by_role("dialog")).to_contain_text("Recommend only")

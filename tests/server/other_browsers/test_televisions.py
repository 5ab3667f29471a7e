"""The wall works in the browsers of televisions. A browser that is too old says so."""

import pytest

from tests.server.other_browsers import wall
from tests.server.other_browsers.old_chromium import old_chromium

pytestmark = pytest.mark.other_browsers


@pytest.mark.parametrize("version", [94, 108])
def test_a_television_is_paired_and_shows_an_outage_in_red(version, console, administrator, tmp_path, capfd):
    with old_chromium(version, f"{console.address}/wall/", tmp_path) as screen:
        wall.pair(screen, administrator, f"tv{version}", tmp_path)
        wall.check_outage(screen, administrator, f"tv{version}", tmp_path)
    assert "Uncaught" not in capfd.readouterr().err


def test_a_browser_that_is_too_old_for_the_wall_shows_only_that(console, tmp_path):
    with old_chromium(90, f"{console.address}/wall/", tmp_path) as screen:
        screen.wait_for(".old-browser", "too old for the wall")
        assert screen.text("body") == screen.text(".old-browser")
        screen.save_picture(tmp_path / "message.png")


def test_a_browser_that_is_too_old_for_the_console_says_so(console, tmp_path):
    with old_chromium(108, console.address, tmp_path) as browser:
        browser.wait_for(".old-browser", "too old for the console")
        browser.save_picture(tmp_path / "message.png")

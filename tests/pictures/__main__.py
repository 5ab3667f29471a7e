"""Starts a console with the demo and a browser, begins the wizards, and follows the tour."""

from pathlib import Path
from tempfile import TemporaryDirectory

from tests.pictures.tour import follow_tour
from tests.pictures.wizards import LAB_NAMES, begin_wizards
from tests.support.chromium import CLICK_AT_ONCE, PATIENCE_MILLISECONDS, started_chromium
from tests.support.console_process import Console, Visitor

with TemporaryDirectory() as folder, Console(Path(folder), **LAB_NAMES) as console, started_chromium() as browser:
    console.manage("migrate", "--verbosity", "0")
    console.manage("collectstatic", "--no-input", "--verbosity", "0")
    console.manage("firststart", "--rehearse", "--full-demo")
    console.manage("shell", "-c", "from clusters.models import Wall; Wall.objects.update(time_zone='Europe/Amsterdam')")
    console.serve()
    context = browser.new_context(
        base_url=console.address,
        viewport={"width": 1440, "height": 860},
        locale="en-GB",
        timezone_id="Europe/Amsterdam",
    )
    context.set_default_timeout(PATIENCE_MILLISECONDS)
    context.add_init_script(CLICK_AT_ONCE)
    cookies = Visitor(console, "admin", console.password).cookies
    context.add_cookies([{"name": name, "value": value, "url": console.address} for name, value in cookies.items()])
    begin_wizards(context.new_page(), console)
    follow_tour(context.new_page())

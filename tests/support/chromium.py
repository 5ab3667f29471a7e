"""Starts Debian's Chromium. All tests of a process share it, because a process can run Playwright only once."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from playwright.sync_api import Browser

PATIENCE_MILLISECONDS = 120_000  # only failing tests wait that long, and tests on a very busy computer
CLICK_AT_ONCE = """document.addEventListener('DOMContentLoaded', () => {
  if (window.clusterConsole) window.clusterConsole.rememberLayout = () => {};
});"""
"""An initial script: pages accept clicks on elements that have just moved, because tests click faster than people."""
SHOW_OPERATIONS = "() => localStorage.setItem('tray', 'true')"
"""Opens the operations pane on every page that is loaded next."""
ARGUMENTS = [
    "--no-sandbox",
    "--disable-dev-shm-usage",
    # Otherwise every new window renders the suggestions of its address bar, which takes longer than to load a page.
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
]


@pytest.fixture(scope="session")
def chromium() -> Iterator[Browser]:
    """The shared browser. Each test uses its own contexts."""
    with started_chromium() as browser:
        yield browser


@contextmanager
def started_chromium() -> Iterator[Browser]:
    from playwright.sync_api import expect, sync_playwright

    # The shell is Chromium without windows. That saves about a second of processor time in each test.
    program = shutil.which("chromium-headless-shell") or shutil.which("chromium")
    assert program, "Chromium is missing; .ci/packages installs it"
    expect.set_options(timeout=PATIENCE_MILLISECONDS)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=ARGUMENTS)
        yield browser
        browser.close()

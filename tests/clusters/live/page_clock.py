"""Stops the clock of a page, so that a busy computer does not change what it shows."""

from playwright.sync_api import Error, Page


def stop_clock(page: Page) -> None:
    """Stop the clock within a second of its time. `page.clock.run_for` and `fast_forward` then move it."""
    try:
        page.clock.pause_at(_next_second(page))
    except Error:
        # On a busy computer, that second was over already. The clock stands still since then, but too early.
        page.clock.pause_at(_next_second(page))


def _next_second(page: Page) -> float:
    return float(page.evaluate("Date.now() / 1000 + 1"))

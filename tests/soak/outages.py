"""Restarts and kills of the server, and interruptions of the connection, from which an open page recovers."""

import re
import time
from itertools import cycle
from random import Random

from playwright.sync_api import Page, expect

from tests.support.console_process import Console
from tests.support.interrupted_connection import Connection

MAX_OUTAGE_SECONDS = 45
RECOVERY_MILLISECONDS = 240_000


class Outages:
    """Create it before the page is opened."""

    def __init__(self, console: Console, page: Page, chance: Random) -> None:
        self._console, self._page, self._chance = console, page, chance
        self._connection = Connection(page)
        self._kinds = cycle((self._kill, self._interrupt, self._restart, self._interrupt))

    def cause(self, may_stop_server: bool) -> None:
        """Cause the next outage, and wait until the page has recovered."""
        outage = next(self._kinds) if may_stop_server else self._interrupt
        outage()
        ended = time.monotonic()
        expect(self._page.locator("body")).not_to_have_class(
            re.compile("stale|actions-off"), timeout=RECOVERY_MILLISECONDS
        )
        expect(self._page.locator("#band")).to_be_hidden(timeout=RECOVERY_MILLISECONDS)
        print(f"{outage.__name__.strip('_')}: recovered after {time.monotonic() - ended:.0f} s", flush=True)

    def _interrupt(self) -> None:
        self._connection.interrupt()
        self._wait()
        self._connection.restore()

    def _restart(self) -> None:
        self._console.stop()
        self._kill()

    def _kill(self) -> None:
        port = self._console.port
        self._console.kill()
        self._wait()
        self._console.serve(port)

    def _wait(self) -> None:
        self._page.wait_for_timeout(self._chance.uniform(0, 1000 * MAX_OUTAGE_SECONDS))

"""The console's side of a connection to servers of the lab."""

import asyncio
from contextlib import suppress

from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account
from clusters.contract.backend import Refused
from clusters.domain.messages import say

PATIENCE_SECONDS = 120  # only failing tests wait that long
PATIENT = Timing(patience_s=60, heartbeat_s=1, collect_s=0.01, poll_s=600, unreachable_s=600, start_s=60, retry_s=0.2)
"""Reacts quickly, and has no time limit that a busy computer would exceed."""


class StoredPassword:
    """Behaves like the console's credentials: a refused password is withheld until one is saved."""

    def __init__(self, password):
        self.save(password)

    def save(self, password):
        self.password, self.is_refused = password, False

    async def read(self, name):
        if self.is_refused:
            raise Refused(say("password-blocked"))
        return self.password

    async def mark_refused(self, name, password):
        self.is_refused = self.is_refused or password == self.password

    def account(self, options):
        return Account(parse_options(options), self.read, self.mark_refused)


async def until(condition):
    """Return the first true result of a condition that other threads fulfil."""
    async with asyncio.timeout(PATIENCE_SECONDS):
        while not (result := condition()):
            with suppress(TimeoutError):
                await asyncio.wait_for(asyncio.Event().wait(), 0.01)
        return result

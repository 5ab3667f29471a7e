"""The console's side of a connection to servers of the lab."""

import asyncio
import threading

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from clusters.domain.times.refused_logons import RefusedLogons
from tests.support.jumping_time import tick

PATIENCE_SECONDS = 120  # only failing tests wait that long
PATIENT = Timing(patience_s=60, heartbeat_s=1, collect_s=0.01, poll_s=600, unreachable_s=600, start_s=60, retry_s=0.2)
"""Reacts quickly, and has no time limit that a busy computer would exceed."""


class StoredPassword:
    """Behaves like the console's credentials: a refused password is withheld until one is saved."""

    def __init__(self, password):
        self._lock = threading.Lock()
        self.save(password)

    @property
    def is_refused(self):
        return bool(self.stored.in_a_row)

    def save(self, password):
        self.password, self.stored = password, RefusedLogons()

    async def read(self, name):
        if self.is_refused:
            raise Refused(say("password-blocked"))
        return self.password

    async def mark_refused(self, name, password):
        self.change(password, lambda found: found.refused("", clock.now().timestamp()))

    def refused_password(self):
        return self.password

    def refusals(self, password):
        return self.stored if password == self.password else RefusedLogons()

    def change(self, password, change):
        with self._lock:
            if password != self.password:
                return None
            before, self.stored = self.stored, change(self.stored)
            return before

    def account(self, options, shared=None):
        return Account(parse_options(options), self.read, shared=shared, store=self)

    def account_of_a_test(self, options):
        return Account(parse_options(options), self.read, self.mark_refused)


async def until(condition):
    """Return the first true result of a condition that other threads fulfil."""
    async with asyncio.timeout(PATIENCE_SECONDS):
        while not (result := condition()):
            await tick(0.01)
        return result

"""Lets logons run one after the other, and none after a refusal: an account is locked after a few wrong passwords."""

import math
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from clustermgr.backends.windows.remoting.errors import WrongPassword
from clusters.domain.messages import say

OVERDUE_SECONDS = 2.0  # a logon on a node that hangs does not hold up the others for longer
# With HTTPS, a logon includes its request, which may take seconds. A refusal comes much sooner.
# For so long after an accepted logon, the next one waits only this time.
TRUSTED_SECONDS = 10
TRUSTED_OVERDUE_SECONDS = 0.5
MAX_LOGONS = 4  # at the same time, including overdue ones: fewer than the usual limit of 5 wrong passwords


class Logons:
    """All logons with one password, in the threads of the sessions. They run one after the other."""

    def __init__(self, user: str, password: str) -> None:
        self.user = user
        self.password = password
        self.is_refused = False
        self.stored_at = math.inf  # when the refusal was stored
        self.on_refusal: Callable[[], object] = lambda: None
        self._accepted_at = -math.inf
        self._begun: list[tuple[object, float]] = []  # with the cluster of each
        self._changed = threading.Condition()

    @contextmanager
    def attempt(self, cluster: object) -> Iterator[None]:
        """Wait until the password may be sent. Raises WrongPassword."""
        with self._changed:
            while not self.is_refused and not self._may_begin(cluster):
                self._changed.wait(0.1)
            if self.is_refused:
                raise self.error()
            self._begun.append(attempt := (cluster, time.monotonic()))
        try:
            yield
        finally:
            with self._changed:
                self._begun.remove(attempt)
                self._changed.notify_all()

    def accept(self) -> None:
        self._accepted_at = time.monotonic()

    def refuse(self) -> WrongPassword:
        """Stop all further logons, and return the error to raise."""
        self.is_refused = True
        self.on_refusal()
        return self.error()

    def error(self) -> WrongPassword:
        return WrongPassword(say("windows-password-refused", user=self.user))

    def _may_begin(self, cluster: object) -> bool:
        """While the password is known to be right, one cluster does not wait for the logons of others."""
        now = time.monotonic()
        is_trusted = now - self._accepted_at < TRUSTED_SECONDS
        begun = [began for other, began in self._begun if other is cluster or not is_trusted]
        overdue_s = TRUSTED_OVERDUE_SECONDS if is_trusted else OVERDUE_SECONDS
        limit = MAX_LOGONS if self._accepted_at > -math.inf else 2
        return len(begun) < limit and all(now - began > overdue_s for began in begun)

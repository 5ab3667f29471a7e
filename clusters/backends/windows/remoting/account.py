"""The account of the console, and its protection: a refused password is not sent again, so that it is never locked."""

import asyncio
import math
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from importlib.util import find_spec

from clusters.backends.access_checks import Secrets
from clusters.backends.base import BackendError
from clusters.backends.windows.options import Authentication, Settings
from clusters.backends.windows.remoting.errors import Lost, WrongPassword
from clusters.domain.messages import say

MarkRefused = Callable[[str, str], Awaitable[object]]
"""Store that the password with this name and value was refused: `Secrets` then raises until a password is saved."""

OVERDUE_S = 2.0  # a logon on a node that hangs does not hold up the others for longer
# With HTTPS, a logon includes its request, which may take seconds. A refusal comes much sooner.
TRUSTED_S, TRUSTED_OVERDUE_S = 10, 0.5  # for so long after an accepted logon, the next one waits only this time
MAX_LOGONS = 4  # at the same time, including overdue ones: fewer than the usual limit of 5 wrong passwords


class Logons:
    """All logons with one password, in the threads of the sessions. They run one after the other."""

    def __init__(self, user: str, password: str, on_refusal: Callable[[], object]) -> None:
        self.user = user
        self.password = password
        self.is_refused = False
        self._on_refusal = on_refusal
        self._accepted_at = -math.inf
        self._begun: list[float] = []
        self._changed = threading.Condition()

    @contextmanager
    def attempt(self) -> Iterator[None]:
        """Wait until the password may be sent. Raises WrongPassword."""
        with self._changed:
            while not self.is_refused and not self._may_begin():
                self._changed.wait(0.1)
            if self.is_refused:
                raise self.error()
            self._begun.append(began := time.monotonic())
        try:
            yield
        finally:
            with self._changed:
                self._begun.remove(began)
                self._changed.notify_all()

    def accept(self) -> None:
        self._accepted_at = time.monotonic()

    def refuse(self) -> WrongPassword:
        """Stop all further logons, and return the error to raise."""
        self.is_refused = True
        self._on_refusal()
        return self.error()

    def error(self) -> WrongPassword:
        return WrongPassword(say("windows-password-refused", user=self.user))

    def _may_begin(self) -> bool:
        now = time.monotonic()
        overdue_s = TRUSTED_OVERDUE_S if now - self._accepted_at < TRUSTED_S else OVERDUE_S
        limit = MAX_LOGONS if self._accepted_at > -math.inf else 2
        return len(self._begun) < limit and all(now - began > overdue_s for began in self._begun)


class Account:
    """Reads the password for each new session. Without `mark_refused`, only another password ends a refusal."""

    def __init__(self, settings: Settings, secrets: Secrets, mark_refused: MarkRefused | None = None) -> None:
        self.settings = settings
        self._secrets = secrets
        self._mark_refused = mark_refused
        self._logons: Logons | None = None
        self._marking: asyncio.Future[object] | None = None
        self._lock = asyncio.Lock()

    async def logons(self) -> Logons:
        """Return what a new session signs in with. Raises WrongPassword, and Lost if Kerberos is not installed."""
        if self.settings.authentication is Authentication.KERBEROS and not is_kerberos_installed():
            raise Lost(say("windows-kerberos-not-installed"))
        async with self._lock:
            is_marked = await self.store_refusal()
            try:
                password = await self._secrets(self.settings.credential)
            except BackendError as error:
                raise WrongPassword(error.message) from error
            if self._logons is None or self._logons.password != password or is_marked:
                loop = asyncio.get_running_loop()
                self._logons = Logons(self.settings.user, password, lambda: loop.call_soon_threadsafe(self._mark))
                self._marking = None
            if self._logons.is_refused:
                raise self._logons.error()
            return self._logons

    async def store_refusal(self) -> bool:
        """Wait until a refusal of the password is stored. Return whether there is a stored one."""
        self._mark()
        if (marking := self._marking) is None:
            return False
        await asyncio.wait([marking])
        if marking.cancelled() or marking.exception():  # the database is away: the next call tries again
            self._marking = None
        return self._marking is not None

    def _mark(self) -> None:
        if self._mark_refused and self._logons and self._logons.is_refused and self._marking is None:
            self._marking = asyncio.ensure_future(self._mark_refused(self.settings.credential, self._logons.password))


def kerberos_name(user: str) -> str:
    """Return the account as Kerberos needs it. For the short name of a domain, the default realm is used."""
    domain, _, name = user.rpartition("\\")
    if "@" in name:
        name, _, domain = name.rpartition("@")
    elif "." not in domain:
        return name
    return f"{name}@{domain.upper()}"


def is_kerberos_installed() -> bool:
    """Return whether the optional packages for Kerberos are there."""
    return all(find_spec(package) for package in ("gssapi", "krb5"))

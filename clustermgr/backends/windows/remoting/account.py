"""The account of the console. A refused password is not sent again, so that the account is never locked."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, MutableMapping
from importlib.util import find_spec

from clustermgr.backends.windows.options import Authentication, Settings
from clustermgr.backends.windows.remoting.errors import Lost, WrongPassword
from clustermgr.backends.windows.remoting.logons import Logons
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import BackendError
from clusters.domain.messages import say
from clusters.domain.text.domain_accounts import domain_account

MarkRefused = Callable[[str, str], Awaitable[object]]
"""Store that the password with this name and value was refused: `Secrets` then raises until a password is saved."""
SharedLogons = MutableMapping[tuple[str, str], Logons]
"""By account and password, for clusters that use the same account of a domain."""

log = logging.getLogger(__name__)


class Account:
    """Reads the password for each new session. Without `mark_refused`, only another password ends a refusal."""

    def __init__(
        self,
        settings: Settings,
        secrets: Secrets,
        mark_refused: MarkRefused | None = None,
        shared: SharedLogons | None = None,
    ) -> None:
        self.settings = settings
        self._secrets = secrets
        self._mark_refused = mark_refused
        self._known = shared if shared is not None and domain_account(settings.user) else {}
        self._logons: Logons | None = None
        self._marking: asyncio.Task[None] | None = None

    async def logons(self) -> Logons:
        """Return what a new session signs in with. Raises WrongPassword and Lost."""
        if self.settings.authentication is Authentication.KERBEROS and not is_kerberos_installed():
            raise Lost(say("windows-kerberos-not-installed"))
        await self.store_refusal()
        began = time.monotonic()
        loop = asyncio.get_running_loop()
        password = await self._password()
        key = domain_account(self.settings.user), password
        logons = self._known.get(key)
        # A password that can be read after its refusal was stored has been saved again.
        if logons is None or logons.stored_at < began:
            logons = self._known[key] = Logons(self.settings.user, password)
        self._logons, logons.on_refusal = logons, lambda: loop.call_soon_threadsafe(self._begin_marking, logons)
        if logons.is_refused:
            raise logons.error()
        return logons

    async def store_refusal(self) -> None:
        """Wait until a refusal of the password is stored, if there is one."""
        if self._logons:
            self._begin_marking(self._logons)
        if self._marking and not self._marking.done():
            await asyncio.wait([self._marking])

    async def _password(self) -> str:
        try:
            return await self._secrets(self.settings.credential)
        except BackendError as error:
            raise WrongPassword(error.message) from error
        except Exception as error:  # the database is away: open sessions continue
            log.warning("the password of %r could not be read: %r", self.settings.user, error)
            raise Lost(say("backend-failed")) from error

    def _begin_marking(self, logons: Logons) -> None:
        is_due = logons.is_refused and logons.stored_at > time.monotonic()
        if self._mark_refused and is_due and (self._marking is None or self._marking.done()):
            self._marking = asyncio.create_task(self._mark(self._mark_refused, logons))

    async def _mark(self, mark_refused: MarkRefused, logons: Logons) -> None:
        try:
            await mark_refused(self.settings.credential, logons.password)
        except Exception as error:  # the next session tries again
            log.warning("the refusal of the password of %r could not be stored: %s", logons.user, type(error).__name__)
        else:
            logons.stored_at = time.monotonic()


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

"""The account of the console. `Logons` decides when its password may be sent, so that it is never locked."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, MutableMapping
from importlib.util import find_spec

from clustermgr.backends.windows.options import Authentication, Settings
from clustermgr.backends.windows.remoting.errors import Lost, WrongPassword
from clustermgr.backends.windows.remoting.logons import Logons
from clustermgr.backends.windows.remoting.refusal_record import RefusalStore
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import BackendError
from clusters.domain.messages import say
from clusters.domain.text.domain_accounts import domain_account

MarkRefused = Callable[[str, str], Awaitable[object]]
"""Store that the password with this name and value was refused: `Secrets` raises until it is saved or accepted."""
SharedLogons = MutableMapping[tuple[str, str], Logons]
"""By account and password, for clusters that use the same account of a domain."""

log = logging.getLogger(__name__)


class Account:
    """Reads the password for each new session. A backend has a `store`; a single test has at most `mark_refused`."""

    def __init__(
        self,
        settings: Settings,
        secrets: Secrets,
        mark_refused: MarkRefused | None = None,
        shared: SharedLogons | None = None,
        store: RefusalStore | None = None,
    ) -> None:
        self.settings = settings
        self._secrets = secrets
        self._mark_refused = mark_refused
        self._known = shared if shared is not None and domain_account(settings.user) else {}
        self._store = store
        self.latest_logons: Logons | None = None

    async def logons(self) -> Logons:
        """Return what a new session signs in with. Raises WrongPassword and Lost."""
        if self.settings.authentication is Authentication.KERBEROS and not is_kerberos_installed():
            raise Lost(say("windows-kerberos-not-installed"))
        await self.store_refusal()
        password = await self._password()
        key = domain_account(self.settings.user), password
        self.latest_logons = self._known.setdefault(key, Logons(self.settings.user, password, self._store))
        return self.latest_logons

    async def store_refusal(self) -> None:
        """Store that the password of a test was refused, if it was."""
        logons = self.latest_logons
        if logons and logons.is_refused and (mark_refused := self._mark_refused):
            self._mark_refused = None
            try:
                await asyncio.shield(mark_refused(self.settings.credential, logons.password))
            except Exception as error:  # the next session tries again
                self._mark_refused = mark_refused
                log.warning("the refusal of %r could not be stored: %s", logons.user, type(error).__name__)

    async def _password(self) -> str:
        try:
            return await self._stored_password()
        except BackendError as error:
            raise WrongPassword(error.message) from error
        except Exception as error:  # the database is away: open sessions continue
            log.warning("the password of %r could not be read: %r", self.settings.user, error)
            raise Lost(say("backend-failed")) from error

    async def _stored_password(self) -> str:
        try:
            return await self._secrets(self.settings.credential)
        except BackendError as error:
            if self._store is None or error.message.code != "password-blocked":
                raise
            return await asyncio.to_thread(self._store.refused_password)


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

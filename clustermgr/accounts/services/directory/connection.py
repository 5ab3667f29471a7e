"""Encrypted connections to the servers of a directory. The optional packages are imported when one is opened."""

import ssl
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib import import_module
from tempfile import NamedTemporaryFile
from typing import Any, Self

from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.directories import Server, parse_server
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.problems import DirectoryError, DirectoryProblem
from clustermgr.accounts.services.directory.time_limit import call_within
from clusters.contract.certificates import as_trust_anchors

LIMIT_SECONDS = 3  # for connecting, and for each request
Entry = tuple[str, dict[str, list[bytes]]]
"""A distinguished name, and the attributes by their names in lower case."""


def library(name: str = "ldap") -> Any:
    """Return a module of the optional packages. Raises DirectoryError."""
    try:
        return import_module(name)
    except ImportError as error:
        raise DirectoryError(DirectoryProblem.NOT_INSTALLED, str(error)) from error


@contextmanager
def directory_errors(base: str = "") -> Iterator[None]:
    """Turn the errors of python-ldap into DirectoryError."""
    ldap = library()
    try:
        yield
    except ldap.TIMEOUT as error:
        raise DirectoryError(DirectoryProblem.NO_RESPONSE) from error
    except (ldap.SERVER_DOWN, ldap.CONNECT_ERROR) as error:
        raise DirectoryError(DirectoryProblem.NO_CONNECTION, _detail(error)) from error
    except (ldap.NO_SUCH_OBJECT, ldap.REFERRAL) as error:
        raise DirectoryError(DirectoryProblem.NO_BASE, base) from error
    except ldap.LDAPError as error:
        raise DirectoryError(DirectoryProblem.FAILED, _detail(error)) from error


class Connection:
    """A connection to one server whose certificate is verified. All methods raise DirectoryError."""

    def __init__(self, server: Server, ca_certificate: str) -> None:
        self._ldap = library()
        self._is_stuck = False
        with directory_errors():
            self.raw = self._ldap.initialize(str(server))
            self._set_options(ca_certificate)
            if server.uses_starttls:
                self._with_handshake(self.raw.start_tls_s)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """End the connection."""
        if self._is_stuck:
            return  # each further call would wait for the one that hangs
        with suppress(self._ldap.LDAPError):
            self.raw.unbind_s()

    @sensitive_variables()
    def refusal(self, name: str, password: str) -> str:
        """Sign in. Return why the server refuses the password, or "" if it is right."""
        if not name or not password:
            return "empty password"  # servers accept it as an anonymous sign-in
        ldap = self._ldap
        refused = (ldap.INVALID_CREDENTIALS, ldap.INAPPROPRIATE_AUTH, ldap.INVALID_DN_SYNTAX)
        locked = (ldap.UNWILLING_TO_PERFORM, ldap.CONSTRAINT_VIOLATION)
        with directory_errors():
            try:
                self._with_handshake(self.raw.simple_bind_s, name, password)
            except (*refused, *locked) as error:
                return _detail(error) or "refused"
        return ""

    @sensitive_variables()
    def use_search_account(self, name: str, password: str) -> None:
        """Sign in for searches."""
        if refusal := self.refusal(name, password):
            raise DirectoryError(DirectoryProblem.SEARCH_ACCOUNT_REFUSED, refusal)

    def search(self, base: str, query: str, attributes: Sequence[str]) -> list[Entry]:
        """Return the matching entries below the base."""
        return self._search(base, self._ldap.SCOPE_SUBTREE, query, attributes)

    def has_entry(self, base: str, query: str) -> bool:
        """Whether an entry below the base matches, also if more do than the server would return."""
        with directory_errors(base):
            try:
                results = self.raw.search_ext_s(
                    base, self._ldap.SCOPE_SUBTREE, query, ["objectClass"], sizelimit=1, timeout=LIMIT_SECONDS
                )
            except self._ldap.SIZELIMIT_EXCEEDED:
                return True
        return any(name is not None for name, _entry in results)

    def read(self, name: str, attributes: Sequence[str] = ("objectClass",)) -> dict[str, list[bytes]]:
        """Return attributes of one entry."""
        entries = self._search(name, self._ldap.SCOPE_BASE, "(objectClass=*)", attributes)
        if not entries:
            raise DirectoryError(DirectoryProblem.NO_BASE, name)
        return entries[0][1]

    @sensitive_variables()
    def _with_handshake(self, function: Callable[..., object], *arguments: str) -> None:
        """Make a request that may have to establish TLS first."""
        try:
            call_within(2 * LIMIT_SECONDS, function, *arguments)
        except TimeoutError as error:
            self._is_stuck = True
            raise DirectoryError(DirectoryProblem.NO_RESPONSE) from error

    def _search(self, base: str, scope: int, query: str, attributes: Sequence[str]) -> list[Entry]:
        with directory_errors(base):
            results = self.raw.search_s(base, scope, query, list(attributes))
        # Results without a name are referrals, which Active Directory adds to each search of a whole domain.
        return [(name, {key.lower(): entry[key] for key in entry}) for name, entry in results if name is not None]

    def _set_options(self, ca_certificate: str) -> None:
        ldap = self._ldap
        raw = self.raw
        raw.set_option(ldap.OPT_REFERRALS, 0)
        if hasattr(ldap, "OPT_TCP_USER_TIMEOUT"):  # since OpenLDAP 2.5; it then tries the next address of the name
            raw.set_option(ldap.OPT_TCP_USER_TIMEOUT, 1000 * LIMIT_SECONDS)
        raw.set_option(ldap.OPT_TIMEOUT, LIMIT_SECONDS)
        raw.timeout = LIMIT_SECONDS
        raw.set_option(ldap.OPT_X_TLS_REQUIRE_CERT, ldap.OPT_X_TLS_DEMAND)
        raw.set_option(ldap.OPT_X_TLS_PROTOCOL_MIN, ssl.TLSVersion.TLSv1_2.value)
        with NamedTemporaryFile("w", encoding="ascii", suffix=".pem") as file:
            # The library may use OpenSSL, which takes the first form, or GnuTLS, which takes the second.
            file.write(as_trust_anchors(ca_certificate) + ca_certificate)
            file.flush()
            system = ssl.get_default_verify_paths()
            if path := file.name if ca_certificate else system.cafile:
                raw.set_option(ldap.OPT_X_TLS_CACERTFILE, path)
            elif system.capath:
                raw.set_option(ldap.OPT_X_TLS_CACERTDIR, system.capath)
            try:
                raw.set_option(ldap.OPT_X_TLS_NEWCTX, 0)  # applies the options above, and reads the file
            except ValueError as error:
                raise DirectoryError(DirectoryProblem.NO_CONNECTION, "the CA certificate cannot be loaded") from error


@sensitive_variables()
def connect(directory: Directory, password: str) -> Connection:
    """Return a connection of the search account to the first server that works. Raises DirectoryError."""
    failure = DirectoryError(DirectoryProblem.NO_CONNECTION)
    for address in directory.servers:
        try:
            connection = Connection(parse_server(address), directory.ca_certificate)
            connection.use_search_account(directory.search_account, password)
        except DirectoryError as error:
            failure = error
            if error.problem is DirectoryProblem.SEARCH_ACCOUNT_REFUSED:
                break  # each further attempt brings the account closer to being locked
        else:
            return connection
    raise failure


def _detail(error: Exception) -> str:
    parts = error.args[0] if error.args and isinstance(error.args[0], dict) else {}
    return ": ".join(
        str(parts[key]) for key in ("desc", "info") if parts.get(key) not in (None, "(unknown error code)")
    )

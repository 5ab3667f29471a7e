"""WS-Management with one node: pypsrp's, with our own checks of certificates, our own logons, and short waits.

This is all that the console uses of the inner parts of pypsrp. They are checked when the file is imported.
"""

import math
from typing import Any
from uuid import uuid4

import requests
from pypsrp.negotiate import HTTPNegotiateAuth
from pypsrp.wsman import WSMan, WSManAction
from requests.adapters import HTTPAdapter
from urllib3 import HTTPSConnectionPool

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address, Authentication, Settings
from clustermgr.backends.windows.remoting.account import kerberos_name
from clustermgr.backends.windows.remoting.causes import is_kerberos_refusal
from clustermgr.backends.windows.remoting.certificates import CONNECT_SECONDS, unverified_context, verifying_context
from clustermgr.backends.windows.remoting.delegation import log_on_with_credssp, offers_credssp
from clustermgr.backends.windows.remoting.errors import Lost
from clustermgr.backends.windows.remoting.logons import LogonAnswer, Logons
from clusters.contract.delegation import CREDSSP
from clusters.contract.member_checks import KERBEROS
from clusters.domain.messages import say
from clusters.domain.versions.libraries import difference_of, require

RESPONSE_SECONDS = 20  # for one request; a command that cannot be interrupted has this time to stop
POLL_SECONDS = 1  # a node responds to a request for output after this time, also without output
ROUNDED_SECONDS = 0.5  # if Windows rounds that time up, the response has at most this much less time to arrive
DEFAULTS = WSMan("localhost")
"""Never connects. The constructor of WSMan removes and adds the XML namespaces of the whole process, so a request that
another thread writes at that moment is invalid. It therefore runs only once, and each transport is a copy."""


def _fill_as_copy(copy: WSMan, host: str, **options: Any) -> None:
    """Do what the constructor does, without the namespaces."""
    vars(copy).update(vars(DEFAULTS), session_id=str(uuid4()))
    copy.transport = type(DEFAULTS.transport)(host, **options)
    copy.max_payload_size = copy._calc_envelope_size(copy.max_envelope_size)


def check_copy() -> None:
    """Raise an exception if a copy differs from what the constructor makes."""
    options: dict[str, Any] = {"port": 1, "ssl": False, "auth": "ntlm", "connection_timeout": 2, "read_timeout": 3}
    constructed = WSMan("node", **options)
    copy = WSMan.__new__(WSMan)
    _fill_as_copy(copy, "node", **options)
    own = {"session_id": None, "transport": None}
    require(vars(copy) | own == vars(constructed) | own, "a copy of WSMan differs")
    require(vars(copy.transport) == vars(constructed.transport), "a copy of the transport differs")


def check_guards() -> None:
    """Raise an exception if pypsrp could pass by our checks of certificates and logons, or repeat a request."""
    uses = (
        (type(DEFAULTS.transport).send, "session"),
        (type(DEFAULTS.transport).send, "encryption"),
        (type(DEFAULTS.transport).send, "_build_session"),
        (HTTPNegotiateAuth.response_hook, "handle_401"),
        (WSMan.receive, "invoke"),
    )
    for method, name in uses:
        require(name in method.__code__.co_names, f"{method.__qualname__} does not use {name}")


COPY_DIFFERENCE = difference_of(check_copy)
"""If this is not "", transports are made in the plain way, by the constructor."""
GUARD_DIFFERENCE = difference_of(check_guards)
"""If this is not "", no session may be opened."""


class Transport(WSMan):
    """Knows since when the node owes a response, and how long the last one took."""

    def __init__(self, address: Address, settings: Settings, logons: Logons) -> None:
        options: dict[str, Any] = {
            "port": address.port,
            "ssl": settings.is_https,
            "auth": settings.authentication.value,
            "connection_timeout": CONNECT_SECONDS,
            "read_timeout": RESPONSE_SECONDS + 2,
        }
        if COPY_DIFFERENCE:
            super().__init__(address.host, **options)
        else:
            _fill_as_copy(self, address.host, **options)
        self.is_open = False
        self.owed_since = math.inf
        self.took_s = 0.0
        self.poll_s: float = POLL_SECONDS
        self._logon = GuardedLogon(address, settings, logons)
        if not GUARD_DIFFERENCE:
            self.transport.session = session = _http_session(address, settings, self._logon)
            # If a node has closed the connection and cannot decrypt a request, pypsrp repeats it in a new HTTP session.
            self.transport._build_session = lambda: session  # type: ignore[method-assign]

    def require_guards(self) -> None:
        """Raise Lost if the installed pypsrp must not be used. Call this before the first request."""
        if GUARD_DIFFERENCE:
            raise Lost(say("windows-pypsrp-changed", reason=GUARD_DIFFERENCE))

    def use_logons(self, logons: Logons) -> None:
        """Log on with another password from now on. The present connection stays."""
        self._logon.password = logons.password
        self._logon._logons = logons

    def forget_encryption(self) -> None:
        """Make the next request agree on new keys, as a new TCP connection must."""
        self.transport.encryption = None

    def invoke(self, action: str, *arguments: Any, retries_on_read_timeout: int = 0, **options: Any) -> Any:
        """Send a request once. pypsrp would repeat those for output: five minutes for a node without power."""
        is_poll = action == WSManAction.RECEIVE
        began = clock.monotonic()
        self.operation_timeout = RESPONSE_SECONDS
        if is_poll and self.is_open:
            self.operation_timeout = self.poll_s  # type: ignore[assignment]  # WS-Management allows fractions
            self.owed_since = began + max(self.poll_s, math.ceil(self.poll_s) - ROUNDED_SECONDS) - POLL_SECONDS
        else:
            self.owed_since = math.inf if is_poll else began  # a new session loads its modules
        try:
            return super().invoke(action, *arguments, **options)
        finally:
            self.owed_since, self.took_s = math.inf, clock.monotonic() - began


class DelegatingLogon(HTTPNegotiateAuth):
    """Logs on without delegation to a node that does not offer CredSSP, so that it can still be read."""

    _uses_credssp = False

    def delegate_by(self, method: str) -> None:
        """`method` is "" for no delegation."""
        self.delegate = method == KERBEROS
        self._uses_credssp = method == CREDSSP

    def handle_401(self, response: requests.Response, **options: Any) -> requests.Response:
        """Return the response to the request after the logon. Its status is 401 if the node has refused that."""
        if self._uses_credssp and offers_credssp(response):
            sending = {name: value for name, value in options.items() if name[0] != "_"}
            return log_on_with_credssp(response, self.username, self.password, self.auth_provider, sending)
        return super().handle_401(response, **options)


class GuardedLogon(DelegatingLogon):
    """Every logon passes here, also that of an open session after its TCP connection was lost."""

    def __init__(self, address: Address, settings: Settings, logons: Logons) -> None:
        self._is_kerberos = settings.authentication is Authentication.KERBEROS
        user = kerberos_name(settings.user) if self._is_kerberos else settings.user
        super().__init__(user, logons.password, settings.authentication.value, wrap_required=not settings.is_https)
        self.delegate_by(settings.delegation)
        self._address = address
        self._settings = settings
        self._logons = logons

    def response_hook(self, response: requests.Response, **options: Any) -> requests.Response:
        response = super().response_hook(response, **options)
        if response.status_code != requests.codes.unauthorized:
            self._logons.note_response(self._address, self._settings, _only_log_on)
        return response

    def handle_401(self, response: requests.Response, **options: Any) -> requests.Response:
        try:
            return self._log_on(response, **options)
        except Exception:
            response.close()  # its connection is not in the pool, so nothing else would close it
            raise

    def _log_on(self, response: requests.Response, **options: Any) -> requests.Response:
        with self._logons.attempt(self._address, self._settings) as logon:
            try:
                response = super().handle_401(response, **options)
            except Exception as error:
                if not is_kerberos_refusal(error):
                    raise
                logon.answer = LogonAnswer.REFUSED_BY_DOMAIN
            else:
                logon.answer = self._answer_in(response)
        return response

    def _answer_in(self, response: requests.Response) -> LogonAnswer:
        if response.status_code != requests.codes.unauthorized:
            return LogonAnswer.ACCEPTED
        response.close()
        if self._is_kerberos:  # the domain has accepted the password, so another attempt locks nothing
            raise Lost(say("windows-kerberos-ticket-refused", node=self._address.name, host=self._address.host))
        return LogonAnswer.REFUSED_BY_NODE


class CheckedTls(HTTPAdapter):
    """Accepts the certificate with the confirmed fingerprint, or without one a certificate that an authority signed."""

    def __init__(self, address: Address, authority: str) -> None:
        super().__init__()
        context = unverified_context() if address.fingerprint else verifying_context(authority)
        self._pool = HTTPSConnectionPool(
            address.host, address.port, ssl_context=context, cert_reqs=context.verify_mode,
            assert_fingerprint=address.fingerprint or None,
        )  # fmt: skip

    def get_connection_with_tls_context(self, *arguments: Any, **options: Any) -> HTTPSConnectionPool:
        return self._pool

    def cert_verify(self, *arguments: Any, **options: Any) -> None:
        """Keep the checks of the pool."""

    def close(self) -> None:
        self._pool.close()


def _http_session(address: Address, settings: Settings, logon: GuardedLogon) -> requests.Session:
    session = requests.Session()
    # No proxy from the environment and no redirection: the password is only for this address.
    session.trust_env = False
    session.max_redirects = 0
    session.headers.update({"User-Agent": "Python PSRP Client", "Accept-Encoding": "identity"})
    session.auth = logon
    if settings.is_https:
        session.mount("https://", CheckedTls(address, settings.authority))
    return session


def _only_log_on(address: Address, settings: Settings, logons: Logons) -> None:
    """Send an empty request, as pypsrp does before it encrypts. The node opens no session for it."""
    connection = Transport(address, settings, logons).transport
    if session := connection.session:
        with session:
            session.post(connection.endpoint, timeout=(CONNECT_SECONDS, RESPONSE_SECONDS))

"""Finds the cause of a failure in the errors of PowerShell, of pypsrp, and of the libraries below it."""

import re
import socket
import ssl
from collections.abc import Iterator, Mapping
from typing import Any

from pypsrp.exceptions import AuthenticationError, WinRMTransportError, WSManFaultError
from spnego.exceptions import SpnegoError

from clustermgr.backends.windows.options import Address, Authentication, Settings
from clustermgr.backends.windows.remoting.certificates import verification_failure
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, RemotingError, ServiceStopped, Unexpected
from clustermgr.backends.windows.remoting.win32_codes import NOT_SET, code_of, code_of_text
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.original_texts import with_original
from clusters.domain.values.legible import legible

MAX_REASON = 400  # characters of a text from the node
ACCESS_DENIED = frozenset({5, 0x80070005})
NO_ENDPOINT = frozenset({0x8033803A, 0x8033803B, 0x803380F0})  # unknown address, resource or plugin
QUOTAS = frozenset(range(0x803381A4, 0x803381AC))
ENDPOINT_QUOTAS = {
    0x803381E4: "MaxShellsPerUser",
    0x803381E5: "MaxConcurrentUsers",
    0x803381E6: "MaxShells",
    0x803381E7: "MaxConcurrentOperations",
    0x803381E8: "MaxConcurrentOperationsPerUser",
    0x803381E9: "MaxConcurrentCommandsPerShell",
}
NO_CLUSTER_SERVICE = 1753  # Win32: no endpoint
DENIED_ID = re.compile("AccessDenied|Unauthorized|LogInfoUnavailable|0x80041003|0x80070005")
CONSTRAINED_ID = re.compile("ConstrainedLanguage|OnlyToCoreTypes|LanguageBoundaries|DotSourceNotSupported")
KERBEROS_CODE = re.compile(r"-17653283(\d\d)")
# Wrong or expired password; locked, unknown or expired account.
KERBEROS_REFUSALS = frozenset({"53", "60", "61", "66", "78", "83"})
KERBEROS_UNKNOWN_SERVICE = re.compile("-1765328377|2529638919|Server .*not found in Kerberos database")


def refusal(record: Any, node: str, user: str) -> RemotingError:
    """Return the error for an error record of PowerShell."""
    error_id = str(record.fq_error or "").split(",")[0]
    target = record.target_object
    names = target if isinstance(target, list) else filter(None, [record.target_name])
    refused = CallRefused(NOTHING, error_id, node=node, text=str(record), targets=tuple(map(shortened, names)))
    return _with_code(refused, code_of(error_id, record.exception), user)


def with_code_texts(error: CallRefused, texts: Mapping[int, str], user: str) -> RemotingError:
    """Return an error that came without a Win32 code, with the code that the node has for its text."""
    error.code_texts = texts
    return error if error.error_id == NOT_SET else _with_code(error, code_of_text(error.text, texts), user)


def _with_code(error: CallRefused, win32: int, user: str) -> RemotingError:
    node = error.node
    reason = shortened(error.text)
    if error.error_id == "ClusterEndpointNotRegistered" or win32 == NO_CLUSTER_SERVICE:
        return ServiceStopped(say("windows-cluster-service-stopped", node=node))
    if win32 in ACCESS_DENIED or DENIED_ID.search(error.error_id):
        error.message = say("windows-right-missing", node=node, user=user, reason=reason)
    elif CONSTRAINED_ID.search(error.error_id):
        error.message = say("windows-language-constrained", node=node)
    elif error.error_id == "CommandNotFoundException":
        error.message = say("windows-command-missing", node=node, command=", ".join(error.targets))
    else:
        error.message = say("windows-call-refused", node=node, reason=reason)
    error.win32 = win32
    error.args = (error.message.code,)
    return error


def failure(error: Exception, address: Address, settings: Settings) -> RemotingError:
    """Return the error for an exception of a library. The session cannot be used after it."""
    chain = list(_chain(error))
    messages = (_winrm_cause(error, address, settings), *(_network_cause(cause, address) for cause in reversed(chain)))
    if message := next(filter(None, messages), NOTHING):
        return Lost(message)
    is_kerberos = settings.authentication is Authentication.KERBEROS
    if is_kerberos and (message := _kerberos_cause(chain, address)):
        return Lost(message)
    if any(isinstance(cause, OSError | WSManFaultError) for cause in chain):
        return Lost(with_error(say("windows-connection-lost", node=address.name), chain[-1]))
    return Unexpected(unreadable_reply(address.name, error))


def unreadable_reply(node: str, error: object) -> Message:
    return with_error(say("windows-reply-unreadable", node=node), error)


def with_error(message: Message, error: object) -> Message:
    """Return the message with the error of a library beside its sentence. Programs read that as `reason`."""
    text = shortened(error)
    return with_original(Message(message.code, tuple(sorted((*message.params, ("reason", text))))), text)


def is_kerberos_refusal(error: Exception) -> bool:
    """Return whether a domain controller refused the account. pypsrp has no class for this."""
    codes = (code for cause in _chain(error) for code in KERBEROS_CODE.findall(str(cause)))
    return not KERBEROS_REFUSALS.isdisjoint(codes)


def shortened(text: object) -> str:
    """Return a text from a node as one line of limited length."""
    return legible(" ".join(str(text).split())[:MAX_REASON])


def _network_cause(cause: BaseException, address: Address) -> Message:
    node = address.name
    host = address.host
    port = address.port
    match cause:
        case socket.gaierror():
            return say("windows-name-unknown", node=node, host=host)
        case ConnectionRefusedError():
            return say("windows-winrm-stopped", node=node, host=host, port=port)
        case TimeoutError():
            return say("windows-no-response", node=node, host=host, port=port)
        case ssl.SSLCertVerificationError():
            return verification_failure(cause, address)
        case ssl.SSLError() if not isinstance(cause, ssl.SSLEOFError):
            return with_error(say("windows-tls-failed", node=node, port=port), cause)
    is_changed = str(cause).startswith("Fingerprints did not match")  # urllib3 has no class for it
    return say("windows-certificate-changed", node=node) if is_changed else NOTHING


def _winrm_cause(cause: BaseException, address: Address, settings: Settings) -> Message:
    node = address.name
    match cause:
        case WSManFaultError() if cause.code in ACCESS_DENIED:
            return say("windows-access-denied", node=node, user=settings.user)
        case WSManFaultError() if cause.code in NO_ENDPOINT:
            return say("windows-endpoint-missing", node=node, endpoint=settings.endpoint or "Microsoft.PowerShell")
        case WSManFaultError() if cause.code in QUOTAS:
            return say("windows-too-many-sessions", node=node, user=settings.user)
        case WSManFaultError() if "language mode" in str(cause):  # while an endpoint imports the module
            return say("windows-language-constrained", node=node)
        case WSManFaultError() if quota := ENDPOINT_QUOTAS.get(cause.code or 0):
            path = rf"WSMan:\localhost\Plugin\{settings.endpoint or 'Microsoft.PowerShell'}\Quotas"
            return say("windows-too-many-sessions-of-endpoint", node=node, quota=quota, path=path)
        case WinRMTransportError():
            return say("windows-not-winrm", node=node, port=address.port, status=cause.code)
        case AuthenticationError():  # no password was sent: the node offers no method that the console has
            return say("windows-method-not-offered", node=node)
    return NOTHING


def _kerberos_cause(chain: list[BaseException], address: Address) -> Message:
    if any(KERBEROS_UNKNOWN_SERVICE.search(str(cause)) for cause in chain):
        return say("windows-kerberos-name-unknown", node=address.name, host=address.host)
    found = [cause for cause in chain if isinstance(cause, SpnegoError) or type(cause).__name__ == "Krb5Error"]
    return with_error(say("windows-kerberos-failed", node=address.name), found[-1]) if found else NOTHING


def _chain(error: BaseException | None) -> Iterator[BaseException]:
    """Return the error and all that caused it, the outermost first."""
    seen = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        yield error
        error = error.__cause__ or error.__context__

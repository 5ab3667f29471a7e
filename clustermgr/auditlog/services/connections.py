"""Sends bytes to a receiver over TLS. Nothing here reads or writes the database.

Syslog has no acknowledgements, and a write succeeds even if the receiver has died. So each delivery has its own
connection, and counts only if the receiver keeps it open until the console ends it, and then closes it in order. A
receiver that ends with unread data resets the connection instead.
"""

import http.client
import os
import socket
import ssl
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from enum import StrEnum

from clusters.contract.certificates import verifying_context
from clusters.domain.audit.entry import shortened

TIMEOUT_SECONDS = 10.0
REFUSAL_SECONDS = 0.25  # with TLS 1.3, a receiver refuses the certificate of the console after the handshake


class Failure(StrEnum):
    """Why entries were not delivered. The values are stored."""

    UNKNOWN_NAME = "unknown-name"
    UNREACHABLE = "unreachable"
    TIMEOUT = "timeout"
    UNTRUSTED = "untrusted"
    TLS = "tls"
    CLOSED = "closed"
    ANSWER = "answer"
    SECRET = "secret"  # noqa: S105 (no secret)


class NotDelivered(Exception):
    """The receiver may not have the entries. `detail` contains no secrets."""

    def __init__(self, failure: Failure, detail: object = "") -> None:
        super().__init__(failure.value)
        self.failure = failure
        self.detail = shortened(str(detail or ""), 200)


@dataclass(frozen=True, slots=True)
class Target:
    """A receiver with its secrets. `identity` is the certificate of the console with its key, as PEM."""

    host: str
    port: int
    authority: str = ""
    path: str = field(default="", repr=False)
    identity: str = field(default="", repr=False)
    authorization: str = field(default="", repr=False)


def tls_context(authority: str, identity: str) -> ssl.SSLContext:
    """Return what verifies the receiver's certificate and name. Raises ssl.SSLError if a text cannot be read."""
    context = verifying_context(authority)  # the authority may also be the receiver's own certificate
    if identity:
        with tempfile.NamedTemporaryFile() as file:  # `ssl` reads keys only from files; this one is private
            file.write(identity.encode())
            file.flush()
            context.load_cert_chain(file.name, password="")
    return context


def send_stream(target: Target, content: bytes) -> None:
    """Send the bytes over a connection of their own. Raises NotDelivered."""
    with (
        _explained(),
        socket.create_connection((target.host, target.port), TIMEOUT_SECONDS) as plain,
        tls_context(target.authority, target.identity).wrap_socket(plain, server_hostname=target.host) as stream,
    ):
        stream.sendall(content)
        stream.settimeout(REFUSAL_SECONDS)
        with suppress(TimeoutError):
            if not stream.recv(1024):
                raise NotDelivered(Failure.CLOSED)
        stream.settimeout(TIMEOUT_SECONDS)
        _end_in_order(stream)


def _end_in_order(stream: ssl.SSLSocket) -> None:
    """Say that nothing follows, and wait until the receiver has read that."""
    try:
        stream.unwrap()
    except ssl.SSLEOFError, ssl.SSLSyscallError:
        pass  # rsyslog closes the connection without an answer of TLS
    except OSError as error:
        if error.errno != 0:  # the same, as older versions of OpenSSL report it
            raise
    if code := stream.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
        raise OSError(code, os.strerror(code))


def post(target: Target, content: bytes) -> None:
    """Send the lines by HTTPS. Redirects are not followed. Raises NotDelivered."""
    headers = {"Content-Type": "application/x-ndjson"}
    headers |= {"Authorization": target.authorization} if target.authorization else {}
    with _explained():
        context = tls_context(target.authority, target.identity)
        connection = http.client.HTTPSConnection(target.host, target.port, timeout=TIMEOUT_SECONDS, context=context)
        with closing(connection):
            connection.request("POST", target.path or "/", content, headers)
            status = connection.getresponse().status
    if not 200 <= status < 300:
        raise NotDelivered(Failure.ANSWER, f"{status} {http.client.responses.get(status, '')}".strip())


@contextmanager
def _explained() -> Iterator[None]:
    try:
        yield
    except ssl.SSLCertVerificationError as error:
        raise NotDelivered(Failure.UNTRUSTED, error.verify_message) from None
    except ssl.SSLEOFError, ConnectionResetError, BrokenPipeError:
        raise NotDelivered(Failure.CLOSED) from None
    except ssl.SSLError as error:
        raise NotDelivered(Failure.TLS, error.reason) from None
    except TimeoutError:
        raise NotDelivered(Failure.TIMEOUT) from None
    except socket.gaierror:
        raise NotDelivered(Failure.UNKNOWN_NAME) from None
    except OSError as error:
        raise NotDelivered(Failure.UNREACHABLE, error.strerror) from None
    except http.client.HTTPException:
        raise NotDelivered(Failure.ANSWER) from None

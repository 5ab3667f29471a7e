"""A request that is too large closes its connection before it is read completely."""

import tracemalloc
from collections.abc import Iterator
from typing import Any

import pytest
from daphne.http_protocol import HTTPFactory
from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client as Browser
from django.test import override_settings
from twisted.internet.address import IPv4Address
from twisted.internet.error import ConnectionDone
from twisted.internet.testing import StringTransport
from twisted.python.failure import Failure

from clustermgr.server.web_server.daphne_internals import LeanServer, limit_requests
from clusters.access.upload_tickets import COOKIE

MAX_BYTES = settings.DATA_UPLOAD_MAX_MEMORY_SIZE or 0
FILE_PAGE = "/clusters/add/file/"
CHUNKED = b"POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n"


def headers(length: int) -> bytes:
    return b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n" % length


class Client:
    """A client that is connected to a server without a network."""

    def __init__(self) -> None:
        self.requests: list[object] = []
        server: Any = LeanServer(application=None, endpoints=["tcp:port=0"])
        server.connections = {}
        server.create_application = lambda protocol, scope: self.requests.append(scope)
        server.http_factory = HTTPFactory(server)
        limit_requests(server)
        self.transport: Any = StringTransport(peerAddress=IPv4Address("TCP", "127.0.0.1", 50000))
        self.protocol: Any = server.http_factory.buildProtocol(None)
        self.protocol.makeConnection(self.transport)

    def send(self, data: bytes) -> None:
        self.protocol.dataReceived(data)

    @property
    def is_refused(self) -> bool:
        return bool(self.transport.value().startswith(b"HTTP/1.1 413 ") and self.transport.disconnecting)


@pytest.fixture
def client() -> Iterator[Client]:
    client = Client()
    yield client
    client.protocol.connectionLost(Failure(ConnectionDone()))


def test_a_request_with_a_length_that_is_too_large_is_refused(client: Client) -> None:
    client.send(headers(MAX_BYTES + 1))
    assert client.is_refused


def test_a_request_without_a_length_is_refused_once_it_is_too_large(client: Client) -> None:
    part = b"%x\r\n%s\r\n" % (65536, b"x" * 65536)
    client.send(CHUNKED)
    for _ in range(MAX_BYTES // 65536 + 1):
        client.send(part)
    client.send(b"0\r\n\r\n")
    assert client.is_refused
    assert not client.requests


def test_a_request_of_normal_size_is_accepted(client: Client) -> None:
    client.send(headers(1000) + b"x" * 1000)
    assert not client.is_refused
    assert client.requests


def test_the_server_does_not_read_an_uploaded_file_into_memory(client: Client) -> None:
    body = b'--B\r\nContent-Disposition: form-data; name="file"\r\n\r\n' + b"vm \n" * 100_000 + b"\r\n--B--\r\n"
    client.send(headers(len(body)).replace(b"Host:", b"Content-Type: multipart/form-data; boundary=B\r\nHost:"))
    tracemalloc.start()
    try:
        client.send(body)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert client.requests
    assert peak < 2 * len(body)


def test_an_address_that_is_too_long_gets_an_error(client: Client) -> None:
    client.send(b"GET /" + b"x" * 60_000 + b" HTTP/1.1\r\nHost: localhost\r\n\r\n")
    assert client.transport.value().startswith(b"HTTP/1.1 414 ")
    assert client.transport.disconnecting


def large_upload(cookie: str, address: str = FILE_PAGE) -> bytes:
    start = f"POST {address} HTTP/1.1\r\nCookie: other=1; {cookie}\r\n".encode("latin-1")
    return start + headers(4 * MAX_BYTES).partition(b"\r\n")[2]


@pytest.fixture
def ticket(db: None) -> str:
    """The cookie that a superuser gets with the page for the file of a cluster."""
    browser = Browser()
    browser.force_login(User.objects.create_superuser("root"))
    return f"{COOKIE}={browser.get(FILE_PAGE).cookies[COOKIE].coded_value}"


def test_the_file_of_a_cluster_may_be_larger_after_its_page_was_opened(client: Client, ticket: str) -> None:
    client.send(large_upload(ticket))
    assert not client.is_refused


@pytest.mark.parametrize("cookie", ["", "upload=", "upload=upload:1:abc", "upload=\xe9:\xe9:\xe9"])
def test_a_large_file_is_refused_without_a_ticket(client: Client, cookie: str) -> None:
    client.send(large_upload(cookie))
    assert client.is_refused


def test_a_ticket_does_not_count_for_other_addresses(client: Client, ticket: str) -> None:
    client.send(large_upload(ticket, "/"))
    assert client.is_refused


def test_a_ticket_expires(client: Client, ticket: str) -> None:
    with override_settings(SESSION_COOKIE_AGE=-60):
        client.send(large_upload(ticket))
    assert client.is_refused


def test_only_superusers_get_a_ticket(db: None) -> None:
    browser = Browser()
    assert COOKIE not in browser.get(FILE_PAGE).cookies
    browser.force_login(User.objects.create_user("bob"))
    assert COOKIE not in browser.get(FILE_PAGE).cookies


def test_an_import_has_its_own_limit_and_a_larger_file_is_not_kept(client, admin_client):
    page = "/admin/vms/virtualmachine/import/"
    ticket = f"{COOKIE}={admin_client.get(page).cookies[COOKIE].coded_value}"
    allowed = large_upload(ticket, f"{page}?tag=web")
    client.send(allowed.replace(b"%d" % (4 * MAX_BYTES), b"%d" % (8 * MAX_BYTES)))
    assert client.transport.value().endswith(b"\r\n\r\nThe file is larger than 8 MB.\n")
    for _ in range(8):
        assert not client.transport.disconnecting
        assert client.protocol._channel.requests[0].content.tell() == 0
        client.send(b"x" * MAX_BYTES)
    assert client.is_refused
    assert not client.requests

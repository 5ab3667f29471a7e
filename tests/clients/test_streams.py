"""Streams of a real server, which writes to their sockets directly: with chunks, and without as for nginx."""

import json
import socket
from contextlib import closing
from http.client import HTTPConnection, HTTPResponse
from urllib.parse import urlsplit

import pytest

pytestmark = pytest.mark.clients

PATIENCE_SECONDS = 120


@pytest.mark.parametrize("version", ["1.0", "1.1"])
def test_the_events_of_a_stream_arrive_whole_and_in_order(served, cluster, version):
    address = urlsplit(served.url)
    head = f"Host: {address.netloc}\r\nAccept: text/event-stream\r\nAuthorization: Bearer {served.read_token}"
    with socket.create_connection((address.hostname, address.port), PATIENCE_SECONDS) as connection:
        path = f"/api/v1/clusters/{cluster}/changes?since=other:1"
        connection.sendall(f"GET {path} HTTP/{version}\r\n{head}\r\n\r\n".encode())
        with HTTPResponse(connection) as response:
            response.begin()
            data = (json.loads(line[6:]) for line in response if line.startswith(b"data: "))
            assert response.headers["Content-Type"] == "text/event-stream"
            assert [next(data)["reset"], next(data)["reset"]] == [False, True]


def test_an_open_stream_does_not_keep_the_console_from_stopping(served, cluster):
    console, port = served.console, served.console.port
    headers = {"Accept": "text/event-stream", "Authorization": f"Bearer {served.read_token}"}
    with closing(HTTPConnection("127.0.0.1", port, PATIENCE_SECONDS)) as connection:
        connection.request("GET", f"/api/v1/clusters/{cluster}/changes", headers=headers)
        with connection.getresponse() as response:
            assert response.readline() == b"event: position\n"
            try:
                console.stop()
                assert console.server.returncode == 0
            finally:
                console.kill()
                console.serve(port)


@pytest.fixture(scope="module")
def cluster(add_cluster):
    return add_cluster()

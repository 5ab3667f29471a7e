"""A response in parts waits for a slow browser, and breaks its connection if it fails."""

import asyncio

import pytest
from daphne.http_protocol import HTTPFactory
from twisted.internet.address import IPv4Address
from twisted.internet.error import ConnectionDone
from twisted.internet.testing import StringTransport
from twisted.python.failure import Failure

from clustermgr.maintenance.services.logs.sending import Interrupted
from clustermgr.server.web_server.daphne_internals import LeanServer
from clusters.domain.messages import say

LAST_CHUNK = b"0\r\n\r\n"


class FullTransport(StringTransport):
    """Has no room after each part, like the connection to a browser that does not read."""

    def writeSequence(self, data):  # noqa: N802
        super().writeSequence(data)
        if b"part" in data:
            self.producer.pauseProducing()


def requested(application):
    server = LeanServer(application=application, endpoints=["tcp:port=0"])
    server.connections = {}
    protocol = HTTPFactory(server).buildProtocol(None)
    protocol.makeConnection(transport := FullTransport(peerAddress=IPv4Address("TCP", "127.0.0.1", 50000)))
    protocol.dataReceived(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
    return protocol, transport


async def turns():
    for _ in range(20):
        await asyncio.sleep(0)


@pytest.mark.parametrize("error", [None, Interrupted(say("logs-browser-gone")), KeyError("fault")])
async def test_each_part_waits_for_the_browser_and_only_a_whole_response_has_an_end(error, caplog):
    async def application(scope, receive, send):
        await send({"type": "http.response.start", "status": 200, "headers": [(b"X-Accel-Buffering", b"no")]})
        for _ in range(2):
            await send({"type": "http.response.body", "body": b"part", "more_body": True})
        if error:
            raise error
        await send({"type": "http.response.body"})

    protocol, transport = requested(application)
    for count in (1, 2):
        await turns()
        assert transport.value().count(b"part") == count
        transport.producer.resumeProducing()
    await turns()
    assert (transport.value().endswith(LAST_CHUNK), transport.disconnected) == (not error, bool(error))
    assert ("failed after its beginning" in caplog.text) == isinstance(error, KeyError)
    protocol.connectionLost(Failure(ConnectionDone()))


async def test_a_page_or_sheet_does_not_keep_its_database_connection_for_a_browser_that_does_not_read():
    async def application(scope, receive, send):
        await send({"type": "http.response.start", "status": 200})
        await send({"type": "http.response.body", "body": b"part", "more_body": True})
        await send({"type": "http.response.body"})

    protocol, transport = requested(application)
    await turns()
    assert transport.value().endswith(LAST_CHUNK)
    protocol.connectionLost(Failure(ConnectionDone()))

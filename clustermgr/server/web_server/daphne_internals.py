"""All that the console uses of the inner parts of Daphne: its factories, its list of connections, and its hooks."""

import asyncio
from collections.abc import Iterable, Mapping
from math import ceil
from typing import Any

from daphne.http_protocol import HTTPFactory, WebRequest
from daphne.server import Server, reactor, twisted_loop
from daphne.ws_protocol import WebSocketFactory, WebSocketProtocol
from twisted.internet import defer

from clustermgr.maintenance.services.logs.sending import Interrupted
from clustermgr.server.middleware.admission import LIVE_PATH
from clustermgr.server.web_server import autobahn_internals, request_size, stopping, trial, twisted_internals
from clustermgr.server.web_server.long_responses import break_after_error, paced
from clustermgr.server.web_server.plain_server import STOPPING, STREAM_TYPE
from clustermgr.server.web_server.websocket_messages import MIN_COMPRESSED_CHARACTERS, encode, encode_compressed
from clusters.domain.messages import say
from clusters.domain.versions.libraries import require, require_names
from clusters.live import waits
from clusters.live.consumers import WRITE_BODY_EXTENSION, WRITE_EXTENSION

CLOSE_SECONDS = 10  # so that a browser on a slow line still learns why the connection was closed
TIMEOUT_CHECK_SECONDS = 2  # as in Daphne
CHECKED_TOGETHER = 100


class LeanSocket(autobahn_internals.DirectSocket, WebSocketProtocol):  # type: ignore[misc]
    """Daphne's websocket, with direct writes."""


class LimitedRequest(twisted_internals.LimitedRequest, WebRequest):  # type: ignore[misc]
    """Daphne's request, with a limit on its size."""


def limit_requests(server: Server) -> None:
    """Limit the size of requests. Call this in `ready_callable`, when the server has its factory."""
    twisted_internals.limit_requests(server.http_factory, LimitedRequest)


class LeanServer(Server):  # type: ignore[misc]
    """Daphne's server with fast websockets, with `long_responses`, and with `stopping`."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.open_ports: list[Any] = []

    def prepare(self) -> None:
        """Call this in `ready_callable`, when the server has its factory."""
        self.ws_factory.protocol = LeanSocket
        self.ws_factory.setProtocolOptions(closeHandshakeTimeout=CLOSE_SECONDS)

    def listen_success(self, port: Any) -> None:
        """Remember the port."""
        super().listen_success(port)
        self.open_ports.append(port)

    def timeout_checker(self) -> None:
        """Check the timeouts and send the pings that are due, for a part of the connections at a time.

        Daphne checks them in one loop. After a restart, that would ping all pages together and delay their updates.
        """
        connections = list(self.connections)
        turns = ceil(len(connections) / CHECKED_TOGETHER)
        for turn in range(turns):
            reactor.callLater(TIMEOUT_CHECK_SECONDS * turn / turns, self._check_timeouts, connections[turn::turns])
        reactor.callLater(TIMEOUT_CHECK_SECONDS, self.timeout_checker)

    def _check_timeouts(self, connections: Iterable[Any]) -> None:
        for protocol in connections:
            if protocol in self.connections:
                protocol.check_timeouts()

    def create_application(self, protocol: Any, scope: dict[str, Any]) -> Any:
        """Give the application a function that sends without waiting."""
        if isinstance(protocol, LeanSocket):
            scope.setdefault("extensions", {})[WRITE_EXTENSION] = protocol.direct.write
        elif scope["type"] == "http":
            scope.setdefault("extensions", {})[WRITE_BODY_EXTENSION] = twisted_internals.BodyWriter(protocol).write
        inbox = super().create_application(protocol, scope)
        if scope["type"] == "http" and (running := self.connections.get(protocol)):
            responding = break_after_error(running["application_instance"], protocol)
            running["application_instance"] = asyncio.ensure_future(responding)
        return inbox

    async def handle_reply(self, protocol: Any, message: Mapping[str, Any]) -> None:
        """Send a message of the application. Text messages to open websockets use `send_text`."""
        if message.get("more_body"):
            async with paced(protocol):
                await super().handle_reply(protocol, message)
        elif not isinstance(protocol, LeanSocket) or protocol.is_connecting():
            await super().handle_reply(protocol, message)
        elif protocol.is_connected():
            if message["type"] == "websocket.send" and message.get("text"):
                await protocol.send_text(message["text"])
            else:
                await super().handle_reply(protocol, message)
                await protocol.wait_until_read()

    def end_open_pages(self) -> None:
        """End websockets, streams of the API and requests that wait. Their clients connect again."""
        waits.end_all()
        for protocol, details in tuple(self.connections.items()):
            if isinstance(protocol, LeanSocket):
                if protocol.is_connected():
                    protocol.serverClose(code=STOPPING)
            elif "disconnected" not in details and _is_stream(protocol):
                twisted_internals.break_connection(protocol)

    def is_answering(self) -> bool:
        """Return whether a request is being received or answered. A websocket counts until it is accepted."""
        requests = (protocol for protocol, details in self.connections.items() if "disconnected" not in details)
        return any(not isinstance(protocol, LeanSocket) or protocol.is_connecting() for protocol in requests)

    def kill_all_applications(self) -> defer.Deferred[None]:
        """Let requests finish, then cancel what still runs. Daphne calls this after SIGTERM or SIGINT, and waits."""
        return defer.Deferred.fromFuture(asyncio.ensure_future(self._stop()))

    async def _stop(self) -> None:
        await stopping.finish_requests(self)
        running = [task for details in self.connections.values() if (task := details.get("application_instance"))]
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)


def _is_stream(request: Any) -> bool:
    return bool(request.responseHeaders.getRawHeaders("Content-Type", [""])[0].startswith(STREAM_TYPE))


def check_lean_server() -> None:
    """Raise an exception if `LeanServer` does not work with the installed Daphne, Twisted and autobahn."""
    _require_used_by_run("connections", "http_factory", "ws_factory")
    _require_used_by_run("listen_success", "timeout_checker", "kill_all_applications")
    require_names(WebSocketProtocol, "check_timeouts")
    require_names(WebRequest, "check_timeouts")
    autobahn_internals.check()
    for attempt in (twisted_internals.check, _try_websocket, _try_long_response):
        twisted_loop.run_until_complete(trial.run(attempt))


def check_request_limit() -> None:
    """Raise an exception if `limit_requests` does not work with the installed Daphne and Twisted."""
    _require_used_by_run("http_factory")
    twisted_internals.check_requests()
    twisted_loop.run_until_complete(trial.run(_try_request_limit))


async def _try_request_limit() -> None:
    application = trial.Application()
    server = _without_port(Server(application=application, endpoints=["unused"]))
    limit_requests(server)
    async with trial.connected(server.http_factory) as client:
        await client.send(b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n" % (1 << 40))
        await client.read_until(request_size.TOO_LARGE)
    async with trial.connected(server.http_factory) as client:
        await client.send(b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\nx")
        _scope, send = await application.requests.get()
        await send({"type": "http.response.start", "status": 200})
        await send({"type": "http.response.body", "body": b"answer"})
        await client.read_until(b"answer")


def _require_used_by_run(*names: str) -> None:
    """A trial cannot call `Server.run`, because Twisted runs only once in a process."""
    for name in names:
        require(name in Server.run.__code__.co_names, f"Server.run does not use {name}")


def _without_port(server: Any) -> Any:
    """Prepare a server as `Server.run` does."""
    server.connections = {}
    server.http_factory = HTTPFactory(server)
    server.ws_factory = WebSocketFactory(server)
    return server


async def _try_websocket() -> None:
    application = trial.Application()
    server = _without_port(LeanServer(application=application, endpoints=["unused"]))
    server.prepare()
    long_text = "x" * MIN_COMPRESSED_CHARACTERS
    async with trial.connected(server.http_factory) as client:
        await client.send(trial.WEBSOCKET_REQUEST % LIVE_PATH.encode())
        scope, send = await application.requests.get()
        await send({"type": "websocket.accept"})
        await client.read_until(b"permessage-deflate")
        require(not server.is_answering(), "an open websocket counts as a request")
        await send({"type": "websocket.send", "text": long_text})
        await send({"type": "websocket.send", "bytes": b"queued"})
        require(scope["extensions"][WRITE_EXTENSION]("last"), "an open websocket takes no message")
        server.end_open_pages()
        for expected in (encode_compressed(long_text), b"\xc2", encode("last"), STOPPING.to_bytes(2)):
            await client.read_until(expected)  # 0xC2 begins a compressed binary message


async def _try_long_response() -> None:
    application = trial.Application()
    server = _without_port(LeanServer(application=application, endpoints=["unused"]))
    async with trial.connected(server.http_factory) as client:
        await client.send(trial.PAGE_REQUEST)
        scope, send = await application.requests.get()
        require(server.is_answering(), "a request is not listed")
        await send({"type": "http.response.start", "status": 200, "headers": [(b"X-Accel-Buffering", b"no")]})
        await send({"type": "http.response.body", "body": b"first", "more_body": True})
        await client.read_until(b"first\r\n")
        require(scope["extensions"][WRITE_BODY_EXTENSION](b"second"), "an idle response takes no part")
        await client.read_until(b"6\r\nsecond\r\n")
        application.endings.put_nowait(Interrupted(say("logs-browser-gone")))
        require(not await client.read_rest(), "a response that has failed looks complete")

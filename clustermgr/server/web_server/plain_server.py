"""The plain way: Daphne's server as it is, with an application that uses only ASGI.

It takes about three times the processor time for open pages, keeps in memory what a browser has not read yet, and
cancels running requests when it stops.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from autobahn.exception import Disconnected
from daphne.server import Server

from clustermgr.maintenance.services.logs.sending import Interrupted
from clusters.live import waits
from clusters.live.consumers import Receive, Send

log = logging.getLogger(__name__)

STOPPING = 4012  # a close code after which pages connect again
STREAM_TYPE = "text/event-stream"

Application = Callable[[dict[str, Any], Receive, Send], Awaitable[None]]


class _Response:
    """Passes on what the application sends to one client, and knows how to end that if it never ends by itself."""

    def __init__(self, send: Send) -> None:
        self._send = send
        self._ending: dict[str, Any] | None = None
        self._has_ended = False
        self.has_body = False

    async def send(self, message: dict[str, Any]) -> None:
        if message["type"] == "websocket.accept":
            self._ending = {"type": "websocket.close", "code": STOPPING}
        elif message["type"] == "http.response.start" and _is_stream(message):
            self._ending = {"type": "http.response.body"}
        elif message["type"] == "http.response.body":
            self.has_body = True
        if not self._has_ended:
            with suppress(Disconnected):  # the browser has begun to close the websocket
                await self._send(message)

    async def end_if_endless(self) -> None:
        if self._ending:
            await self.send(self._ending)
            self._has_ended = True


def _is_stream(start: dict[str, Any]) -> bool:
    kinds = (value for name, value in start.get("headers", ()) if name.lower() == b"content-type")
    return next(kinds, b"").startswith(STREAM_TYPE.encode())


class PlainServer(Server):  # type: ignore[misc]
    """Has the same methods as `LeanServer`, and replaces none of Daphne's."""

    def __init__(self, application: Application, **options: Any) -> None:
        super().__init__(application=self._respond, **options)
        self._console = application
        self._responses: set[_Response] = set()
        self._ending: asyncio.Future[Any] | None = None

    def prepare(self) -> None:
        """Do nothing."""

    def end_open_pages(self) -> None:
        """End websockets, streams of the API and requests that wait. Their clients connect again."""
        waits.end_all()
        self._ending = asyncio.gather(*(response.end_if_endless() for response in self._responses))

    async def _respond(self, scope: dict[str, Any], receive: Receive, send: Send) -> None:
        response = _Response(send)
        self._responses.add(response)
        try:
            await self._console(scope, receive, response.send)
        except Exception as error:
            if not response.has_body:
                raise
            # Daphne would try to send an error page, fail, and never clean up a connection again.
            # The response stays without its end, so that no browser takes it for complete.
            if not isinstance(error, Interrupted):
                log.exception("a response failed after its beginning")
        finally:
            self._responses.discard(response)

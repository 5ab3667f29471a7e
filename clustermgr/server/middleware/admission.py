"""Lets only a few pages connect at the same time, the newest first.

When a process fails, all its pages connect to the others. If these served all together, each page would wait until its
browser gives up, and no work would ever be used. Of the waiting pages, the newest has the most time left.

A page that waits long is accepted and told so. Otherwise its handshake would time out: the page would connect again,
and a proxy would take this process for a failed one.
"""

import asyncio
from collections.abc import Mapping
from typing import Any

from clusters.live.viewers import WAITING

LIVE_PATH = "/live/"
MAX_CONNECTING = 16
TELL_SECONDS = 5  # between messages to a page that waits


class WaitingPage:
    """Keeps the connection of a page open until it has a place."""

    def __init__(self, send: Any) -> None:
        self.is_accepted = False
        self._send = send

    async def keep_open(self) -> None:
        """Run until cancelled."""
        await asyncio.sleep(TELL_SECONDS)
        self.is_accepted = True
        await self._send({"type": "websocket.accept"})
        while True:
            await self._send({"type": "websocket.send", "text": WAITING})
            await asyncio.sleep(TELL_SECONDS)


class FewAtATime:
    """A page has a place from before its session is read until its first message, or its end."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner
        self._connecting = 0
        self._waiting: list[asyncio.Future[None]] = []

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        if scope["path"] != LIVE_PATH:
            return await self._inner(scope, receive, send)
        page = WaitingPage(send)
        await self._enter(page)
        has_place = True

        async def watch(message: Mapping[str, Any]) -> None:
            nonlocal has_place
            is_acceptance = message["type"] == "websocket.accept"
            if has_place and not is_acceptance:
                has_place = False
                self._leave()
            if not (is_acceptance and page.is_accepted):
                await send(message)

        try:
            return await self._inner(scope, receive, watch)
        finally:
            if has_place:
                self._leave()

    async def _enter(self, page: WaitingPage) -> None:
        if self._connecting < MAX_CONNECTING:
            self._connecting += 1
            return
        turn = asyncio.get_running_loop().create_future()
        self._waiting.append(turn)
        keeping_open = asyncio.ensure_future(page.keep_open())
        try:
            await turn
        except asyncio.CancelledError:
            if not turn.cancelled():
                self._leave()  # it had just received a place
            elif turn in self._waiting:
                self._waiting.remove(turn)
            raise
        finally:
            keeping_open.cancel()

    def _leave(self) -> None:
        while self._waiting:
            if not (turn := self._waiting.pop()).cancelled():
                turn.set_result(None)
                return
        self._connecting -= 1

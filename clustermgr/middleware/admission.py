"""Lets only a few pages connect at the same time, the newest first.

When a process fails, all its pages connect to the others. If these served all together, each page would wait until its
browser gives up, and no work would ever be used. Of the waiting pages, the newest has the most time left.
"""

import asyncio
from collections.abc import Mapping
from typing import Any

LIVE_PATH = "/live/"
MAX_CONNECTING = 16


class FewAtATime:
    """A page has a place from before its session is read until its first message, or its end."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner
        self._connecting = 0
        self._waiting: list[asyncio.Future[None]] = []

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        if scope["path"] != LIVE_PATH:
            return await self._inner(scope, receive, send)
        await self._enter()
        has_place = True

        async def watch(message: Mapping[str, Any]) -> None:
            nonlocal has_place
            if has_place and message["type"] != "websocket.accept":
                has_place = False
                self._leave()
            await send(message)

        try:
            return await self._inner(scope, receive, watch)
        finally:
            if has_place:
                self._leave()

    async def _enter(self) -> None:
        if self._connecting < MAX_CONNECTING:
            self._connecting += 1
            return
        turn = asyncio.get_running_loop().create_future()
        self._waiting.append(turn)
        try:
            await turn
        except asyncio.CancelledError:
            if not turn.cancelled():
                self._leave()  # it had just received a place
            elif turn in self._waiting:
                self._waiting.remove(turn)
            raise

    def _leave(self) -> None:
        while self._waiting:
            if not (turn := self._waiting.pop()).cancelled():
                turn.set_result(None)
                return
        self._connecting -= 1

"""Answers the request with which a page asks whether the console is back, before it opens its websocket.

When a process fails, hundreds of pages ask at the same time. Django would start a thread for each of them, and the
pages would give up before their turn.
"""

from typing import Any

from clustermgr.server.middleware.admission import LIVE_PATH


class AnsweredProbes:
    """Answers `HEAD /live/` with an empty response, also for visitors who are not signed in."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if (scope["method"], scope["path"]) != ("HEAD", LIVE_PATH):
            await self._inner(scope, receive, send)
            return
        await send({"type": "http.response.start", "status": 204, "headers": [(b"cache-control", b"no-store")]})
        await send({"type": "http.response.body", "body": b""})

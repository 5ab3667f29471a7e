"""Accepts websockets only from pages that the same host and port have served.

Browsers send cookies to every port of a host. The host name alone would therefore also admit pages of other programs on
the same machine.
"""

from typing import Any
from urllib.parse import urlsplit

from channels.security.websocket import WebsocketDenier
from django.conf import settings


class OwnPagesOnly:
    """Accepts a websocket if its Origin has the host and port of the request, or is a trusted origin."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> Any:
        """Accept or deny the websocket. The scheme may differ, because a proxy may end TLS."""
        # Browsers always send an Origin with a websocket. Without one, the request is not from a page.
        headers = {name: value.decode("latin1").lower() for name, value in scope["headers"]}
        origin = headers.get(b"origin", "")
        host = headers.get(b"host", "")
        is_own = bool(host) and urlsplit(origin).netloc == host
        allowed = is_own or origin in settings.CSRF_TRUSTED_ORIGINS
        return await (self._inner if allowed else WebsocketDenier())(scope, receive, send)

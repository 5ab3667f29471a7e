"""Tells the page of a websocket to connect again later if the database is away while its session is read.

Browsers learn neither the status nor the headers of a refused handshake, so a close code takes the place of 503.
"""

import logging
from collections.abc import Mapping
from typing import Any

from clusters.ledger.database.faults import ERRORS, is_outage
from clusters.ledger.database.threads import in_database_thread, renew_connections
from clusters.live.consumers import FAILED

log = logging.getLogger(__name__)


class ClosedInOutage:
    """Without this, the server answers with the status 500, and a proxy takes the process for a failed one."""

    def __init__(self, inner: Any) -> None:
        self._inner = inner

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        is_answered = False

        async def watch(message: Mapping[str, Any]) -> None:
            nonlocal is_answered
            is_answered = True
            await send(message)

        try:
            await self._inner(scope, receive, watch)
        except ERRORS as error:
            if not is_outage(error):
                raise
            log.error("A websocket cannot use the database: %s", error)
            if not is_answered:
                await send({"type": "websocket.accept"})  # browsers learn the code only after this
            await send({"type": "websocket.close", "code": FAILED})
            await in_database_thread(renew_connections)

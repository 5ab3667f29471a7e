"""Reads what the server sends to the websocket of a page."""

import asyncio
from typing import Any

from channels.testing import WebsocketCommunicator

from clusters.live import consumers

PATIENCE_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer


async def next_message(socket: WebsocketCommunicator, words: str) -> str:
    """Return the next message with that text."""
    while True:
        message = str(await socket.receive_from(timeout=PATIENCE_SECONDS))
        if words in message:
            return message


def writable(socket: WebsocketCommunicator, is_fast: bool = True) -> asyncio.Queue[str]:
    """Let the server write immediately while the browser is fast; return what it writes."""
    written: asyncio.Queue[str] = asyncio.Queue()

    def write(text: str) -> bool:
        if is_fast:
            written.put_nowait(text)
        return is_fast

    scope: Any = socket.scope  # the type of a scope allows only dictionaries as extensions
    scope["extensions"] = {consumers.WRITE_EXTENSION: write}
    return written


async def closed(socket: WebsocketCommunicator) -> Any:
    """Wait until the server closes the websocket. Return the code."""
    while (message := await socket.receive_output(timeout=PATIENCE_SECONDS))["type"] != "websocket.close":
        pass
    return message.get("code")

"""Reads the text of responses, also of streamed ones."""

from collections.abc import AsyncIterator
from typing import Any

from asgiref.sync import async_to_sync


def text(response: Any) -> str:
    """Return the text of a response. A streamed response can be read only once."""
    return async_to_sync(_join)(response.streaming_content) if response.streaming else str(response.content.decode())


async def _join(parts: AsyncIterator[bytes]) -> str:
    return b"".join([part async for part in parts]).decode()

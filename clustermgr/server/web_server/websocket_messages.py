"""Encodes a text as a websocket message, once for all browsers.

Twenty changed rows are 20 kB of HTML, and less than 2 kB when they are compressed. Each message is compressed by
itself (RFC 7692), so that the same bytes fit every connection.
"""

import zlib
from functools import lru_cache

MAX_ENCODED = 64  # messages that are being sent now: one in each language, and heartbeats
MIN_COMPRESSED_CHARACTERS = 4096  # shorter messages are sent as fast without it
WHOLE_TEXT = 0x81
COMPRESSED_BIT = 0x40
END_OF_FLUSH = b"\0\0\xff\xff"  # browsers add it themselves


@lru_cache(MAX_ENCODED)
def encode(text: str) -> bytes:
    """Return a text message in the format of websockets: one frame, not masked, not compressed."""
    return _frame(text.encode())


@lru_cache(MAX_ENCODED)
def encode_compressed(text: str) -> bytes:
    """Return the same for a browser that accepts compression. Short texts stay as they are."""
    if len(text) < MIN_COMPRESSED_CHARACTERS:
        return encode(text)
    compressor = zlib.compressobj(zlib.Z_BEST_SPEED, wbits=-zlib.MAX_WBITS)
    compressed = compressor.compress(text.encode()) + compressor.flush(zlib.Z_SYNC_FLUSH)
    wire = _frame(compressed.removesuffix(END_OF_FLUSH))
    return bytes((wire[0] | COMPRESSED_BIT,)) + wire[1:]


def _frame(payload: bytes) -> bytes:
    """Put the kind and the length before a text (RFC 6455, 5.2)."""
    size = len(payload)
    if size < 126:
        return bytes((WHOLE_TEXT, size)) + payload
    if size < 1 << 16:
        return bytes((WHOLE_TEXT, 126)) + size.to_bytes(2) + payload
    return bytes((WHOLE_TEXT, 127)) + size.to_bytes(8) + payload

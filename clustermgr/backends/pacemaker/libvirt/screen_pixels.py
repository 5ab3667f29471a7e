"""Reads one picture from a VNC server (RFC 6143), as a viewer that shares the screen and sends no input."""

import struct
import zlib

from clusters.contract.backend import Pixels, Refused, Stream
from clusters.domain.messages import say

VERSION = b"RFB 003.008\n"
NO_PASSWORD = 1
SHARED = b"\x01"  # for any other viewer, QEMU by default disconnects all that are there
RAW = 0
ZLIB = 6
DESKTOP_SIZE = -223
UPDATE = 0
BELL = 2
SET_FORMAT = struct.pack(">4xBBBBHHHBBB3x", 32, 24, 0, 1, 255, 255, 255, 0, 8, 16)
SET_ENCODINGS = struct.pack(">BxH3i", 2, 3, ZLIB, RAW, DESKTOP_SIZE)
MAX_PIXELS = 4096 * 2400  # the guest chooses the size
MAX_BYTES = 5 * MAX_PIXELS
UNREADABLE = say("picture-unreadable")


async def read_pixels(stream: Stream) -> Pixels:
    """Return the whole screen, and close the connection. Raises Refused."""
    try:
        return await _Viewer(stream).read()
    except zlib.error as error:
        raise Refused(UNREADABLE) from error
    finally:
        stream.close()


class _Viewer:
    def __init__(self, stream: Stream) -> None:
        self._stream = stream
        self._received = bytearray()
        self._zlib = zlib.decompressobj()
        self._width = self._height = self._missing = 0
        self._pixels = bytearray()

    async def read(self) -> Pixels:
        await self._shake_hands()
        while self._missing > 0:
            (kind,) = await self._take(1)
            if kind == UPDATE:
                (count,) = await self._numbers(">xH")
                for _ in range(count):
                    await self._read_rectangle()
            elif kind != BELL:
                raise Refused(UNREADABLE)
        return Pixels(self._width, self._height, bytes(self._pixels))

    async def _shake_hands(self) -> None:
        if await self._take(len(VERSION)) != VERSION:
            raise Refused(UNREADABLE)
        await self._stream.write(VERSION)
        (count,) = await self._take(1)
        if NO_PASSWORD not in await self._take(count):
            raise Refused(say("picture-needs-password") if count else UNREADABLE)
        await self._stream.write(bytes([NO_PASSWORD]))
        if any(await self._take(4)):
            raise Refused(UNREADABLE)
        await self._stream.write(SHARED)
        width, height, name_length = await self._numbers(">HH16xI")
        await self._take(name_length)
        await self._stream.write(SET_FORMAT + SET_ENCODINGS)
        await self._request(width, height)

    async def _request(self, width: int, height: int) -> None:
        if not 0 < width * height <= MAX_PIXELS:
            raise Refused(UNREADABLE)
        self._width = width
        self._height = height
        self._missing = width * height
        self._pixels = bytearray(4 * width * height)
        await self._stream.write(struct.pack(">B5xHH", 3, width, height))

    async def _read_rectangle(self) -> None:
        left, top, width, height, encoding = await self._numbers(">HHHHi")
        if encoding == DESKTOP_SIZE:
            await self._request(width, height)
            return
        if encoding not in (RAW, ZLIB) or left + width > self._width or top + height > self._height:
            raise Refused(UNREADABLE)
        length = 4 * width * height
        if encoding == RAW:
            pixels = await self._take(length)
        else:
            pixels = self._zlib.decompress(await self._take(*await self._numbers(">I")), length + 1)
        if len(pixels) != length:
            raise Refused(UNREADABLE)
        for row in range(height):
            begin = 4 * ((top + row) * self._width + left)
            self._pixels[begin : begin + 4 * width] = pixels[4 * width * row : 4 * width * (row + 1)]
        self._missing -= width * height

    async def _numbers(self, layout: str) -> tuple[int, ...]:
        return struct.unpack(layout, await self._take(struct.calcsize(layout)))

    async def _take(self, length: int) -> bytes:
        if length > MAX_BYTES:
            raise Refused(UNREADABLE)
        while len(self._received) < length:
            if not (data := await self._stream.read()):
                raise Refused(say("picture-connection-closed"))
            self._received += data
        taken = bytes(self._received[:length])
        del self._received[:length]
        return taken

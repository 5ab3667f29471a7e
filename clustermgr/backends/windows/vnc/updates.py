"""Turns pictures into the updates that a viewer draws: only the rows that have changed, compressed."""

import struct
import zlib
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby

from clustermgr.backends.windows.vnc.requests import PixelFormat

RAW = 0
ZLIB = 6
DESKTOP_SIZE = -223
CURSOR = -239
SCAN_CODES = -258
BAND_ROWS = 16
# The parts of each colour in the high and the low byte of a pixel, stretched to eight bits.
RED = bytes(high & 0xF8 | high >> 5 for high in range(256))
GREEN_HIGH = bytes((high & 7) << 5 | (high & 7) >> 1 for high in range(256))
GREEN_LOW = bytes(low >> 5 << 2 for low in range(256))
BLUE = bytes((low & 31) << 3 | (low & 31) >> 2 for low in range(256))
ARROW = ("#", "##", "#.#", "#..#", "#...#", "#....#", "#.....#", "#......#", "#...####", "#..#", "#.#", "##")
"""Viewers hide their own pointer, and that of a slow machine is late or missing."""


@dataclass(frozen=True, slots=True)
class Picture:
    """A pixel has two bytes, the low one first: 5 bits red, 6 green, 5 blue."""

    width: int
    height: int
    pixels: bytes = field(repr=False)

    @property
    def size(self) -> tuple[int, int]:
        return self.width, self.height

    def rows(self, top: int, bottom: int) -> bytes:
        return self.pixels[2 * self.width * top : 2 * self.width * bottom]


class Updates:
    """Knows what one viewer shows. One thread at a time calls `to`."""

    def __init__(self, size: tuple[int, int]) -> None:
        self.format = PixelFormat()
        self.encodings: frozenset[int] = frozenset()
        self.size = size
        self._shown: Picture | None = None
        self._announced: set[int] = set()
        self._zlib = zlib.compressobj(1)

    def to(self, picture: Picture, is_whole: bool) -> bytes:
        """Return the message after which the viewer shows the picture, or no bytes if it does already."""
        parts = [*self._announcements()]
        if picture.size != self.size:
            self.size = picture.size
            is_whole = True
            parts.append(_header(0, *picture.size, DESKTOP_SIZE))
        changed = _changed_rows(None if is_whole else self._shown, picture)
        parts += [self._rectangle(picture, top, bottom) for top, bottom in changed]
        self._shown = picture
        return b"".join((struct.pack(">xxH", len(parts)), *parts)) if parts else b""

    def _announcements(self) -> Iterator[bytes]:
        new = (self.encodings & {SCAN_CODES, CURSOR}) - self._announced
        self._announced |= new
        if SCAN_CODES in new:
            yield _header(0, 0, 0, SCAN_CODES)
        if CURSOR in new:
            pixels = b"".join(b"\xff" * 4 if dot == "." else bytes(4) for row in ARROW for dot in row.ljust(8))
            mask = bytes(0xFF00 >> len(row) & 0xFF for row in ARROW)
            yield _header(0, 8, len(ARROW), CURSOR) + pixels + mask

    def _rectangle(self, picture: Picture, top: int, bottom: int) -> bytes:
        pixels = converted(picture.rows(top, bottom), self.format)
        if ZLIB not in self.encodings:
            return _header(top, picture.width, bottom - top, RAW) + pixels
        packed = self._zlib.compress(pixels) + self._zlib.flush(zlib.Z_SYNC_FLUSH)
        return _header(top, picture.width, bottom - top, ZLIB) + struct.pack(">I", len(packed)) + packed


def _header(top: int, width: int, height: int, encoding: int) -> bytes:
    return struct.pack(">HHHHi", 0, top, width, height, encoding)


def _changed_rows(old: Picture | None, new: Picture) -> Iterator[tuple[int, int]]:
    def differs(top: int) -> bool:
        return old is None or old.rows(top, top + BAND_ROWS) != new.rows(top, top + BAND_ROWS)

    for is_changed, bands in groupby(range(0, new.height, BAND_ROWS), differs):
        if is_changed:
            tops = list(bands)
            yield tops[0], min(tops[-1] + BAND_ROWS, new.height)


def converted(pixels: bytes, wanted: PixelFormat) -> bytes:
    """Work on whole colours, because a loop over the pixels of a screen would take a second."""
    low = pixels[0::2]
    high = pixels[1::2]
    green = int.from_bytes(high.translate(GREEN_HIGH)) | int.from_bytes(low.translate(GREEN_LOW))
    result = bytearray(4 * len(low))
    result[wanted.red :: 4] = high.translate(RED)
    result[wanted.green :: 4] = green.to_bytes(len(low))
    result[wanted.blue :: 4] = low.translate(BLUE)
    return bytes(result)

"""Reads the pictures of a screen, in the resolution that the guest has at that moment."""

import asyncio
import zlib
from base64 import b64decode
from contextlib import suppress

from clustermgr.backends.windows.remoting.causes import unreadable_reply
from clustermgr.backends.windows.remoting.errors import CallRefused, Unexpected
from clustermgr.backends.windows.remoting.session import Session
from clustermgr.backends.windows.tables import parse_tables, rows_of
from clustermgr.backends.windows.vnc.updates import Picture

Size = tuple[int, int]

LIMIT_SECONDS = 15
SMALL = (640, 480)
USUAL = (1024, 768)
LARGEST = (1920, 1200)
# Of one side.
MIN_PIXELS = 16
MAX_PIXELS = 65535
NO_PICTURE = frozenset({"WsfcScreenRefused", "WsfcScreenUnavailable"})


class Pictures:
    """`screen` is the real size of the screen. Hyper-V scales it to the size that a call names."""

    def __init__(self, uuid: str, session: Session, largest: Size = LARGEST) -> None:
        self.screen = USUAL
        self._largest = largest
        self._uuid = uuid
        self._session = session

    async def read(self) -> Picture:
        """Return the present picture. Raises RemotingError."""
        size = _fitted(self.screen, self._largest)
        try:
            picture = await self._read(size)
        except CallRefused as error:
            if error.error_id not in NO_PICTURE or size == SMALL:
                raise
            picture = await self._read(SMALL)  # Hyper-V may have refused only the size
        if _fitted(self.screen, self._largest) not in (size, picture.size):
            with suppress(CallRefused):
                picture = await self._read(_fitted(self.screen, self._largest))
        return picture

    async def _read(self, size: Size) -> Picture:
        step = "Get-WsfcScreen", {"Id": self._uuid, "Width": size[0], "Height": size[1]}
        output = await self._session.call(step, limit_s=LIMIT_SECONDS)
        try:
            picture, screen = await asyncio.to_thread(_parse, output, size)
        except (KeyError, TypeError, ValueError, zlib.error) as error:
            node = self._session.address.name
            raise Unexpected(unreadable_reply(node, "Get-WsfcScreen")) from error
        self.screen = screen or self.screen
        return picture


def _parse(output: list[str], size: Size) -> tuple[Picture, Size | None]:
    (row,) = rows_of(parse_tables(output, "screen"), "screen")
    length = 2 * size[0] * size[1]
    pixels = zlib.decompressobj(-15).decompress(b64decode(row["Data"]), length + 1)
    if len(pixels) != length:
        raise ValueError("the picture has another size")
    screen = row["ScreenWidth"], row["ScreenHeight"]
    is_known = all(isinstance(side, int) and MIN_PIXELS <= side <= MAX_PIXELS for side in screen)
    return Picture(*size, pixels), screen if is_known else None


def _fitted(screen: Size, largest: Size) -> Size:
    scale = min(1, largest[0] / screen[0], largest[1] / screen[1])
    # An even width, because Windows fills the rows of bitmaps up to four bytes.
    return max(MIN_PIXELS, round(screen[0] * scale) // 2 * 2), max(MIN_PIXELS, round(screen[1] * scale))

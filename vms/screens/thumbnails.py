"""Makes a small PNG file from the pixels of a screen."""

import math
import struct
import zlib
from itertools import product

from clusters.contract.backend import Pixels
from vms.domain.screens import PICTURE_SIZE

SAMPLES = 4  # in each direction. A new pixel is their average, so that small text does not become noise


def thumbnail(screen: Pixels) -> bytes:
    """Return the screen as a PNG file of at most PICTURE_SIZE, with its proportions."""
    step = max(math.ceil(screen.width / PICTURE_SIZE[0]), math.ceil(screen.height / PICTURE_SIZE[1]))
    width = max(1, screen.width // step)
    height = max(1, screen.height // step)
    colours = bytearray(3 * width * height)
    for colour in range(3):
        colours[colour::3] = _averages(screen, colour, width, height)
    rows = b"".join(b"\0" + colours[3 * width * row : 3 * width * (row + 1)] for row in range(height))
    parts = (b"IHDR", struct.pack(">IIBB3x", width, height, 8, 2)), (b"IDAT", zlib.compress(rows)), (b"IEND", b"")
    return b"\x89PNG\r\n\x1a\n" + b"".join(_chunk(name, data) for name, data in parts)


def _averages(screen: Pixels, colour: int, width: int, height: int) -> bytes:
    """Add whole pictures as large numbers with two bytes for each pixel, because a loop would take a second."""
    across = screen.width // width
    down = screen.height // height
    wide = bytearray(2 * width * height)
    total = 0
    for x, y in product(range(SAMPLES), repeat=2):
        first = 4 * (y * down // SAMPLES * screen.width + x * across // SAMPLES) + colour
        begins = (first + 4 * screen.width * down * row for row in range(height))
        wide[1::2] = b"".join(screen.data[begin : begin + 4 * across * width : 4 * across] for begin in begins)
        total += int.from_bytes(wide)
    return (total * (256 // SAMPLES**2)).to_bytes(len(wide))[0::2]


def _chunk(name: bytes, data: bytes) -> bytes:
    return struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))

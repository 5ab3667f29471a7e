"""The messages that a viewer sends. Events have no readable `repr`, so that no log can contain what is typed."""

import struct
from asyncio import StreamReader
from dataclasses import dataclass

SKIP_BYTES = 1 << 16


class NotUnderstood(Exception):
    """The viewer has sent something that is not VNC, or that this server does not support."""


@dataclass(frozen=True, slots=True, repr=False)
class KeyEvent:
    """`keysym` is the character or function. `code` is the place on the keyboard, or 0: the scan code of set 1, plus
    0x80 if it has the prefix 0xE0."""

    is_down: bool
    keysym: int
    code: int = 0


@dataclass(frozen=True, slots=True, repr=False)
class PointerEvent:
    """`buttons` has one bit each for left, middle, right, wheel up and wheel down, from the lowest."""

    buttons: int
    x: int
    y: int


@dataclass(frozen=True, slots=True)
class PixelFormat:
    """The places of the colours among the four bytes of a pixel."""

    red: int = 0
    green: int = 1
    blue: int = 2


@dataclass(frozen=True, slots=True)
class Encodings:
    numbers: frozenset[int]


@dataclass(frozen=True, slots=True)
class UpdateRequest:
    is_incremental: bool


Event = KeyEvent | PointerEvent
Request = Event | PixelFormat | Encodings | UpdateRequest


async def read_request(reader: StreamReader) -> Request | None:
    """Return the next message, or None for the clipboard, which machines do not share. Raises NotUnderstood."""

    async def read(form: str) -> tuple[int, ...]:
        return struct.unpack(form, await reader.readexactly(struct.calcsize(form)))

    match await read("B"):
        case (0,):
            return _pixel_format(*await read(">3xBxBBHHHBBB3x"))
        case (2,):
            (count,) = await read(">xH")
            return Encodings(frozenset(await read(f">{count}i")))
        case (3,):
            return UpdateRequest(bool((await read(">B8x"))[0]))
        case (4,):
            is_down, keysym = await read(">B2xI")
            return KeyEvent(bool(is_down), keysym)
        case (5,):
            return PointerEvent(*await read(">BHH"))
        case (6,):
            (length,) = await read(">3xi")
            for left in range(abs(length), 0, -SKIP_BYTES):
                await reader.readexactly(min(left, SKIP_BYTES))
            return None
        case (255,) if await read("B") == (0,):
            is_down, keysym, code = await read(">HII")
            return KeyEvent(bool(is_down), keysym, code)
    raise NotUnderstood


def _pixel_format(bits: int, is_big_endian: int, is_true_colour: int, *colours: int) -> PixelFormat:
    maxima = colours[:3]
    shifts = colours[3:]
    if bits != 32 or not is_true_colour or set(maxima) != {255} or len({0, 8, 16, 24} & set(shifts)) != 3:
        raise NotUnderstood
    return PixelFormat(*(3 - shift // 8 if is_big_endian else shift // 8 for shift in shifts))

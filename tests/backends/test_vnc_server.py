"""The VNC server inside the console."""

import asyncio
import struct

import pytest

from clustermgr.backends.windows.hyperv.screens.keyboard import Keyboard
from clustermgr.backends.windows.vnc.requests import KeyEvent, PointerEvent
from clustermgr.backends.windows.vnc.server import MAX_EVENTS, VncServer
from clustermgr.backends.windows.vnc.updates import Picture
from clusters.contract.backend import Refused
from tests.support.vnc_viewer import Viewer, key, pointer, strokes

COLOURS = Picture(5, 1, struct.pack("<5H", 0xF800, 0x07E0, 0x001F, 0xFFFF, 0x8410))


@pytest.fixture
async def server():
    server = VncServer(COLOURS)
    yield server
    server.close()


@pytest.mark.parametrize(
    ("encodings", "shifts", "expected"),
    [
        ((6,), (0, 8, 16), "ff000000 00ff0000 0000ff00 ffffff00 84828400"),
        ((0,), (16, 8, 0), "0000ff00 00ff0000 ff000000 ffffff00 84828400"),
    ],
)
async def test_colours_arrive_in_the_format_of_the_viewer(server, encodings, shifts, expected):
    assert (await Viewer(server).connect(encodings, shifts)).pixels == bytes.fromhex(expected)


async def test_a_new_size_is_sent_whole_and_then_only_changed_rows(server):
    viewer = await Viewer(server).connect()
    assert viewer.announced == {-258, -239}
    server.show(Picture(2, 100, bytes(400)))
    await viewer.update()
    assert (viewer.size, viewer.rows) == ((2, 100), 100)
    server.show(Picture(2, 100, bytes(398) + b"\xff\xff"))
    await viewer.update()
    assert (viewer.rows, viewer.pixels) == (4, bytes(796) + b"\xff\xff\xff\0")


async def test_messages_can_arrive_in_pieces_and_the_clipboard_is_skipped(server):
    await Viewer(server).connect()
    for byte in key(0x1E, True, 97) + struct.pack(">B3xi", 6, 3) + b"abc" + pointer(1, 2, 3):
        await server.write(bytes([byte]))
    assert list(server.events) == [KeyEvent(True, 97, 0x1E), PointerEvent(1, 2, 3)]
    assert "keysym" not in repr(server.events)


async def test_a_viewer_waits_while_its_keys_are_not_taken(server):
    await Viewer(server).connect()
    codes = [1 + number % 50 for number in range(1000)]
    writing, taken = asyncio.create_task(server.write(strokes(*codes))), []
    while len(taken) < 2 * len(codes):
        for _ in range(3):
            await asyncio.sleep(0)
        assert len(server.events) < 2 * MAX_EVENTS
        taken += [server.take()] if server.events else []
    await writing
    assert [event.code for event in taken if event.is_down] == codes


@pytest.mark.parametrize("data", [b"\x63", b"\xff\x01", bytes(20)])
async def test_what_is_not_understood_ends_the_connection(server, data):
    await Viewer(server).connect()
    await server.write(data)
    with pytest.raises(Refused, match="screen-viewer-not-understood"):
        await server.read()


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        ([(True, 0, 0x1E), (True, 0, 0x1E), (False, 0, 0x1E)], "1e9e 1e9e"),
        ([(True, 0, 0x2A), (True, 0, 0x2A), (True, 0, 0xC8), (False, 0, 0x2A)], "2a e048e0c8 aa"),
        ([(True, ord("A"), 0), (True, ord("/"), 0), (True, 0xFF0D, 0)], "2a1e9eaa 35b5 1c9c"),
        ([(True, ord("é"), 0), (True, 0, 0xE0), (True, 0, 0x1234), (False, 0, 0x1D)], ""),
    ],
    ids=["only the viewer repeats", "modifiers are held", "touch screen", "no such keys"],
)
def test_keys_become_scan_codes(events, expected):
    keyboard = Keyboard()
    assert keyboard.scan_codes(KeyEvent(True, 0, 0x01)) == bytes.fromhex("9d aa b6 b8 e09d e0b8 e0db e0dc 0181")
    assert b"".join(keyboard.scan_codes(KeyEvent(*event)) for event in events) == bytes.fromhex(expected)

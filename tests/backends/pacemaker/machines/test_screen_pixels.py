"""One picture from a VNC server."""

import struct
import zlib

import pytest

from clustermgr.backends.pacemaker.libvirt.screen_pixels import read_pixels
from clusters.contract.backend import Pixels, Refused
from clusters.contract.ssh.transport import Local
from tests.support.vnc_server import COLOURS, HEIGHT, WIDTH, vnc_server

RED, GREEN, _BLUE = COLOURS


class Recorded:
    """A server that sends these bytes, three at a time."""

    def __init__(self, *parts):
        self.left, self.is_closed = b"".join(parts), False

    async def read(self):
        data, self.left = self.left[:3], self.left[3:]
        return data

    async def write(self, data):
        pass

    def close(self):
        self.is_closed = True


def greeting(width, height):
    return b"RFB 003.008\n\x01\x01\0\0\0\0" + struct.pack(">HH20x", width, height)


def update(left, top, width, height, encoding, data=b""):
    return struct.pack(">2xHHHHHi", 1, left, top, width, height, encoding) + data


def packed(pixels):
    return struct.pack(">I", len(data := zlib.compress(pixels))) + data


async def test_the_viewer_shares_the_screen_and_sends_no_keys():
    async with vnc_server() as vnc:
        pixels = await read_pixels(await Local("node").open_port(vnc.port))
    assert pixels == Pixels(WIDTH, HEIGHT, RED * WIDTH * HEIGHT)
    assert (vnc.shares, vnc.keys) == ([True], [])


async def test_the_picture_is_whole_also_after_a_new_size_and_in_several_parts():
    parts = update(0, 0, 2, 2, -223), b"\x02", update(1, 0, 1, 2, 6, packed(GREEN * 2)), update(0, 0, 1, 2, 0, RED * 2)
    assert await read_pixels(Recorded(greeting(640, 480), *parts)) == Pixels(2, 2, (RED + GREEN) * 2)


@pytest.mark.parametrize(
    ("sent", "code"),
    [
        (b"SSH-2.0-OpenSSH\n", "picture-unreadable"),
        (b"RFB 003.008\n\x01\x02", "picture-needs-password"),
        (greeting(2, 2)[:18], "picture-connection-closed"),
        (greeting(2, 2) + update(0, 0, 2, 1, 0, RED * 2), "picture-connection-closed"),
        (greeting(65535, 65535), "picture-unreadable"),
        (greeting(2, 2) + update(1, 0, 2, 2, 0, RED * 4), "picture-unreadable"),
        (greeting(2, 2) + update(0, 0, 2, 2, 6, packed(RED * 400)), "picture-unreadable"),
        (greeting(2, 2) + update(0, 0, 2, 2, 6, b"\0\0\0\x02no"), "picture-unreadable"),
    ],
    ids=["no VNC", "password", "exclusive viewer", "half", "huge", "outside", "too much", "not packed"],
)
async def test_anything_else_is_refused_with_its_reason(sent, code):
    stream = Recorded(sent)
    with pytest.raises(Refused, match=code):
        await read_pixels(stream)
    assert stream.is_closed

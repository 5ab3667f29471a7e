"""A small VNC server (RFB 3.8, RFC 6143) whose picture has one colour, and another one after each key."""

import asyncio
import struct
import threading
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager

WIDTH, HEIGHT = 320, 200
PIXEL_FORMAT = struct.pack(">BBBBHHHBBB3x", 32, 24, 0, 1, 255, 255, 255, 0, 8, 16)
COLOURS = (b"\xc0\x20\x20\x00", b"\x20\xc0\x20\x00", b"\x20\x20\xc0\x00")  # red, green, blue
PASSWORD = "secret"
ENCRYPTED = bytes.fromhex("9613a23f1dcac541" * 2)  # a challenge of zeros, with this password
FLOOD_BYTES = 1 << 27  # 128 MB
SIZES = {0: 19, 3: 9, 4: 7, 5: 5}  # of messages with a fixed length, without their type


class VncServer:
    """The port and what clients have typed."""

    def __init__(self) -> None:
        self.port = 0
        self.keys: list[int] = []
        self.clients: list[asyncio.StreamWriter] = []
        self.shares: list[bool] = []  # whether each client lets the others stay
        self.asks_password = False
        self.floods = False  # instead of a picture, send much more than a client can take
        self.flooded = 0
        self._loop = asyncio.get_running_loop()

    def drop_clients(self) -> None:
        """End all connections. Can be called from another thread."""
        for client in self.clients:
            self._loop.call_soon_threadsafe(client.close)

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.clients.append(writer)
        try:
            while self.floods and self.flooded < FLOOD_BYTES:
                writer.write(bytes(1 << 16))
                await writer.drain()
                self.flooded += 1 << 16
            await self._shake_hands(reader, writer)
            while True:
                await self._answer((await reader.readexactly(1))[0], reader, writer)
        except asyncio.IncompleteReadError, ConnectionError:
            writer.close()

    async def _shake_hands(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"RFB 003.008\n")
        await reader.readexactly(12)
        writer.write(b"\x01\x02" if self.asks_password else b"\x01\x01")  # one security type: a password, or none
        await reader.readexactly(1)
        if self.asks_password:
            writer.write(bytes(16))
            assert await reader.readexactly(16) == ENCRYPTED
        writer.write(b"\0\0\0\0")
        self.shares.append(any(await reader.readexactly(1)))
        writer.write(struct.pack(">HH", WIDTH, HEIGHT) + PIXEL_FORMAT + struct.pack(">I", 4) + b"test")

    async def _answer(self, kind: int, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if kind == 2:  # encodings
            (count,) = struct.unpack(">xH", await reader.readexactly(3))
            await reader.readexactly(4 * count)
            return
        if kind == 6:  # clipboard
            (length,) = struct.unpack(">3xi", await reader.readexactly(7))
            await reader.readexactly(abs(length))
            return
        message = await reader.readexactly(SIZES[kind])
        if kind == 4 and message[0]:
            self.keys.append(struct.unpack(">I", message[3:])[0])
            self._draw(writer)
        if kind == 3 and not message[0]:
            self._draw(writer)

    def _draw(self, writer: asyncio.StreamWriter) -> None:
        pixels = COLOURS[len(self.keys) % len(COLOURS)] * (WIDTH * HEIGHT)
        writer.write(struct.pack(">BxHHHHHi", 0, 1, 0, 0, WIDTH, HEIGHT, 0) + pixels)


@asynccontextmanager
async def vnc_server() -> AsyncIterator[VncServer]:
    """Serve in this event loop."""
    vnc = VncServer()
    server = await asyncio.start_server(vnc.serve, "127.0.0.1", 0)
    vnc.port = server.sockets[0].getsockname()[1]
    try:
        yield vnc
    finally:
        server.close()
        for client in vnc.clients:
            client.close()


@contextmanager
def vnc_server_in_thread() -> Iterator[VncServer]:
    """Serve for tests that have no event loop."""
    loop, ready, found = asyncio.new_event_loop(), threading.Event(), []

    async def serve() -> None:
        async with vnc_server() as vnc:
            found.append(vnc)
            ready.set()
            await done.wait()

    done = asyncio.Event()
    thread = threading.Thread(target=loop.run_until_complete, args=(serve(),))
    thread.start()
    assert ready.wait(20)
    try:
        yield found[0]
    finally:
        loop.call_soon_threadsafe(done.set)
        thread.join()
        loop.close()

"""The connection to one viewer. The websocket uses it as a `Stream`; the hypervisor shows pictures and takes events."""

import asyncio
import struct
from collections import deque
from collections.abc import Callable

from clustermgr.backends.windows.vnc import requests
from clustermgr.backends.windows.vnc.updates import DESKTOP_SIZE, Picture, Updates
from clusters.contract.backend import Refused
from clusters.domain.messages import NOTHING, Message, say

VERSION = b"RFB 003.008\n"
NO_PASSWORD = b"\x01"  # the console has checked the ticket
PIXEL_FORMAT = struct.pack(">BBBBHHHBBB3x", 32, 24, 0, 1, 255, 255, 255, 0, 8, 16)
MAX_EVENTS = 256
PART_BYTES = 1024


class VncServer:
    """Keeps one picture and a limited number of events: a slow side makes the other one wait.

    `events` are in the order of their arrival, and the hypervisor removes them with `take`.
    """

    def __init__(self, first: Picture) -> None:
        self.events: deque[requests.Event] = deque()
        self.is_ended = False
        self._picture = first
        self._is_new = True
        self._updates = Updates(first.size)
        self._is_requested = self._is_whole = False
        self._greeting = VERSION
        self._reason = NOTHING
        self._received = asyncio.StreamReader()
        self._changed = asyncio.Event()
        self._listening = asyncio.create_task(self._listen())

    @property
    def size(self) -> tuple[int, int]:
        """The size of the picture in which the viewer counts the position of the pointer."""
        return self._updates.size

    @property
    def wants_picture(self) -> bool:
        return self._is_requested and not self._is_new

    def show(self, picture: Picture) -> bool:
        """Return whether the picture differs from the last one."""
        if is_different := picture != self._picture:
            self._picture = picture
            self._is_new = True
            self._notify()
        return is_different

    def take(self) -> requests.Event:
        self._notify()
        return self.events.popleft()

    async def until(self, condition: Callable[[], object]) -> None:
        """Wait until a condition about this connection holds, or the connection has ended."""
        while not (self.is_ended or condition()):
            await self._changed.wait()

    async def read(self) -> bytes:
        """Return the next bytes for the viewer. Raises Refused with the reason of the end, if there is one."""
        while True:
            await self.until(lambda: self._greeting or (self._is_requested and self._is_new))
            if self._reason:
                raise Refused(self._reason)
            if self.is_ended:
                return b""
            data = self._greeting
            self._greeting = b""
            if data := data or await self._update():
                return data

    async def write(self, data: bytes) -> None:
        for begin in range(0, len(data), PART_BYTES):
            await self.until(lambda: len(self.events) < MAX_EVENTS)
            if self.is_ended:
                return
            self._received.feed_data(data[begin : begin + PART_BYTES])
            await asyncio.sleep(0)  # lets `_listen` read it

    def close(self, reason: Message = NOTHING) -> None:
        """End the connection. The first reason counts."""
        if not self.is_ended:
            self.is_ended = True
            self._reason = reason
            self._listening.cancel()
            self._notify()

    async def _update(self) -> bytes:
        if self._picture.size != self.size and DESKTOP_SIZE not in self._updates.encodings:
            self.close()  # such a viewer learns the size only when it connects
            return b""
        is_whole = self._is_whole
        self._is_whole = False
        self._is_new = False
        self._is_requested = False
        data = await asyncio.to_thread(self._updates.to, self._picture, is_whole)
        self._is_requested |= not data
        self._notify()
        return data

    async def _listen(self) -> None:
        try:
            await self._shake_hands()
            while True:
                self._note(await requests.read_request(self._received))
        except requests.NotUnderstood:
            self.close(say("screen-viewer-not-understood"))

    async def _shake_hands(self) -> None:
        for expected, answer in ((VERSION, b"\x01" + NO_PASSWORD), (NO_PASSWORD, bytes(4))):
            if await self._received.readexactly(len(expected)) != expected:
                raise requests.NotUnderstood
            self._greet(answer)
        await self._received.readexactly(1)  # whether the viewer shares the screen: all do
        self._greet(struct.pack(">HH", *self.size) + PIXEL_FORMAT + bytes(4))

    def _greet(self, data: bytes) -> None:
        self._greeting += data
        self._notify()

    def _note(self, request: requests.Request | None) -> None:
        match request:
            case requests.PixelFormat():
                self._updates.format = request
            case requests.Encodings():
                self._updates.encodings = request.numbers
            case requests.UpdateRequest():
                self._is_requested = True
                self._is_whole |= not request.is_incremental
                self._is_new |= self._is_whole
            case requests.KeyEvent() | requests.PointerEvent():
                self.events.append(request)
        self._notify()

    def _notify(self) -> None:
        changed = self._changed
        self._changed = asyncio.Event()
        changed.set()

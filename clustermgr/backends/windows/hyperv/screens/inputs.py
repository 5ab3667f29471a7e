"""Sends the keys and the mouse of one viewer to a machine: in their order, and never twice."""

from contextlib import suppress
from typing import Any

from clustermgr.backends.windows.hyperv.screens.keyboard import Keyboard
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.remoting.session import Session
from clustermgr.backends.windows.vnc.requests import KeyEvent, PointerEvent
from clustermgr.backends.windows.vnc.server import VncServer

LIMIT_SECONDS = 10
FULL_BYTES = 60  # with one more key at most 64, which `Send-WsfcInput` passes on in one piece
BUTTONS = {1: 1, 4: 2, 2: 3}  # the numbers of Hyper-V, by the bits of VNC
WHEEL = {8: 120, 16: -120}  # one notch up, and down
OF_THE_POINTER = frozenset({"WsfcPointerMissing", "WsfcScreenRefused"})


class Inputs:
    """Its methods raise RemotingError. After that, only `release` may be called."""

    def __init__(self, uuid: str, server: VncServer) -> None:
        self._uuid = uuid
        self._server = server
        self._keyboard = Keyboard()
        self._buttons = 0  # as the viewer has them
        self._pressed: set[int] = set()  # the buttons that may be held in the machine

    @property
    def holds_something(self) -> bool:
        return bool(self._keyboard.releases() or self._pressed)

    async def send(self, session: Session, screen: tuple[int, int]) -> None:
        """Send the oldest events that fit in one call. `screen` is the real size."""
        if isinstance(self._server.events[0], PointerEvent):
            await self._point(session, self._pointer(screen))
        elif codes := self._keys():
            await self._call(session, ScanCode=codes)
            self._keyboard.confirm()

    async def release(self, session: Session) -> None:
        """Release all keys and buttons. A second release is harmless."""
        if codes := self._keyboard.releases():
            await self._call(session, ScanCode=codes)
        if self._pressed:
            await self._call(session, Release=sorted(self._pressed))

    def _keys(self) -> bytes:
        codes = b""
        events = self._server.events
        while events and isinstance(event := events[0], KeyEvent) and len(codes) <= FULL_BYTES:
            self._server.take()
            codes += self._keyboard.scan_codes(event)
        return codes

    def _pointer(self, screen: tuple[int, int]) -> dict[str, Any]:
        """Return the parameters for the moves up to the next change of a button, or for a whole click."""
        before = self._buttons
        events = self._server.events
        last = down = PointerEvent(before, 0, 0)
        while events and isinstance(event := events[0], PointerEvent) and last.buttons == before:
            self._server.take()
            last = down = event
        if down.buttons & ~before and events and events[0] == PointerEvent(before, down.x, down.y):
            self._server.take()
            last = PointerEvent(before, down.x, down.y)
        self._buttons = last.buttons
        pressed = down.buttons & ~before
        released = (before | down.buttons) & ~last.buttons
        places = zip((last.x, last.y), self._server.size, screen, strict=True)
        x, y = (min(place * real // shown, real - 1) for place, shown, real in places)
        changes = {
            "Press": [button for bit, button in BUTTONS.items() if pressed & bit],
            "Release": [button for bit, button in BUTTONS.items() if released & bit],
            "Scroll": sum(notch for bit, notch in WHEEL.items() if pressed & bit),
        }
        return {"X": x, "Y": y} | {name: value for name, value in changes.items() if value}

    async def _point(self, session: Session, parameters: dict[str, Any]) -> None:
        """Continue without the mouse if Hyper-V refuses it: many guests have none while they start."""
        held_before = set(self._pressed)
        released = set(parameters.get("Release", ()))
        self._pressed.update(parameters.get("Press", ()))
        try:
            await self._call(session, **parameters)
        except CallRefused as error:
            if error.error_id not in OF_THE_POINTER:
                raise
            if released & held_before:  # Hyper-V may have refused only the move
                with suppress(CallRefused):
                    await self._call(session, Release=sorted(released))
        self._pressed -= released

    async def _call(self, session: Session, **parameters: Any) -> None:
        await session.call(("Send-WsfcInput", {"Id": self._uuid, **parameters}), limit_s=LIMIT_SECONDS)

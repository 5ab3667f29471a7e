"""One open screen. It has a session of its own on the owner node, so reads and actions never wait for it."""

import asyncio
import logging
import math
from collections.abc import Awaitable, Callable
from contextlib import suppress

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.refusals import BY_ID
from clustermgr.backends.windows.hyperv.screens.inputs import Inputs
from clustermgr.backends.windows.hyperv.screens.pictures import NO_PICTURE, Pictures
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import CallRefused, RemotingError
from clustermgr.backends.windows.remoting.session import Session, short_session
from clustermgr.backends.windows.vnc.server import VncServer
from clusters.contract.backend import BackendError
from clusters.domain.messages import Message, say, to_parameter

log = logging.getLogger(__name__)

# Between pictures; it grows while nothing happens.
SHORTEST_PAUSE_SECONDS = 0.2
LONGEST_PAUSE_SECONDS = 2.0
TYPING_PAUSE_SECONDS = 1.0  # between pictures while input is waiting
LAST_KEYS_SECONDS = 3.0  # for what was typed before the viewer left
MAX_MISSED = 2  # a guest has no picture for a moment when it changes its resolution


class Screen:
    """Makes one call at a time, so that input keeps its order. `check` raises BackendError to end the screen."""

    def __init__(
        self, uuid: str, session: Session, pictures: Pictures, server: VncServer, check: Callable[[], Awaitable[None]]
    ) -> None:
        self._session = session
        self._pictures = pictures
        self._server = server
        self._check = check
        self._inputs = Inputs(uuid, server)
        self._pause_s = SHORTEST_PAUSE_SECONDS
        self._missed = 0
        self._called_at = self._checked_at = clock.monotonic()
        self._first_input_at = math.inf  # since the last picture

    async def run(self, account: Account) -> None:
        """Serve the viewer until one side ends. Then release its keys."""
        try:
            while not self._server.is_ended:
                await self._step()
            end = clock.monotonic() + LAST_KEYS_SECONDS
            while self._server.events and clock.monotonic() < end:
                await self._inputs.send(self._session, self._pictures.screen)
        except BackendError as error:
            self._server.close(self._reason(error))
        except Exception:
            log.exception("the screen of a virtual machine failed")
            self._server.close(say("backend-failed"))
        finally:
            self._server.close()
        if self._inputs.holds_something:
            await self._release(account)

    async def _step(self) -> None:
        server = self._server
        left_s = self._picture_due() - clock.monotonic()
        with suppress(TimeoutError):
            async with asyncio.timeout(left_s if 0 < left_s < LONGEST_PAUSE_SECONDS else LONGEST_PAUSE_SECONDS):
                await server.until(lambda: server.events or (left_s <= 0 and server.wants_picture))
        if clock.monotonic() - self._checked_at >= SHORTEST_PAUSE_SECONDS:
            self._checked_at = clock.monotonic()
            await self._check()
        if server.is_ended:
            return
        if server.wants_picture and clock.monotonic() >= self._picture_due():
            await self._read_picture()
        elif server.events:
            self._first_input_at = min(self._first_input_at, clock.monotonic())
            await self._inputs.send(self._session, self._pictures.screen)
            self._called_at = clock.monotonic()
            self._pause_s = SHORTEST_PAUSE_SECONDS

    def _picture_due(self) -> float:
        """Input comes first, so that the second half of a double click need not wait for a picture."""
        after_pause = math.inf if self._server.events else self._called_at + self._pause_s
        return min(after_pause, self._first_input_at + TYPING_PAUSE_SECONDS)

    def _reason(self, error: BackendError) -> Message:
        reason = reason_of(error, self._session.address.name)
        has_input = self._server.events or self._first_input_at < math.inf
        return say("screen-input-lost", why=to_parameter([reason])) if has_input else reason

    async def _read_picture(self) -> None:
        began = clock.monotonic()
        has_changed = False
        try:
            has_changed = self._server.show(await self._pictures.read())
            self._missed = 0
        except CallRefused as error:
            self._missed += 1
            if error.error_id not in NO_PICTURE or self._missed > MAX_MISSED:
                raise
        self._called_at = clock.monotonic()
        self._first_input_at = math.inf
        pause_s = max(SHORTEST_PAUSE_SECONDS, self._called_at - began, 0 if has_changed else 1.5 * self._pause_s)
        self._pause_s = min(pause_s, LONGEST_PAUSE_SECONDS)

    async def _release(self, account: Account) -> None:
        """If this fails, the next connection releases the keys before it sends its first one."""
        with suppress(RemotingError):
            if not self._session.is_lost:
                await self._inputs.release(self._session)
                return
            async with short_session(self._session.address, account) as session:
                await self._inputs.release(session)


def reason_of(error: BackendError, node: str) -> Message:
    """Return why a screen has ended or does not open. Texts of Windows are left out: they can quote what was sent."""
    if not isinstance(error, CallRefused):
        return error.message
    if error.error_id == "WsfcNotOnThisNode":
        return say("screen-left-node", node=node)
    if error.error_id == "CommandNotFoundException":
        return say("screen-not-in-endpoint", node=node)
    if error.message.code == "windows-right-missing":
        return BY_ID["AccessDenied"]
    return BY_ID.get(error.error_id) or say("screen-call-refused", node=node, error=error.error_id[:100])

"""Opens the screens of one cluster, and ends them with its backend."""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from clustermgr.backends.windows.hyperv.screens.pictures import Pictures
from clustermgr.backends.windows.hyperv.screens.places import Place, place_of
from clustermgr.backends.windows.hyperv.screens.screen import Screen, reason_of
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.session import short_session
from clustermgr.backends.windows.vnc.requests import PixelFormat
from clustermgr.backends.windows.vnc.server import VncServer
from clustermgr.backends.windows.vnc.updates import converted
from clusters.contract.backend import BackendError, Pixels, Refused, Stream
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.screens import PICTURE_SIZE

MAX_PER_NODE = 4  # Windows limits the sessions of an account, and reads and actions need most of them
CLOSE_SECONDS = 5.0

_open = Counter[Address]()
"""For the whole process: one that does not control a cluster has a backend for each screen."""


class HyperVScreens:
    """`last_seen` returns the stored state. A screen ends when its machine stops or moves; its page connects again."""

    def __init__(self, account: Account, last_seen: Callable[[], Awaitable[State]]) -> None:
        self._account = account
        self._last_seen = last_seen
        self._serving: dict[asyncio.Task[None], asyncio.Future[VncServer]] = {}

    async def open(self, role: str, state: State) -> Stream:
        """Return the connection when the first picture is there. Raises Refused."""
        place = place_of(role, state)
        address = self._address_of(place)
        if _open[address] >= MAX_PER_NODE:
            raise Refused(say("screen-too-many", node=place.node, number=MAX_PER_NODE))
        opened = asyncio.Future[VncServer]()
        task = asyncio.create_task(self._serve(role, place, address, opened))
        _open[address] += 1
        self._serving[task] = opened
        task.add_done_callback(partial(self._forget, address))
        try:
            ends: list[asyncio.Future[Any]] = [task, opened]
            await asyncio.wait(ends, return_when=asyncio.FIRST_COMPLETED)
            if not opened.done() and not task.cancelled():
                task.result()
        except BackendError as error:
            raise Refused(reason_of(error, place.node)) from None
        except asyncio.CancelledError:
            task.cancel()
            raise
        if not opened.done():
            raise Refused(say("windows-still-reading"))
        return opened.result()

    async def read(self, role: str, state: State) -> Pixels:
        """Return one small picture. The last place on a node stays free for a VM console. Raises Refused."""
        place = place_of(role, state)
        address = self._address_of(place)
        if _open[address] >= MAX_PER_NODE - 1:
            raise Refused(say("picture-node-busy", node=place.node))
        _open[address] += 1
        try:
            async with short_session(address, self._account) as session:
                picture = await Pictures(place.uuid, session, PICTURE_SIZE).read()
        except BackendError as error:
            raise Refused(reason_of(error, place.node)) from None
        finally:
            _open[address] -= 1
        return Pixels(*picture.size, converted(picture.pixels, PixelFormat()))

    async def close(self) -> None:
        """End all screens, and give them time to release their keys."""
        for task, opened in self._serving.items():
            if opened.done():
                opened.result().close()
            else:
                task.cancel()
        if tasks := list(self._serving):
            await asyncio.wait(tasks, timeout=CLOSE_SECONDS)
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    def _address_of(self, place: Place) -> Address:
        if (address := self._account.settings.address(place.node)) is None:
            raise Refused(say("screen-node-without-address", node=place.node))
        return address

    async def _serve(self, role: str, place: Place, address: Address, opened: asyncio.Future[VncServer]) -> None:
        async with short_session(address, self._account) as session:
            session.finishes_calls = True  # a call that is stopped between two scan codes leaves a key held
            pictures = Pictures(place.uuid, session)
            server = VncServer(await pictures.read())
            opened.set_result(server)
            await Screen(place.uuid, session, pictures, server, partial(self._check, role, place)).run(self._account)

    async def _check(self, role: str, place: Place) -> None:
        if place_of(role, await self._last_seen()) != place:
            raise Refused(say("screen-left-node", node=place.node))

    def _forget(self, address: Address, task: asyncio.Task[None]) -> None:
        del self._serving[task]
        _open[address] -= 1

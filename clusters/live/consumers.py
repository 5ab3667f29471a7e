"""The websocket of a page. The first message of the browser says what the page shows. Later ones are ignored.

It is a plain ASGI application, not a consumer of channels, because the hub of the process wakes all websockets and none
needs a channel of its own. Nothing is queued for a slow browser: its next frame is larger.

Usually the group of viewers writes the frames, if the server can write immediately (`scope["extensions"]`). The
websocket's own task handles the rest: slow browsers, permission checks, and pages that have to be loaded again.
"""

import asyncio
import json
import logging
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from random import uniform
from typing import Any, NoReturn
from urllib.parse import parse_qs

from clusters.ledger import positions
from clusters.ledger.notify import Account
from clusters.ledger.positions import Position
from clusters.live import page_limit, page_views, updates
from clusters.live.frames import local_frames
from clusters.live.hub import local_hub
from clusters.live.regions import View
from clusters.live.role_use import USE_PARAMETER, following_use
from clusters.live.updates import Frame, Page
from clusters.live.viewers import PACE_SECONDS, Viewers, Write, join_viewers
from clusters.live.visitors import Scope, find_account, find_view

log = logging.getLogger(__name__)

Receive = Callable[[], Awaitable[Mapping[str, Any]]]
Send = Callable[[dict[str, Any]], Awaitable[None]]

CHECK_SECONDS = 60  # between checks of the permissions, in case a notification was lost

# Close codes. After the last three, browsers do not reconnect. Daphne allows only 1000 and codes from 3000.
LOAD_AGAIN = 1000
FAILED = 4012
FORBIDDEN = 4403
TOO_MANY_CLUSTERS = 4413
TOO_MANY_PAGES = 4429

MAX_CLUSTERS = 5000
"""Of one page. Their position fits into one message of the server's size, 1 MB, several times."""
IN_MESSAGE = ("at", "list", "open")
"""These values come in the first message, because servers and proxies limit the length of a URL."""
MESSAGE_SECONDS = 15

RESYNC = "<i data-resync hidden></i>"

WRITE_EXTENSION = "websocket.write"
"""The server's function that writes a text at once, or returns False and writes nothing."""
WRITE_BODY_EXTENSION = "http.response.write"
"""The same for a part of a response that has begun."""


class CloseSocket(Exception):
    """Ends the websocket with this close code."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


async def live_socket(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve the websocket of one page until the browser or the server closes it."""
    await receive()  # websocket.connect
    await send({"type": "websocket.accept"})
    first: asyncio.Future[str] = asyncio.get_running_loop().create_future()
    serving = asyncio.ensure_future(_serve(scope, send, first))
    disconnected = asyncio.ensure_future(_wait_for_disconnect(receive, first))
    try:
        await asyncio.wait((serving, disconnected), return_when=asyncio.FIRST_COMPLETED)
    finally:
        disconnected.cancel()
        serving.cancel()
    if serving.done():
        await send({"type": "websocket.close", "code": serving.result()})


async def _wait_for_disconnect(receive: Receive, first: asyncio.Future[str]) -> None:
    while (message := await receive())["type"] != "websocket.disconnect":
        if not first.done():
            first.set_result(message.get("text") or "")


async def _read_message(first: Awaitable[str]) -> dict[str, str]:
    """Raises CloseSocket if there is no such message."""
    try:
        values = json.loads(await asyncio.wait_for(first, MESSAGE_SECONDS))
        return {name: str(values[name]) for name in IN_MESSAGE}
    except TimeoutError, ValueError, KeyError, TypeError, RecursionError:
        raise CloseSocket(FAILED) from None


async def _serve(scope: Scope, send: Send, first: Awaitable[str]) -> int:
    """Keep the page current until it has to be closed, and return the close code."""
    try:
        query = _query(scope)
        account = await find_account(scope, query.get("page", ""))
        with page_limit.open_page(account):
            query |= await _read_message(first)
            await PageSocket(scope, send, query, account).run()
    except CloseSocket as close:
        return close.code
    except page_limit.TooManyPages:
        return TOO_MANY_PAGES
    except Exception:
        log.exception("the websocket of a page failed")
    return FAILED


def _query(scope: Scope) -> dict[str, str]:
    query = parse_qs(scope["query_string"].decode("ascii", "replace"))
    return {name: values[0] for name, values in query.items()}


class PageSocket:
    """The websocket of one page, and the page as the browser has it."""

    page: Page

    def __init__(self, scope: Scope, send: Send, query: Mapping[str, str], account: Account | None) -> None:
        self._scope = scope
        self._send = send
        self._query = query
        self._account = account
        self.write: Write = scope.get("extensions", {}).get(WRITE_EXTENSION, lambda text: False)
        self._hub = local_hub()
        self._woken = asyncio.Event()
        self._heartbeats = self._hub.heartbeats
        self._permissions = self._hub.permissions_version(self._account)
        self._must_check = False

    async def run(self) -> None:
        """Send frames until the page has to be closed. Raises CloseSocket."""
        self.page = await self._restore_page()
        checking = asyncio.ensure_future(self._check_regularly())
        try:
            async with join_viewers(self.page.view) as viewers:
                self.page = replace(self.page, view=viewers.view)  # the same object is compared much faster
                await self._send_position(is_behind=self._is_behind())
                async with following_use(self, is_wanted=USE_PARAMETER in self._query):
                    # After a process has failed, many pages are behind. The group renders one frame for equal ones.
                    if self._is_behind() and not self.is_check_due():
                        await self._sleep(viewers, list_pending=False)
                    await self._follow(viewers)
        finally:
            checking.cancel()

    async def _follow(self, viewers: Viewers) -> NoReturn:
        while True:
            await self._check_permissions()
            list_pending = await self._update()
            # Permissions may have changed meanwhile, and nothing else would wake this task.
            if not self.is_check_due():
                await self._sleep(viewers, list_pending)

    async def offer(self, text: str) -> bool:
        """Send a text that a slow browser can do without. Return whether it was sent."""
        if WRITE_EXTENSION in self._scope.get("extensions", {}):
            return self.write(text)
        await self._send_text(text)
        return True

    def wake(self) -> None:
        """Wake the task of this websocket."""
        self._woken.set()

    def _is_behind(self) -> bool:
        return self.page.position != self._next_position()

    def _next_position(self) -> Position:
        return self._hub.next_position(self.page.position, self.page.view.other_clusters)

    async def _restore_page(self) -> Page:
        """Return the page that the browser says it has. Raises CloseSocket if the visitor may not see it."""
        view = await self._permitted_view()
        if view is None:
            raise CloseSocket(FORBIDDEN)
        if len(view.clusters) > MAX_CLUSTERS:
            raise CloseSocket(TOO_MANY_CLUSTERS)
        try:
            at = positions.parse(self._query["at"])
        except ValueError:
            at = ()
        if tuple(mark.cluster for mark in at) != view.clusters:
            await self._resync()
        return updates.restore_page(view, at, self._query["list"])

    async def _sleep(self, viewers: Viewers, list_pending: bool) -> None:
        """Let the group update this page until something wakes the task."""
        self._woken.clear()
        viewers.add(self, list_pending)
        try:
            await self._woken.wait()
        finally:
            viewers.remove(self)

    async def _update(self) -> bool:
        """Send a frame if the page is out of date. Return whether its list is still pending."""
        upto = self._next_position()
        heartbeats = self._heartbeats
        self._heartbeats = self._hub.heartbeats
        if updates.is_current(self.page, upto):
            if heartbeats != self._heartbeats:
                await self._send_position()
            return False
        outcome = await local_frames().get(self.page, upto)
        if not isinstance(outcome, Frame):
            await self._resync()
        await self._send_text(outcome.html)
        self.page = outcome.page
        await asyncio.sleep(PACE_SECONDS)
        return outcome.list_pending

    async def _send_position(self, *, is_behind: bool = False) -> None:
        """Show the browser that it is connected, and how old the content of the page is."""
        ages = self._hub.ages(self.page.view.clusters)
        position = updates.position_of_page(self.page, updates.format_ages(ages))
        await self._send_text(updates.marked_as_behind(position) if is_behind else position)

    async def _check_regularly(self) -> None:
        """Check the permissions every minute. The page is updated meanwhile, because a thousand checks take seconds."""
        while True:
            # Many pages connect at the same time, for example after a restart.
            await asyncio.sleep(CHECK_SECONDS * uniform(0.5, 1.5))  # noqa: S311 (no secret)
            try:
                self._must_check = await self._permitted_view() != self.page.view
            except Exception:
                self._must_check = True  # `_check_permissions` tries again, and closes the page if it fails, too
            if self._must_check:
                self.wake()

    async def _permitted_view(self) -> View | None:
        view = await find_view(self._scope, self._query.get("page", ""), self._query.get("lang", ""))
        opened = frozenset(self._query["open"].split("."))
        return page_views.with_closed_clusters(view, opened) if view else None

    async def _check_permissions(self) -> None:
        """Check the permissions if they may have changed. Raises CloseSocket."""
        if not self.is_check_due():
            return
        self._permissions = self._hub.permissions_version(self._account)
        self._must_check = False
        view = await self._permitted_view()
        if view is None:
            raise CloseSocket(FORBIDDEN)
        if view != self.page.view:
            await self._resync()

    def is_check_due(self) -> bool:
        """Return whether the permissions of the user or screen may have changed."""
        return self._must_check or self._permissions != self._hub.permissions_version(self._account)

    async def _resync(self) -> NoReturn:
        await self._send_text(RESYNC)
        raise CloseSocket(LOAD_AGAIN)

    async def _send_text(self, html: str) -> None:
        await self._send({"type": "websocket.send", "text": html})

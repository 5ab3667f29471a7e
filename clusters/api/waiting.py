"""Answers a request with `?wait=` as soon as a change of its cluster makes the answer ready, or when time is up."""

import asyncio
import logging
from collections.abc import AsyncGenerator, Callable
from contextlib import aclosing, nullcontext, suppress

from asgiref.sync import async_to_sync, sync_to_async
from channels.db import database_sync_to_async
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpResponse, HttpResponseBase
from django.utils import translation

from clusters.api import open_responses
from clusters.api.caller import ApiRequest
from clusters.api.open_responses import OpenResponse, release_request
from clusters.api.permits import Permit
from clusters.live import page_limit, waits
from clusters.live.hub import local_hub
from clusters.live.viewers import PACE_SECONDS

log = logging.getLogger(__name__)


MAX_WAIT_SECONDS = 60


def answer_when[T](
    request: ApiRequest,
    cluster_id: int,
    seconds: float,
    *,
    read: Callable[[], T],
    is_ready: Callable[[T], bool],
    respond: Callable[[T], HttpResponse],
    counts: bool = False,
    poll_seconds: float = MAX_WAIT_SECONDS,
) -> HttpResponseBase:
    """Return `respond(read())` as soon as the value is ready, at the latest after `seconds`.

    `read` is called now, and again in a thread after each change of the cluster. Only the first call may refuse the
    request: if a later one raises, or the token may no longer read, the last value is the answer. After a wait, the
    answer is JSON with the status 200. With `counts`, the request counts as an open page meanwhile. For a value
    that is no change of the cluster, `poll_seconds` says after how long it is read again anyway.
    """
    value = read()
    if seconds <= 0 or is_ready(value):
        return respond(value)
    wait = _Wait(request, cluster_id, value, read, is_ready)
    body = wait.body(wait.spaces(min(seconds, MAX_WAIT_SECONDS), poll_seconds), respond, counts)
    if wait.has_loop:
        return OpenResponse(body, "application/json")
    return HttpResponse(async_to_sync(_joined)(body), content_type="application/json")


class _Wait[T]:
    """A request that waits, with the last value that it may show."""

    def __init__(
        self, request: ApiRequest, cluster_id: int, value: T, read: Callable[[], T], is_ready: Callable[[T], bool]
    ) -> None:
        # Without ASGI, as in Django's test client, there is no event loop that could take over the request.
        self.has_loop = isinstance(request, ASGIRequest)
        self._cluster_id = cluster_id
        self._value = value
        self._read = read
        self._is_ready = is_ready
        self._woken = asyncio.Event()
        self._ended = asyncio.Event()
        self._permit = Permit(request.caller, cluster_id)
        self._language = translation.get_language()

    async def body(
        self, spaces: AsyncGenerator[bytes], respond: Callable[[T], HttpResponse], counts: bool
    ) -> AsyncGenerator[bytes]:
        """Yield the spaces, and then the answer."""
        if self.has_loop:
            await release_request()
        place = page_limit.open_page(self._permit.account) if counts else nullcontext()
        with suppress(page_limit.TooManyPages), place, waits.open_wait(self._woken, self._ended):
            async with aclosing(spaces):
                async for space in spaces:
                    yield space
        yield await self._in_thread(lambda: respond(self._value).content)

    async def spaces(self, seconds: float, poll_seconds: float) -> AsyncGenerator[bytes]:
        """Wait for the value. Yield a space after each silence, which JSON allows before a value."""
        hub = local_hub()
        loop = asyncio.get_running_loop()
        woken = self._woken
        end = loop.time() + seconds
        next_space = loop.time() + open_responses.SILENCE_SECONDS
        try:
            await hub.watch((self._cluster_id,), woken.set)
            while await self._read_again() and not self._is_ready(self._value) and loop.time() < end:
                if self._ended.is_set():
                    return
                if loop.time() >= next_space:
                    next_space = loop.time() + open_responses.SILENCE_SECONDS
                    yield b" "
                with suppress(TimeoutError):
                    async with asyncio.timeout_at(min(end, next_space, loop.time() + poll_seconds)):
                        await asyncio.sleep(PACE_SECONDS)
                        await woken.wait()
                woken.clear()
        finally:
            await hub.unwatch(woken.set)

    async def _read_again(self) -> bool:
        """Replace the value. Return False if that is not possible or not allowed: the next request will say why."""
        hub = local_hub()
        permit = self._permit
        try:
            value = await self._in_thread(self._read)
            if permit.is_due(hub):
                version = hub.permissions_version(permit.account)
                await self._in_thread(lambda: permit.check(version))
        except Exception as error:
            log.info("a request stopped waiting: %r", error)
            return False
        if not permit.refusal:
            self._value = value
        return not permit.refusal

    async def _in_thread[Result](self, function: Callable[[], Result]) -> Result:
        def call() -> Result:
            with translation.override(self._language):
                return function()

        return await (database_sync_to_async(call, thread_sensitive=False) if self.has_loop else sync_to_async(call))()


async def _joined(body: AsyncGenerator[bytes]) -> bytes:
    return b"".join([part async for part in body])

"""A session on one node, for asyncio. Its calls run in a thread, because pypsrp blocks."""

import asyncio
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from concurrent.futures import Future
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Any

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Read, Step
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.causes import (
    failure,
    unreadable_reply,
    with_code_texts,
    with_error,
)
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, RemotingError, ServiceStopped, Unexpected
from clustermgr.backends.windows.remoting.logons import Logons
from clustermgr.backends.windows.remoting.runspace import Received, Runspace
from clustermgr.backends.windows.remoting.transport import POLL_SECONDS, RESPONSE_SECONDS
from clustermgr.backends.windows.remoting.win32_codes import LIST_TEXTS, may_have_text_of_code
from clustermgr.backends.windows.remoting.worker import Worker
from clustermgr.backends.windows.tables import Malformed, Tables, parse_tables, rows_of
from clusters.domain.messages import say

MODULE_VERSION = 1  # the oldest version of WsfcConsole.psm1 that the console can use
SIGN_OF_LIFE: Step = ("Measure-Object", {"InputObject": 0})  # exists in every endpoint, and does nothing
IDLE_SECONDS = 90  # Windows closes a connection that is idle for 120 seconds; each node is read every 60
DENIALS = ("windows-right-missing", "windows-command-missing")  # an endpoint hides the commands of other roles
OPEN_SECONDS = 90
CLOSE_SECONDS = 3  # the thread continues after this time, but the caller does not wait for it


class Session:
    """Runs one call after the other. Its methods raise RemotingError. Once it `is_lost`, it must be closed."""

    def __init__(self, address: Address, account: Account, logons: Logons) -> None:
        self.address = address
        self.created_at = clock.monotonic()
        self.is_lost = False
        self.may_lack_right = False  # a call was denied, or a table has failed
        self.finishes_calls = False  # stopping a call that changes something is like Ctrl+C, and may undo it
        self._settings = account.settings
        self._logons = logons
        self._runspace = Runspace(address, account.settings, logons)
        self._code_texts: Mapping[int, str] = {}
        self._worker = Worker(f"windows {address.name}")
        self._next_sign: asyncio.TimerHandle | None = None
        self._closed = Future[None]()
        self._closed.set_running_or_notify_cancel()

    @property
    def powershell(self) -> str:
        """The version of PowerShell on the node."""
        return self._runspace.powershell

    @property
    def is_open(self) -> bool:
        return self._runspace.transport.is_open

    @property
    def waiting_s(self) -> float:
        """For how long the node has not responded to the present request."""
        return max(0.0, clock.monotonic() - self._runspace.transport.owed_since)

    @property
    def last_response_s(self) -> float:
        """How long the last request took."""
        return self._runspace.transport.took_s

    async def open(self, *, defers_module: bool = False) -> None:
        """With `defers_module`, the node receives the module only if a call needs it."""
        self._runspace.defers_module = defers_module
        await self._do(self._runspace.open, OPEN_SECONDS)

    def use_logons(self, logons: Logons) -> None:
        """Take a password that was saved after the session began, for the time when its connection breaks."""
        if logons is not self._logons:
            self._logons = logons
            self._worker.add(partial(self._complete, Future(), lambda: self._runspace.transport.use_logons(logons)))

    async def responds(self, limit_s: float) -> bool:
        """Return whether the node still has this session. If not, the session ends."""
        try:
            await self._do(self._give_sign_of_life, limit_s)
        except RemotingError:
            self.end()
        return not self.is_lost

    async def call(self, *steps: Step, limit_s: float = 60) -> list[Any]:
        """Run a pipeline, and return its output."""
        output: list[Any] = await self._request(partial(self._runspace.run, steps, limit_s), limit_s)
        return output

    async def read(self, read: Read, limit_s: float = 60) -> Tables:
        """Return the complete tables of a read."""
        tables: Tables = await self._request(partial(self._read, read, limit_s), limit_s)
        return tables

    async def follow(self, *steps: Step, received: Received, silence_s: float, poll_s: float = POLL_SECONDS) -> None:
        """Run an endless pipeline until it fails or the session is closed. `received` runs in the event loop.

        Without output, the node responds after `poll_s`.
        """
        self._runspace.transport.poll_s = poll_s
        loop = asyncio.get_running_loop()

        def forward(output: Any) -> None:
            loop.call_soon_threadsafe(received, output)

        await self._do(partial(self._runspace.run, steps, silence_s, forward), None)

    async def stream(
        self, *steps: Step, received: Callable[[Any], Awaitable[None]], silence_s: float, pause_s: float
    ) -> None:
        """Run a pipeline with much output. The node waits while `received` runs.

        The first output may take `silence_s`, and each further one `pause_s`.
        The session ends if `received` fails, or if this call is cancelled.
        """
        loop = asyncio.get_running_loop()
        taken = threading.Semaphore(0)
        outputs = asyncio.Queue[list[Any]]()

        def forward(output: Any) -> None:
            loop.call_soon_threadsafe(outputs.put_nowait, [output])
            while not self.is_lost and not taken.acquire(timeout=0.1):
                self._runspace.keep_open(IDLE_SECONDS)

        running = asyncio.create_task(self._request(partial(self._runspace.run, steps, silence_s, forward), None))
        running.add_done_callback(lambda _: outputs.put_nowait([]))
        limit_s = silence_s + 2 * POLL_SECONDS
        try:
            while output := await self._in_time(outputs.get(), limit_s):
                limit_s = pause_s
                await received(output[0])
                taken.release()
        except BaseException:
            self.end()
            running.cancel()
            await asyncio.gather(running, return_exceptions=True)
            raise
        await running

    def end(self) -> Future[None]:
        """End the session on the node and the thread, without waiting for it. See `finishes_calls` for what runs."""
        self.is_lost, self._runspace.is_closing = True, not self.finishes_calls
        self._cancel_sign()
        self._worker.add(self._close, is_last=True)
        return self._closed

    async def close(self) -> None:
        await wait_until_closed([self.end()])

    async def _request(self, work: Callable[[], Any], limit_s: float | None) -> Any:
        try:
            return await self._do(work, None if limit_s is None else limit_s + 2 * POLL_SECONDS)
        except CallRefused as error:
            refusal: RemotingError = error
            if not error.win32 and may_have_text_of_code(error.error_id):
                refusal = with_code_texts(error, await self._texts_of_codes(), self._settings.user)
            self.may_lack_right |= refusal.message.code in DENIALS
            raise refusal from None

    async def _texts_of_codes(self) -> Mapping[int, str]:
        """Return none if the node does not list them: the refusal is certain nevertheless."""
        if not self._code_texts:
            with suppress(RemotingError, Malformed):
                output = await self._do(
                    partial(self._runspace.run, [LIST_TEXTS], RESPONSE_SECONDS), RESPONSE_SECONDS + 2 * POLL_SECONDS
                )
                rows = rows_of(parse_tables(output, "texts"), "texts")
                self._code_texts = {row["Code"]: str(row.get("Text") or "") for row in rows if row.get("Code")}
        return self._code_texts

    async def _do(self, work: Callable[[], Any], limit_s: float | None) -> Any:
        if self.is_lost:
            raise self._closed_error()
        future = Future[Any]()
        self._cancel_sign()
        self._worker.add(partial(self._complete, future, work))
        try:
            return await self._in_time(asyncio.wrap_future(future), limit_s)
        finally:
            self._plan_sign()

    async def _in_time(self, result: Awaitable[Any], limit_s: float | None) -> Any:
        try:
            async with asyncio.timeout(limit_s):  # also ends a response that arrives byte by byte
                return await result
        except TimeoutError:
            self.end()
            address = self.address
            raise Lost(say("windows-no-response", node=address.name, host=address.host, port=address.port)) from None

    def _read(self, read: Read, limit_s: float) -> Tables:
        node = self.address.name
        try:
            tables = parse_tables(self._runspace.run([read.step], limit_s), read.last_table)
        except Malformed as error:
            raise Unexpected(unreadable_reply(node, error)) from error
        versions = [row.get("Module") for row in rows_of(tables, "begin")]
        if not all(isinstance(version, int) and version >= MODULE_VERSION for version in versions):
            raise Lost(say("windows-module-old", node=node))
        self.may_lack_right |= bool(rows_of(tables, "problems"))
        return tables

    def _plan_sign(self) -> None:
        self._cancel_sign()
        if not self.is_lost:
            self._next_sign = asyncio.get_running_loop().call_later(IDLE_SECONDS, self._keep_open)

    def _cancel_sign(self) -> None:
        if self._next_sign:
            self._next_sign.cancel()

    def _keep_open(self) -> None:
        self._worker.add(partial(self._complete, Future(), self._give_sign_of_life))
        self._plan_sign()

    def _give_sign_of_life(self) -> None:
        self._runspace.run([SIGN_OF_LIFE], RESPONSE_SECONDS)

    def _close(self) -> None:
        self._runspace.close()
        self._closed.set_result(None)

    def _complete(self, future: Future[Any], work: Callable[[], Any]) -> None:
        if not future.set_running_or_notify_cancel():
            return
        try:
            if self.is_lost:
                raise self._closed_error()
            future.set_result(work())
        except RemotingError as error:
            self.is_lost = self.is_lost or not isinstance(error, CallRefused | ServiceStopped)
            future.set_exception(error)
        except Exception as error:  # those of pypsrp, and of four libraries below it
            self.is_lost = True
            future.set_exception(failure(error, self.address, self._settings))

    def _closed_error(self) -> Lost:
        return Lost(with_error(say("windows-connection-lost", node=self.address.name), "the session has ended"))


@asynccontextmanager
async def short_session(address: Address, account: Account, *, defers_module: bool = False) -> AsyncIterator[Session]:
    """Open a session with the functions of the module, and close it afterwards. Raises RemotingError."""
    session = Session(address, account, await account.logons())
    try:
        await session.open(defers_module=defers_module)
        yield session
    finally:
        closed = session.end()
        await account.store_refusal()
        await wait_until_closed([closed])


async def wait_until_closed(sessions: list[Future[None]]) -> None:
    """Wait for the results of `Session.end`, but not for nodes that hang."""
    if sessions:
        _, late = await asyncio.wait([asyncio.wrap_future(closed) for closed in sessions], timeout=CLOSE_SECONDS)
        for closed in late:
            closed.cancel()

"""Reads from one node, and measures how long each read takes."""

from collections.abc import Iterable
from contextlib import AsyncExitStack
from dataclasses import replace

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Read
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.session import Session, short_session
from clustermgr.backends.windows.selftest.measurements import MeasuredCall, Visit

LIMIT_SECONDS = 300  # longer than the console waits, so that the time of a slow read is known
MAX_LOG_ROWS = 100  # of each log of each node, the newest


class NodeReader:
    """Collects its results in `visit`. A lost session is opened again; after a failure to open one, nothing is sent."""

    def __init__(self, address: Address, account: Account) -> None:
        self.address = address
        self.visit = Visit(address.name)
        self._account = account
        self._stack = AsyncExitStack()
        self._session: Session | None = None

    async def open(self) -> Session | None:
        """Return the session, or None if the node cannot be used."""
        if self.visit.error or (self._session and not self._session.is_lost):
            return self._session
        await self.close()
        began = clock.monotonic()
        try:
            self._session = await self._stack.enter_async_context(short_session(self.address, self._account))
        except RemotingError as error:
            self.visit.error = error
            return None
        self.visit.open_s, self.visit.powershell = clock.monotonic() - began, self._session.powershell
        return self._session

    async def read(self, reads: Iterable[Read]) -> None:
        for read in reads:
            if call := await self.measure(read):
                self.visit.calls.append(call)

    async def measure(self, read: Read) -> MeasuredCall | None:
        """Return the result of a read without keeping it; None without a session."""
        if (session := await self.open()) is None:
            return None
        began = clock.monotonic()
        try:
            tables = await session.read(read, LIMIT_SECONDS)
        except RemotingError as error:
            return MeasuredCall(read, clock.now(), clock.monotonic() - began, error=error)
        return _with_short_log(MeasuredCall(read, clock.now(), clock.monotonic() - began, tables))

    async def close(self) -> None:
        self._session = None
        await self._stack.aclose()


def _with_short_log(call: MeasuredCall) -> MeasuredCall:
    log = call.tables.get("log")
    if log is None or not log.values:
        return call
    kept = log.values[-MAX_LOG_ROWS:]
    return replace(call, tables={"log": replace(log, values=kept)}, omitted=len(log.values) - len(kept))

"""The open sessions of one cluster. A session serves one call at a time, and stays open for the next one."""

import asyncio
from collections.abc import AsyncIterator, Collection
from concurrent.futures import Future
from contextlib import asynccontextmanager, suppress
from typing import ClassVar
from weakref import WeakSet

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import Lost, RemotingError, ServiceStopped, Unexpected
from clustermgr.backends.windows.remoting.keeping import Use, end_times, max_kept_sessions
from clustermgr.backends.windows.remoting.session import Session, wait_until_closed
from clustermgr.backends.windows.tables import Tables

KEEP_SECONDS = 1800.0  # longer than the pause between two reads of a slow node
CERTAIN_SECONDS = 1.0  # a node that has responded so recently has not restarted since
PASSWORD_SECONDS = 30.0  # between two looks at the stored password
WAIT_SECONDS = 2.0  # for a busy session, before a regular read opens another one
URGENT_WAIT_SECONDS = 0.25
REGULAR = (Part.STORAGE, Part.MACHINES, Part.ROLES, Part.HOST, Part.LOAD, Part.LOG, Part.POOLS, Part.REPLICATION)


class SessionPool:
    """Keeps a session on each node until `keep_s` after its last call, and on the node `kept` one of each line."""

    _idle_in_process: ClassVar[WeakSet[Session]] = WeakSet()

    def __init__(self, account: Account, min_patience_s: float, keep_s: float = KEEP_SECONDS) -> None:
        self.kept: Address | None = None
        self._account = account
        self._min_patience_s = min_patience_s
        self._last_response_s = 0.0
        self._idle: dict[Session, Use] = {}
        self._busy: dict[Session, str] = {}  # with the line of each
        self._keep_s = keep_s
        self._password_read_at = clock.monotonic()
        self._returned = asyncio.Event()
        self._next_end: asyncio.TimerHandle | None = None
        self._ending: list[Future[None]] = []

    @property
    def patience_s(self) -> float:
        """The time after which a response is late. It is longer in a cluster that responds slowly."""
        return max(self._min_patience_s, 2 * self._last_response_s)

    def is_late(self, address: Address) -> bool:
        """Return whether a response of this node is late. Windows may take twice as long to start a session."""
        sessions = (session for session in self._busy if session.address == address)
        return any(session.waiting_s > self.patience_s * (1 if session.is_open else 2) for session in sessions)

    def is_receiving(self) -> bool:
        """Return whether a call is in progress on a node that responds."""
        return any(session.is_open and session.waiting_s <= self.patience_s for session in self._busy)

    async def read(self, address: Address, read: Read, limit_s: float, line: str = "") -> Tables:
        """Return the tables of a read. Raises RemotingError."""
        if read.node:  # the cluster itself is also read while the database is slow
            await self._follow_password()
        await self._wait_for_busy(address, line, WAIT_SECONDS if read.part in REGULAR else URGENT_WAIT_SECONDS)
        began = clock.monotonic()
        while self._find_idle(address, line):
            try:
                return await self._read(address, read, limit_s, line)
            except (Lost, Unexpected) as error:
                if isinstance(error, ServiceStopped) or clock.monotonic() - began > self.patience_s:
                    raise  # otherwise Windows may have ended the session while it was idle
        return await self._read(address, read, limit_s, line)

    @asynccontextmanager
    async def session(self, address: Address, line: str) -> AsyncIterator[Session]:
        """Lend a session that has just responded: a call into a dead one would have an unknown result.

        Raises RemotingError.
        """
        while (idle := self._find_idle(address, line)) and clock.monotonic() - self._idle[idle].since > CERTAIN_SECONDS:
            async with self._lend(address, line) as session:
                if await session.responds(self.patience_s):
                    yield session
                    return
        async with self._lend(address, line) as session:
            yield session

    def end_unused(self) -> None:
        """End the sessions that are lost, or not needed soon."""
        now = clock.monotonic()
        room = max_kept_sessions() - (len(self._idle_in_process) - len(self._idle))
        ends = end_times(self._idle, self.kept, self._keep_s, room)
        self._end([session for session in self._idle if ends.get(session, now) <= now])
        if self._next_end:
            self._next_end.cancel()
        if self._idle:
            wait_s = min(ends[session] for session in self._idle) - now
            self._next_end = asyncio.get_running_loop().call_later(wait_s, self.end_unused)

    def end_idle(self, nodes: Collection[str]) -> None:
        """End the idle sessions on these nodes, named in small letters."""
        self._end([session for session in self._idle if session.address.name.casefold() in nodes])

    async def close(self) -> None:
        """End all sessions. Their calls must be cancelled before."""
        self._end(list(self._idle))
        self.end_unused()
        ending = self._ending
        self._ending = []
        await self._account.store_refusal()
        await wait_until_closed(ending)

    @asynccontextmanager
    async def _lend(self, address: Address, line: str) -> AsyncIterator[Session]:
        session = self._find_idle(address, line) or Session(address, self._account, await self._account.logons())
        self._idle.pop(session, None)
        self._idle_in_process.discard(session)
        self._busy[session] = line
        try:
            if not session.is_open:
                await session.open()
            yield session
        except asyncio.CancelledError:
            session.end()
            raise
        finally:
            del self._busy[session]
            self._idle[session] = Use(line, clock.monotonic())
            self._idle_in_process.add(session)
            self.end_unused()
            self._returned.set()
            self._returned = asyncio.Event()

    async def _follow_password(self) -> None:
        """Give kept sessions a newly saved password: the old one would count towards a lockout."""
        if clock.monotonic() - self._password_read_at >= PASSWORD_SECONDS:
            self._password_read_at = clock.monotonic()
            with suppress(RemotingError):  # a new session reports it
                logons = await self._account.logons()
                for session in (*self._idle, *self._busy):
                    session.use_logons(logons)

    async def _wait_for_busy(self, address: Address, line: str, limit_s: float) -> None:
        """Let reads that are due together share a session, unless one of them is slow."""
        with suppress(TimeoutError):
            async with asyncio.timeout(limit_s):
                while self._has_busy(address, line) and not self._find_idle(address, line):
                    await self._returned.wait()

    def _has_busy(self, address: Address, line: str) -> bool:
        return any(session.address == address and used == line for session, used in self._busy.items())

    def _end(self, sessions: Collection[Session]) -> None:
        self._ending = [closed for closed in self._ending if not closed.done()]
        for session in sessions:
            del self._idle[session]
            self._idle_in_process.discard(session)
            self._ending.append(session.end())

    async def _read(self, address: Address, read: Read, limit_s: float, line: str) -> Tables:
        async with self._lend(address, line) as session:
            tables = await session.read(read, limit_s)
            self._last_response_s = session.last_response_s
            return tables

    def _find_idle(self, address: Address, line: str) -> Session | None:
        found = (session for session, use in reversed(self._idle.items()) if use.line == line)
        return next((session for session in found if session.address == address and not session.is_lost), None)

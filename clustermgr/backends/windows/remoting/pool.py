"""The open sessions of one cluster. A session serves one call at a time, and stays open for the next one."""

import asyncio
import time
from collections.abc import AsyncIterator
from concurrent.futures import Future
from contextlib import asynccontextmanager
from dataclasses import dataclass

from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Read
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import Lost, ServiceStopped, Unexpected
from clustermgr.backends.windows.remoting.session import Session, wait_until_closed
from clustermgr.backends.windows.tables import Tables

IDLE_SECONDS = 4.0  # longer than the pause between two reads of a machine that moves
MAX_IDLE = 4  # apart from those on the kept node


@dataclass(frozen=True, slots=True)
class Use:
    """A session serves only calls of its `line`, so that urgent calls find it free."""

    line: str
    since: float


class SessionPool:
    """On the node `kept`, one session of each line stays open. All others end soon after their last call."""

    def __init__(self, account: Account, min_patience_s: float) -> None:
        self.kept: Address | None = None
        self._account = account
        self._min_patience_s = min_patience_s
        self._last_response_s = 0.0
        self._idle: dict[Session, Use] = {}
        self._busy: set[Session] = set()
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
        began = time.monotonic()
        while self._find_idle(address, line):
            try:
                return await self._read(address, read, limit_s, line)
            except (Lost, Unexpected) as error:
                if isinstance(error, ServiceStopped) or time.monotonic() - began > self.patience_s:
                    raise  # otherwise Windows may have ended the session while it was idle
        return await self._read(address, read, limit_s, line)

    @asynccontextmanager
    async def session(self, address: Address, line: str) -> AsyncIterator[Session]:
        """Lend an open session. Raises RemotingError."""
        session = self._find_idle(address, line) or Session(address, self._account, await self._account.logons())
        self._idle.pop(session, None)
        self._busy.add(session)
        try:
            if not session.is_open:
                await session.open()
            yield session
        except asyncio.CancelledError:
            session.end()
            raise
        finally:
            self._busy.remove(session)
            self._idle[session] = Use(line, time.monotonic())
            self.end_unused()
            asyncio.get_running_loop().call_later(IDLE_SECONDS + 0.1, self.end_unused)

    def end_unused(self) -> None:
        """End the sessions that are lost, or not needed soon."""
        newest = {use.line: session for session, use in self._idle.items() if session.address == self.kept}
        usable = [session for session in self._idle if not session.is_lost]
        oldest = time.monotonic() - IDLE_SECONDS
        recent = [
            session for session in usable if session not in newest.values() and self._idle[session].since > oldest
        ]
        needed = {*recent[-MAX_IDLE:], *(session for session in newest.values() if not session.is_lost)}
        self._ending = [closed for closed in self._ending if not closed.done()]
        for session in [session for session in self._idle if session not in needed]:
            del self._idle[session]
            self._ending.append(session.end())

    async def close(self) -> None:
        """End all sessions. Their calls must be cancelled before."""
        ending = [*self._ending, *(session.end() for session in self._idle)]
        self._idle = {}
        self._ending = []
        await self._account.store_refusal()
        await wait_until_closed(ending)

    async def _read(self, address: Address, read: Read, limit_s: float, line: str) -> Tables:
        async with self.session(address, line) as session:
            tables = await session.read(read, limit_s)
            self._last_response_s = session.last_response_s
            return tables

    def _find_idle(self, address: Address, line: str) -> Session | None:
        found = (session for session, use in reversed(self._idle.items()) if use.line == line)
        return next((session for session in found if session.address == address and not session.is_lost), None)

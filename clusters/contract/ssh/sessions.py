"""Runs programs in the sessions of one SSH connection.

A server allows a limited number of sessions, and each lasts until its program has ended. So every program gets a time
limit on the node, slightly longer than the console waits. A program that hangs in the kernel does not end even then: it
is not started again while it hangs, and if there are too many of them, the connection is closed.

A lasting session is kept for further use while it is idle. It gives way to any program that needs its place.
"""

import asyncio
import contextlib
import shlex
from collections import Counter
from collections.abc import AsyncIterator, Callable, Coroutine, Iterable, Sequence
from functools import partial

import asyncssh

from clusters.contract.ssh.connection import Connection

MAX_SESSIONS = 6  # sshd allows ten per connection by default, and notifications always use two
# The console stops waiting before the node kills the program, so that this is not taken for a result.
GRACE_SECONDS = 2.0
STUCK_AFTER_SECONDS = 10.0  # a program that has been hanging for so long will never end
MAX_STUCK = MAX_SESSIONS - 1
HANGING_AFTER_SECONDS = 3.0  # a program that has not ended so long after it was killed is hanging
RETRY_AFTER_SECONDS = 600.0  # pause for hanging programs after their connection was closed
ATTEMPTS = 10
ATTEMPT_PAUSE_SECONDS = 0.2  # a busy server needs a moment to notice that a session has ended
NO_PROGRAM = ""  # the name under which a lasting session hangs that runs none
KILL_SIGNAL = "KILL"  # hanging programs ignore other signals
# The output must not be translated, and the PATH of a login over SSH often lacks the sbin directories.
ENVIRONMENT = ("env", "LC_ALL=C", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")

Process = asyncssh.SSHClientProcess[bytes]
Opening = asyncio.Future[Process]


class StillHanging(Exception):
    """An earlier run of the program was killed but is still hanging."""


class Sessions:
    """Runs programs in sessions. Raises the errors of the connection and of asyncssh.

    If the server refuses a session (MaxSessions), permanent programs are ended, and fewer programs run at the same
    time.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._slots = asyncio.Semaphore(MAX_SESSIONS)
        self._allowed = MAX_SESSIONS
        self._surplus = 0  # slots to remove when they become free
        self._open: set[Opening] = set()
        self._streams: set[Opening] = set()
        self._lasting: dict[Opening, float] = {}  # with the loop's time until which each is used
        self._idle: list[Opening] = []
        self._has_room_for_lasting = True
        self._waiting = 0  # programs that wait for a slot
        self._closing: set[asyncio.Task[None]] = set()
        self._stuck = 0
        self._hanging: Counter[str] = Counter()  # killed programs that are still hanging
        self._abandoned: frozenset[str] = frozenset()  # programs that were hanging when the connection was closed
        self._retry_at = 0.0
        self.is_limited = False

    @contextlib.asynccontextmanager
    async def run(self, argv: Sequence[str], within_s: float) -> AsyncIterator[Process]:
        """Run a program with a time limit, without waiting for its end on leaving. Raises StillHanging."""
        self.require_not_hanging(argv[0])
        life_s = life_of(within_s)
        loop = asyncio.get_running_loop()
        opening = await self._start(argv, life_s)
        ends_at = loop.time() + life_s
        try:
            yield opening.result()
        finally:
            self.end(opening, ends_at - loop.time(), argv[0])

    @contextlib.asynccontextmanager
    async def stream(self, argv: Sequence[str]) -> AsyncIterator[Process]:
        """Run a permanent program until the caller leaves the context. It uses none of the slots for other programs."""
        # With a terminal, because programs end when they lose it.
        opening = start_program(await self._connection.open(), argv, terminal="dumb")
        self._streams.add(opening)
        try:
            yield await asyncio.shield(opening)
        except asyncssh.ChannelOpenError as error:
            if error.code != asyncssh.OPEN_REQUEST_PTY_FAILED:  # a key may have no right to a terminal
                await self._give_up_lasting()
            raise
        finally:
            close_when_open(opening)
            self._track_closing(self._stream_ended(opening), lambda ended: self._streams.discard(opening))

    @property
    def lasting(self) -> int:
        """The number of lasting sessions: idle, in use or ending."""
        return len(self._lasting)

    async def start_lasting(self, argv: Sequence[str], used_for_s: float) -> Opening | None:
        """Start a lasting session, unless there is no room for it. The caller passes it to `put_idle` or `end`."""
        if not self._has_room_for_lasting or self.is_limited or self._slots.locked():
            return None
        await self._slots.acquire()
        try:
            opening = start_program(await self._connection.open(), argv)
        except BaseException:
            self._release_slot()
            raise
        self._lasting[opening] = asyncio.get_running_loop().time() + used_for_s
        try:
            await asyncio.shield(opening)
        except BaseException as error:
            self.end(opening, 0, NO_PROGRAM)
            if isinstance(error, asyncssh.ChannelOpenError):
                await self._give_up_lasting()
            raise
        self._open.add(opening)
        return opening

    def take_idle(self) -> Opening | None:
        """Return an idle lasting session, if there is one. The caller passes it to `put_idle` or `end`."""
        now = asyncio.get_running_loop().time()
        self._end_idle([one for one in self._idle if one.result().is_closing() or now >= self._lasting[one]])
        return self._idle.pop() if self._idle else None

    def put_idle(self, opening: Opening) -> None:
        """Keep a lasting session for its next use, unless its slot is needed."""
        if self._has_room_for_lasting and not self._waiting:
            self._idle.append(opening)
        else:
            self.end(opening, 0, NO_PROGRAM)

    def require_not_hanging(self, program: str) -> None:
        """Raise StillHanging if an earlier run of the program has not ended."""
        if asyncio.get_running_loop().time() >= self._retry_at:
            self._abandoned = frozenset()
        if self._hanging[program] > 0 or program in self._abandoned:
            raise StillHanging

    def end(self, opening: Opening, life_s: float, program: str) -> None:
        """Close a session. Its slot becomes free when the server has ended the session."""
        close_when_open(opening)
        self._track_closing(self._wait_until_closed(opening, life_s, program), partial(self._release_session, opening))

    async def close(self) -> None:
        """Stop waiting for sessions. The caller closes the connection."""
        for closing in self._closing:
            closing.cancel()
        await asyncio.gather(*self._closing, return_exceptions=True)

    async def _start(self, argv: Sequence[str], life_s: float) -> Opening:
        """Start a program. If the server refuses the session, wait until another one has ended."""
        refusals = 0
        command = with_time_limit(argv, life_s)
        ended: set[Opening] = set()
        while True:
            await self._acquire_slot()
            has_lasting = bool(self._lasting)
            opening: Opening | None = None
            try:
                opening = start_program(await self._connection.open(), command)
                await asyncio.shield(opening)
                self._open.add(opening)
                return opening
            except asyncssh.ChannelOpenError:
                if has_lasting or self._lasting:
                    self._release_slot()
                    await self._give_up_lasting()
                    continue
                # The server may still count a session that has just ended, so try again.
                refusals = 0 if self._open or self._streams - ended else refusals + 1
                self._run_fewer()
                if refusals == ATTEMPTS:
                    self._leave_streams()
                    raise
                ended |= await self._end_streams(self._streams - ended)
                if refusals:
                    await asyncio.sleep(ATTEMPT_PAUSE_SECONDS)
            except BaseException:
                if opening:
                    self.end(opening, life_s, argv[0])
                else:
                    self._release_slot()
                raise

    async def _acquire_slot(self) -> None:
        if self._slots.locked():
            self._end_idle(list(self._idle))
        self._waiting += 1
        try:
            await self._slots.acquire()
        finally:
            self._waiting -= 1

    def _end_idle(self, openings: Sequence[Opening]) -> None:
        for opening in openings:
            self._idle.remove(opening)
            self.end(opening, 0, NO_PROGRAM)

    async def _give_up_lasting(self) -> None:
        """The server has refused a session. Lasting ones must not cost it the notifications, so they end for good."""
        self._has_room_for_lasting = False
        self._end_idle(list(self._idle))
        await self._wait_briefly_for(list(self._lasting))
        self._lasting.clear()

    def _run_fewer(self) -> None:
        self.is_limited = True
        fewer = min(self._allowed, max(1, len(self._open)))
        self._surplus += self._allowed - fewer
        self._allowed = fewer
        self._release_slot()

    async def _end_streams(self, streams: set[Opening]) -> set[Opening]:
        """End permanent programs. One that does not notice the loss of its terminal delays the others only briefly."""
        for stream in streams:
            close_when_open(stream)
        await self._wait_briefly_for(streams)
        return streams

    async def _wait_briefly_for(self, openings: Iterable[Opening]) -> None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(GRACE_SECONDS):
                await asyncio.gather(*map(self._stream_ended, openings))

    def _leave_streams(self) -> None:
        """Close the connection if permanent programs that do not end use its sessions. The next one has new ones."""
        for stream in self._streams:
            if stream.done() and not stream.cancelled() and not stream.exception():
                stream.result().channel.get_connection().abort()

    async def _stream_ended(self, stream: Opening) -> None:
        with contextlib.suppress(asyncssh.Error, OSError):
            await (await asyncio.shield(stream)).wait_closed()

    def _release_slot(self) -> None:
        if self._surplus:
            self._surplus -= 1
        else:
            self._slots.release()

    def _track_closing(
        self, wait: Coroutine[None, None, None], on_closed: Callable[[asyncio.Task[None]], None]
    ) -> None:
        closing = asyncio.create_task(wait)
        self._closing.add(closing)
        closing.add_done_callback(self._closing.discard)
        closing.add_done_callback(on_closed)

    def _release_session(self, opening: Opening, closing: asyncio.Task[None]) -> None:
        self._open.discard(opening)
        self._lasting.pop(opening, None)
        self._release_slot()

    async def _wait_until_closed(self, opening: Opening, life_s: float, program: str) -> None:
        """Wait until the server has ended the session."""
        with contextlib.suppress(asyncssh.Error, OSError):
            process = await opening
            if await _is_closed_within(process, life_s + HANGING_AFTER_SECONDS):
                return
            self._hanging[program] += 1
            try:
                if not await _is_closed_within(process, STUCK_AFTER_SECONDS):
                    await self._wait_for_stuck(process)
            finally:
                self._hanging[program] -= 1

    async def _wait_for_stuck(self, process: Process) -> None:
        """Wait for a program that does not end. Close the connection if there are too many, which ends all sessions."""
        self._stuck += 1
        try:
            if self._stuck >= MAX_STUCK:
                self._abandoned = frozenset(+self._hanging)
                self._retry_at = asyncio.get_running_loop().time() + RETRY_AFTER_SECONDS
                process.channel.get_connection().abort()
            await process.wait_closed()
        finally:
            self._stuck -= 1


def life_of(within_s: float) -> float:
    """Return the time limit on the node for a program with that deadline."""
    return within_s + GRACE_SECONDS


def with_time_limit(argv: Sequence[str], life_s: float) -> list[str]:
    return ["timeout", f"--signal={KILL_SIGNAL}", f"{life_s:g}", *argv]


async def _is_closed_within(process: Process, within_s: float) -> bool:
    """Return whether the server ends the session within that time."""
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(within_s):
            await process.wait_closed()
        return True
    return False


def start_program(
    connection: asyncssh.SSHClientConnection, argv: Sequence[str], terminal: str | None = None
) -> Opening:
    """Start a program. Await the result in a shield: a cancelled start would leave the session open."""
    return asyncio.ensure_future(_create_process(connection, shlex.join([*ENVIRONMENT, *argv]), terminal))


async def _create_process(connection: asyncssh.SSHClientConnection, command: str, terminal: str | None) -> Process:
    """asyncssh reports a lost connection as a refused session. Only a refusal may be repeated, or limit the others."""
    try:
        return await connection.create_process(command, encoding=None, term_type=terminal)
    except asyncssh.ChannelOpenError as error:
        await asyncio.sleep(0)  # a connection that is closing counts as closed one turn later
        if connection.is_closed():
            raise asyncssh.ConnectionLost(error.reason) from error
        raise


def close_when_open(opening: Opening) -> None:
    """Close the session as soon as it is open."""
    opening.add_done_callback(_close)


def _close(opened: Opening) -> None:
    if not opened.cancelled() and not opened.exception():
        opened.result().close()

"""Keeps a few shells open on a node for its queries, because each new session is costly and may be logged.

A query never waits for a shell. If none is free, it runs in a session of its own, and a shell is opened afterwards in
the background. A key whose forced command refuses the shell, or hangs, therefore delays nothing.
"""

import asyncio
import contextlib
import logging
from collections.abc import Sequence

import asyncssh

from clusters.contract.ssh import shell
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.sessions import NO_PROGRAM, Opening, Sessions, StillHanging, life_of, with_time_limit

logger = logging.getLogger(__name__)

MAX_SHELLS = 4  # an observation asks a node for four things at once
LIFE_SECONDS = 3600.0  # the node then ends the shell, so that none is left behind after a lost connection
LAST_SECONDS = 300.0  # of its life, in which a shell gets no query; more than the longest deadline of one
GREETING_SECONDS = 10.0
MIN_PAUSE_SECONDS = 600.0  # after a shell has not replied. It doubles, because the node may log each refusal
MAX_PAUSE_SECONDS = 24 * 3600.0


class ShellPool:
    """The shells of one node."""

    def __init__(self, node: str, sessions: Sessions) -> None:
        self._node = node
        self._sessions = sessions
        self._growing: asyncio.Task[None] | None = None
        self._pause_s = MIN_PAUSE_SECONDS
        self._not_before = 0.0  # the loop's time

    async def run(self, argv: Sequence[str], within_s: float, max_bytes: int) -> tuple[int, str, str] | None:
        """Return the result of a query, or None if it needs a session. It may have run already in that case.

        Raises StillHanging, ReplyTooLong, and the errors of asyncssh.
        """
        self._sessions.require_not_hanging(argv[0])
        life_s = life_of(within_s)
        opening = self._sessions.take_idle() if life_s < LAST_SECONDS and shell.can_run(argv) else None
        if opening is None:
            return None
        ends_at = _now() + life_s
        try:
            result = await shell.run_in(opening.result(), with_time_limit(argv, life_s), max_bytes)
        except BaseException as error:
            # Its reply may still come, so the shell ends like the program's own session.
            self._sessions.end(opening, ends_at - _now(), argv[0])
            if isinstance(error, shell.NoReply):
                return None
            raise
        self._sessions.put_idle(opening)
        return result

    def grow(self) -> None:
        """Open another shell in the background, if there is room for one."""
        is_growing = self._growing is not None and not self._growing.done()
        if not is_growing and _now() >= self._not_before and self._sessions.lasting < MAX_SHELLS:
            self._growing = asyncio.create_task(self._open_shell())

    async def close(self) -> None:
        """Stop opening a shell. The others end with the connection."""
        if self._growing:
            self._growing.cancel()
            await asyncio.gather(self._growing, return_exceptions=True)

    async def _open_shell(self) -> None:
        with contextlib.suppress(StillHanging, TransportError, asyncssh.Error, OSError):
            self._sessions.require_not_hanging(NO_PROGRAM)
            program = with_time_limit(shell.SHELL, LIFE_SECONDS)
            if opening := await self._sessions.start_lasting(program, LIFE_SECONDS - LAST_SECONDS):
                await self._greet(opening)

    async def _greet(self, opening: Opening) -> None:
        process = opening.result()
        connection = process.channel.get_connection()
        try:
            async with asyncio.timeout(GREETING_SECONDS):
                await shell.greet(process)
        except BaseException as error:
            self._sessions.end(opening, 0, NO_PROGRAM)
            if not isinstance(error, shell.NoReply | shell.ReplyTooLong | TimeoutError):
                raise
            if not connection.is_closed():
                self._pause()
        else:
            self._pause_s = MIN_PAUSE_SECONDS
            self._sessions.put_idle(opening)

    def _pause(self) -> None:
        if self._pause_s == MIN_PAUSE_SECONDS:
            logger.info("%s starts no shell for the console, so each query opens an SSH session", self._node)
        self._not_before = _now() + self._pause_s
        self._pause_s = min(2 * self._pause_s, MAX_PAUSE_SECONDS)


def _now() -> float:
    return asyncio.get_running_loop().time()

"""Runs one program after another in a shell on a node, and tells their replies apart.

Each program is started anew and writes directly into the session. The shell then ends both outputs with a mark. The
mark is random and new for each request, and no program gets to see it, so no name or output can end a reply.
"""

import asyncio
import secrets
import shlex
from collections.abc import Sequence

import asyncssh

from clusters.contract.ssh.sessions import Process

SHELL = ("sh", "-s")
GREETING = ("true",)
CHUNK_BYTES = 256 * 1024
CODE_DIGITS = 3
MAX_GREETING_BYTES = 64 * 1024  # of what the login shell prints first
# Nothing is written into the command substitution. The shell waits for its pipe, which the children of the program
# inherit, so none of them can write into a later reply.
RUN = '{ _unused=$(exec "$@" 3>&1 >&4 4>&- </dev/null); } 4>&1'
# The mark is sent in halves, so that a forced command which repeats its input cannot pass for a shell.
END = "printf %s%s%03d {halves} $?; printf %s%s {halves} >&2\n"


class NoReply(Exception):
    """The shell has ended, or has written something that belongs to no request."""


class ReplyTooLong(Exception):
    """An output has exceeded its limit."""


def can_run(argv: Sequence[str]) -> bool:
    """Return whether a shell gets these arguments unchanged. It would silently drop a null byte."""
    return not any("\0" in argument for argument in argv)


async def greet(shell: Process) -> None:
    """Try a new shell, and discard what it has printed until then. Raises NoReply or ReplyTooLong."""
    code, _out, _err = await _request(shell, GREETING, MAX_GREETING_BYTES)
    if code != 0:
        raise NoReply


async def run_in(shell: Process, argv: Sequence[str], max_bytes: int) -> tuple[int, str, str]:
    """Return the exit code, the output and the errors of a program. Raises NoReply or ReplyTooLong."""
    if any(shell.collect_output()):
        raise NoReply
    return await _request(shell, argv, max_bytes)


async def _request(shell: Process, argv: Sequence[str], max_bytes: int) -> tuple[int, str, str]:
    halves = secrets.token_hex(8), secrets.token_hex(8)
    mark = "".join(halves).encode()
    try:
        shell.stdin.write(f"set -- {shlex.join(argv)}; {RUN}; {END.format(halves=' '.join(halves))}".encode())
    except BrokenPipeError as error:
        raise NoReply from error
    # Both are read at the same time: the session stands still while either has much unread data.
    reading = [
        asyncio.ensure_future(_read_until(shell.stdout, mark, CODE_DIGITS, max_bytes)),
        asyncio.ensure_future(_read_until(shell.stderr, mark, 0, max_bytes)),
    ]
    try:
        (out, code), (err, _) = await asyncio.gather(*reading)
    finally:
        for task in reading:
            task.cancel()
    if not code.isdigit():
        raise NoReply
    return int(code), out.decode(errors="replace"), err.decode(errors="replace")


async def _read_until(
    stream: asyncssh.SSHReader[bytes], mark: bytes, after: int, max_bytes: int
) -> tuple[bytearray, bytearray]:
    """Return what comes before the mark, and the given number of bytes after it. Nothing may follow those."""
    received = bytearray()
    place = -1
    while place < 0 or len(received) < place + len(mark) + after:
        searched = max(0, len(received) - len(mark) - after)
        chunk = await stream.read(CHUNK_BYTES)
        if not chunk:
            raise NoReply
        received += chunk
        if len(received) > max_bytes + len(mark) + after:
            raise ReplyTooLong
        place = received.find(mark, searched)
    ending = received[place + len(mark) :]
    if len(ending) > after:
        raise NoReply
    return received[:place], ending

"""Runs programs on a node, and connects to its ports, locally or over SSH.

A program is a list of arguments. SSH transfers a single command line, so the arguments are quoted once, there; a shell
never interprets them. A `Query` shares a shell with others, and every other program gets a session of its own.
"""

import asyncio
import contextlib
import os
import signal
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Protocol

import asyncssh

from clusters.contract.access_checks import Secrets
from clusters.contract.ssh.connection import Address, Connection, error_text, no_secrets
from clusters.contract.ssh.errors import (
    NoTerminal,
    NotReached,
    ProgramCutOff,
    ProgramForbidden,
    ProgramMissing,
    TimedOut,
    TooFewSessions,
    TooMuchOutput,
)
from clusters.contract.ssh.ports import PortStream, open_local_port, open_port
from clusters.contract.ssh.sessions import ENVIRONMENT, Process, Sessions, StillHanging, close_when_open, start_program
from clusters.contract.ssh.shell import ReplyTooLong
from clusters.contract.ssh.shell_pool import ShellPool

Chunks = Callable[[bytes], Awaitable[None]]

MAX_OUTPUT_BYTES = 128 * 1024 * 1024  # the status of 64 nodes with 2,000 resources has 76 MB
MAX_LINE_BYTES = 4096  # of a permanent program
CHUNK_BYTES = 256 * 1024
FOLLOW_START_SECONDS = 10.0  # within which a permanent program must have started
SIGNAL_CODES = range(129, 160)  # exit codes of programs that a signal ended; Pacemaker and virsh do not use them


class Query(tuple[str, ...]):
    """The arguments of a program that only reads and leaves no process behind. It is repeated if its shell ends."""

    __slots__ = ()


def query(*argv: str) -> Query:
    return Query(argv)


@dataclass(frozen=True, slots=True)
class Finished:
    """Exit code and output of a program that has ended."""

    code: int
    out: str
    err: str


class Transport(Protocol):
    """A way to run programs on one node, and to reach its ports. `run` and `follow` raise only TransportError."""

    node: str

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished: ...

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        """Run a permanent program and return its exit code. Call `started` after its start, and `received` for each
        line that it writes."""
        ...

    async def stream(self, argv: Sequence[str], received: Chunks, silence_s: float) -> Finished:
        """Run a program with much output, which `received` gets instead of the result. The program waits while
        `received` runs, and ends when the call is cancelled. Raises TransportError."""
        ...

    async def open_port(self, port: int) -> PortStream:
        """Connect to a TCP port on the loopback address of the node. Raises TransportError."""
        ...

    async def close(self) -> None: ...


@contextlib.asynccontextmanager
async def _started(argv: Sequence[str], other_streams: int) -> AsyncIterator[asyncio.subprocess.Process]:
    """Start a program with a pipe for its output. At the end it is killed, with its children."""
    pipe = asyncio.subprocess.PIPE
    process = await asyncio.create_subprocess_exec(
        *ENVIRONMENT, *argv, stdin=other_streams, stdout=pipe, stderr=other_streams, start_new_session=True
    )
    try:
        yield process
    finally:
        if process.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        await process.wait()


class Local:
    """Runs programs on this machine, for a console on a node of the cluster."""

    def __init__(self, node: str) -> None:
        self.node = node

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        """Run a program and wait for its end. At the deadline it is killed, with its children."""
        async with _started(argv, other_streams=asyncio.subprocess.PIPE) as process:
            finished = await within(deadline_s, _communicate(self.node, process, stdin), self.node, argv)
        return checked(finished, self.node, argv)

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        """See Transport. The program and its children are killed when the call is cancelled."""
        async with _started(argv, other_streams=asyncio.subprocess.DEVNULL) as process:
            assert process.stdout
            started()
            await _read_lines(process.stdout, received)
        return await process.wait()

    async def stream(self, argv: Sequence[str], received: Chunks, silence_s: float) -> Finished:
        async with _started(argv, other_streams=asyncio.subprocess.PIPE) as process:
            try:
                return await _pass_on(self.node, argv, process, received, silence_s)
            except BaseException:
                if process.returncode is None:
                    with contextlib.suppress(ProcessLookupError):
                        os.killpg(process.pid, signal.SIGKILL)
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(silence_s):
                        await process.communicate()  # asyncio does not report the end while output is unread
                raise

    async def open_port(self, port: int) -> PortStream:
        return await open_local_port(self.node, port)

    async def close(self) -> None:
        """Do nothing: no connection is open."""


class Ssh:
    """Runs programs over a permanent SSH connection to one node."""

    def __init__(
        self, node: str, address: Address, through: Connection | None = None, secrets: Secrets = no_secrets
    ) -> None:
        self.node = node
        self.address = address
        self._connection = Connection(node, address, through, secrets)
        self._sessions = Sessions(self._connection)
        self._shells = ShellPool(node, self._sessions)

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        """Run a program and wait for its end. The deadline includes connecting. The node ends the program after it."""
        finished = await within(deadline_s, self._run(argv, deadline_s, stdin), self.node, argv)
        return checked(finished, self.node, argv)

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        """See Transport. Uses a session of its own, so that `run` does not wait for it."""
        if self._sessions.is_limited:
            raise TooFewSessions(self.node)
        try:
            async with asyncio.timeout(FOLLOW_START_SECONDS) as begins, self._sessions.stream(argv) as process:
                begins.reschedule(None)
                started()
                await _read_lines(process.stdout, received)
                return -1 if process.returncode is None else process.returncode
        except TimeoutError as error:
            raise TimedOut(self.node, program=argv[0], seconds=f"{FOLLOW_START_SECONDS:.1f}") from error
        except (asyncssh.Error, OSError) as error:
            if isinstance(error, asyncssh.ChannelOpenError) and error.code == asyncssh.OPEN_REQUEST_PTY_FAILED:
                raise NoTerminal(self.node) from error
            raise NotReached(self.node, reason=error_text(error)) from error

    async def stream(self, argv: Sequence[str], received: Chunks, silence_s: float) -> Finished:
        """See Transport. It takes none of the slots of `run`, so it is meant for a connection of its own."""
        try:
            opening = start_program(await self._connection.open(), argv)
            try:
                process = await within(FOLLOW_START_SECONDS, asyncio.shield(opening), self.node, argv)
                return await _pass_on(self.node, argv, process, received, silence_s)
            finally:
                close_when_open(opening)
        except asyncssh.ChannelOpenError as error:
            raise TooFewSessions(self.node) from error
        except (asyncssh.Error, OSError) as error:
            raise NotReached(self.node, reason=error_text(error)) from error

    async def open_port(self, port: int) -> PortStream:
        return await open_port(self.node, self._connection, port)

    async def host_key(self) -> asyncssh.SSHKey:
        """Return the host key that the machine shows now, confirmed or not. Raises TransportError."""
        return await self._connection.host_key()

    async def close(self) -> None:
        """Close the connection, and that to the jump host if nothing else uses it."""
        await self._shells.close()
        await self._connection.close()
        await self._sessions.close()

    async def _run(self, argv: Sequence[str], deadline_s: float, stdin: str) -> Finished:
        try:
            if isinstance(argv, Query) and not stdin:
                return await self._run_query(argv, deadline_s)
            return await self._run_in_session(argv, deadline_s, stdin)
        except ReplyTooLong as error:
            raise TooMuchOutput(self.node, bytes=MAX_OUTPUT_BYTES) from error
        except StillHanging as hanging:
            raise TimedOut(self.node, program=argv[0], seconds=f"{deadline_s:.1f}") from hanging
        except asyncssh.ChannelOpenError as error:
            raise TooFewSessions(self.node) from error
        except (asyncssh.Error, OSError) as error:
            raise NotReached(self.node, reason=error_text(error)) from error

    async def _run_query(self, argv: Query, deadline_s: float) -> Finished:
        if result := await self._shells.run(argv, deadline_s, MAX_OUTPUT_BYTES):
            return Finished(*result)
        finished = await self._run_in_session(argv, deadline_s, "")
        self._shells.grow()
        return finished

    async def _run_in_session(self, argv: Sequence[str], deadline_s: float, stdin: str) -> Finished:
        async with self._sessions.run(argv, deadline_s) as process:
            return await _communicate(self.node, process, stdin)


async def within[T](deadline_s: float, work: Awaitable[T], node: str, argv: Sequence[str]) -> T:
    """Await the work. Raises TimedOut at the deadline."""
    try:
        async with asyncio.timeout(deadline_s):
            return await work
    except TimeoutError as error:
        raise TimedOut(node, program=argv[0], seconds=f"{deadline_s:.1f}") from error


def checked(finished: Finished, node: str, argv: Sequence[str]) -> Finished:
    """Return the result of a program that ran to its end. Raises TransportError if it could not be started or was
    killed."""
    if finished.code < 0 or finished.code in SIGNAL_CODES:
        raise ProgramCutOff(node, program=argv[0])
    if finished.code == 127:
        raise ProgramMissing(node, program=argv[0])
    if finished.code == 126:
        raise ProgramForbidden(node, program=argv[0])
    return finished


class Reader(Protocol):
    async def read(self, count: int = -1) -> bytes: ...


async def _communicate(node: str, process: asyncio.subprocess.Process | Process, stdin: str) -> Finished:
    """Write the input, read both outputs up to the limit, and wait for the exit code."""
    assert process.stdin
    assert process.stdout
    assert process.stderr
    with contextlib.suppress(BrokenPipeError, ConnectionResetError):
        if stdin:
            process.stdin.write(stdin.encode())
        process.stdin.write_eof()
    out, err = await asyncio.gather(_read_limited(node, process.stdout), _read_limited(node, process.stderr))
    ended = await process.wait()
    code = ended if isinstance(ended, int) else ended.returncode
    return Finished(-1 if code is None else code, out, err)


async def _pass_on(
    node: str, argv: Sequence[str], process: asyncio.subprocess.Process | Process, received: Chunks, silence_s: float
) -> Finished:
    """Pass on the output, and wait for the exit code. Raises TransportError."""
    assert process.stdout
    assert process.stderr
    errors = asyncio.create_task(_read_limited(node, process.stderr))
    try:
        while chunk := await within(silence_s, process.stdout.read(CHUNK_BYTES), node, argv):
            await received(chunk)
        err = await within(silence_s, errors, node, argv)
    finally:
        errors.cancel()
        await asyncio.gather(errors, return_exceptions=True)
    await within(silence_s, process.wait(), node, argv)
    return checked(Finished(-1 if process.returncode is None else process.returncode, "", err), node, argv)


async def _read_lines(stream: Reader, received: Callable[[str], None]) -> None:
    """Pass on each line of the output. Long lines are cut."""
    rest = b""
    while chunk := await stream.read(65536):
        *lines, rest = (rest + chunk).split(b"\n")
        rest = rest[:MAX_LINE_BYTES]
        for line in lines:
            received(line[:MAX_LINE_BYTES].rstrip(b"\r").decode(errors="replace"))


async def _read_limited(node: str, stream: Reader) -> str:
    chunks: list[bytes] = []
    size = 0
    while chunk := await stream.read(65536):
        size += len(chunk)
        if size > MAX_OUTPUT_BYTES:
            raise TooMuchOutput(node, bytes=MAX_OUTPUT_BYTES)
        chunks.append(chunk)
    return b"".join(chunks).decode(errors="replace")

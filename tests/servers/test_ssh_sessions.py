"""Programs that hang, with the real OpenSSH server: they end at their deadline, and other calls still get a session."""

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator, Awaitable
from pathlib import Path

import pytest
import pytest_asyncio

from clusters.contract.ssh import sessions
from clusters.contract.ssh import transport as module
from clusters.contract.ssh.errors import TimedOut, TooFewSessions, TooMuchOutput
from clusters.contract.ssh.transport import Finished, Ssh
from tests.backends.pacemaker.openssh_server import needs_sshd, real_sshd
from tests.support.process_ends import ends_within

pytestmark = [pytest.mark.servers, needs_sshd]

DEADLINE_SECONDS = 60.0  # a busy computer needs seconds to start a program
SOON_SECONDS = 0.3
LATE_SECONDS = 120.0
HANGING = ["sleep", "300"]  # longer than all time limits, so that it never ends by itself
IGNORES_SIGNALS = 'trap "" HUP PIPE TERM; echo $$ > "{note}"; sleep 300; echo'
SUCCESS = Finished(0, "", "")


@pytest_asyncio.fixture
async def node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Ssh]:
    monkeypatch.setattr(sessions, "GRACE_SECONDS", 0.2)
    async with real_sshd(tmp_path) as ssh:
        assert await ssh.run(["true"], DEADLINE_SECONDS) == SUCCESS
        yield ssh


async def error_types(*calls: Awaitable[Finished]) -> list[type]:
    """Return the errors of calls that must not take long."""
    began = asyncio.get_running_loop().time()
    ended = await asyncio.gather(*calls, return_exceptions=True)
    assert asyncio.get_running_loop().time() - began < LATE_SECONDS
    return [type(result) for result in ended]


async def test_a_program_ends_on_the_host_at_its_deadline(node: Ssh, tmp_path: Path) -> None:
    pid_file = tmp_path / "pid"
    program, deadline_s = ["sh", "-c", IGNORES_SIGNALS.format(note=pid_file)], 0.5
    while not (pid_file.exists() and pid_file.read_text()):  # the program has not begun before its deadline
        deadline_s *= 2
        assert await error_types(node.run(program, deadline_s)) == [TimedOut]
    assert ends_within(int(pid_file.read_text()), LATE_SECONDS)


async def test_cancelled_calls_free_their_sessions(node: Ssh) -> None:
    for _ in range(2):
        calls = [asyncio.ensure_future(node.run(HANGING, 2.0)) for _ in range(sessions.MAX_SESSIONS)]
        for call in calls:
            asyncio.get_running_loop().call_later(1.0, call.cancel)
        assert set(await error_types(*calls)) == {asyncio.CancelledError}
    assert await node.run(["true"], DEADLINE_SECONDS) == SUCCESS


async def test_programs_that_hang_free_their_sessions(node: Ssh) -> None:
    assert set(await error_types(*(node.run(HANGING, SOON_SECONDS) for _ in range(14)))) == {TimedOut}
    assert await node.run(["true"], DEADLINE_SECONDS) == SUCCESS


async def test_a_session_that_opens_after_its_call_was_cancelled_is_closed(node: Ssh) -> None:
    for _ in range(12):
        call = asyncio.create_task(node.run(["cat"], DEADLINE_SECONDS))
        for _ in range(20):  # the session was requested, but is not open yet
            await asyncio.sleep(0)
        call.cancel()
        assert await error_types(call) == [asyncio.CancelledError]
    assert await node.run(["true"], DEADLINE_SECONDS) == SUCCESS


@pytest.mark.parametrize("max_sessions", [1, 2, 5])
async def test_a_server_that_allows_few_sessions_runs_all_programs(
    tmp_path: Path, max_sessions: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sessions, "ATTEMPTS", 100)  # a busy server counts ended sessions for longer
    async with real_sshd(tmp_path, f"MaxSessions {max_sessions}\n") as ssh:
        # These end by themselves: a program that is still starting when it loses its terminal does not notice the loss.
        streams = [asyncio.create_task(ssh.follow(["sleep", "8"], lambda: None, str)) for _ in range(2)]
        for _ in range(2):
            ended = await asyncio.gather(*(ssh.run(["true"], LATE_SECONDS) for _ in range(6)))
            assert [result.code for result in ended] == [0] * 6
        await asyncio.gather(*streams, return_exceptions=True)
        with pytest.raises(TooFewSessions):
            await ssh.follow(["true"], lambda: None, str)


async def test_a_permanent_program_that_does_not_end_delays_others_only_briefly(tmp_path: Path) -> None:
    async with real_sshd(tmp_path, "MaxSessions 3\n") as ssh:
        started = asyncio.Event()
        program = ["sh", "-c", 'trap "" HUP; echo started; sleep 120']
        stream = asyncio.create_task(ssh.follow(program, lambda: None, lambda line: started.set()))
        await started.wait()
        ended = await asyncio.gather(*(ssh.run(["true"], DEADLINE_SECONDS) for _ in range(6)))
        assert ended == [SUCCESS] * 6
        stream.cancel()
        await asyncio.gather(stream, return_exceptions=True)


@pytest.mark.parametrize("max_sessions", [1, 2])
async def test_permanent_programs_that_do_not_end_do_not_use_all_sessions_for_ever(
    tmp_path: Path, max_sessions: int
) -> None:
    async with real_sshd(tmp_path, f"MaxSessions {max_sessions}\n") as ssh:
        program = ["sh", "-c", 'trap "" HUP; echo started; sleep 120']
        streams = []
        for _ in range(max_sessions):
            started = asyncio.Event()
            streams.append(asyncio.create_task(ssh.follow(program, lambda: None, lambda line, it=started: it.set())))
            await started.wait()
        assert await error_types(ssh.run(["true"], DEADLINE_SECONDS)) == [TooFewSessions]
        assert await ssh.run(["true"], DEADLINE_SECONDS) == SUCCESS
        await asyncio.gather(*streams, return_exceptions=True)


async def test_a_server_without_sessions_is_an_error_that_names_the_setting(tmp_path: Path) -> None:
    async with real_sshd(tmp_path, "MaxSessions 0\n") as ssh:
        with pytest.raises(TooFewSessions):
            await ssh.run(["true"], DEADLINE_SECONDS)


async def test_programs_with_endless_output_free_their_sessions(node: Ssh, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "MAX_OUTPUT_BYTES", 100_000)
    for _ in range(sessions.MAX_SESSIONS + 1):
        assert await error_types(node.run(["yes"], DEADLINE_SECONDS)) == [TooMuchOutput]


async def test_the_connection_is_renewed_if_programs_cannot_be_ended(
    node: Ssh, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        sessions, "KILL_SIGNAL", "CONT"
    )  # has no effect, like KILL on a program that hangs in the kernel
    monkeypatch.setattr(sessions, "STUCK_AFTER_SECONDS", 0.2)
    hung = [node.run(["sleep", "90"], SOON_SECONDS) for _ in range(sessions.MAX_SESSIONS)]
    assert set(await error_types(*hung)) == {TimedOut}
    assert await node.run(["true"], DEADLINE_SECONDS) == SUCCESS


async def test_a_program_that_hangs_is_not_started_without_limit(node: Ssh, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sessions, "KILL_SIGNAL", "CONT")
    monkeypatch.setattr(sessions, "HANGING_AFTER_SECONDS", 0.1)
    program = ["sleep", f"90.{time.time_ns()}"]  # only of this test
    for _ in range(10):
        assert await error_types(node.run(program, SOON_SECONDS)) == [TimedOut]
    assert await node.run(["true"], DEADLINE_SECONDS) == SUCCESS
    assert 0 < _count("\0".join(["", *program, ""])) < sessions.MAX_STUCK


def _count(arguments: str) -> int:
    """Return how many processes run `sleep` with these arguments."""
    found = 0
    for program in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            command_line = program.read_text()
            found += arguments in f"\0{command_line}" and command_line.startswith("sleep")
    return found

"""Running programs on a node over a real SSH server, and on this computer. Each error has its own message."""

from collections.abc import AsyncIterator
from pathlib import Path

import asyncssh
import pytest
import pytest_asyncio

from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, QUORUM, query_node
from clusters.contract.backend import Unreachable
from clusters.contract.ssh import transport as module
from clusters.contract.ssh.errors import (
    AnswerUnreadable,
    AuthenticationRefused,
    KeyFileError,
    NotReached,
    ProgramCutOff,
    ProgramFailed,
    ProgramForbidden,
    ProgramMissing,
    ServiceStopped,
    TimedOut,
    TooMuchOutput,
    WrongHostKey,
)
from clusters.contract.ssh.transport import Finished, Local
from tests.backends.pacemaker.recordings import text
from tests.backends.pacemaker.ssh_node import NO_EXIT_CODE, Node, pin, ssh_node
from tests.support.process_ends import ends_within

DEADLINE_SECONDS = 60.0  # only failing tests wait that long, and tests on a very busy computer


@pytest_asyncio.fixture
async def node(tmp_path: Path) -> AsyncIterator[Node]:
    async with ssh_node(tmp_path) as running:
        yield running


async def test_a_program_returns_its_output_and_exit_code(node: Node) -> None:
    node.answers["true"] = Finished(3, "out", "err")
    ssh = node.transport()
    assert await ssh.run(["true"], DEADLINE_SECONDS) == Finished(3, "out", "err")
    await ssh.close()


async def test_many_calls_share_one_connection(node: Node) -> None:
    node.answers["true"] = Finished(0, "", "")
    ssh = node.transport()
    for _ in range(5):
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert node.logins == 1
    await ssh.close()


async def test_a_lost_connection_is_opened_again(node: Node) -> None:
    node.answers["true"] = Finished(0, "", "")
    ssh = node.transport()
    await ssh.run(["true"], DEADLINE_SECONDS)
    await ssh.close()
    await ssh.run(["true"], DEADLINE_SECONDS)
    assert node.logins == 2
    await ssh.close()


async def test_arguments_reach_the_program_unchanged(node: Node) -> None:
    hostile = ["echo", "$(reboot)", "a b", "'; rm -rf /", "`id`", "--", "\n", "*"]
    ssh = node.transport()
    with pytest.raises(ProgramMissing):
        await ssh.run(hostile, DEADLINE_SECONDS)
    assert node.commands == ["echo '$(reboot)' 'a b' ''\"'\"'; rm -rf /' '`id`' -- '\n' '*'"]
    await ssh.close()


async def test_a_wrong_host_key_is_refused_before_signing_in(node: Node) -> None:
    pin(node, asyncssh.generate_private_key("ssh-ed25519"))
    with pytest.raises(WrongHostKey) as caught:
        await node.transport().run(["true"], DEADLINE_SECONDS)
    assert node.logins == 0
    assert dict(caught.value.message.params)["file"] == str(node.folder / "known_hosts")


async def test_an_unknown_host_is_refused(node: Node) -> None:
    (node.folder / "known_hosts").write_text("")
    with pytest.raises(WrongHostKey):
        await node.transport().run(["true"], DEADLINE_SECONDS)


async def test_a_key_that_is_not_authorized_is_refused_once_and_not_tried_again(node: Node) -> None:
    stranger = node.folder / "stranger"
    asyncssh.generate_private_key("ssh-ed25519").write_private_key(stranger)
    ssh = node.transport(key_file=stranger)
    with pytest.raises(AuthenticationRefused) as first:
        await ssh.run(["true"], DEADLINE_SECONDS)
    with pytest.raises(AuthenticationRefused) as second:
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert first.value is second.value


@pytest.mark.parametrize("option", ["key_file", "known_hosts_file"])
async def test_a_missing_file_is_named(node: Node, option: str) -> None:
    missing = node.folder / "missing"
    with pytest.raises(KeyFileError) as caught:
        await node.transport(**{option: missing}).run(["true"], DEADLINE_SECONDS)
    assert dict(caught.value.message.params)["file"] == str(missing)


async def test_a_file_that_is_no_key_is_named(node: Node) -> None:
    (node.folder / "id").write_text("-----BEGIN OPENSSH PRIVATE KEY-----\nnonsense\n")
    with pytest.raises(KeyFileError):
        await node.transport().run(["true"], DEADLINE_SECONDS)


async def test_a_node_without_an_ssh_server_is_unreachable(node: Node) -> None:
    with pytest.raises(NotReached):
        await node.transport(port=1).run(["true"], DEADLINE_SECONDS)


async def test_a_program_that_is_not_installed_is_named(node: Node) -> None:
    ssh = node.transport()
    with pytest.raises(ProgramMissing) as caught:
        await query_node(ssh)
    assert dict(caught.value.message.params)["program"] in ("crm_mon", "cibadmin")
    await ssh.close()


async def test_a_program_that_may_not_be_run_is_named(node: Node) -> None:
    node.answers["crm_mon"] = Finished(126, "", "Permission denied")
    ssh = node.transport()
    with pytest.raises(ProgramForbidden):
        await ssh.run(["crm_mon"], DEADLINE_SECONDS)
    await ssh.close()


@pytest.mark.parametrize("code", [NO_EXIT_CODE, -9, 143])
async def test_a_program_that_was_ended_before_it_reported_its_result_is_no_refusal(node: Node, code: int) -> None:
    node.answers["cibadmin"] = Finished(code, "", "")
    ssh = node.transport()
    with pytest.raises(ProgramCutOff):
        await ssh.run(["cibadmin"], DEADLINE_SECONDS)
    executor = Executor({"node1": ssh})
    with pytest.raises(Unreachable) as caught:  # the operation ends with an unknown result
        await executor.change_or_raise(["cibadmin"], on_node="node1")
    assert caught.value.message.code == "program-cut-off"
    await ssh.close()


async def test_a_program_here_that_a_signal_ended_is_no_refusal() -> None:
    with pytest.raises(ProgramCutOff):
        await Local("node1").run(["sh", "-c", "kill -KILL $$"], DEADLINE_SECONDS)


async def test_a_program_that_never_ends_is_stopped_at_its_deadline(node: Node) -> None:
    node.answers["crm_mon"] = None
    ssh = node.transport()
    with pytest.raises(TimedOut) as caught:
        await ssh.run(["crm_mon"], 0.2)
    assert dict(caught.value.message.params)["program"] == "crm_mon"
    await ssh.close()


async def test_endless_output_is_cut_off(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "MAX_OUTPUT_BYTES", 100_000)
    node.answers["yes"] = Finished(0, "y" * 200_000, "")
    ssh = node.transport()
    with pytest.raises(TooMuchOutput):
        await ssh.run(["yes"], DEADLINE_SECONDS)
    await ssh.close()


def _cluster(node: Node, monitor: Finished) -> None:
    node.answers = {
        " ".join(MONITOR): monitor,
        " ".join(CIB): Finished(0, text("healthy.cib.xml"), ""),
        " ".join(QUORUM): Finished(0, text("healthy.quorum.txt"), ""),
    }


async def test_a_node_is_read_over_ssh(node: Node) -> None:
    _cluster(node, Finished(0, text("healthy.crm_mon.xml"), ""))
    ssh = node.transport()
    view = await query_node(ssh)
    assert (view.node, view.quorate, len(view.monitor.nodes)) == ("node1", True, 3)
    await ssh.close()


@pytest.mark.parametrize(
    ("answer", "error"),
    [
        (Finished(4, text("no-rights.crm_mon.xml"), ""), ProgramForbidden),
        (Finished(102, "", "Not connected"), ServiceStopped),
        (Finished(1, "", "error: something broke"), ProgramFailed),
        (Finished(0, text("healthy.crm_mon.xml")[:900], ""), AnswerUnreadable),
    ],
)
async def test_an_error_of_pacemaker_is_recognized(node: Node, answer: Finished, error: type[Exception]) -> None:
    _cluster(node, answer)
    ssh = node.transport()
    with pytest.raises(error):
        await query_node(ssh)
    await ssh.close()


async def test_a_node_is_read_without_votes(node: Node) -> None:
    _cluster(node, Finished(0, text("healthy.crm_mon.xml"), ""))
    del node.answers[" ".join(QUORUM)]
    ssh = node.transport()
    assert (await query_node(ssh)).votes is None
    await ssh.close()


async def test_a_local_program_gets_its_input() -> None:
    finished = await Local("here").run(["cat"], DEADLINE_SECONDS, stdin="words")
    assert finished == Finished(0, "words", "")
    assert "LC_ALL=C" in (await Local("here").run(["env"], DEADLINE_SECONDS)).out


@pytest.mark.slow
async def test_a_local_program_and_its_children_end_at_the_deadline(tmp_path: Path) -> None:
    pid_file, deadline_s = tmp_path / "pid", 0.25
    while not (pid_file.exists() and pid_file.read_text()):  # a busy computer has not started the child in time
        deadline_s *= 2
        with pytest.raises(TimedOut):
            await Local("here").run(["sh", "-c", f'sleep 600 & echo $! > "{pid_file}"; wait'], deadline_s)
    assert ends_within(int(pid_file.read_text()), DEADLINE_SECONDS)


async def test_a_local_program_that_is_missing_is_named() -> None:
    with pytest.raises(ProgramMissing):
        await Local("here").run(["no-such-program"], DEADLINE_SECONDS)

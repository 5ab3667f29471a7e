"""The patch command on a drained node, over a real SSH server. The other nodes replay recordings."""

import asyncio
import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from clustermgr.backends.pacemaker.acting import patch_commands as module
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clustermgr.backends.pacemaker.options import patch_command
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import PatchNode
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.recordings import RecordedNode, script, text
from tests.backends.pacemaker.ssh_node import NO_EXIT_CODE, Node, ssh_node

OPTIONS = {"patch_command": "sudo /usr/local/sbin/patch-node 'monthly updates'"}
LINE = "sudo /usr/local/sbin/patch-node 'monthly updates'"
DRAINED = "standby"  # in this recording, node1 is drained
WITHIN_SECONDS = 20


class Site:
    """Three nodes, of which the first is an SSH server and drained."""

    def __init__(self, node: Node, recording: str = DRAINED) -> None:
        self.node = node
        node.answers = {" ".join(argv): answer for argv, answer in script(recording).items()}
        self.others = [RecordedNode(name, script(recording)) for name in ("node2", "node3")]
        self.backend = Pacemaker([node.transport(), *self.others], patch_command=patch_command(OPTIONS))

    def lose(self, *, restarts: bool) -> None:
        """End the connection to node1. If it restarts, it leaves the cluster."""
        if restarts:
            self.node.answers.clear()
            monitor = text(f"{DRAINED}.crm_mon.xml")
            left = re.sub('(name="node1" id="1") online="true"', r'\1 online="false"', monitor)
            for other in self.others:
                other.answers = {**script(DRAINED), MONITOR: Finished(0, left, "")}
        self.node.connections[-1].abort()

    async def begin(self) -> None:
        await self.backend.observe("")
        await self.backend.submit("k", PatchNode("1"))

    async def end(self) -> Task:
        """Observe until the command has ended."""
        async with asyncio.timeout(WITHIN_SECONDS):
            while (task := (await self.backend.observe("")).tasks["k"]).phase is Phase.RUNNING:
                pass
        return task

    async def until_started(self) -> None:
        async with asyncio.timeout(WITHIN_SECONDS):
            while LINE not in self.node.commands:
                await self.backend.observe("")


@pytest_asyncio.fixture
async def site(tmp_path: Path) -> AsyncIterator[Site]:
    async with ssh_node(tmp_path) as running:
        made = Site(running)
        yield made
        await made.backend.close()


async def test_the_command_runs_once_as_a_list_of_arguments(site: Site) -> None:
    site.node.answers[LINE] = Finished(0, "12 upgraded\n", "")
    await site.begin()
    assert (await site.end()).phase is Phase.SUCCEEDED
    await site.backend.submit("k", PatchNode("1"))
    assert site.node.commands.count(LINE) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(("finished", "message"), [
    (Finished(100, "Reading…\n", "\x1b[31mE: <b>No\tspace</b>\r\n\n"),
     say("patch-command-failed", node="node1", exit=100, output="[U+001B][31mE: <b>No space</b>")),
    (Finished(1, "one\ntwo\n", ""), say("patch-command-failed", node="node1", exit=1, output="one / two")),
    (Finished(3, "", ""), say("patch-command-failed-without-output", node="node1", exit=3)),
    (Finished(127, "", ""), say("patch-command-not-found", node="node1", program="sudo")),
])  # fmt: skip
async def test_a_failed_command_reports_the_end_of_its_output(site: Site, finished: Finished, message: Message) -> None:
    site.node.answers[LINE] = finished
    await site.begin()
    assert await site.end() == Task(Phase.FAILED, message=message)


def test_long_output_is_cut_at_its_beginning() -> None:
    output = module.last_lines("".join(f"{number} {'x' * 300}\n" for number in range(100_000)))
    assert len(output) == module.MAX_OUTPUT_LENGTH
    assert f"99999 {'x' * 300}" in output


@pytest.mark.slow_variants
@pytest.mark.parametrize("ending", ["connection", "session"])
async def test_a_node_that_restarts_during_the_command_has_carried_it_out(site: Site, ending: str) -> None:
    site.node.answers[LINE] = None if ending == "connection" else Finished(NO_EXIT_CODE, "", "")
    await site.begin()
    await site.until_started()
    site.lose(restarts=True)
    assert await site.end() == Task(Phase.SUCCEEDED, 1.0, say("patch-command-restarted", node="1"))


async def test_the_result_is_unknown_if_only_the_connection_is_lost(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "LEAVES_WITHIN_SECONDS", 0.0)
    site.node.answers[LINE] = None
    await site.begin()
    await site.until_started()
    site.lose(restarts=False)
    assert await site.end() == Task(Phase.FAILED, message=say("patch-command-unknown", node="1"))
    assert site.node.commands.count(LINE) == 1


@pytest.mark.slow
async def test_a_command_that_takes_too_long_is_reported(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "TIME_LIMIT_SECONDS", 0.5)
    site.node.answers[LINE] = None
    await site.begin()
    assert (await site.end()).message.code == "patch-command-too-long"


async def test_a_node_that_is_not_drained_is_refused(tmp_path: Path) -> None:
    async with ssh_node(tmp_path) as running:
        site = Site(running, "healthy")
        with pytest.raises(Refused) as refused:
            await site.begin()
        assert refused.value.message == say("patch-command-needs-drain", node="node1")
        assert LINE not in running.commands
        await site.backend.close()


def test_a_cluster_without_the_setting_says_so() -> None:
    backend = Pacemaker([RecordedNode("node1")])
    assert backend.refusal(PatchNode, Key("node", "1")) == say("patch-command-not-set")
    with pytest.raises(Refused):
        patch_command({"patch_command": "a && b"})

"""Drains and the patch command keep to a maintenance window, and a slow command is not killed."""

import asyncio
import re
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.acting import patch_commands
from clustermgr.backends.pacemaker.backend import Pacemaker
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished, Local
from clusters.domain.commands import PatchNode, PauseNode
from clusters.domain.editing.patch_command import with_deadline
from clusters.domain.operations import Phase
from tests.backends.pacemaker.recordings import RecordedNode, script
from tests.support.source_code import ROOT

PAST = datetime(2020, 1, 1, tzinfo=UTC)
FUTURE = datetime(2100, 1, 1, tzinfo=UTC)


async def observed(*argv):
    answers = {**script("standby"), ("patch", "--until=4102444800"): Finished(75, "", "busy")}
    backend = Pacemaker([RecordedNode(f"node{number}", answers) for number in (1, 2, 3)], patch_command=argv)
    await backend.observe("")
    return backend


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (PauseNode("2", not_after=PAST), "window-has-run-out"),
        (PatchNode("1", not_after=PAST), "window-has-run-out"),
        (PatchNode("1", not_after=FUTURE), "patch-command-needs-deadline"),
    ],
)
async def test_what_could_leave_the_window_is_refused(command, code):
    backend = await observed("patch")
    with pytest.raises(Refused, match=code):
        await backend.submit("k", command)
    await backend.close()


async def test_the_command_gets_the_deadline_and_before_it_each_exit_code_is_a_failure():
    backend = await observed("patch", "--until={deadline}")
    await backend.submit("k", PatchNode("1", not_after=FUTURE))
    while (task := (await backend.observe("")).tasks["k"]).phase is Phase.RUNNING:
        pass
    await backend.close()
    assert task.message.code == "patch-command-failed"


async def test_the_script_of_the_manual_skips_only_a_late_restart():
    check = re.search(".* exit 75", (ROOT / "docs/connect/pacemaker.md").read_text(encoding="utf-8"))[0]

    async def run(latest):
        started = patch_commands.StartedCommand(PatchNode("1", not_after=latest), Local("node1"))
        await started.run(with_deadline(("sh", "-c", check, "patch-node", "{deadline}"), latest))
        return started.task(None).phase

    assert await run(None) is await run(FUTURE) is Phase.SUCCEEDED
    with pytest.raises(Refused, match="window-has-run-out"):
        await run(PAST)


@pytest.mark.parametrize(("argument", "code"), [("", 0), ("0", 0), ("4102444800", 0), ("-1", 2), ("1 -o 1", 2)])
async def test_the_script_of_the_manual_checks_the_argument_that_its_rule_allows(argument, code):
    """sudoers(5) of sudo-rs: the only wildcard in arguments is a last `*`."""
    manual = (ROOT / "docs/connect/pacemaker.md").read_text(encoding="utf-8")
    assert "NOPASSWD: /usr/local/sbin/patch-node *'" in manual
    check = re.search("#!/bin/sh\n(.*)", manual)[1]
    assert (await Local("node1").run(("sh", "-c", check, "patch-node", argument), 5)).code == code


async def test_a_slow_command_is_reported_and_continues(tmp_path, monkeypatch):
    monkeypatch.setattr(patch_commands, "TIME_LIMIT_SECONDS", 0)
    started = patch_commands.StartedCommand(PatchNode("1"), Local("node1"))
    await started.run(("sh", "-c", 'sleep 0.1; touch "$0"', str(tmp_path / "installed")))
    assert started.task(None).message.code == "patch-command-too-long"
    assert (tmp_path / "installed").exists()


async def test_a_local_command_continues_when_the_console_stops(tmp_path):
    async def appears(name):
        await Local("node1").run(("sh", "-c", 'until [ -e "$0" ]; do sleep 0.01; done', str(tmp_path / name)), 30)
        return (tmp_path / name).exists()

    steps = 'cd "$0"; touch begun; until [ -e stopped ]; do sleep 0.01; done; echo done; touch installed'
    started = patch_commands.StartedCommand(PatchNode("1"), Local("node1"))
    running = asyncio.create_task(started.run(("sh", "-c", steps, str(tmp_path))))
    assert await appears("begun")
    running.cancel()
    with pytest.raises(asyncio.CancelledError):
        await running
    (tmp_path / "stopped").touch()
    assert await appears("installed")

"""Notifications of nodes about changes: they trigger an observation, and are started again when they end."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import is_relevant
from clustermgr.backends.pacemaker.observing import notifications as module
from clustermgr.backends.pacemaker.observing.notifications import Notifications, ObservationTrigger, reports_change
from clusters.contract.ssh.errors import NotReached, ProgramMissing
from clusters.contract.ssh.transport import Finished, Local
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script
from tests.backends.pacemaker.ssh_node import Node, ssh_node
from tests.support.jumping_time import tick

CHANGED = "Nov 23 04:53:23 node1 pacemaker-based [63] (cib_perform_op) info: Diff: +++ 0.9.1 (null)"
PINGED = "Nov 23 04:53:29 node1 pacemaker-based [63] (cib_process_ping) info: Reporting our current digest"
TIMEOUT_SECONDS = 120  # only failing tests wait that long, and tests on a very busy computer


class Triggered(asyncio.Event):
    """Set when an observation is triggered."""

    async def happens(self) -> bool:
        """Return whether that happens in time."""
        with suppress(TimeoutError):
            async with asyncio.timeout(TIMEOUT_SECONDS):
                await self.wait()
        return self.is_set()


@pytest.fixture
def short_retries(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "MIN_RETRY_SECONDS", 0.01)
    monkeypatch.setattr(module, "MAX_RETRY_SECONDS", 0.02)


def test_only_a_new_version_of_the_configuration_is_a_change() -> None:
    assert reports_change(CHANGED)
    assert not reports_change(PINGED)


def test_only_hypervisor_events_that_change_a_state_are_changes() -> None:
    assert is_relevant("event 'lifecycle' for domain 'vm1': Started Booted")
    assert is_relevant("event 'migration-iteration' for domain 'vm1': iteration: '2'")
    assert not is_relevant("event 'balloon-change' for domain 'vm1': 98304KiB")
    assert not is_relevant("event 'rtc-change' for domain 'vm1': 0")


async def test_a_line_in_a_log_file_triggers_an_observation(tmp_path: Path) -> None:
    log, triggered = tmp_path / "pacemaker.log", Triggered()
    log.touch()
    notifications = Notifications(
        [Local("node1")], ("timeout", "60", "tail", "--follow=name", "--", str(log)), reports_change
    )
    notifications.begin(triggered.set)
    try:
        with log.open("a") as writing:
            writing.write(f"{PINGED}\n{CHANGED}\n")
        assert await triggered.happens()
    finally:
        await notifications.close()


async def test_notifications_are_received_over_ssh(tmp_path: Path) -> None:
    async with ssh_node(tmp_path) as node:
        lines: list[str] = []
        code = await _follow(node, f"{PINGED}\n{CHANGED}\n", lines)
    assert (code, lines) == (124, [PINGED, CHANGED])


async def _follow(node: Node, output: str, lines: list[str]) -> int:
    transport = node.transport()
    node.answers["tail log"] = Finished(124, output, "")
    try:
        return await transport.follow(("tail", "log"), lambda: None, lines.append)
    finally:
        await transport.close()


async def test_another_node_is_used_if_one_cannot_send_notifications(short_retries: None) -> None:
    nodes = [RecordedNode(node) for node in NODES]
    nodes[0].error = ProgramMissing("node1", program="tail")
    nodes[1].lines = (CHANGED,)
    triggered, notifications = Triggered(), Notifications(nodes, ("tail",), reports_change, 1)
    notifications.begin(triggered.set)
    assert await triggered.happens()
    await notifications.close()


async def test_notifications_are_started_again_after_an_error(short_retries: None) -> None:
    node, triggered = RecordedNode("node1", lines=(CHANGED,), error=NotReached("node1", reason="cut")), Triggered()
    notifications = Notifications([node], ("tail",), reports_change)
    notifications.begin(triggered.set)
    await asyncio.sleep(0)
    assert not notifications.is_complete
    node.error = None
    assert await triggered.happens()
    await notifications.close()


async def test_notifications_are_complete_once_they_have_run_for_some_time(
    short_retries: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "STARTED_AFTER_SECONDS", 0.0)
    notifications = Notifications([RecordedNode(node) for node in NODES], ("tail",), reports_change, 2)
    notifications.begin(lambda: None)
    for _ in range(4):
        await asyncio.sleep(0)
    assert notifications.is_complete
    await notifications.close()
    assert not notifications.is_complete


async def test_notifications_leave_a_node_that_reports_no_changes(idle_clock) -> None:
    notifications = Notifications([RecordedNode(node) for node in NODES], ("tail",), reports_change, 2)
    notifications.begin(lambda: None)
    await tick(10)
    notifications.take_silent(["node1"])
    assert not notifications.is_complete
    await tick(10)
    assert [notifications.is_connected(node) for node in NODES] == [False, True, True]
    assert notifications.is_complete
    await notifications.close()


@pytest.mark.parametrize(("max_nodes", "silent"), [(2, ["node1", "node3"]), (None, ["node1"])])
async def test_notifications_stay_on_a_silent_node_if_no_other_needs_them(idle_clock, max_nodes, silent) -> None:
    nodes = [RecordedNode("node1"), RecordedNode("node2"), RecordedNode("node3", error=NotReached("node3", reason=""))]
    notifications = Notifications(nodes, ("tail",), reports_change, max_nodes)
    notifications.begin(lambda: None)
    await tick(10)
    notifications.take_silent(silent)
    await tick(0.1)
    assert notifications.is_connected("node1")
    await notifications.close()


@pytest.mark.parametrize(("silent", "is_complete"), [((), False), (("node2",), True), (("node1", "node2"), False)])
async def test_only_nodes_that_can_report_changes_have_to(idle_clock, silent, is_complete) -> None:
    nodes = [RecordedNode("node1"), RecordedNode("node2", error=NotReached("node2", reason="off"))]
    notifications = Notifications(nodes, ("tail",), reports_change, 2)
    notifications.begin(lambda: None)
    await tick(10)
    notifications.take_silent(silent)
    assert notifications.is_complete is is_complete
    await notifications.close()


async def test_many_notifications_trigger_one_observation_after_a_pause() -> None:
    trigger, triggered, loop = ObservationTrigger(), Triggered(), asyncio.get_running_loop()
    times: list[float] = []

    def record() -> None:
        times.append(loop.time())
        triggered.set()

    trigger.watch(record)
    trigger.block_for(0.05)
    earliest = loop.time() + 0.05
    for _ in range(5):
        trigger.trigger()
    assert await triggered.happens()
    assert len(times) == 1
    assert times[0] >= earliest - 0.001


async def test_a_change_triggers_an_observation_of_the_backend() -> None:
    nodes = [RecordedNode(node, script("healthy"), lines=(CHANGED,)) for node in NODES]
    backend, triggered = Libvirt(Pacemaker(nodes)), Triggered()
    backend.watch(triggered.set)
    assert await triggered.happens()
    await backend.close()

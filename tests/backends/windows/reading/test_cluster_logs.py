"""The cluster logs of the nodes of the lab, and why a node has none."""

import asyncio

import pytest

from clustermgr.backends.windows.cluster_logs import WindowsLogs
from clustermgr.backends.windows.remoting import session
from clustermgr.backends.windows.remoting.file_parts import PART_BYTES
from clusters.contract.backend import BackendError
from tests.backends.windows.connecting import StoredPassword, until
from tests.backends.windows.lab.example_calls import EXAMPLES
from tests.winlab.report_files import log_of

pytestmark = pytest.mark.slow


async def read(lab, node, received=None, **options):
    parts = []

    async def keep(part):
        parts.append(part.data)
        if received:
            await received()

    await WindowsLogs(StoredPassword(lab.password).account(lab.options(**options))).read(node, 60, keep)
    return b"".join(parts)


@pytest.mark.parametrize("endpoint", ["WsfcConsole", ""])
async def test_a_node_gets_the_call_of_the_table_and_sends_its_own_log(winlab, endpoint):
    lab = winlab(nodes=3, machines=1)
    lab.run("fail power N3")
    lab.advance(300)
    content = await read(lab, "n2", endpoint=endpoint)
    assert b"ERR" in content
    assert content == log_of(lab.nodes["N2"], 60)
    assert [list(step) for step in lab.nodes["N2"].calls[-1]] == EXAMPLES["read-cluster-log"]["steps"][0]


async def test_each_failure_has_its_cause(winlab):
    lab = winlab(nodes=3, machines=1)
    lab.nodes["N2"].stop_service()
    lab.nodes["N3"].log_bytes, lab.nodes["N3"].parts_before_end = PART_BYTES, 1
    for node, options, code in (
        ("N1", {"user": next(iter(lab.readers))}, "logs-not-in-endpoint"),
        ("N2", {}, "windows-winrm-stopped"),
        ("N3", {}, "windows-reply-unreadable"),
        ("N4", {}, "logs-node-without-address"),
    ):
        with pytest.raises(BackendError, match=code):
            await read(lab, node, **options)


async def test_a_session_that_waits_for_its_turn_stays_in_use(winlab, monkeypatch):
    lab = winlab(nodes=2, machines=1)
    node, has_begun, may_continue = lab.nodes["N1"], asyncio.Event(), asyncio.Event()
    node.log_bytes, node.hanging = PART_BYTES, {"report"}

    async def wait():
        has_begun.set()
        await may_continue.wait()

    reading = asyncio.create_task(read(lab, "N1", wait))
    await has_begun.wait()
    (opened,) = node.sessions.values()
    used_at = opened.used_at
    monkeypatch.setattr(session, "IDLE_SECONDS", 0.5)
    await until(lambda: opened.used_at > used_at)
    node.hanging = ()
    may_continue.set()
    assert await reading == log_of(node, 60)

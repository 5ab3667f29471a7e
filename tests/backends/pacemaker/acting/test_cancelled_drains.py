"""Cancelling a drain resumes its node."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clusters.contract.backend import Refused
from clusters.domain.commands import PauseNode, StopRole
from clusters.domain.operations import Phase
from tests.backends.pacemaker.acting.test_resume_with_failback import (
    DELETE_DRAINED_ROLES,
    END_STANDBY,
    INDEX,
    replay,
    with_drained_role,
)
from tests.backends.pacemaker.machines.test_cancelled_migrations import with_default_on_fail
from tests.backends.pacemaker.recordings import KEY, RecordedNode, script
from tests.backends.pacemaker.test_backend import changes, cluster

NODE = 'name="node2" id="2" online="true"'
CONTINUATION = f'id="console-live-to-onward-{INDEX}-k" rsc="vm2"'


def with_standby(out: str) -> str:
    """Change the recording: node2 is in standby."""
    drained = '<nvpair id="nodes-2-drained"'
    written = with_drained_role(out).replace(
        drained, f'<nvpair id="nodes-2-standby" name="standby" value="on"/>{drained}'
    )
    return written.replace(f'{NODE} standby="false"', f'{NODE} standby="true"')


def with_empty_node(out: str) -> str:
    """Change the recording: all roles have left node2."""
    head, found, tail = with_standby(out).partition(NODE)
    return head + found + tail.replace('resources_running="1"', 'resources_running="0"', 1)


async def cluster_with_drain() -> tuple[Pacemaker, list[RecordedNode]]:
    """Return a cluster that drains node2, from which vm2 is migrating."""
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("k", PauseNode("2"))
    replay(nodes, with_standby)
    backend._queue._now = lambda: float("inf")
    await backend.observe("")
    return backend, nodes


async def test_a_cancelled_drain_resumes_its_node() -> None:
    backend, nodes = await cluster_with_drain()
    before = len(changes(nodes))
    await backend.cancel("k")
    onto, *rest = changes(nodes)[before:]
    assert CONTINUATION in onto[-1]
    assert rest == [DELETE_DRAINED_ROLES, END_STANDBY]


async def test_a_cancelled_drain_ends_when_the_node_has_resumed() -> None:
    backend, nodes = await cluster_with_drain()
    await backend.cancel("k")
    assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
    for node in nodes:
        node.answers = script("healthy")
    task = (await backend.observe("")).tasks["k"]
    assert (task.phase, task.message.code) == (Phase.CANCELLED, "drain-cancelled")


async def test_a_drain_whose_cancellation_waits_is_not_reported_as_succeeded() -> None:
    """The cancellation waits for another migration, because a change could restart that machine."""
    backend, nodes = await cluster_with_drain()
    backend._queue._now = lambda: 0.0
    backend._queue.record_sent("other", "vm1")
    before = len(changes(nodes))
    await backend.cancel("k")
    assert changes(nodes)[before:] == []
    replay(nodes, with_empty_node)
    assert (await backend.observe("")).tasks["k"].phase is Phase.WAITING


async def test_cancelling_a_drain_is_tried_again_after_a_refusal() -> None:
    backend, nodes = await cluster_with_drain()
    failed = ('standby="true" standby_onfail="false"', 'standby="true" standby_onfail="true"')
    replay(nodes, lambda out: with_standby(out).replace(*failed))
    await backend.observe("")
    with pytest.raises(Refused):
        await backend.cancel("k")


async def test_operations_that_cannot_be_cancelled_say_so() -> None:
    backend, _ = await cluster_with_drain()
    assert not (await backend.observe("")).tasks["k"].against_cancelling
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("k", StopRole("vm1"))
    assert (await backend.observe("")).tasks["k"].against_cancelling.code == "cannot-be-cancelled"
    backend, nodes = cluster("move-under-way")
    assert not (await backend.observe("")).tasks[KEY].against_cancelling
    backend, nodes = cluster("move-under-way")
    for node in nodes:
        node.answers = {argv: replace(said, out=with_default_on_fail(said.out)) for argv, said in node.answers.items()}
    assert (await backend.observe("")).tasks[KEY].against_cancelling.code == "cancel-would-reboot"

"""What is queried in an observation: one complete view of nodes that agree, and only what has changed."""

import asyncio
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.observing import observer as module
from clustermgr.backends.pacemaker.observing.observer import Observer
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, STAMP, STATUS
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script


class CountingNode(RecordedNode):
    """A node that counts its queries; the program in `hangs` never ends."""

    def __init__(self, node: str, name: str = "healthy") -> None:
        super().__init__(node, script(name))
        self.queries: Counter[tuple[str, ...]] = Counter()
        self.hangs: tuple[str, ...] = ()

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self.queries[tuple(argv)] += 1
        if tuple(argv) == self.hangs:
            await asyncio.Event().wait()
        return await super().run(argv, deadline_s, stdin)

    def change_configuration(self, old: str, new: str) -> None:
        """Replace a text in the configuration."""
        answer = self.answers[CIB]
        self.answers = {**self.answers, CIB: replace(answer, out=answer.out.replace(old, new))}


def three_nodes(*names: str) -> tuple[Observer, list[CountingNode]]:
    nodes = [CountingNode(node, name) for node, name in zip(NODES, names or ("healthy",) * 3, strict=True)]
    return Observer(nodes), nodes


def count_queries(nodes: Sequence[CountingNode], *argv: Sequence[str]) -> list[int]:
    """Return how often each program was run on all nodes."""
    return [sum(node.queries[tuple(argument)] for node in nodes) for argument in argv]


async def test_one_node_is_read_completely_if_all_agree() -> None:
    observer, nodes = three_nodes()
    views, errors = await observer.gather()
    assert (sorted(views), errors) == (list(NODES), {})
    assert count_queries(nodes, STAMP, MONITOR, CIB) == [3, 1, 1]


async def test_a_node_with_another_view_is_read_separately() -> None:
    observer, nodes = three_nodes(
        "partitioned-unclean-majority", "partitioned-unclean-majority", "partitioned-minority"
    )
    views, _ = await observer.gather()
    assert [views[node].quorate for node in NODES] == [True, True, False]
    # Both sides have one configuration. If its first reading is complete by then, the second needs only the status.
    assert count_queries(nodes, MONITOR, CIB, STATUS) in ([2, 2, 0], [2, 1, 1])


async def test_an_unchanged_configuration_is_not_read_again() -> None:
    observer, nodes = three_nodes()
    for _ in range(3):
        await observer.gather()
    assert count_queries(nodes, MONITOR, CIB, STATUS) == [3, 1, 0]


async def test_only_the_status_is_read_if_nothing_else_has_changed() -> None:
    observer, nodes = three_nodes()
    await observer.gather()
    for node in nodes:
        node.change_configuration('num_updates="4"', 'num_updates="5"')
        node.change_configuration('operation="start"', 'operation="stop"')
    views, _ = await observer.gather()
    assert count_queries(nodes, CIB, STATUS) == [1, 1]
    assert views["node1"].cib.version[2] == 5
    assert "start" not in {done.task for group in views["node1"].cib.operations.values() for done in group}


async def test_a_new_epoch_is_read_completely() -> None:
    observer, nodes = three_nodes()
    await observer.gather()
    for node in nodes:
        node.change_configuration('epoch="12"', 'epoch="13"')
    await observer.gather()
    assert count_queries(nodes, CIB, STATUS) == [2, 0]


async def test_everything_is_read_again_after_a_node_was_unreachable() -> None:
    observer, nodes = three_nodes()
    await observer.gather()
    nodes[2].error = NotReached("node3", reason="cut")
    await observer.gather()
    assert count_queries(nodes, CIB) == [2]


async def test_another_node_is_read_if_the_first_one_fails() -> None:
    observer, nodes = three_nodes()
    nodes[0].answers = {**nodes[0].answers, MONITOR: Finished(1, "", "crm_mon: broken\n")}
    views, errors = await observer.gather()
    assert (sorted(views), errors) == (list(NODES), {})
    assert count_queries(nodes, MONITOR) == [2]


@pytest.mark.usefixtures("idle_clock")
async def test_another_node_is_read_if_the_first_one_hangs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "FIRST_FALLBACK_AFTER_SECONDS", 0.02)
    observer, nodes = three_nodes()
    nodes[0].hangs = MONITOR
    views, _ = await observer.gather()
    assert sorted(views) == list(NODES)
    await observer.close()


@pytest.mark.usefixtures("idle_clock")
async def test_a_single_node_that_hangs_does_not_delay_the_observation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "FIRST_FALLBACK_AFTER_SECONDS", 0.02)
    observer, nodes = three_nodes(
        "partitioned-unclean-majority", "partitioned-unclean-majority", "partitioned-minority"
    )
    nodes[2].hangs = MONITOR
    views, errors = await observer.gather()
    assert sorted(views) == ["node1", "node2"]
    assert errors["node3"].message.code == "timed-out"
    await observer.close()


async def test_a_node_without_a_readable_version_is_read_completely() -> None:
    observer, nodes = three_nodes()
    for node in nodes:
        node.change_configuration("<cib ", "<wonder ")
    _, errors = await observer.gather()
    assert {error.message.code for error in errors.values()} == {"answer-unreadable"}
    assert count_queries(nodes, CIB) == [3]


@pytest.mark.usefixtures("idle_clock")
async def test_a_late_view_is_used_in_the_next_observation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "VIEW_TIMEOUT_SECONDS", 0.02)
    observer, nodes = three_nodes()
    released = asyncio.Event()

    async def run_slowly(argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if tuple(argv) == MONITOR:
            await released.wait()
        return await CountingNode.run(nodes[0], argv, deadline_s, stdin)

    monkeypatch.setattr(nodes[0], "run", run_slowly)
    views, _ = await observer.gather()
    assert not views
    released.set()
    monkeypatch.setattr(module, "VIEW_TIMEOUT_SECONDS", 5.0)
    views, _ = await observer.gather()
    assert sorted(views) == list(NODES)
    assert count_queries(nodes, MONITOR) == [1]


def test_the_pause_is_longer_after_a_slow_observation() -> None:
    observer, _ = three_nodes()
    pauses = []
    for observer.duration_s in (0.02, 3.0, 20.0, 900.0):
        pauses.append((observer.pause_s(busy=False), observer.pause_s(busy=True)))
    assert pauses == [(1.0, 0.5), (10.0, 5.0), (60.0, 20.0), (120.0, 120.0)]

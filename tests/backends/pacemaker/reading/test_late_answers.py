"""Answers of nodes that arrive after an observation has ended."""

import asyncio
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.observing import fan_out as module
from clustermgr.backends.pacemaker.observing.fan_out import FanOut
from clustermgr.backends.pacemaker.observing.queries import QUORUM
from clusters.contract.backend import MAIN_SOURCE, Observation
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished, Transport
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script

pytestmark = pytest.mark.usefixtures("idle_clock")
NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
OLD = -1.0  # every answer is older than this


class DelayedQuery:
    """A query that waits until `gate` is set, and returns how many queries there were at its start."""

    def __init__(self) -> None:
        self.count = 0
        self.gate = asyncio.Event()
        self.error = ""

    async def __call__(self, transport: Transport) -> int:
        self.count += 1
        number, error = self.count, self.error
        await self.gate.wait()
        if error:
            raise NotReached(transport.node, reason=error)
        return number


@pytest.fixture
def query() -> DelayedQuery:
    return DelayedQuery()


async def fan_out_with_late_answer(query: DelayedQuery, monkeypatch: pytest.MonkeyPatch) -> FanOut[int]:
    """Return the queries of one node, whose first answer arrived after its timeout."""
    fan_out: FanOut[int] = FanOut([RecordedNode("node1")], query)
    with monkeypatch.context() as patch:
        patch.setattr(module, "ANSWER_TIMEOUT_SECONDS", 0.0)
        patch.setattr(module, "SHORT_TIMEOUT_SECONDS", 0.0)
        assert list((await fan_out.gather())[1]) == ["node1"]
    query.gate.set()
    await asyncio.wait(fan_out._running.values())
    return fan_out


async def test_a_late_answer_is_used_in_the_next_observation(
    query: DelayedQuery, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert await (await fan_out_with_late_answer(query, monkeypatch)).gather() == ({"node1": 1}, {})


async def test_a_late_answer_that_is_too_old_is_requested_again(
    query: DelayedQuery, monkeypatch: pytest.MonkeyPatch
) -> None:
    fan_out = await fan_out_with_late_answer(query, monkeypatch)
    monkeypatch.setattr(module, "MAX_ANSWER_AGE_SECONDS", OLD)
    assert await fan_out.gather() == ({"node1": 2}, {})


async def test_a_node_that_always_answers_late_gets_more_time(
    query: DelayedQuery, monkeypatch: pytest.MonkeyPatch
) -> None:
    fan_out = await fan_out_with_late_answer(query, monkeypatch)
    query.gate.clear()
    monkeypatch.setattr(module, "MAX_ANSWER_AGE_SECONDS", OLD)
    monkeypatch.setattr(module, "ANSWER_TIMEOUT_SECONDS", 0.0)
    monkeypatch.setattr(module, "SHORT_TIMEOUT_SECONDS", 0.0)
    asyncio.get_running_loop().call_later(0.05, query.gate.set)
    assert await fan_out.gather() == ({"node1": 2}, {})


async def test_an_old_error_is_repeated_only_while_the_node_does_not_answer(
    query: DelayedQuery, monkeypatch: pytest.MonkeyPatch
) -> None:
    query.error = "no route"
    fan_out = await fan_out_with_late_answer(query, monkeypatch)
    query.error = ""
    query.gate.clear()
    monkeypatch.setattr(module, "MAX_ANSWER_AGE_SECONDS", OLD)
    monkeypatch.setattr(module, "SHORT_TIMEOUT_SECONDS", 0.0)
    assert (await fan_out.gather())[1]["node1"].message.code == "unreachable"
    query.gate.set()
    await asyncio.wait(fan_out._running.values())
    assert (await fan_out.gather())[0] == {"node1": 3}


class SlowNode(RecordedNode):
    """A node on which one program hangs until `gate` is set."""

    slow_program: tuple[str, ...] = ()
    gate: asyncio.Event

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if tuple(argv) == self.slow_program:
            await self.gate.wait()
        return await super().run(argv, deadline_s, stdin)


@pytest.mark.parametrize(
    ("slow_program", "sources"),
    [(QUORUM, {"node1", MAIN_SOURCE}), (DOMSTATS, {"libvirt node1"})],
    ids=["cluster", "hypervisor"],
)
async def test_the_age_of_a_late_answer_counts_from_its_request(
    slow_program: tuple[str, ...], sources: set[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    now = [NOON]
    nodes = [SlowNode(node, {**script("healthy"), DOMSTATS: Finished(0, "", "")}) for node in NODES]
    nodes[0].slow_program, nodes[0].gate = slow_program, asyncio.Event()
    backend = Libvirt(Pacemaker(nodes, now=lambda: now[0]), lambda: now[0])
    monkeypatch.setattr(module, "ANSWER_TIMEOUT_SECONDS", 0.05)
    await backend.observe("")
    nodes[0].gate.set()
    now[0] += timedelta(seconds=6)
    advance_loop_clock(monkeypatch, 6)
    for player in nodes[1:]:
        player.error = NotReached(player.node, reason="cut")
    source_ages = ages(await backend.observe(""), now[0])
    await backend.close()
    assert {name for name, age in source_ages.items() if 6 <= age < 7} >= sources


def advance_loop_clock(monkeypatch: pytest.MonkeyPatch, seconds: float) -> None:
    """Advance the clock of the event loop."""
    loop = asyncio.get_running_loop()
    clock = loop.time
    monkeypatch.setattr(loop, "time", lambda: clock() + seconds)


def ages(observation: Observation, now: datetime) -> dict[str, float]:
    return {source.name: (now - source.seen_at).total_seconds() for source in observation.sources if source.seen_at}

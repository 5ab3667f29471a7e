"""After a start, clusters begin a few at a time."""

import asyncio
import math
from dataclasses import replace
from functools import partial

import pytest

from clustermgr.backends.windows.observing import start_turns
from clustermgr.backends.windows.observing.start_turns import MAX_CLUSTERS, start_in_turn
from clusters.contract.backend import STILL_READING, Unreachable
from clusters.domain.state import State
from tests.backends.windows.connecting import PATIENT, until
from tests.backends.windows.observed_lab import ObservedLab


@pytest.fixture(autouse=True)
def busy_processor(monkeypatch):
    monkeypatch.setattr(start_turns, "BUSY_SHARE", 0)
    monkeypatch.setattr(start_turns, "LOOK_SECONDS", 0.001)
    monkeypatch.setattr(start_turns, "TURN_SECONDS", 600)


def start(count, begun, read):
    turns = (start_in_turn(partial(begun.append, number), partial(read.count, number)) for number in range(count))
    return [asyncio.create_task(turn) for turn in turns]


async def test_the_next_cluster_begins_when_one_is_read_or_removed():
    begun, read = [], []
    starts = start(3 * MAX_CLUSTERS, begun, read)
    await until(lambda: begun)
    assert begun == list(range(MAX_CLUSTERS))
    read.append(0)
    starts[1].cancel()
    await until(lambda: len(begun) > MAX_CLUSTERS + 1)
    assert begun == list(range(MAX_CLUSTERS + 2))
    read.extend(range(len(starts)))
    await asyncio.wait(starts)


@pytest.mark.parametrize(("limit", "value"), [("TURN_SECONDS", 0.001), ("BUSY_SHARE", math.inf)], ids=["busy", "idle"])
async def test_clusters_that_hang_let_the_others_begin(monkeypatch, limit, value):
    monkeypatch.setattr(start_turns, limit, value)
    begun = []
    await asyncio.gather(*start(3 * MAX_CLUSTERS, begun, []))
    assert len(begun) == 3 * MAX_CLUSTERS


@pytest.mark.slow
async def test_a_cluster_that_waits_for_its_turn_does_not_count_as_silent(winlab):
    lab, read = winlab(nodes=1), []
    others = start(MAX_CLUSTERS, [], read)
    backend = ObservedLab(lab, lab.options(), replace(PATIENT, start_s=0.05, unreachable_s=0), State()).backend
    try:
        with pytest.raises(Unreachable) as caught:
            await backend.observe("")
        assert caught.value.message.code == STILL_READING
        assert not any(node.calls for node in lab.nodes.values())
        read.extend(range(MAX_CLUSTERS))
        await asyncio.wait(others)
        await until(lambda: backend.node == "N1")
    finally:
        await backend.close()

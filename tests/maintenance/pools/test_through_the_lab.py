"""Unattended runs with the Windows backend, over a lab with four nodes and a three-way mirror."""

from datetime import timedelta

import pytest

from clustermgr.maintenance.domain.patching import repairs
from clusters.domain import codec
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.maintenance.pools.patched_pool import CLUSTER, NODES, VERSIONS, Invariants, in_mode
from tests.winlab.control import Control
from tests.winlab.lab import Lab


@pytest.fixture(autouse=True)
def without_margins(monkeypatch):
    """The clock of the run does not move. So only what the backend reads keeps the next node in service."""
    monkeypatch.setattr(repairs, "SETTLED_FOR", timedelta(0))
    monkeypatch.setattr(repairs, "RETRY_AFTER", timedelta(0))


async def patch(version, nodes, method, trouble):
    lab, invariants, seen = Lab.scenario(CLUSTER.format(version)), Invariants(), set()
    for node in nodes:
        Control([lab]).carry_out(f"updates {node} ask-restart")
    async with controlled(lab, poll_s=0.03) as console:
        patching = PatchedLab(console, nodes, unattended=True, **{method: True})

        def position():
            """Changes with each stage, and with each report of an operation, but not when one is requested again."""
            invariants.check(lab.engine)
            reports = tuple(
                (command.name, task.message.code)
                for key, command in console.store.open.items()
                for task in console.tasks.get(key, [])[-1:]
            )
            return tuple((work.stage, work.storage_mode.phase) for work in patching.run.nodes), reports

        while not patching.run.has_ended:
            seen.add(position())
            await patching.until(lambda: position() not in seen or patching.run.paused)
            assert not patching.run.paused, patching.run
            if trouble == "kills":
                await console.restart()
                patching.run = codec.decode(codec.encode(patching.run))
            elif trouble == "pulled drive" and patching.work("N1").stage in ("patching", "restarting"):
                lab.run("fail drive N3-D1")
                trouble = ""
    assert [work.message for work in patching.run.nodes if not work.was_patched] == []
    assert [lab.nodes[node].service_starts for node in nodes] == [1] * len(nodes)
    assert (in_mode(lab.engine), invariants.repaired_after) == (set(), set(nodes))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("version", "method"), [("2019", "runs_command"), ("2025", "restarts")])
async def test_the_second_node_waits_for_the_repair(version, method):
    await patch(version, NODES[:2], method, "")


@pytest.mark.thorough
@pytest.mark.parametrize("trouble", ["none", "pulled drive", "kills"])
@pytest.mark.parametrize("method", ["runs_command", "restarts"])
@pytest.mark.parametrize("version", VERSIONS)
async def test_four_nodes_are_patched(version, method, trouble):
    await patch(version, NODES, method, trouble)

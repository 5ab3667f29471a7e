"""Pacemaker 2.1.5 may record the end of a live migration as a stop and a start. The hosts know what happened."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind, continuation_key
from clusters.domain.commands import Failback, ResumeNode
from clusters.domain.operations import Phase
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script

RECORDING = "host-crashed-fenced"  # vm2 was started on node3


async def cluster_after_restart(monkeypatch: pytest.MonkeyPatch, *keys: str) -> tuple[Pacemaker, list[RecordedNode]]:
    """Return the recorded cluster after one observation, with constraints that migrate vm2 to node3."""
    monkeypatch.setattr("clustermgr.backends.pacemaker.backend.KEEP_ENDED_SECONDS", 0.0)
    nodes = [RecordedNode(node, script(RECORDING)) for node in NODES]
    at = recorded_view(RECORDING).monitor.at
    assert at
    constraints = [
        MoveConstraint(key, "vm2", "node3", MoveKind.LIVE, until=at - timedelta(minutes=1) + EXPIRES_AFTER).xml()
        for key in keys
    ]
    replay(nodes, lambda out: out.replace("</constraints>", "".join(constraints) + "</constraints>"))
    backend = Pacemaker(nodes)
    await backend.observe("")
    return backend, nodes


def replay(nodes: list[RecordedNode], change: Callable[[str], str]) -> None:
    for node in nodes:
        node.answers = {argv: replace(answer, out=change(answer.out)) for argv, answer in script(RECORDING).items()}


def with_newer_epoch(out: str) -> str:
    """Return a newer configuration, without these constraints."""
    return out.replace(' epoch="', ' epoch="9')


async def test_a_migration_has_succeeded_if_the_host_confirms_it(monkeypatch: pytest.MonkeyPatch) -> None:
    backend, nodes = await cluster_after_restart(monkeypatch, "k")
    assert backend.confirm_live_migrations(["vm2"])["k"].phase is Phase.SUCCEEDED
    assert (await backend.observe("")).tasks["k"].phase is Phase.SUCCEEDED
    replay(nodes, with_newer_epoch)  # the constraint is removed some observations later
    assert (await backend.observe("")).tasks["k"].phase is Phase.SUCCEEDED


@pytest.mark.parametrize("migrated", [["vm1"], []])
async def test_a_machine_that_was_booted_was_not_migrated(monkeypatch: pytest.MonkeyPatch, migrated: list[str]) -> None:
    backend, _ = await cluster_after_restart(monkeypatch, "k")
    assert backend.confirm_live_migrations(migrated) == {}
    ended = (await backend.observe("")).tasks["k"]
    assert (ended.phase, ended.message.code) == (Phase.FAILED, "moved-by-restart")
    assert ("role", "vm2") in ended.message.params


@pytest.mark.parametrize(
    ("migrated", "phase"), [(["vm2"], Phase.SUCCEEDED), ([], Phase.FAILED)], ids=["came alive", "was booted"]
)
async def test_a_resume_that_waits_for_a_migration_ends_with_its_result(
    monkeypatch: pytest.MonkeyPatch, migrated: list[str], phase: Phase
) -> None:
    backend, nodes = await cluster_after_restart(monkeypatch, continuation_key(0, "k"))
    await backend.submit("k", ResumeNode("3", Failback.NONE))
    assert not backend.confirm_live_migrations(migrated)  # the resume, of which the migration is a part, is in progress
    assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
    replay(nodes, with_newer_epoch)
    assert (await backend.observe("")).tasks["k"].phase is phase

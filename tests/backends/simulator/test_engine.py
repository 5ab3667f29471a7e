"""The result of a simulation depends only on its seed and its commands, not on steps, checkpoints or copies."""

import json
import zlib
from random import Random
from zoneinfo import ZoneInfo

import pytest

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, samples
from clustermgr.backends.simulator.nodes import failback
from clusters.domain.items import Node, Resource, Role, key_of
from tests.backends.simulator.random_commands import DAY_MS, ORIGIN, cluster, plan

SEEDS = range(3)


def run(engine: Engine, seed: int, step_ms: int) -> Engine:
    """Run an hour of commands in steps of that length."""
    for at, key, command in plan(cluster(), Random(seed)):
        while engine.now + step_ms < at:
            engine.run_until(engine.now + step_ms)
        engine.run_until(at)
        engine.submit(key, command)
    engine.run_until(DAY_MS)
    return engine


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_the_length_of_steps_does_not_change_the_result(seed: int) -> None:
    small, large = run(cluster(), seed, 777), run(cluster(), seed, 600_000)
    assert small.state() == large.state()
    assert small.journal == large.journal


@pytest.mark.thorough
@pytest.mark.parametrize("seed", SEEDS)
def test_a_restored_checkpoint_gives_the_same_result(seed: int) -> None:
    commands = plan(cluster(), Random(seed), asks=15)
    uninterrupted, restarted = cluster(), cluster()
    for at, key, command in commands:
        for engine in (uninterrupted, restarted):
            engine.run_until(at)
            engine.submit(key, command)
        restarted = checkpoint.restore(checkpoint.save(restarted), VIRTUAL_MACHINES)
    uninterrupted.run_until(DAY_MS)
    restarted.run_until(DAY_MS)
    assert restarted.state() == uninterrupted.state()
    assert restarted.journal == uninterrupted.journal
    assert restarted.tasks == uninterrupted.tasks


def test_a_copy_does_not_change_the_original() -> None:
    engine = run(cluster(), 1, 60_000)
    before, saved = engine.state(), checkpoint.save(engine)
    checkpoint.fork(engine).run_until(engine.now + DAY_MS)
    assert engine.state() is before
    assert checkpoint.save(engine) == saved


@pytest.mark.parametrize(("zone", "opens_h"), [("UTC", 22), ("Europe/Amsterdam", 21), ("Asia/Tokyo", 13)])
def test_a_failback_window_uses_the_time_zone_of_the_cluster(zone: str, opens_h: int) -> None:  # P13
    engine = small(zone)
    engine.run_until((opens_h - 8) * 3_600_000 - 1)
    assert engine.facts.role("web").owner == "N2"
    for copy in (checkpoint.fork(engine), engine):
        copy.run_until(copy.now + 60_000)
        assert copy.facts.role("web").owner == "N1"


def small(zone: str) -> Engine:
    """Return a cluster in which a preferred owner is available at 8 UTC; its role may fail back from 22 to 6."""
    engine = building.new("C", "2025", ORIGIN, VIRTUAL_MACHINES)
    engine.zone = ZoneInfo(zone)
    for name in ("N1", "N2"):
        building.add_node(engine, Node(name, name, memory_mb=64_000))
    role = Role("web", "web", owner="N2", preferred_owners=("N1",), failback=True, failback_from_h=22, failback_to_h=6)
    engine.put(role)
    failback.nodes_available(engine, "N1")
    return engine


def test_a_command_that_is_submitted_twice_runs_once() -> None:
    engine = cluster()
    _, key, command = plan(engine, Random(3))[0]
    engine.submit(key, command)
    before = checkpoint.save(engine)
    engine.submit(key, command)
    assert checkpoint.save(engine) == before


@pytest.mark.slow
def test_each_checkpoint_contains_the_present_state() -> None:
    engine = cluster()
    for at, key, command in plan(cluster(), Random(2), asks=8):
        engine.run_until(at)
        engine.submit(key, command)
        opened = checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES)
        assert opened.state() == engine.state()
    engine.remove(key_of(engine.facts.all(Resource)[0]))
    assert checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES).state() == engine.state()


def test_a_checkpoint_converts_only_changed_items() -> None:
    engine = cluster()
    checkpoint.save(engine)
    before = dict(engine.facts.texts)
    role = engine.change(engine.facts.all(Role)[0], priority=1)
    checkpoint.save(engine)
    assert [key for key, text in engine.facts.texts.items() if text is not before[key]] == [key_of(role)]


def test_the_names_in_a_checkpoint_stay_the_same() -> None:  # later versions have to read them
    assert " ".join(json.loads(zlib.decompress(checkpoint.save(cluster())))) == (
        "version origin items chance world line journal tasks courses held transfers drains jobs wanted waiting "
        "reserved services silent leaves began online memo jitter stayed"
    )


@pytest.mark.slow
def test_a_checkpoint_of_an_earlier_version_can_be_restored() -> None:
    engine = run(cluster(), 1, 60_000)
    body = json.loads(zlib.decompress(checkpoint.save(engine)))
    del body["reserved"]
    opened = checkpoint.restore(zlib.compress(json.dumps(body).encode()), VIRTUAL_MACHINES)
    assert opened.state() == engine.state()


def test_clusters_of_the_same_size_have_their_random_events_at_different_times() -> None:
    clusters = [samples.sized(ORIGIN, name, "2025", 2, 4) for name in ("ROOM1", "ROOM2", "ROOM3")]
    assert len({other.timeline.next_at() for other in clusters}) == 3

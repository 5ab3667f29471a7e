"""Runs follow Microsoft's procedure for Storage Spaces Direct, and wait for its repairs."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.maintenance.domain.patching import choices
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clusters.domain import codec
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.pools.items import StoragePool
from tests.maintenance.pools.patched_pool import NODES, VERSIONS, PatchedPool, in_mode, procedure

pytestmark = pytest.mark.slow_variants


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize("version", VERSIONS)
def test_each_node_is_resumed_and_repaired_before_the_next_one(version, restarts):
    pool = PatchedPool(version, restarts=restarts, runs_command=not restarts, at_once=2)
    assert pool.finish() == list(NODES)
    assert pool.commands == procedure(version, "shut-down-node" if restarts else "patch-node") * 4
    assert pool.invariants.repaired_after == set(NODES)


@pytest.mark.parametrize("version", VERSIONS)
def test_a_person_gets_the_node_with_its_drives_in_the_mode(version):
    pool = PatchedPool(version, nodes=["N1"], runs_command=False)
    pool.until(lambda: pool.first.stage == "drained")
    assert in_mode(pool.engine) == {"N1"}
    pool.decide("confirm", "N1")
    assert pool.finish() == ["N1"]


@pytest.mark.parametrize("version", VERSIONS)
def test_a_node_that_was_drained_before_the_run_is_patched(version):
    pool = PatchedPool(version, "pause N2 drain\nsettle", ["N2", "N1"])
    assert pool.finish() == ["N2", "N1"]
    assert pool.commands == (procedure(version) * 2)[1:]


@pytest.mark.slow
@pytest.mark.thorough_variants
@pytest.mark.parametrize("drive", ["N1-D1", "N3-D1"])
@pytest.mark.parametrize("stage", ["waiting", "draining", "patching", "restarting", "repairing"])
@pytest.mark.parametrize("version", VERSIONS)
def test_the_run_waits_until_the_data_of_a_pulled_drive_is_rebuilt(version, stage, drive):
    pool = PatchedPool(version)
    pool.until(lambda: pool.first.stage == stage)
    pool.do(f"fail drive {drive}")
    pool.wait(14)
    assert pool.run.nodes[1].stage == "waiting"
    assert pool.finish() == list(NODES)


@pytest.mark.slow
def test_after_two_hours_a_person_can_only_wait_again_or_stop():
    pool = PatchedPool("2025", "fail endless-repair", NODES[:2])
    pool.until(lambda: pool.incidents)
    assert pool.incidents == ["patching-repair-too-long"]
    assert timedelta(hours=2) <= pool.engine.moment() - pool.first.since < timedelta(minutes=122)
    assert (choices.for_run(pool.run), choices.for_node(pool.run, pool.first)) == (("resume", "stop"), ())
    pool.decide("resume")
    pool.wait(40)
    assert (pool.incidents, pool.commands) == ([], procedure("2025"))
    pool.decide("stop")
    assert pool.finish() == ["N1"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("version", "command"), [("2025", "pause-node"), ("2019", "pause-node"), ("2019", "mode-on")])
def test_error_5987_means_wait_with_the_same_limit(version, command):
    pool = PatchedPool(version, nodes=NODES[:2])
    pool.failing[command] = say("storage-degraded")
    pool.until(lambda: pool.incidents)
    assert pool.incidents == ["patching-repair-too-long"]
    assert 30 <= pool.commands.count(command) <= 41
    pool.failing.clear()
    pool.decide("resume")
    assert pool.finish() == ["N1", "N2"]


def test_health_from_before_the_restart_ends_no_wait():
    pool = PatchedPool("2019", nodes=NODES[:2])
    healthy = pool.engine.state()
    old = replace(*healthy.all(StoragePool), unread=say("outcome-unknown"))
    pool.until(lambda: pool.first.stage == "repairing")
    for state, minutes in ((healthy, 0.5), (healthy.with_changes([(key_of(old), old)]), 20), (healthy, 0.5)):
        pool.seen = lambda state=state: state
        pool.wait(minutes)
        assert pool.first.stage == "repairing"


def test_a_run_of_an_earlier_version_starts_the_mode_before_its_next_restart():
    pool = PatchedPool("2019", "pause N1 drain\nsettle", ["N1"])
    stored = codec.encode(pool.run.with_node(pool.first.at(PatchingStage.PATCHING, pool.engine.moment())))
    stored.pop("storage_wait_since", None)
    for field in ("storage_mode", "refused_at", "settled_at"):
        stored["nodes"][0].pop(field, None)
    pool.run = codec.decode(stored)
    assert pool.finish() == ["N1"]
    assert pool.commands == procedure("2019")[1:]


@pytest.mark.slow
def test_a_node_waits_for_a_backup_without_failing_or_making_the_run_late():
    pool = PatchedPool("2025", "settle\nfail backup web minutes=50", ["N1"])
    pool.wait(45)
    assert (pool.commands, pool.first.message.code) == ([], "waits-for-backup")
    assert pool.finish() == ["N1"]

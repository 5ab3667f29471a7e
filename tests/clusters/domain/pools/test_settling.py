"""When the storage counts as settled, and when its health counts as unknown."""

from dataclasses import replace

import pytest

from clusters.domain.messages import say
from clusters.domain.pools import maintenance_mode
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.pools.settling import Settling, settling
from clusters.domain.pools.states import DriveUsage, StorageHealth, StorageJobState
from clusters.domain.state import State
from clusters.domain.states import NodeState, ResourceState
from tests.clusters.domain.pools.pool_cluster import (
    WELL,
    changed,
    drives_of,
    paused,
    pool_cluster,
    warning,
    with_job,
    without,
)  # fmt: skip
from tests.clusters.domain.verdicts.small_cluster import cluster

POOL = pool_cluster()
UNKNOWN = StorageHealth.UNKNOWN
IN_MODE = warning(POOL, "in-maintenance-mode", "N1-1")


def plus(*items):
    return State.of([*POOL.values(), *items])


@pytest.mark.parametrize(
    ("state", "code"),
    [
        (POOL, ""),
        (cluster(), ""),
        (changed(POOL, "pool", state=ResourceState.OFFLINE), "pool-stopped"),
        (changed(POOL, "pool", state=ResourceState.FAILED, health=UNKNOWN), "pool-stopped"),
        (changed(POOL, "pool", health=StorageHealth.UNHEALTHY), "pool-stopped"),
        (changed(POOL, "pool", is_read_only=True), "pool-stopped"),
        (IN_MODE, "pool-drives-in-maintenance"),
        (with_job(POOL, StorageJobState.RUNNING), "pool-repairing"),
        (with_job(POOL, StorageJobState.SUSPENDED), "pool-repair-suspended"),
        (with_job(POOL, StorageJobState.FAILED), ""),
        (changed(POOL, "data", status=("ok", "in-service")), "pool-volume-unhealthy"),
        (changed(POOL, "data", health=UNKNOWN, status=("detached",)), "pool-volume-unhealthy"),
        (changed(POOL, "data", health=UNKNOWN, is_detached_on_purpose=True), ""),
    ],
)
def test_the_storage_is_settled_only_if_all_is_healthy_and_no_repair_is_left(state, code):
    assert (settling(state).why.code, settling(state).is_unknown) == (code, False)


@pytest.mark.parametrize(
    ("state", "code"),
    [
        (plus(StoragePool("second", "second", **WELL, unread=say("timed-out"))), "pool-unread"),
        (without(POOL, StoragePool), "verdict-pool-health-unknown"),
        (plus(StoragePool("second", "second")), "verdict-pool-health-unknown"),
        (without(POOL, PoolVirtualDisk), "pool-without-virtual-disks"),
        (changed(POOL, "data", health=UNKNOWN), "pool-volume-health-unknown"),
        (changed(POOL, "data", pool="other"), "pool-volume-health-unknown"),
    ],
)
def test_a_missing_fact_is_not_settled(state, code):
    assert (settling(state).why.code, settling(state).is_unknown) == (code, True)


def test_the_bytes_left_are_known_only_if_each_job_names_them():
    job = StorageJob("job", "job", bytes_done=30, bytes_total=100)
    assert Settling(jobs=(job, job)).bytes_left == 140
    assert Settling().bytes_left is None
    assert Settling(jobs=(job, replace(job, bytes_done=None))).bytes_left is None


@pytest.mark.parametrize(
    ("health", "status", "is_working", "is_lost"),
    [
        ("healthy", ("ok",), True, False),
        ("warning", ("ok", "predictive-failure"), True, False),
        ("warning", ("53270",), False, False),
        ("healthy", ("starting-maintenance-mode",), False, False),
        ("healthy", ("stopping-maintenance-mode",), False, False),
        ("healthy", ("failed-media",), False, True),
        ("unhealthy", ("predictive-failure",), False, True),
    ],
)
def test_a_drive_works_only_if_it_is_known_to_serve_its_data(health, status, is_working, is_lost):
    drive = PhysicalDisk("d", "d", health=StorageHealth(health), status=status)
    assert (drive.is_working, drive.is_lost) == (is_working, is_lost)


def test_a_node_is_in_maintenance_mode_if_it_is_paused_with_all_its_working_drives():
    whole = paused(POOL, "N1")
    lost, retired = warning(whole, "failed-media", "N1-1"), changed(whole, "N1-1", **WELL, usage=DriveUsage.RETIRED)
    for state in (whole, lost, retired):
        assert maintenance_mode.nodes_in_maintenance(state) == {"N1"}
    for state in (changed(whole, "N1-1", **WELL), changed(whole, "N1", paused=False)):
        assert not maintenance_mode.nodes_in_maintenance(state)
    assert [drive.id for drive in maintenance_mode.drives_in_maintenance(whole, "N1")] == drives_of(whole, "N1")
    assert not maintenance_mode.drives_in_maintenance(whole, "N2")


@pytest.mark.parametrize("fields", [{"paused": True}, {"state": NodeState.DOWN}])
def test_the_mode_is_not_forgotten_while_its_node_is_paused_or_down(fields):
    assert not maintenance_mode.nodes_left_in_maintenance(changed(IN_MODE, "N1", **fields))


@pytest.mark.parametrize(("version", "expected"), [("2019", True), ("2022", False), ("", False)])
def test_only_older_versions_need_a_step_for_the_mode(version, expected):
    assert maintenance_mode.needs_maintenance_step(pool_cluster(version=version)) is expected

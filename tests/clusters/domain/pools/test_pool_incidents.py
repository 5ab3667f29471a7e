"""Which states of a pool are incidents, and when these end."""

from datetime import UTC, datetime

import pytest

from clusters.domain.commands import PauseNode
from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.messages import say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk
from clusters.domain.pools.states import StorageJobState
from clusters.domain.states import ResourceState
from clusters.domain.verdicts.of_commands import verdict_on
from tests.clusters.domain.pools.pool_cluster import (
    changed,
    down,
    in_maintenance,
    paused,
    pool_cluster,
    pulled,
    repairing,
    warning,
    with_job,
    without,
)

WELL = pool_cluster()
DEGRADED = warning(WELL, "degraded", "data")
SLOW = changed(WELL, "N2-1", status=("ok", "abnormal-latency"))
FAULT = say("pool-stopped", name="S2D")


def filled(allocated_mb):
    return changed(changed(WELL, "N2-1", size_mb=1000), "pool", size_mb=12_000, allocated_mb=allocated_mb)


CASES = {
    "healthy": (WELL, ""),
    "a paused node": (paused(WELL, "N2"), ""),
    "a paused node restarts": (down(paused(WELL, "N2"), "N2"), ""),
    "a repair": (repairing(WELL), ""),
    "offline on purpose": (changed(warning(WELL, "detached", "data"), "data", is_detached_on_purpose=True), ""),
    "old data": (changed(pulled(WELL, "N2-1"), "pool", unread=say("state-is-outdated")), ""),
    "a failed node": (down(WELL, "N2"), "node-down N2 CRITICAL"),
    "a pulled drive": (pulled(WELL, "N2-1"), "drive-failed N2-1 WARNING"),
    "a pulled drive beside a paused node": (pulled(paused(WELL, "N3"), "N2-1"), "drive-failed N2-1 WARNING"),
    "a worn drive": (warning(WELL, "predictive-failure", "N2-1"), "drive-failed N2-1 WARNING"),
    "a slow drive that Windows calls healthy": (SLOW, "drive-failed N2-1 WARNING"),
    "its fault opens no second one": (changed(SLOW, "pool", faults=(FAULT,)), "drive-failed N2-1 WARNING"),
    "another fault": (changed(WELL, "pool", faults=(FAULT,)), "pool-at-risk S2D on C WARNING"),
    "less than one drive is free": (filled(11_700), "pool-at-risk S2D on C WARNING"),
    "one drive is free": (filled(11_000), ""),
    "left in the mode": (in_maintenance(WELL, "N2-1", "N2-2"), "storage-maintenance N2 WARNING"),
    "a failed repair": (with_job(DEGRADED, StorageJobState.FAILED), "volume-unhealthy Data WARNING"),
    "detached beside a paused node": (
        warning(paused(WELL, "N2"), "detached", "data"),
        "volume-unhealthy Data CRITICAL",
    ),
    "a failed pool": (changed(DEGRADED, "pool", state=ResourceState.FAILED), "pool-failed S2D on C CRITICAL"),
    "a read-only pool": (changed(WELL, "pool", is_read_only=True), "pool-failed S2D on C CRITICAL"),
}


def step(known, state):
    return continue_incidents(known, ObservedStep(None, state, datetime(2026, 1, 1, tzinfo=UTC)), {}, lambda keys: {})


@pytest.mark.parametrize("case", CASES)
def test_one_cause_opens_one_incident_which_ends_with_it(case):
    state, expected = CASES[case]
    opened = step((), state)
    assert ", ".join(f"{one.rule} {one.name} {one.level.name}" for one in opened) == expected
    assert [one.is_open for one in step(opened, WELL)] == [False] * len(opened)


@pytest.mark.parametrize("case", ["a pulled drive", "left in the mode", "a failed repair"])
def test_neither_missing_data_nor_a_pause_ends_an_incident(case):
    state = CASES[case][0]
    opened = step((), state)
    unread = changed(without(without(state, PhysicalDisk), PoolVirtualDisk), "pool", unread=say("state-is-outdated"))
    assert step(opened, unread) == step(opened, paused(state, "N2")) == ()


def test_the_incident_of_a_pool_without_a_resource_ends_when_it_is_read_as_healthy():
    healthy = changed(WELL, "pool", state=ResourceState.UNKNOWN)
    opened = step((), changed(healthy, "pool", is_read_only=True))
    assert step(opened, changed(healthy, "pool", unread=say("state-is-outdated"))) == ()
    assert [(one.rule, one.is_open) for one in step(opened, healthy)] == [("pool-failed", False)]


def test_drives_with_a_warning_hold_their_copies():
    """Microsoft, "Storage Spaces health and operational states": such a drive can still be read and written."""
    found = verdict_on(warning(WELL, "abnormal-latency", "N2-1", "N3-1"), [PauseNode("N1")])
    assert (found.answer, [dict(one.params)["node"] for one in found.remarks]) == ("yes", ["N2", "N3"])

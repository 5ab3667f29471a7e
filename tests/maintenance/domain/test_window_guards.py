"""What a run still does with a node when its maintenance window has so many minutes left."""

import pytest

from clustermgr.maintenance.domain.patching import window
from clustermgr.maintenance.domain.patching.requests import RequestResult
from clustermgr.maintenance.domain.patching.run import MaintenanceWindow
from clusters.domain.commands.latest_start import TOO_LATE
from tests.clusters.domain.verdicts.small_cluster import cluster
from tests.maintenance.domain.one_step import DOWN, DRAINED, OPEN, SUCCEEDED, UP, results, run, work
from tests.maintenance.domain.test_patching import MINUTE, START


def within(minutes, *works, **options):
    return run(*works, window=MaintenanceWindow(START + minutes * MINUTE, node_minutes=30), **options)


@pytest.mark.parametrize(("minutes", "before", "member", "expected"), [
    (120, work(), UP, "waiting"),
    (120, work(), DRAINED, "skipped"),  # a person has paused it
    (120, work("draining waiting"), DRAINED, "waiting"),
    (120, work("draining failed"), DRAINED, "failed"),
    (5, work(), UP, "skipped"),
    (5, work("draining waiting"), DRAINED, "returning"),
    (5, work("draining restarting"), DRAINED, "restarting"),
    (5, work("draining failed"), DRAINED, "returning"),
    (5, work("draining failed"), UP, "failed"),
    (5, work("draining failed"), DOWN, "failed"),
    (5, work("draining failed", needs_person=True), DRAINED, "failed"),
    (5, work("restarting failed"), DRAINED, "failed"),
])  # fmt: skip
def test_no_node_begins_that_would_not_end_in_time(minutes, before, member, expected):
    assert window.without_late_nodes(within(minutes, before), cluster(member), START).nodes[0].stage == expected


@pytest.mark.parametrize(("minutes", "before", "result", "expected"), [
    (120, work("draining"), SUCCEEDED, "draining"),
    (120, work("restarting"), None, "restarting"),
    (120, work("restarting"), RequestResult(is_open=False, message=TOO_LATE), "returning"),
    (5, work("draining"), SUCCEEDED, "returning"),
    (5, work("draining"), OPEN, "draining"),
    (5, work("restarting"), None, "returning"),
    (5, work("restarting"), SUCCEEDED, "restarting"),
    (5, work("restarting", has_left=True), None, "restarting"),
    (5, work("returning"), None, "returning"),
])  # fmt: skip
def test_no_restart_begins_too_late(minutes, before, result, expected):
    late = within(minutes, before)
    assert window.without_late_restarts(late, results(late, result), START).nodes[0].stage == expected


@pytest.mark.parametrize(("minutes", "wanted", "expected"), [(5, True, True), (5, False, False), (-5, True, False)])
def test_roles_fail_back_only_within_the_window(minutes, wanted, expected):
    assert window.without_late_restarts(within(minutes, work(), fails_back=wanted), {}, START).fails_back is expected


@pytest.mark.parametrize(("minutes", "stage", "result", "count"), [
    (5, "draining", OPEN, 1), (120, "draining", OPEN, 0), (5, "restarting", OPEN, 0), (5, "draining", None, 0),
    (5, "draining", SUCCEEDED, 0),
])  # fmt: skip
def test_only_a_late_and_open_drain_is_cancelled(minutes, stage, result, count):
    late = within(minutes, work(stage))
    assert len(list(window.late_drains(late, results(late, result), START))) == count

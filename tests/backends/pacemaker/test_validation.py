"""Validation tests on recordings of a real cluster."""

from datetime import UTC, datetime

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.run import run_all
from tests.backends.pacemaker import recordings

NOW = datetime(2026, 12, 12, tzinfo=UTC)


def problems(name: str) -> list[str]:
    """Return what failed, or has a warning."""
    run = run_all(recordings.state(name), NOW)
    found = [finding for tested in run.tested for finding in tested.findings]
    return [finding.message.code for finding in found if finding.result is not ValidationVerdict.NOT_RUN]


def test_a_healthy_cluster_has_no_problem() -> None:
    assert problems("healthy") == []


def test_without_a_coordinator_nothing_is_known() -> None:
    assert problems("no-coordinator") == []
    states = {tested.test: tested.result for tested in run_all(recordings.state("no-coordinator"), NOW).tested}
    assert states["node-states"] is ValidationVerdict.NOT_RUN


def test_a_fenced_node_leaves_no_reserve() -> None:
    assert problems("host-crashed-fenced") == ["found-nodes-down", "found-no-failure-survived"]

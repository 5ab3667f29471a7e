"""A line is done only when the cluster reports the new value."""

from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.bulk.domain.lines import Change, Line, line_json, read_line
from clustermgr.bulk.domain.outcomes import OperationReport, outcome_of
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Status
from tests.clusters.domain.verdicts.small_cluster import cluster
from vms.domain.shared_settings import PresentValues

NOW = datetime(2026, 3, 1, tzinfo=UTC)
REPORTED, NOT_REPORTED = Change("cpus", "2", "4"), Change("notes", "", "new")


@pytest.mark.parametrize(
    ("statuses", "changes", "minutes", "stage"),
    [
        ("succeeded", [REPORTED], 0, "done"),
        ("succeeded", [REPORTED, NOT_REPORTED], 1, "working"),
        ("succeeded", [REPORTED, NOT_REPORTED], 6, "unknown"),
        ("succeeded queued", [REPORTED], 0, "working"),
        ("waiting", [NOT_REPORTED], 0, "waiting"),
        ("failed", [NOT_REPORTED], 0, "failed"),
        ("failed", [REPORTED, NOT_REPORTED], 0, "partly"),
        ("succeeded failed", [NOT_REPORTED], 0, "partly"),
        ("lost", [REPORTED], 0, "unknown"),
        ("cancelled", [NOT_REPORTED], 0, "stopped"),
    ],
)
def test_operations_and_reported_values_give_the_stage(statuses, changes, minutes, stage):
    reports = [
        OperationReport(Status(status), NOTHING, NOW - timedelta(minutes=minutes)) for status in statuses.split()
    ]
    assert outcome_of(Line("web", "web", changes=tuple(changes)), reports, PresentValues(cluster()), NOW).stage == stage


def test_stored_lines_keep_their_format():
    stored = ["web", "Web", "uuid", [["cpus", None, "4"]], ["bulk-no-room", {"node": "N1"}], False]
    line = Line("web", "Web", "uuid", (Change("cpus", None, "4"),), say("bulk-no-room", node="N1"))
    assert (read_line(stored), line_json(line)) == (line, stored)
    with_node = read_line([*stored, "n2"])
    assert (with_node.shown_node, line_json(with_node)) == ("n2", [*stored, "n2"])

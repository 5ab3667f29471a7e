"""The temporary settings of jobs are renewed while they are needed, and as late as possible during a migration."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.acting import supervision
from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import RecordedNode, recorded_view

NOON = datetime(2030, 1, 1, 12, tzinfo=UTC)


@pytest.mark.parametrize(("recording", "label", "remaining_s", "is_renewed"), [
    ("healthy", "off-at-own-open", 170, False),
    ("healthy", "off-at-own-open", 110, True),
    ("healthy", "off-at-own-ended", 110, False),
    ("healthy", "off-at-other", 110, False),
    ("healthy", "shutdown-at-own-open", 110, True),
    ("migrating", "off-at-own-open", 110, False),
    ("migrating", "off-at-own-open", 20, True),
    ("migrating", "shutdown-at-own-open", 20, False),
])  # fmt: skip
async def test_a_setting_is_renewed_by_the_clock_of_the_cluster(recording, label, remaining_s, is_renewed):
    identity = f"console-{label}--meta-0"
    view = recorded_view(recording)
    cib = replace(view.cib, temporary={identity}, expiries={f"{identity}-until": NOON + timedelta(seconds=remaining_s)})
    view = replace(view, cib=cib, monitor=replace(view.monitor, at=None))
    node = RecordedNode("node1", {supervision.CLOCK: Finished(0, f"{NOON.timestamp():.0f}\n", "")})
    executor = Executor({"node1": node})
    executor.trusted_node = "node1"
    operations = OperationTracker("own")
    with operations.starting("own-open"):
        await supervision.renew(view, operations, node, executor)
    renewal = f'<date_expression id="{identity}-until" end="2030-01-01 12:03:00Z" />'
    assert [argv[-1] for argv in node.changes()] == ([renewal] if is_renewed else [])

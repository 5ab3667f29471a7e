"""The temporary settings of jobs are renewed while they are needed, by the clock of the cluster."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.acting.operation_tracker import OperationTracker
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.supervision import leases
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, needs_pacemaker, scheduler_nodes
from tests.backends.pacemaker.recordings import recorded_view

NOON = datetime(2030, 1, 1, 12, tzinfo=UTC)


@pytest.mark.parametrize(("label", "remaining_s", "is_renewed"), [
    ("off-at-own-open", 190, False),
    ("off-at-own-open", 170, True),
    ("off-at-own-ended", 170, False),
    ("off-at-other", 170, False),
    ("shutdown-at-own-open", 170, True),
])  # fmt: skip
def test_only_the_settings_of_open_jobs_are_renewed(label, remaining_s, is_renewed):
    identity = f"console-{label}--meta-0"
    view = recorded_view("healthy")
    cib = replace(view.cib, temporary={identity}, expiries={f"{identity}-until": NOON + timedelta(seconds=remaining_s)})
    view = replace(view, cib=cib)
    operations = OperationTracker("own")
    with operations.starting("own-open"):
        programs = leases.renewals(leases.of_jobs(view, operations), view, NOON)
    renewal = f'<date_expression id="{identity}-until" end="2030-01-01 12:05:00Z" />'
    assert [argv[-1] for argv in programs] == ([renewal] if is_renewed else [])


@needs_pacemaker
async def test_the_node_is_asked_for_the_time_if_pacemaker_does_not_report_it(tmp_path):
    nodes = scheduler_nodes(build_cib(dummy("web")), tmp_path)
    for node in nodes:
        node.answers[leases.CLOCK] = Finished(0, f"{NOON.timestamp():.0f}\n", "")
    backend = Pacemaker(nodes, now=lambda: NOON - timedelta(hours=1))
    assert (await backend.observe("")).at == NOON
    assert await leases.new_expiry(backend.view, nodes[0]) == NOON + timedelta(minutes=5)

"""A schedule from its form to its report and its incident, on a simulated cluster."""

import pytest

from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.services import patching, scheduled_runs
from clusters.models import Incident
from tests.history.observed_cluster import ObservedCluster
from tests.winlab.script import Script


@pytest.mark.thorough
@pytest.mark.django_db(transaction=True)
def test_a_short_window_patches_one_node_and_reports_the_other(monkeypatch):
    lab = ObservedCluster(Script.of_scenario("cluster nodes=3\n----\nok").cluster, monkeypatch)
    window = {"week": "first", "weekday": "monday", "opens": "08:02", "closes": "08:37", "node_minutes": 30}
    lab.client.post(f"{lab.path}patching/", {"node": ["N1", "N2"], "how": "command", "delay": "schedule", **window})
    for _ in range(20):
        lab.advance(60)
        scheduled_runs.step(PatchingSchedule.objects.get())
        for row in PatchingRun.objects.filter(ended_at=None):
            patching.step(row)
    row = PatchingRun.objects.get()
    assert [work.was_patched for work in patching.run_of(row).nodes] == [True, False]
    assert "window was too short for N2" in lab.page(f"patching/{row.pk}/")
    incident = Incident.objects.get(rule="patching-missed")
    assert "did not patch: 1" in lab.page(f"incidents/{incident.pk}/")
    assert "Scheduled patching of LAB needs attention" in lab.page("")

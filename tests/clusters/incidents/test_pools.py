"""The problems of a pool, from the stored state to pages and walls."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clustermgr.walls.presenters.problems import problems
from clustermgr.walls.presenters.settings import WallSettings
from clusters.contract.backend import Observation, Source
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Incident
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.attention import attention_lines
from clusters.presenters.pages.status_strip import present_strip
from tests.clusters.domain.pools.test_pool_incidents import CASES, WELL
from tests.fixtures.pages import alice, cluster, pretend  # noqa: F401
from tests.support.responses import text


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "title", "advice", "severity"),
    [
        ("a pulled drive", "The physical disk N2-1 is not healthy", "Serial number: SN-N2-1", 2),
        ("left in the mode", "Disks of N2 are in storage maintenance mode", "End storage maintenance mode", 2),
        ("a failed repair", "The virtual disk Data is not healthy", "Repair-VirtualDisk", 2),
        ("a read-only pool", "The storage pool S2D on C has failed", "Bring back the missing nodes", 4),
    ],
)
def test_a_problem_is_shown_with_its_remedy(cluster, alice, case, title, advice, severity):  # noqa: F811
    now = timezone.now()
    term = lease.acquire(cluster.pk, "a-test", now)
    worker = IncidentWorker("a-test")
    for state in (CASES["healthy"][0], CASES[case][0]):  # only the pool changes
        ledger.commit(cluster.pk, term, Observation(now, state, sources=(Source("engine", now),)), (), now, Pace())
        worker.evaluate(now)
    incident = Incident.objects.get(rule=CASES[case][1].split()[0])
    assert title in text(alice.get(reverse("cluster", args=[cluster.slug])))
    assert advice in text(alice.get(reverse("incident", args=[cluster.slug, incident.pk])))
    assert summarize(cluster).worst_severity["pool"] == severity
    assert summarize(cluster).headline != "Nothing is down"
    assert incident.name in present_strip(cluster).headline
    assert sum(incident.name in line.mark.word for line in attention_lines(cluster)) == 1
    for masked in (False, True):
        rows = problems(cluster, WallSettings("Wall", "UTC", 1, masked))
        assert any(incident.name in f"{row.title} {row.detail}" for row in rows) != masked


@pytest.mark.parametrize("case", ["a pulled drive", "left in the mode", "a failed repair", "a read-only pool"])
def test_an_incident_begins_and_ends_with_the_change_of_the_pool(cluster, case):  # noqa: F811
    now = timezone.now()
    term = lease.acquire(cluster.pk, "a-test", now)
    worker = IncidentWorker("a-test")
    times = [now + timedelta(seconds=seconds) for seconds in range(3)]
    for at, state in zip(times, (WELL, CASES[case][0], WELL), strict=True):
        ledger.commit(cluster.pk, term, Observation(at, state, sources=(Source("engine", at),)), (), at, Pace())
        worker.evaluate(at)
    incident = Incident.objects.get(rule=CASES[case][1].split()[0])
    assert [incident.began_at, incident.ended_at] == times[1:]

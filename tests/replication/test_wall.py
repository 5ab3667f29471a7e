"""A replica that is too old, on a wall."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clustermgr.walls.presenters.problems import problems
from clustermgr.walls.presenters.settings import WallSettings
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease
from tests.rehearsals.pages.test_rehearsals import observe
from tests.replication.two_sites import WORKING, replica, site

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.mark.thorough
def test_a_wall_shows_only_the_replica_that_is_too_old(recovery):
    now = timezone.now()
    observe(recovery, site(replica("app"), replica("db", replication=replace(WORKING, stuck_at=now - timedelta(1)))))
    lease.acquire(recovery.pk, "a-test", now)
    IncidentWorker("a-test").evaluate(timezone.now())
    plain, masked = (
        [row.title for row in problems(recovery, WallSettings("Wall", "UTC", 1, is_masked))]
        for is_masked in (False, True)
    )
    assert [title for title in plain if "replica" in title] == ["The replica of db is too old"]
    assert (" db " in " ".join(masked), len(masked)) == (False, len(plain))

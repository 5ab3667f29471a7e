"""Replicas in the ready-made rehearsals."""

import pytest
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clustermgr.rehearsals.services.incidents import worse_nights
from clusters.domain.values.replication import ReplicationMode
from tests.rehearsals.pages.test_rehearsals import in_this_process, night, observe  # noqa: F401
from tests.replication.two_sites import primary, replica, site
from tests.support.responses import text
from vms.domain.hardware import NetworkAdapter

pytestmark = pytest.mark.slow


def first_night(client, slug):
    AlertAddress.objects.create(name="On call", service="email", least_level=2, created_at=timezone.now())
    client.post(f"/clusters/{slug}/rehearsals/nights/", {"hour": "2"})
    assert night() == []


def test_a_replica_that_loses_its_network_is_an_alert_and_an_incident(alice, recovery):
    first_night(alice, "gro")
    observe(recovery, site(replica("app"), replica("db", machine={"adapters": (NetworkAdapter("nic"),)})))
    assert night() == ["[Simulated] hv-gro survives less than in the last rehearsal"]
    assert list(worse_nights(recovery.pk).values()) == [{"replicas:"}]
    assert "have to start, 1 role stays offline." in text(alice.get("/clusters/gro/rehearsals/"))
    assert "db: A network connection is missing." in text(alice.get("/clusters/ams/rehearsals/"))
    observe(recovery, site())
    night()
    assert not worse_nights(recovery.pk)


@pytest.mark.usefixtures("recovery")
def test_a_new_machine_without_a_replica_is_listed_without_an_alert(alice, cluster):
    first_night(alice, "ams")
    observe(cluster, site(primary("db"), primary("new", replication_mode=ReplicationMode.NONE, replication=None)))
    assert night() == []
    assert "No replica is known of new, web." in text(alice.get("/clusters/ams/rehearsals/"))

"""A test failover through the API, the controller and the simulator."""

import asyncio
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clusters.incidents.worker import IncidentWorker
from clusters.ledger import processes
from clusters.models import Cluster, Incident
from tests.backends.simulator.replicas.test_stored_pairs import add
from tests.clusters.pages.limits.oracle import Given
from tests.clusters.pages.limits.people import user_with
from tests.rehearsals.recordings.conftest import Rig
from tests.support.api_client import ApiClient
from vms.domain.replicas import failover_tests
from vms.services.failover_tests import last_tests


@pytest.mark.thorough
def test_a_forgotten_test_is_an_incident_until_it_is_stopped_with_its_result(transactional_db, monkeypatch):
    monkeypatch.setattr(processes, "own_name", lambda: "test")  # holds the lease
    monkeypatch.setattr(failover_tests, "FORGOTTEN_AFTER", timedelta(seconds=30))
    add()
    cluster, root = Cluster.objects.get(slug="ams-replica"), User.objects.create_superuser("root")

    def act(user, action, **answers):
        answer = ApiClient(user).post(f"clusters/ams-replica/actions/{action}", {"objects": ["VM-0001"], **answers})
        rig.do(seconds=120)
        IncidentWorker("test").evaluate(timezone.now())
        return answer.status_code, [one.rule for one in Incident.objects.filter(ended_at=None)]

    with asyncio.Runner() as loop:
        rig = Rig(cluster, root, loop)
        limited = user_with(Given("machine", "VM-0001", "operate", cluster="ams-replica"))
        assert act(limited, "start-test-failover") == (403, [])
        assert act(root, "start-test-failover") == (202, ["test-forgotten"])
        assert not last_tests(cluster.pk)
        assert act(root, "stop-test-failover", result="worked") == (202, [])
    assert {role: test.result for role, test in last_tests(cluster.pk).items()} == {"VM-0001": "worked"}

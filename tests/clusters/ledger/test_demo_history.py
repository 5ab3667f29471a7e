from datetime import UTC, timedelta
from itertools import pairwise

import pytest
from asgiref.sync import async_to_sync
from django.core.management import call_command
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.rehearsals.domain.results import Obstacle, RehearsalVerdict
from clustermgr.rehearsals.models import DrillRun
from clustermgr.server.backend_table import create_simulator
from clustermgr.server.backend_table.rehearsals import MACHINES, run_all
from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.ledger import snapshots
from clusters.ledger.readings import recorder
from clusters.ledger.readings import stored as readings
from clusters.ledger.simulator_store import CHECKPOINT
from clusters.models import Blob, Cluster, Incident, Ledger, LogEntry, Operation, Transition
from clusters.operations import services

pytestmark = pytest.mark.django_db(transaction=True)
STORY = ["live-migrate", "pause-node", "resume-node", "inject-fault", "clear-fault"]
NODES = {"amsterdam": "AMS-HV03", "utrecht": "UTR-HV01"}


@pytest.mark.slow
def test_a_new_demo_has_an_hour_of_history_until_now(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recorder, "PAUSE_FACTOR", 1_000_000)  # as if storing a minute took seconds
    before = timezone.now()
    call_command("loaddemo")
    now = timezone.now()
    began, latest = before - timedelta(hours=1, seconds=1), timedelta(minutes=1)
    for cluster in Cluster.objects.all():
        ledger = Ledger.objects.get(cluster=cluster)
        # The cluster continues from now, also if nothing happened in its last minute.
        assert before <= Blob.objects.get(cluster=cluster, name=CHECKPOINT).at <= now
        assert ledger.lease_holder == ""
        # Until its own last reading: on a busy computer, the other cluster takes minutes.
        latest_at = readings.latest_at(cluster.pk)
        assert before - recorder.MIN_INTERVAL <= latest_at <= now
        minutes = readings.recent(cluster.pk, Key("node", NODES[cluster.slug]), latest_at).means
        assert all(reading.cpu for reading in minutes[1:])
    idle = readings.recent(Cluster.objects.get(slug="amsterdam").pk, Key("role", "APP-TEST-07"), before).means
    assert max(reading.cpu for reading in idle[1:-1]) <= 1
    operations = list(Operation.objects.order_by("id"))
    assert [operation.action for operation in operations[:5]] == STORY
    assert {operation.status for operation in operations} == {Status.SUCCEEDED}
    for operation in operations:
        assert operation.undo is None
        assert began < operation.requested_at < operation.ended_at < now - latest
    assert all(first.ended_at < second.requested_at for first, second in pairwise(operations[:6]))
    drained = Transition.objects.filter(what="owner", kind="role", cause="drain")
    assert drained.exists()
    assert not drained.exclude(at__range=(operations[1].requested_at, operations[1].ended_at)).exists()
    assert LogEntry.objects.filter(at__gt=began, at__lt=now).count() == LogEntry.objects.count() > 0
    incident = Incident.objects.get()
    assert (incident.rule, incident.key) == ("node-down", "AMS-HV04")
    assert operations[3].requested_at <= incident.began_at < operations[4].requested_at < incident.ended_at
    assert [role["state"] for role in incident.roles] == ["restarted"] * 9
    assert {
        snapshots.current(incident.cluster_id).state.get(Key("role", role["id"])).owner for role in incident.roles
    } == {"AMS-HV04"}
    assert not DrillRun.objects.exists()


@pytest.mark.thorough
def test_the_demo_has_a_weakness_that_no_node_failure_meets_and_its_past_raises_no_alert() -> None:
    AlertAddress.objects.create(name="Desk", service="email", created_at=timezone.now() - timedelta(days=1))
    call_command("loaddemo", rehearse=True)
    Ledger.objects.update(lease_holder="console")
    composing.compose("console", timezone.now())
    assert not AlertMessage.objects.exists()
    cluster = DrillRun.objects.get(cluster__slug="amsterdam", ended_at=None).cluster
    now = snapshots.current(cluster.pk)
    report = run_all(now.state, now.at, UTC, MACHINES, lambda _: None)
    assert (Obstacle.ONE_VOLUME, "DC-PROD") in {(finding.obstacle, finding.group) for finding in report.findings}
    assert {outcome.verdict for outcome in report.outcomes if outcome.case.drill != "volume"} == {
        RehearsalVerdict.SURVIVES
    }


@pytest.mark.parametrize("is_demo", [True, False])
def test_a_demo_cluster_makes_up_for_the_start_of_the_server(is_demo) -> None:
    now = timezone.now()
    began = (now - timedelta(seconds=30)).isoformat()
    options = {"sample": "utrecht", "began": began, **({"loaded": began} if is_demo else {})}
    backend = create_simulator(services.add_cluster("utrecht", "UTR", "simulator", options))
    assert (async_to_sync(backend.observe)("").at > now - timedelta(seconds=1)) is is_demo

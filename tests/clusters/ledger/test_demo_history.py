from datetime import timedelta
from itertools import pairwise

import pytest
from django.core.management import call_command
from django.utils import timezone

from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.ledger.readings import recorder
from clusters.ledger.readings import stored as readings
from clusters.ledger.simulator_store import CHECKPOINT
from clusters.models import Blob, Cluster, Ledger, LogEntry, Operation, Transition

pytestmark = pytest.mark.django_db(transaction=True)
NODES = {"amsterdam": "AMS-HV04", "utrecht": "UTR-HV01"}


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
    operations = list(Operation.objects.order_by("id"))
    assert [operation.action for operation in operations] == ["live-migrate", "pause-node", "resume-node"]
    assert {operation.status for operation in operations} == {Status.SUCCEEDED}
    for operation in operations:
        assert began < operation.requested_at < operation.ended_at < now - latest
    assert all(first.ended_at < second.requested_at for first, second in pairwise(operations))
    drained = Transition.objects.filter(what="owner", kind="role", cause="drain")
    assert drained.exists()
    assert not drained.exclude(at__range=(operations[1].requested_at, operations[1].ended_at)).exists()
    assert LogEntry.objects.filter(at__gt=began, at__lt=now).count() == LogEntry.objects.count() > 0

"""A patching run that could not begin in time sends an alert."""

import pytest
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.services import patching
from clusters.models import Operation
from tests.alerts.delivery.lost_node import Console, addresses_from_noon
from tests.fixtures.ledger import after, alice, books, cluster, pretend

__all__ = ("alice", "books", "cluster", "pretend")
pytestmark = pytest.mark.django_db(transaction=True)

MORNING = 12 * 3600


def test_a_late_run_sends_an_alert_with_its_cause(books, alice, desk, webhook, monkeypatch):
    addresses_from_noon()
    console = Console(books)
    row = patching.start(books.cluster, Run((NodeWork("hv1"),), after(3600), restarts=True), alice, "", after(1))
    console.see(at=MORNING)
    with monkeypatch.context() as clock:
        clock.setattr(timezone, "now", lambda: after(MORNING))
        patching.step(row)
    for at in (MORNING + 1, MORNING + 16 * 60):
        console.see(at=at)
    assert console.report(MORNING + 16 * 60) == ["The patching run of Lab is waiting for an answer"]
    assert "could not begin within 30 minutes" in webhook.received[0]["message"]
    assert not Operation.objects.exists()

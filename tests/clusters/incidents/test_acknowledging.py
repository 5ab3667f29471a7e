"""Operators acknowledge incidents. That never closes them."""

import pytest
from django.contrib.auth.models import User

from clusters.access.permissions import Denied
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.incidents import records
from clusters.incidents.acknowledging import acknowledge, acknowledge_all
from clusters.models import AuditEntry, Cluster, Ledger
from clusters.models import Incident as Row
from tests.fixtures.ledger import NOON, after


@pytest.fixture
def row(cluster: Cluster) -> Row:
    level = IncidentLevel.WARNING
    incident = Incident("node-isolated", Key("node", "n3"), "N3", level, level, NOON, NOTHING)
    return Row.objects.create(cluster=cluster, seq=1, recorded_at=NOON, **records.columns(incident, NOON))


def test_an_acknowledged_incident_stays_open(row: Row, alice: User) -> None:
    acknowledge(row, alice, " Replacing the cable ", after(60))
    row.refresh_from_db()
    assert (row.acknowledged_by_name, row.acknowledged_at, row.note) == ("alice", after(60), "Replacing the cable")
    assert row.ended_at is None
    assert row.seq == Ledger.objects.get().seq


def test_acknowledging_an_ended_incident_leaves_a_new_failure_of_the_same_object_unseen(row: Row, alice: User) -> None:
    later = Row.objects.get(pk=row.pk)
    row.ended_at = after(30)
    row.save()
    later.pk, later.began_at = None, after(40)
    later.save(force_insert=True)
    acknowledge(row, alice, "", after(60))
    assert [found.acknowledged_by_name for found in Row.objects.order_by("pk")] == ["alice", ""]


def test_readers_cannot_acknowledge(row: Row, bob: User) -> None:
    with pytest.raises(Denied):
        acknowledge(row, bob, "", after(60))
    row.refresh_from_db()
    assert row.acknowledged_at is None


def test_all_open_incidents_are_acknowledged_together(row: Row, alice: User) -> None:
    acknowledge_all(row.cluster, alice, after(60))
    row.refresh_from_db()
    assert (row.acknowledged_by_name, row.ended_at) == ("alice", None)


def test_readers_cannot_acknowledge_all(row: Row, bob: User) -> None:
    with pytest.raises(Denied):
        acknowledge_all(row.cluster, bob, after(60))


def test_each_acknowledgement_stays_in_the_audit_log(row: Row, alice: User) -> None:
    acknowledge(row, alice, "First", after(60))
    acknowledge(row, alice, "Second", after(120))
    entries = AuditEntry.objects.filter(event="incident-acknowledged").order_by("pk")
    assert [(entry.person, entry.details["note"]) for entry in entries] == [("alice", "First"), ("alice", "Second")]

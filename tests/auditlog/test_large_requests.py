"""The audit log has every object of a request for approval, however many there are."""

import json

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.auditlog.presenters.entries import present_entry
from clustermgr.auditlog.services.searching import AuditFilter, find
from clusters.domain.audit.entry import MAX_DETAILS
from clusters.domain.audit.events import AuditEvent
from clusters.models import Approval, AuditEntry, Cluster
from clusters.operations import approvals


def reject(cluster, names):
    content = {"commands": [{"$": "vms.shut-down-vm"}]}
    approval = Approval(key="one", cluster=cluster, names=names, content=content, requested_at=timezone.now())
    AuditEntry.objects.all().delete()
    approvals.record_event(AuditEvent.APPROVAL_REJECTED, approval, User(username="olga"), "not today")


@pytest.mark.parametrize(
    ("pattern", "count", "entries"),
    [("VM-{:04}", 2, 1), ("APP-PROD-{:04}", 28, 1), ("{}", 450, 4), ("Büro-é-{:04}", 300, 4)],
)
def test_every_name_is_found(cluster, pattern, count, entries):
    names = [pattern.format(number) for number in range(count)]
    reject(cluster, names)
    stored = list(AuditEntry.objects.order_by("pk"))
    assert [entry.event for entry in stored] == ["approval-rejected", *["objects-listed"] * (entries - 1)]
    listed = [name for entry in stored for name in entry.details.get("names", ())]
    assert (listed or stored[0].subject.split(", ")) == names
    assert all(len(json.dumps(entry.details)) <= MAX_DETAILS for entry in stored)
    (found,) = find(AuditFilter(f"{names[-1]} rejected"), 10).entries
    assert ("Action", "shut-down-vm") in present_entry(found).facts


def test_the_search_knows_the_name_of_the_cluster(cluster):
    Cluster.objects.update(name="Köln Production")
    reject(cluster, ["VM-1"])
    assert len(find(AuditFilter("KÖLN production vm-1"), 10).entries) == 1
    assert not find(AuditFilter("Bonn"), 10).entries

"""A broken seal, an emptied log and a removed receiver do not go unnoticed."""

import json

import pytest
from asgiref.sync import async_to_sync
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.auditlog.presenters import states
from clustermgr.auditlog.services import alarms, connections, sealing
from clustermgr.auditlog.worker import sealing as worker
from clusters.domain.audit.seals import ChainLink
from clusters.models import AuditChain, AuditEntry, AuditReceiver
from tests.auditlog.stored import write
from tests.auditlog.test_seals import LONG_AGO, checkaudit, entry


@pytest.fixture(autouse=True)
def on_call(db):
    AlertAddress.objects.create(name="On call", service="email", created_at=timezone.now())


def alerts():
    return list(AlertMessage.objects.order_by("pk").values_list("subject", flat=True))


def empty_the_log():
    AuditEntry.objects.all().delete()
    AuditChain.objects.all().delete()


@pytest.mark.django_db(transaction=True)
def test_each_new_fault_has_one_entry_and_one_alert():
    write(4)
    for changed, count in ((0, 0), (2, 1), (0, 1), (4, 2)):
        entry(changed).update(person="somebody else")
        worker.request_check()
        async_to_sync(worker.AuditWorker().look)()
        assert alerts() == ["The audit log is not intact"] * count
        assert AuditEntry.objects.filter(event="seal-broken").count() == count


def test_an_empty_log_is_not_intact(root):
    write(2)
    empty_the_log()
    is_intact, printed = checkaudit()
    assert (is_intact, "is empty" in printed) == (False, True)
    AuditChain.objects.create(pk=1, checked_at=timezone.now())
    assert states.seal_state(timezone.now()).mark.word == "Empty"


def test_a_running_console_notices_that_its_log_begins_again():
    write(2)
    seen = alarms.follow_end(ChainLink())
    empty_the_log()
    write(5)
    seen = alarms.follow_end(seen)
    write(1)
    alarms.follow_end(seen)
    assert alerts() == ["The audit log is not intact"]
    assert not checkaudit()[0]


def test_new_entries_and_the_deletion_of_old_ones_are_no_fault():
    write(2, LONG_AGO)
    seen = alarms.follow_end(ChainLink())
    write(2, LONG_AGO)
    assert sealing.delete_old(timezone.now())
    alarms.follow_end(seen)
    assert not alerts()


def test_a_receiver_gets_its_removal_and_people_get_an_alert(root, monkeypatch):
    received = []
    monkeypatch.setattr(connections, "send_stream", lambda target, content: received.extend(content.splitlines()))
    receiver = AuditReceiver.objects.create(name="siem", format="json", host="127.0.0.1", port=1)
    path = f"/access/audit/receivers/{receiver.pk}/"
    root.post(path, {"name": "SIEM", "format": "json", "address": "127.0.0.1:1"})
    assert not alerts()
    root.post(path, {"name": "SIEM", "format": "json", "address": "127.0.0.1:2"})
    root.post(path, {"remove": "1"})
    assert alerts() == [f"The receiver SIEM of the audit log {end}" for end in ("has another address", "was removed")]
    last = json.loads(received[-1])
    assert (last["person"], last["subject"], last["details"]["change"]) == ("root", "SIEM", "removed")

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain.operations import Status
from clusters.models import Claim, Operation


@pytest.fixture
def operation(alice: Client) -> Operation:
    alice.post("/clusters/ams/do/set-priority?kind=role&key=dc-02", {"priority": "1000", "token": "click"})
    Operation.objects.update(status=Status.SUCCEEDED, ended_at=timezone.now())
    Claim.objects.all().delete()
    return Operation.objects.get()


def test_undo_is_offered_until_a_shown_time(alice: Client, operation: Operation) -> None:
    page = alice.get("/clusters/ams/roles/").content.decode()
    assert f'hx-post="/clusters/ams/undo/{operation.key}"' in page
    assert operation.ended_at
    until = operation.ended_at + timedelta(minutes=10)
    assert f'hidden data-until="{until.isoformat()}"' in page


def test_an_undo_is_an_operation_that_names_the_undone_one(alice: Client, operation: Operation) -> None:
    assert alice.post(f"/clusters/ams/undo/{operation.key}").status_code == 204
    back = Operation.objects.exclude(pk=operation.pk).get()
    assert "Undo: Change properties, DC-02 (requested by alice)" in back.reason
    assert dict(back.command["values"])["priority"] == "3000"


def test_a_late_undo_is_refused_with_a_reason(alice: Client, operation: Operation) -> None:
    Operation.objects.update(ended_at=timezone.now() - timedelta(minutes=11))
    answer = alice.post(f"/clusters/ams/undo/{operation.key}")
    assert answer.status_code == 409
    assert "Undo is available for 10 minutes" in answer.content.decode()


def test_each_reason_is_shown_once_with_the_names_of_its_objects(alice: Client) -> None:
    keys = ("app-prod-04", "dc-02", "exch-02", "sql-prod-02")
    alice.post(f"/clusters/ams/do/set-priority?kind=role&key={'&key='.join(keys)}", {"priority": "1000", "token": "t"})
    Operation.objects.update(status=Status.SUCCEEDED, ended_at=timezone.now())
    Claim.objects.all().delete()
    late = Operation.objects.filter(subject__in=["app-prod-04", "dc-02"])
    late.update(ended_at=timezone.now() - timedelta(minutes=11))
    Operation.objects.filter(subject="exch-02").update(undo={"$": "clusters.of-another-version"})
    last = Operation.objects.get(subject="sql-prod-02")
    answer = alice.post(f"/clusters/ams/undo/{last.key}?together")
    page = answer.content.decode()
    assert answer.status_code == 409
    assert "Undone: 1. Not undone: 3." in page
    assert "<b>APP-PROD-04, DC-02</b>: Undo is available for 10 minutes" in page
    assert "<b>EXCH-02</b>: " in page


@pytest.mark.slow
def test_the_audit_contains_what_was_not_undone(alice: Client) -> None:
    keys = ("app-prod-04", "dc-02")
    alice.post(f"/clusters/ams/do/set-priority?kind=role&key={'&key='.join(keys)}", {"priority": "1000", "token": "t"})
    Operation.objects.update(status=Status.SUCCEEDED, ended_at=timezone.now())
    late = Operation.objects.get(subject="dc-02")
    Operation.objects.filter(pk=late.pk).update(ended_at=timezone.now() - timedelta(minutes=11))
    Claim.objects.all().delete()
    for _ in range(2):  # a repeated click
        assert alice.post(f"/clusters/ams/undo/{late.key}?together").status_code == 409
    (refused,) = Operation.objects.filter(status=Status.REFUSED)
    assert (refused.subject, refused.requested_by_name) == ("dc-02", "alice")
    assert refused.reason == "Undo: Change properties, DC-02 (requested by alice)"


def test_an_undo_needs_post_and_an_operator(alice: Client, bob: Client, operation: Operation) -> None:
    assert alice.get(f"/clusters/ams/undo/{operation.key}").status_code == 405
    assert bob.post(f"/clusters/ams/undo/{operation.key}").status_code == 403
    assert Operation.objects.count() == 1

"""A request for several objects says what was refused and why, stores it, and offers to try that again."""

import re
from html import unescape

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain.operations import Status
from clusters.models import Claim, Cluster, Operation
from tests.support.dialog_posts import send_dialog

ROLES = ("dc-01", "dc-02", "mon-01", "ca-01")
PRIORITY = f"/clusters/ams/do/set-priority?kind=role&key={'&key='.join(ROLES)}"
AGAIN = re.compile(r'hx-post="(/clusters/ams/again/[^"]+\?together)"')


def text_of(html: str) -> str:
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", html)).split())


@pytest.fixture
def busy(alice: Client, cluster: Cluster) -> None:
    """Two of the four roles are migrating."""
    for role in ROLES[1:3]:
        address = f"/clusters/ams/do/live-migrate?kind=role&key={role}"
        assert alice.post(address, {"target": "ams-hv02", "token": role}).status_code == 204


def finish_migrations() -> None:
    Operation.objects.filter(action="live-migrate").update(status=Status.SUCCEEDED, ended_at=timezone.now())
    Claim.objects.filter(operation__action="live-migrate").delete()


def change_priority(alice: Client) -> str:
    answer = alice.post(PRIORITY, {"key": ROLES, "priority": "1000", "token": "click"})
    assert answer.status_code == 200
    assert answer["HX-Retarget"] == "#outcome"
    return answer.content.decode()


def test_the_page_names_what_was_refused_and_why(alice: Client, busy: None) -> None:
    shown = text_of(change_priority(alice))
    assert "2 requested, 2 refused." in shown
    assert "DC-02 is busy: Live migration, requested by alice. Try again when this has finished." in shown
    assert "MON-01 is busy: Live migration, requested by alice. Try again when this has finished." in shown
    assert "Try these 2 again" in shown


@pytest.mark.slow
def test_the_audit_contains_each_refusal_once(alice: Client, busy: None) -> None:
    first, second = change_priority(alice), change_priority(alice)
    assert AGAIN.findall(first) == AGAIN.findall(second)
    refused = Operation.objects.filter(status=Status.REFUSED).order_by("pk")
    assert [(operation.subject, operation.requested_by_name) for operation in refused] == [
        ("dc-02", "alice"),
        ("mon-01", "alice"),
    ]
    audit = text_of(alice.get("/clusters/ams/audit/").content.decode())
    assert "Change properties DC-02" in audit
    assert "Refused DC-02 is busy: Live migration, requested by alice. Try again when this has finished." in audit


def test_one_click_requests_the_refused_objects_again(alice: Client, busy: None) -> None:
    address = AGAIN.findall(change_priority(alice))[0]
    still_busy = alice.post(address)
    assert "0 requested, 2 refused." in text_of(still_busy.content.decode())
    finish_migrations()
    assert alice.post(AGAIN.findall(still_busy.content.decode())[0]).status_code == 204
    changed = Operation.objects.filter(action="set-role", status=Status.QUEUED)
    assert {operation.subject for operation in changed} == set(ROLES)
    assert {operation.command["values"][0][1] for operation in changed} == {"1000"}


@pytest.mark.slow
def test_a_refused_request_does_not_replace_a_later_change(alice: Client, busy: None) -> None:
    address = AGAIN.findall(change_priority(alice))[0]
    finish_migrations()
    for role in ROLES[1:3]:
        later = f"/clusters/ams/do/set-priority?kind=role&key={role}"
        assert alice.post(later, {"priority": "2000", "token": f"later-{role}"}).status_code == 204
    assert alice.post(address).status_code == 409


def test_a_refused_request_leaves_the_undo_of_the_operation_before_it(alice: Client) -> None:
    assert alice.post(PRIORITY, {"key": "dc-02", "priority": "1000", "token": "one"}).status_code == 204
    done = Operation.objects.get()
    Operation.objects.filter(pk=done.pk).update(status=Status.SUCCEEDED, ended_at=timezone.now())
    Claim.objects.all().delete()
    later = {"key": "refused", "token": "refused", "status": Status.REFUSED, "requested_at": timezone.now(), "seq": 1}
    Operation.objects.create(cluster=done.cluster, subject_kind="role", subject="dc-02", command={}, **later)
    answer = alice.post(f"/clusters/ams/undo/{done.key}")
    assert answer.status_code == 204, text_of(answer.content.decode())


def test_an_action_that_cannot_be_undone_must_be_confirmed_again(alice: Client, busy: None) -> None:
    address = f"/clusters/ams/do/turn-off?kind=role&key={'&key='.join(ROLES)}"
    answer = send_dialog(alice, address, {"key": ROLES, "token": "off", "typed": "4"}).content.decode()
    assert "2 requested, 2 refused." in text_of(answer)
    assert not AGAIN.search(answer)
    dialog = re.findall(r'hx-get="([^"]+)"', answer)[0]
    finish_migrations()
    assert 'data-typed="2"' in alice.get(unescape(dialog)).content.decode()


def test_the_dialog_names_all_reasons_if_nothing_was_requested(alice: Client, busy: None) -> None:
    answer = alice.post(PRIORITY, {"key": ROLES[1:3], "priority": "1000", "token": "click"})
    assert answer.status_code == 422
    shown = text_of(answer.content.decode())
    assert "DC-02 is busy: Live migration" in shown
    assert "MON-01 is busy: Live migration" in shown


@pytest.mark.slow
def test_the_operations_pane_counts_refused_requests(alice: Client, busy: None) -> None:
    change_priority(alice)
    page = alice.get("/clusters/ams/roles/").content.decode()
    assert "Refused 2" in text_of(page.partition('id="tray-head"')[2].partition("</div>")[0])
    assert "2 refused" in text_of(alice.get("/clusters/ams/operations/").content.decode())

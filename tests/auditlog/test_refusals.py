"""Refusals are recorded without secrets, and within limits."""

from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync
from channels.testing import WebsocketCommunicator
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpResponse
from django.test import Client, RequestFactory
from django.urls import reverse
from django.utils import timezone

from clustermgr.asgi import application
from clustermgr.server.middleware.audit import record_requests
from clusters.access import tokens
from clusters.audit import origin, refusals
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent, Way
from clusters.domain.requests.scopes import Scope
from clusters.models import AuditEntry, RefusalCount
from tests.auditlog.stored import new_entries
from tests.support.api_client import ApiClient

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("typed", "person"), [("anna", "anna"), (" ANNA", "anna"), ("my-password", "")])
def test_a_refused_sign_in_has_one_entry_without_password_or_unknown_name(typed, person):
    User.objects.create_user("anna")
    with new_entries() as found:
        Client().post(reverse("login"), {"username": typed, "password": "my-password"})
    assert [(entry.event, entry.person, entry.address) for entry in found] == [("sign-in-refused", person, "127.0.0.1")]
    assert "my-password" not in str(vars(found[0]))


def test_refused_pages_are_recorded_and_missing_ones_are_not(bob, charlie):
    with new_entries() as found:
        bob.post("/clusters/ams/do/live-migrate?kind=role", {"key": "dc-02"})
        bob.get(reverse("alerts"), {"secret": "x"})
        charlie.get(reverse("cluster", args=["ams"]))
        charlie.get(reverse("cluster", args=["absent"]))
        bob.get(reverse("incident", args=["ams", 99]))
        Client().get(reverse("alerts"))
    assert [(entry.person, entry.subject, entry.cluster) for entry in found] == [
        ("bob", "POST /clusters/ams/do/live-migrate", "ams"),
        ("bob", "GET /alerts/", ""),
        ("charlie", "GET /clusters/ams/", "ams"),
    ]
    assert found[0].details["objects"] == ["dc-02"]


def test_refused_tokens_are_named_if_they_are_known(alice, charlie):
    reading, stranger = (ApiClient(User.objects.get(username=name), Scope.READ) for name in ("alice", "charlie"))
    with new_entries("access-refused") as found:
        reading.post("clusters/ams/actions/live-migrate", {"kind": "vm", "objects": ["dc-02"]})
        stranger.get("clusters/ams/roles")
        tokens.end(reading.token, timezone.now())
        reading.get("me")
        reading.get("me", {"Authorization": "Bearer wrong"})
    assert [(entry.person, entry.way, entry.token, entry.details["reason"]) for entry in found] == [
        ("alice", "token", "script", "scope-missing"),
        ("charlie", "token", "script", "no-access"),
        ("alice", "token", "script", "token-ended"),
        ("", "token", "", "no-valid-token"),
    ]


@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("websockets_return_connections")
@pytest.mark.parametrize(
    ("page", "person", "reason"),
    [("http://localhost", "charlie", "no-access"), ("http://localhost:1", "", "foreign-page")],
)
def test_a_refused_websocket_is_recorded(charlie, page, person, reason):
    headers = {"host": "localhost", "origin": page, "cookie": f"sessionid={charlie.cookies['sessionid'].value}"}

    async def connect():
        encoded = [(name.encode(), value.encode()) for name, value in headers.items()]
        socket = WebsocketCommunicator(application, "/live/?page=/clusters/ams/", encoded)
        if (await socket.connect(30))[0]:
            await socket.send_json_to({"at": "", "list": "", "open": ""})
            await socket.receive_output(30)
        await socket.disconnect()

    with new_entries() as found:
        async_to_sync(connect)()
    assert [(entry.person, entry.details["reason"]) for entry in found] == [(person, reason)]


def test_a_refusal_stays_if_the_transaction_of_its_request_is_rolled_back():
    def view(request):
        with transaction.atomic():
            record(AuditEvent.ACCESS_REFUSED, None, "web-01", reason="outside the limit")
            transaction.set_rollback(True)
        return HttpResponse(status=403)

    record_requests(view)(RequestFactory().post("/"))
    assert AuditEntry.objects.get().subject == "web-01"


def test_strangers_cannot_fill_the_disk_nor_hide_an_attack_on_an_account(monkeypatch):
    now = timezone.now()
    monkeypatch.setattr(timezone, "now", lambda: now)
    monkeypatch.setattr(refusals, "PER_HOUR", {"sign-in": 3, "account": 3, "address": 2, "strangers": 5})
    User.objects.create_user("anna")

    def attempt(name, address):
        with origin.coming_from(origin.Origin(Way.PAGE, address)):
            refusals.record_refused_sign_in(name)

    with new_entries() as found:
        for place in range(10):
            attempt("guess", f"2001:db8::{place}")
        for place in range(20):
            attempt("guess", f"198.51.100.{place}")
        for place in range(4):
            attempt("anna", f"198.51.100.{place}")
    assert [entry.person for entry in found] == [""] * 5 + ["anna"] * 3
    assert RefusalCount.objects.count() == 6

    with new_entries() as counted:
        refusals.record_counts(now)
        assert RefusalCount.objects.exists()
        refusals.record_counts(now + timedelta(hours=1))
    counts = {entry.subject: entry.details["count"] for entry in counted}
    assert counts == {"address 2001:db8::/64 (sign-ins)": 8, "strangers (sign-ins)": 17, "sign-in anna": 1}
    assert not RefusalCount.objects.exists()

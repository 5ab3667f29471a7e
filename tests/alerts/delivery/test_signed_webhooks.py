"""A signed webhook gets each ended operation and each incident once, and the documented check accepts the messages."""

import re
from datetime import timedelta

import jsonschema_rs
import pytest
from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage, Silence
from clustermgr.alerts.services import addresses, composing, outbox, signing, trial
from clustermgr.alerts.services.address_formats import Parsed
from clustermgr.alerts.services.events import EventComposer
from clusters.domain import codec
from clusters.domain.commands import StopRole
from clusters.domain.messages import say
from clusters.models import Incident, Ledger, Operation
from tests.alerts.delivery.delivering import deliver
from tests.alerts.delivery.lost_node import DOWN, LOST, RESTARTED, ROLES, Console
from tests.fixtures.ledger import after, books, cluster, pretend
from tests.support.api_client import schema

__all__ = ("books", "cluster", "pretend")
in_threads = pytest.mark.django_db(transaction=True)

SECRET = signing.new_secret()
FORM = {"name": "Robot", "service": "signed", "least_level": 2, "all_clusters": "on", "language": "en"}


def is_genuine(secret, headers, body):
    """Run the example of the manual."""
    manual, example = (settings.FILES_DIR / "docs/reference/webhooks.md").read_text(encoding="utf-8"), {}
    exec(re.search(r"```python\n(.*?)```", manual, re.DOTALL)[1], example)  # noqa: S102
    return example["is_genuine"](secret, headers, body)


@pytest.fixture
def robot(db, webhook):
    address = AlertAddress(name="Robot", service="signed", created_at=after(0))
    addresses.store(address, Parsed(signing.join(webhook.url, SECRET), "127.0.0.1"))
    return address


@pytest.fixture
def root(db):
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def report(composer):
    composer.compose("a-test", after(600))
    AlertMessage.objects.exclude(due_at=None).update(due_at=timezone.now())
    deliver()


@in_threads
def test_an_incident_is_reported_when_it_opens_and_ends_also_in_a_silence(robot, webhook, books):
    console, composer = Console(books), EventComposer()
    Silence.objects.create(cluster=books.cluster, begins_at=after(0), ends_at=after(9000))
    console.see(DOWN, at=10)
    report(composer)
    console.see(LOST, *ROLES, *RESTARTED, at=400)
    report(composer)
    report(EventComposer())  # after a restart
    number = str(Incident.objects.get(rule="node-down").pk)
    events = [(one["type"], one["cluster"]) for one in webhook.received if one["data"]["id"] == number]
    assert events == [("incident.opened", "lab"), ("incident.ended", "lab")]
    assert all(is_genuine(SECRET, *request) for request in webhook.requests)


@pytest.mark.slow
@in_threads
def test_an_operation_is_reported_once_when_it_has_ended(robot, webhook, books):
    Console(books)
    composer = EventComposer()
    Operation.objects.create(
        key="op-1", cluster=books.cluster, subject_kind="role", subject="vm01", subject_name="VM-01", token="1", seq=1,
        action=StopRole.name, command=codec.encode(StopRole("vm01")), requested_at=after(1),
    )  # fmt: skip
    report(composer)
    assert not webhook.received
    Ledger.objects.update(seq=100)
    Operation.objects.update(status="cancelled", ended_at=after(2), seq=100)
    report(composer)
    report(EventComposer())
    (sent,) = webhook.received
    assert (sent["type"], sent["data"]["id"], sent["data"]["status"]) == ("operation.ended", "op-1", "cancelled")
    described = schema()["webhooks"][sent["type"]]["post"]["requestBody"]["content"]["application/json"]["schema"]
    jsonschema_rs.validate(described | {"components": schema()["components"]}, sent)


def test_only_the_newest_operations_wait_for_a_webhook_that_fails(robot, monkeypatch):
    monkeypatch.setattr("clustermgr.alerts.domain.attempts.MAX_WAITING_OPERATIONS", 2)
    now = timezone.now()
    for event in ("operation a", "incident 1 opened 1", "operation b", "operation c", "operation d"):
        robot.messages.create(event=event, place=None, level=2, created_at=now, due_at=now)
    outbox.record(outbox.claim(now, frozenset()), now, 1.0)
    assert not outbox.undelivered()
    outbox.record(outbox.claim(now, frozenset()), now, 1.0, say("alert-unreachable"))
    assert [message.event for message in outbox.undelivered() if message.given_up] == ["operation b"]
    assert outbox.first_failures()[robot.pk].event == "incident 1 opened 1"


@pytest.mark.slow_variants
@pytest.mark.parametrize("change", [{"created_at": after(60)}, {"all_clusters": False}])
def test_an_address_gets_nothing_from_before_its_time_or_of_other_clusters(robot, books, change):
    AlertAddress.objects.update(**change)
    Console(books).see(DOWN, at=10)
    EventComposer().compose("a-test", after(600))
    composing.compose("a-test", after(600))
    assert Incident.objects.exists()
    assert not AlertMessage.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", ["alert-address", "admin:clusters_alertaddress_change"])
@pytest.mark.parametrize("before", [{"least_level": AlertAddress.Level.CRITICAL}, {"all_clusters": False}])
def test_an_address_that_selects_more_gets_no_earlier_events(root, robot, page, before):
    AlertAddress.objects.update(**before)
    changed_at = timezone.now()
    assert root.post(reverse(page, args=[robot.pk]), FORM).status_code == 302
    assert AlertAddress.objects.get().created_at >= changed_at


def test_another_secret_body_or_time_is_not_genuine():
    now = int(timezone.now().timestamp())
    headers = signing.headers(SECRET, "alert-1@example.org", now, b"{}")
    assert is_genuine(SECRET, headers, b"{}")
    assert not is_genuine(SECRET, headers, b"{ }")
    assert not is_genuine(signing.new_secret(), headers, b"{}")
    assert not is_genuine(SECRET, headers | {"webhook-timestamp": str(now + 1)}, b"{}")
    assert not is_genuine(SECRET, signing.headers(SECRET, "alert-1@example.org", now - 3600, b"{}"), b"{}")


@pytest.mark.slow_variants
@pytest.mark.parametrize(("status", "code"), [(200, None), (302, "alert-redirect"), (500, "alert-answer")])
def test_a_test_message_is_signed_and_only_a_success_counts(robot, webhook, status, code):
    webhook.status, webhook.location = status, webhook.url
    trial.send(robot, timezone.now())
    assert robot.test_error.get("code") == code
    assert is_genuine(SECRET, *webhook.requests[0])


def test_the_proposed_secret_is_stored_encrypted_and_not_shown_again(root, webhook):
    (secret,) = re.findall(r'value="(whsec_[^"]+)"', root.get(reverse("alert-address-add")).text)
    assert (
        root.post(reverse("alert-address-add"), FORM | {"url": webhook.url, "secret": f" {secret} "}).status_code == 302
    )
    stored = AlertAddress.objects.get()
    assert signing.split(addresses.decrypt(stored)) == (webhook.url, secret)
    assert secret.encode() not in bytes(stored.ciphertext)
    assert "whsec_" not in root.get(reverse("alert-address", args=[stored.pk])).text + root.get(reverse("alerts")).text


def test_an_empty_field_keeps_the_address_or_the_secret(root, robot, webhook):
    other, page = signing.new_secret(), reverse("alert-address", args=[robot.pk])
    for entered, expected in (
        ({}, (webhook.url, SECRET)),
        ({"secret": other}, (webhook.url, other)),
        ({"url": f"{webhook.url}/2"}, (f"{webhook.url}/2", other)),
    ):
        assert root.post(page, FORM | entered).status_code == 302
        assert signing.split(addresses.decrypt(AlertAddress.objects.get())) == expected
    assert AlertAddress.objects.get().created_at < timezone.now() - timedelta(days=1)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "wrong", [{"secret": ""}, {"secret": "whsec_c2hvcnQ="}, {"secret": "whsec_é"}, {"url": "http://"}, {"url": "a.b/c"}]
)
def test_a_wrong_secret_or_address_is_named(root, wrong):
    response = root.post(reverse("alert-address-add"), FORM | {"url": "http://127.0.0.1/in", "secret": SECRET} | wrong)
    assert response.context["form"].errors.keys() == wrong.keys()

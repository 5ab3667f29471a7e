"""The page for administrators that says which part of the console has a fault."""

import re
from datetime import timedelta
from html import unescape

import pytest
from channels.layers import get_channel_layer
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.db import connection
from django.test import Client
from django.utils import timezone
from pytest_django.fixtures import Settings

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.ledger import lease, ledger
from clusters.models import AuditChain, Cluster, Source
from clusters.operations import services
from tests.clusters.pages.test_hostile_names import HOSTILE, dangerous_markup
from tests.support import sample_cluster


@pytest.fixture
def root(db: None) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


@pytest.fixture
def controlled(cluster: Cluster, settings: Settings) -> Cluster:
    settings.LEASE_SECONDS = settings.STALE_AFTER_SECONDS = 600  # longer than any test takes
    lease.acquire(cluster.pk, "a-process", lease.clock())
    return cluster


def parts(client: Client) -> dict[str, str]:
    """The text and state of each part by name."""
    page = client.get("/health/details/").content.decode()
    rows = re.findall(r"<li>(.*?)</li>", page[page.index('class="row-list"') :], re.DOTALL)
    texts = [[text.strip() for text in re.split(r"<[^>]+>", unescape(row)) if text.strip()] for row in rows]
    return {name: " ".join(rest) for name, *rest in texts}


def test_without_faults_every_part_is_ok(root: Client, controlled: Cluster, settings: Settings) -> None:
    settings.REDIS_URL = ""
    assert parts(root) == {
        "Audit log": "The seals have not been checked recently. Not checked",
        "Database": f"The console can read and write its database ({product()}). OK",
        "Messages between processes (Redis)": (
            "REDIS_URL is not set. Only a console with several processes needs Redis. Not used"
        ),
        "Clusters": "1 cluster responds. OK",
    }
    assert "No faults found." in root.get("/health/details/").content.decode()


def product() -> str:
    return "SQLite" if connection.vendor == "sqlite" else "PostgreSQL"


def test_a_cluster_without_a_controller_is_a_fault(root: Client, cluster: Cluster) -> None:
    shown = parts(root)
    assert shown["hv-ams"].startswith("No process of the console controls this cluster.")
    assert "Clusters" not in shown
    assert "1 part needs attention." in root.get("/health/details/").content.decode()


def test_a_lease_does_not_prove_that_a_cluster_is_observed(root: Client, controlled: Cluster) -> None:
    Source.objects.filter(cluster=controlled).update(seen_at=timezone.now() - timedelta(minutes=15))
    assert re.match(r"No process of the console controls this cluster\..* since .* Fault$", parts(root)["hv-ams"])


def test_a_cluster_that_does_not_respond_is_shown_with_the_reason(root: Client, controlled: Cluster) -> None:
    ago = timezone.now() - timedelta(minutes=1)
    error = codec.encode(say("unreachable", node="ams-hv01"))
    Source.objects.filter(cluster=controlled).update(failing_since=ago, error=error, seq=ledger.next_seq(controlled.pk))
    other = services.add_cluster("utr", "hv-utr", "simulator")
    sample_cluster.store(other)
    lease.acquire(other.pk, "a-process", lease.clock())
    shown = parts(root)
    assert re.search(r"ams-hv01.* since .* Fault$", shown["hv-ams"])
    assert shown["Clusters"] == "1 cluster responds. OK"


@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite can be made read-only for one connection")
def test_a_read_only_database_is_a_fault(root: Client, controlled: Cluster) -> None:
    parts(root)  # stores the time of this activity in the session
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA query_only = ON")
        try:
            shown = parts(root)
        finally:
            cursor.execute("PRAGMA query_only = OFF")
    assert shown["Database"] == "The console cannot write to its database: the database is read-only. Fault"


@pytest.mark.slow
@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite can be made full for one connection")
@pytest.mark.django_db(transaction=True)
def test_a_full_disk_is_a_fault_until_there_is_room_again(root: Client) -> None:
    with connection.cursor() as cursor:
        cursor.execute("VACUUM")
        (most,) = cursor.execute("PRAGMA max_page_count").fetchone()
        (used,) = cursor.execute("PRAGMA page_count").fetchone()
        cursor.execute(f"PRAGMA max_page_count = {used + 4}")
        try:
            shown = parts(root)
        finally:
            cursor.execute(f"PRAGMA max_page_count = {most}")
    assert shown["Database"] == "The disk of the database is full. Fault"
    assert parts(root)["Database"].endswith("OK")
    assert Session.objects.count() == 1


@pytest.mark.parametrize("works", [True, False])
def test_redis_is_checked(root: Client, settings: Settings, monkeypatch: pytest.MonkeyPatch, works: bool) -> None:
    async def fail(*arguments: object) -> None:
        raise ConnectionError("refused")

    monkeypatch.setattr("clustermgr.server.health.parts.RESPONSE_SECONDS", 60)
    settings.REDIS_URL = settings.REDIS_URL or "redis://127.0.0.1/0"  # without a server, the layer is in memory
    if not works:
        monkeypatch.setattr(get_channel_layer(), "group_send", fail, raising=False)
    expected = (
        "Redis responds. OK" if works else "Redis does not respond. Pages show changes up to 10 seconds late. Fault"
    )
    assert parts(root)["Messages between processes (Redis)"] == expected


def test_undelivered_alerts_are_a_fault(root: Client) -> None:
    now = timezone.now()
    address = AlertAddress.objects.create(name="On call", service="mail", ciphertext=b"", key_id="", created_at=now)
    assert parts(root)["Alerts"] == "All alerts were delivered. OK"
    message = {"address": address, "level": 3, "subject": "a", "text": "", "html": "", "created_at": now, "due_at": now}
    AlertMessage.objects.create(**message)  # not tried yet
    assert "Alerts" in parts(root)
    AlertMessage.objects.create(**message, error=codec.encode(say("unreachable", node="mail")), failing_since=now)
    assert re.match(r"Alerts could not be delivered: .*mail.* Fault$", parts(root)["Alerts to On call"])


def test_names_are_escaped(root: Client, cluster: Cluster) -> None:
    Cluster.objects.update(name=HOSTILE[:255])
    assert dangerous_markup(root.get("/health/details/").content.decode()) == []


def test_only_superusers_see_the_page(alice: Client, root: Client) -> None:
    answer = alice.get("/health/details/")
    assert answer.status_code == 403
    assert b"Only superusers" in answer.content
    assert Client().get("/health/details/")["Location"] == "/accounts/login/?next=/health/details/"
    assert b"/health/details/" in root.get("/access/").content
    assert b"/health/details/" not in alice.get("/access/").content


def test_a_changed_library_of_the_web_server_is_named(root: Client, settings: Settings) -> None:
    settings.WEB_SERVER_DIFFERENCE = settings.REQUEST_LIMIT_DIFFERENCE = "Request has no gotLength"
    shown = parts(root)
    assert re.fullmatch(r".* uses standard Daphne.* Twisted [\d.]+, .*no gotLength.* Warning", shown["Web server"])
    assert re.fullmatch(r".* requests of any size .* Fault", shown["Size of requests"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(("difference", "state"), [("COPY_DIFFERENCE", "Warning"), ("GUARD_DIFFERENCE", "Fault")])
def test_a_changed_pypsrp_is_named_if_a_cluster_needs_it(root, controlled, monkeypatch, difference, state) -> None:
    monkeypatch.setattr(f"clustermgr.server.backend_table.real.{difference}", "a part is missing")
    assert "Connections to Windows" not in parts(root)
    Cluster.objects.update(backend="windows")
    assert re.fullmatch(rf".*pypsrp .*a part is missing.* {state}", parts(root)["Connections to Windows"])


def test_the_audit_log_says_when_it_was_intact(root: Client) -> None:
    AuditChain.objects.update_or_create(pk=1, defaults={"checked_at": timezone.now(), "checked_number": 43})
    assert re.fullmatch(r"No entry up to number 43 .* Last check: .*\d\d:\d\d.* Intact", parts(root)["Audit log"])

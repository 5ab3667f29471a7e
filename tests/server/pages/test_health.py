"""/health/ only reports whether the process reaches its database and the clusters are observed."""

from datetime import timedelta

import pytest
from django.db import DatabaseError, OperationalError, connection
from django.test import Client
from django.utils import timezone

from clusters.models import Cluster, Source


@pytest.fixture
def monitor() -> Client:
    return Client(raise_request_exception=False)


def _read(monitor: Client, **headers: str) -> tuple[int, bytes]:
    answer = monitor.get("/health/", headers=headers)
    assert answer["Content-Type"] == "text/plain"
    assert answer["Cache-Control"] == "no-store"
    assert not answer.cookies
    return answer.status_code, answer.content


@pytest.mark.django_db
def test_the_address_is_available_without_signing_in(monitor):
    assert _read(monitor) == (200, b"ok\n")
    assert monitor.get("/health").content == b"ok\n"


@pytest.mark.django_db
def test_an_unreachable_cluster_does_not_matter(monitor):
    Cluster.objects.create(slug="lost", name="Lost", backend="pacemaker")
    assert _read(monitor) == (200, b"ok\n")


def test_a_cluster_that_nobody_observes_is_an_error(monitor, cluster, caplog):
    assert _read(monitor) == (200, b"ok\n")
    ago = timezone.now() - timedelta(minutes=5)
    Source.objects.filter(cluster=cluster).update(seen_at=ago)
    assert _read(monitor) == (503, b"not ok\n")
    assert "ams" in caplog.text
    # Its controller reports that it does not respond.
    Source.objects.filter(cluster=cluster).update(failing_since=ago)
    assert _read(monitor) == (200, b"ok\n")


@pytest.mark.parametrize(
    "error",
    [
        OperationalError("connection to server at 10.0.0.7 failed: password of user console is wrong"),
        DatabaseError("file is not a database"),
    ],
)
@pytest.mark.parametrize("cookie", ["", "sessionid=of-somebody"])
def test_a_missing_database_is_an_error_without_details(monitor, monkeypatch, caplog, error, cookie):
    def fail(*arguments, **options):
        raise error

    monkeypatch.setattr(connection, "cursor", fail)
    monkeypatch.setattr("django.contrib.sessions.backends.db.SessionStore.load", fail)
    assert _read(monitor, cookie=cookie) == (503, b"not ok\n")
    assert str(error) in caplog.text  # for the administrator


def test_the_address_needs_an_allowed_host_name(monitor):
    assert monitor.get("/health/", headers={"host": "evil.example"}).status_code == 400

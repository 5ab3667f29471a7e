"""Failed requests name the cause."""

import pytest
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.db import OperationalError
from django.test import Client

AWAY = "connection to server failed: Connection refused"


@pytest.fixture
def browser() -> Client:
    return Client(raise_request_exception=False)


@pytest.mark.parametrize(
    ("error", "status", "text"),
    [
        (AWAY, 503, "The console cannot reach its database."),
        ("database or disk is full", 503, "The disk of the database is full."),
        ("attempt to write a readonly database", 503, "the database is read-only"),
        ("database is locked", 503, "The database is busy."),
        ("no such table: clusters_node", 500, "An error occurred in the console"),
    ],
)
def test_a_missing_database_is_named(
    browser: Client, monkeypatch: pytest.MonkeyPatch, error: str, status: int, text: str
) -> None:
    def fail(*args: object) -> None:
        raise OperationalError(error)

    monkeypatch.setattr("django.contrib.auth.get_user", fail)
    browser.cookies["sessionid"] = "of-somebody"
    monkeypatch.setattr("django.contrib.sessions.backends.db.SessionStore.load", fail)
    answer = browser.get("/")
    assert answer.status_code == status
    assert text in answer.content.decode()
    # A display may start before the database, and nobody is there to reload it.
    assert "Refresh" not in answer.headers
    wall = browser.get("/wall/noc/")
    assert (wall.status_code, wall.headers["Refresh"]) == (status, "10")


@pytest.mark.django_db
def test_a_field_that_is_nested_too_deeply_is_refused(browser: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*args: object) -> None:
        raise RecursionError

    monkeypatch.setattr("clustermgr.accounts.views.signin.SignIn.form_invalid", fail)
    assert browser.post("/accounts/login/", {}).status_code == 400


def test_a_host_name_that_is_not_allowed_is_refused(browser: Client) -> None:
    answer = browser.get("/accounts/login/", headers={"host": "evil.example"})
    assert answer.status_code == 400
    assert "This host name is not allowed." in answer.content.decode()


@pytest.mark.django_db
def test_a_form_with_too_many_fields_is_refused(browser: Client) -> None:
    answer = browser.post("/accounts/login/", {f"field{number}": "1" for number in range(1001)})
    assert answer.status_code == 400
    assert "The form has more than 1000 fields." in answer.content.decode()


@pytest.mark.django_db
def test_the_sign_in_page_shortens_a_long_name(browser: Client) -> None:
    answer = browser.post("/accounts/login/", {"username": "x" * 2_000_000, "password": "wrong"})
    assert b"x" * 150 in answer.content
    assert len(answer.content) < 100_000


@pytest.mark.django_db
def test_a_full_disk_is_named_also_when_the_session_must_be_stored(
    browser: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*args: object, **options: object) -> None:
        raise OperationalError("database or disk is full")

    browser.force_login(User.objects.create_superuser("root"))
    monkeypatch.setattr(Session, "save", fail)
    answer = browser.get("/clusters/add/")  # stores a draft
    assert answer.status_code == 503
    assert "The disk of the database is full." in answer.content.decode()


@pytest.mark.django_db
def test_a_working_display_does_not_reload(browser):
    answer = browser.get("/wall/")
    assert (answer.status_code, answer.headers.get("Refresh")) == (200, None)

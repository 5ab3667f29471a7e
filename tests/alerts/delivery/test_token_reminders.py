"""Owners hear a week before a token expires, and old tokens are deleted."""

from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from django.contrib.auth.models import User
from django.core import mail
from django.utils import timezone

from clustermgr.alerts.worker import token_reminders
from clusters.access import programs, tokens
from clusters.models import ApiToken

LOCAL_MAIL = "django.core.mail.backends.locmem.EmailBackend"


@pytest.fixture(autouse=True)
def one_connection(db, monkeypatch):
    """Use the connection of the test, which is faster than committing its rows."""
    monkeypatch.setattr(token_reminders, "in_database_thread", lambda function, *args: sync_to_async(function)(*args))


@pytest.fixture
def owner():
    return User.objects.create_user("erin", "erin@example.org")


def token_with(days_left, owner, name="backup", days=90):
    created = timezone.now() + timedelta(days=days_left - days)
    return tokens.create(owner, name, ["read"], created, timedelta(days=days))[0]


def check(days_later=0):
    async_to_sync(token_reminders.check_tokens)(timezone.now() + timedelta(days=days_later))
    return [message.to[0] for message in mail.outbox]


def test_the_owner_gets_one_mail_a_week_before(owner):
    token = token_with(8, owner)
    assert check() == []
    assert check(1) == check(2) == ["erin@example.org"]
    assert f"backup of erin expires on {token.expires_at:%Y-%m-%d}" in mail.outbox[0].body


def test_ended_expired_renewed_and_brief_tokens_need_no_reminder(owner):
    tokens.end(token_with(3, owner, "ended"), timezone.now())
    token_with(-1, owner, "expired")
    token_with(3, owner, "brief", days=7)
    token_with(3, owner, "renewed")
    token_with(90, owner, "renewed")
    assert check() == []


def test_superusers_are_reminded_of_programs(owner, client):
    root = User.objects.create_superuser("root", "root@example.org")
    token_with(3, programs.save(None, "pipeline", "", {}).user, "nightly")
    assert check() == ["root@example.org"]
    for user, is_reminded in ((root, True), (owner, False)):
        client.force_login(user)
        assert ("expires within a week: nightly." in client.get("/").text) is is_reminded


def test_the_start_page_reminds_an_owner_without_an_address(client):
    owner = User.objects.create_user("frank")
    token_with(3, owner)
    client.force_login(owner)
    assert check() == []
    assert "expires within a week: backup." in client.get("/").text
    assert "Within 3 days" in client.get("/tokens/").text


def test_a_reminder_is_repeated_until_the_mail_server_takes_it(owner, monkeypatch, caplog):
    def refuse(*_args):
        raise ConnectionRefusedError

    token_with(3, owner)
    with monkeypatch.context() as broken:
        broken.setattr(f"{LOCAL_MAIL}.send_messages", refuse)
        assert check() == []
    assert "was not delivered" in caplog.text
    assert check() == ["erin@example.org"]


def test_old_tokens_leave_the_page_and_later_the_database(owner, client):
    for name, days_left in (("recent", -29), ("hidden", -31), ("deleted", -91)):
        token_with(days_left, owner, f"{name}-token")
    tokens.end(token_with(10, owner, "ended-token", days=365), timezone.now() - timedelta(days=200))
    check()
    names = set(ApiToken.objects.values_list("name", flat=True))
    assert names == {"recent-token", "hidden-token", "ended-token"}
    client.force_login(owner)
    page = client.get("/tokens/").text
    assert [name for name in names if name in page] == ["recent-token"]

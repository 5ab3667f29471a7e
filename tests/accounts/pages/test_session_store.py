"""The console reads sessions as Django's own store does."""

from datetime import timedelta

import pytest
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.utils import timezone

from clusters.access.session_store import SessionStore

pytestmark = pytest.mark.django_db


def stored_by_django(name: str) -> str:
    session = db.SessionStore()
    session["name"] = name
    session.create()
    return session.session_key


def test_sessions_of_earlier_versions_stay_valid() -> None:
    keys = [stored_by_django(name) for name in ("anna", "bob")]
    assert [SessionStore(key)["name"] for key in keys] == ["anna", "bob"]


def test_an_expired_session_is_empty() -> None:
    key = stored_by_django("anna")
    Session.objects.update(expire_date=timezone.now() - timedelta(seconds=1))
    assert SessionStore(key).load() == {}


def test_an_unknown_key_is_not_taken_over() -> None:
    session = SessionStore("chosen-by-somebody-else")
    session["name"] = "anna"
    session.save()
    assert session.session_key != "chosen-by-somebody-else"
    assert db.SessionStore(session.session_key)["name"] == "anna"

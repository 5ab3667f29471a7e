"""A stored hash with fewer iterations than Django's verifies, and is replaced at its next use."""

import pytest
from django.contrib import auth
from django.contrib.auth.hashers import PBKDF2PasswordHasher
from django.contrib.auth.models import User
from django.test import Client, RequestFactory

from clusters.access import passwords

PASSWORD = "a password of hers"


@pytest.fixture
def erin(db, settings, monkeypatch):
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.PBKDF2PasswordHasher"]
    monkeypatch.setattr(PBKDF2PasswordHasher, "iterations", 15)
    return User.objects.create(username="erin", password=PBKDF2PasswordHasher().encode(PASSWORD, "s" * 22, 10))


def request_of(user):
    browser = Client()
    browser.force_login(user, passwords.SESSION_BACKEND)
    request = RequestFactory().post("/")
    request.user, request.session = user, browser.session
    return request


def test_a_confirmation_replaces_the_hash_and_ends_only_the_other_sessions(erin):
    own, other = request_of(erin), request_of(erin)
    passwords.confirm(own, PASSWORD)
    assert User.objects.get().password.startswith("pbkdf2_sha256$15$")
    assert [auth.get_user(request).is_authenticated for request in (own, other)] == [True, False]

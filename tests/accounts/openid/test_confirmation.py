"""People without a password confirm at their provider that it is them."""

import time

import pytest
from django.contrib.auth import SESSION_KEY
from django.test import Client
from django.urls import reverse

from clustermgr.accounts.domain.openid_claims import Problem
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clusters.models import ApiToken, AuditEntry

CONFIRM = "/accounts/openid/confirm/"
TOKEN = {"name": "script", "scope": "read", "days": 1, "all_clusters": "yes", "password": "anything"}


@pytest.fixture
def anna(signer):
    """The browser of a person whom the provider let in without a question, an hour after her password."""
    signer.claims["auth_time"] = int(time.time()) - 3600
    browser = signer.signed_in()
    del signer.claims["auth_time"]
    return browser


def is_confirmed(browser):
    browser.post(reverse("token-new"), TOKEN)
    return ApiToken.objects.exists()


def test_a_sign_in_with_credentials_needs_no_confirmation(signer):
    assert is_confirmed(signer.signed_in())


def test_a_sign_in_without_a_question_does_not_replace_the_confirmation(anna):
    page = anna.get(reverse("token-new")).text
    assert CONFIRM in page
    assert 'type="password"' not in page
    assert not is_confirmed(anna)


def test_a_new_sign_in_at_the_provider_confirms(signer, anna):
    assert "You have confirmed" in signer.visit(anna, CONFIRM).text
    assert (signer.asked["prompt"], signer.asked["max_age"]) == ("login", "0")
    assert is_confirmed(anna)
    assert AuditEntry.objects.filter(event="identity-confirmed", person="anna").exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("claims", "problem"),
    [
        ({"sub": "b-2"}, Problem.OTHER_PERSON),
        ({"auth_time": None}, Problem.NOT_FRESH),
        ({"auth_time": int(time.time()) - 120}, Problem.NOT_FRESH),
        ({"auth_time": 2**35}, Problem.NOT_FRESH),
    ],
    ids=["another person", "no time", "earlier", "future"],
)
def test_this_does_not_confirm(signer, anna, claims, problem):
    user = anna.session[SESSION_KEY]
    signer.claims |= claims
    assert str(SENTENCES[problem]) in signer.visit(anna, CONFIRM).text
    assert not is_confirmed(anna)
    assert anna.session[SESSION_KEY] == user


def test_only_people_of_a_provider_begin_a_confirmation_and_only_by_post(anna, root):
    assert "Refresh" not in anna.get(CONFIRM)
    assert root.post(CONFIRM).status_code == 404
    assert Client().post(CONFIRM).url.startswith(reverse("login"))

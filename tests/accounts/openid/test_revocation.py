"""Refresh tokens that the console no longer needs are revoked, but never while it needs another one of the person."""

from datetime import timedelta

import pytest
import requests
from django.contrib.auth.models import User
from django.contrib.sessions.models import Session
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.models import OpenIdProvider, OpenIdRevocation
from clustermgr.accounts.services.openid import provider_secrets, renewal, revocation
from clusters.models import Secret
from tests.accounts.openid.signer import CLIENT_ID, ISSUER, SECRET

CONFIRM = "/accounts/openid/confirm/"


@pytest.fixture(autouse=True)
def offers_revocation(signer):
    signer.document["revocation_endpoint"] = f"{ISSUER}/revoke"


@pytest.fixture
def old_token(signer):
    signer.provider.offers_revocation = True
    provider_secrets.give_up(signer.provider, "a-1", "old")


def work_after(**time_passed):
    now = timezone.now() + timedelta(**time_passed)
    for due in renewal.due(now):
        renewal.renew(due, now, {})
    revocation.revoke_due(now)


def is_forgotten():
    return not (OpenIdRevocation.objects.exists() or Secret.objects.exclude(name__contains="client").exists())


def turn_off(signer, root):
    fields = {"name": "Company", "issuer": ISSUER, "client_id": CLIENT_ID, "groups_claim": "groups", "scopes": "openid"}
    root.post(reverse("openid-provider", args=[signer.provider.pk]), fields)


ENDINGS = {
    "no session is left": lambda signer, root: Session.objects.all().delete(),
    "user deleted": lambda signer, root: User.objects.get(username="anna").delete(),
    "left the group": lambda signer, root: signer.claims.update(groups=[]),
    "provider turned off": turn_off,
    "provider deleted": lambda signer, root: root.post(reverse("openid-delete", args=[signer.provider.pk])),
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("ending", ENDINGS)
def test_the_token_is_revoked_when_its_use_ends(signer, root, ending):
    signer.signed_in()
    signer.gives_refresh_token, token = False, signer.refresh_token
    ENDINGS[ending](signer, root)
    work_after(minutes=16)
    assert (signer.revoked, is_forgotten()) == ([token], True)


def test_the_tokens_of_a_refused_person_and_of_a_test_are_revoked(signer, root):
    signer.claims["groups"] = []
    assert signer.visit(Client()).status_code == 403
    tokens = [signer.refresh_token]
    signer.visit(root, reverse("openid-test", args=[signer.provider.pk]), sign_in="1")
    tokens.append(signer.refresh_token)
    work_after(minutes=0)
    assert (signer.revoked, is_forgotten()) == (tokens, True)


@pytest.mark.slow
def test_a_replaced_token_waits_until_the_person_needs_none(signer):
    signer.signed_in()
    first, browser = signer.refresh_token, signer.signed_in()
    for minutes in (0, 16, 32):
        work_after(minutes=minutes)
    assert (signer.revoked, browser.get(reverse("sessions")).status_code) == ([], 200)
    last = signer.refresh_token
    browser.post(reverse("logout"))
    Session.objects.all().delete()
    work_after(minutes=48)
    assert (signer.revoked, is_forgotten()) == ([first, last], True)


@pytest.mark.slow
def test_a_confirmation_asks_for_no_refresh_token_and_one_that_comes_is_revoked_later(signer):
    OpenIdProvider.objects.update(parameters="access_type=offline")
    browser = signer.signed_in()
    assert (signer.asked["scope"].split().count("offline_access"), signer.asked["access_type"]) == (1, "offline")
    signer.visit(browser, CONFIRM)
    assert (set(signer.asked["scope"].split()), signer.asked.get("access_type")) == (
        {"openid", "profile", "email"},
        None,
    )
    unwanted = signer.refresh_token
    Session.objects.all().delete()
    work_after(minutes=16)
    assert unwanted in signer.revoked


@pytest.mark.slow_variants
@pytest.mark.parametrize("failure", [requests.ConnectionError(), (503, None), (401, {"error": "invalid_client"})])
@pytest.mark.parametrize(("days", "revoked"), [(1, ["old"]), (30, [])])
def test_a_failed_revocation_is_repeated_for_30_days(signer, old_token, failure, days, revoked):
    signer.failure = failure
    work_after(days=days)
    signer.failure = None
    work_after(days=days, minutes=15)
    assert (signer.revoked, is_forgotten()) == (revoked, True)


def test_a_token_that_is_no_longer_valid_counts_as_revoked(signer, old_token):
    signer.failure = (400, {"error": "invalid_token"})
    work_after(minutes=0)
    assert is_forgotten()


def test_a_replaced_client_secret_is_used(signer):
    name = provider_secrets.client_name(signer.provider)
    provider_secrets.save(name, "expired")
    signer.provider.offers_revocation = True
    provider_secrets.give_up(signer.provider, "a-1", "old")
    provider_secrets.save(name, SECRET)
    work_after(minutes=0)
    assert signer.revoked == ["old"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", [None, "http://login.example.org/revoke"])
def test_without_a_secure_address_the_token_is_only_forgotten(signer, address):
    signer.document["revocation_endpoint"] = address
    signer.signed_in()
    Session.objects.all().delete()
    work_after(minutes=16)
    assert (signer.revoked, is_forgotten()) == ([], True)

"""Who gets in through an OpenID provider, and who does not."""

import time

import pytest
import requests
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import Group, User
from django.test import Client
from django.urls import get_resolver, reverse
from django.utils.html import escape

from clustermgr.accounts.domain.openid_claims import Problem, groups_of, has_second_factor
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import attempts, provider_secrets
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clusters.models import AuditEntry, DirectoryGroup
from tests.accounts.openid.signer import CLIENT_ID, ISSUER, SECRET


def assert_refused(response, problem):
    assert escape(str(SENTENCES[problem])) in response.text
    assert response.status_code in (403, 503)
    assert SESSION_KEY not in response.client.session


def test_every_problem_has_a_sentence():
    assert set(SENTENCES) == set(Problem)


def test_a_new_person_gets_only_mapped_groups_and_a_new_session_key(signer, client):
    signer.claims["groups"] = ["operators", "unmapped"]
    groups, back = Group.objects.count(), signer.leave(client, next="/tokens/")
    key = client.session.session_key
    assert client.get(back).url == "/tokens/"
    anna = User.objects.get(pk=client.session[SESSION_KEY])
    assert (anna.username, [group.name for group in anna.groups.all()]) == ("anna", ["Team"])
    assert not anna.has_usable_password()
    assert not anna.is_superuser
    assert Group.objects.count() == groups
    assert client.session.session_key != key
    assert signer.asked["code_challenge_method"] == "S256"


def test_the_sign_in_page_has_a_button_for_each_offered_provider(signer, client):
    OpenIdProvider.objects.create(name="<b>Second</b>", is_enabled=True)
    hidden = OpenIdProvider.objects.create(name="Third")
    page = client.get(reverse("login")).text
    assert ("Company" in page, "&lt;b&gt;Second" in page, "Third" in page) == (True, True, False)
    assert client.post(reverse("openid-sign-in", args=[hidden.pk])).status_code == 404


def test_only_a_post_of_our_own_page_starts_a_sign_in(signer):
    browser, address = Client(enforce_csrf_checks=True), reverse("openid-sign-in", args=[signer.provider.pk])
    assert browser.get(address).status_code == 405
    assert "Refresh" not in browser.post(address)
    assert not signer.requests


def test_no_address_of_allauth_registers_people(client, db):
    for path in ("signup/", "3rdparty/signup/", "3rdparty/", "email/", "password/reset/", "oidc/x/login/"):
        assert client.get(f"/accounts/{path}").status_code == 404
    assert not [name for name in get_resolver().reverse_dict if "signup" in str(name)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("target", ["https://elsewhere.example/", "//elsewhere.example", "/\\elsewhere.example"])
def test_next_stays_in_the_console(signer, client, target):
    assert signer.visit(client, next=target).url == "/"


def test_the_name_admin_does_not_give_the_account_admin(signer):
    admin = User.objects.create_superuser("admin")
    signer.claims["preferred_username"] = "admin"
    assert signer.signed_in().session[SESSION_KEY] != str(admin.pk)


def test_the_identity_is_provider_and_sub(signer):
    first = signer.signed_in().session[SESSION_KEY]
    signer.claims |= {"preferred_username": "renamed", "email": "new@example.org"}
    assert signer.signed_in().session[SESSION_KEY] == first
    other = OpenIdProvider.objects.create(name="Other", issuer=ISSUER, client_id=CLIENT_ID, is_enabled=True)
    provider_secrets.save(provider_secrets.client_name(other), SECRET)
    DirectoryGroup.objects.create(source=other.source, identifier="operators", group=Group.objects.get(name="Team"))
    signer.provider, signer.claims["email"] = other, "third@example.org"
    assert signer.signed_in().session[SESSION_KEY] != first


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("claims", "problem"),
    [
        ({"groups": ["others"]}, Problem.NO_MAPPED_GROUP),
        ({"groups": []}, Problem.NO_MAPPED_GROUP),
        ({"groups": None}, Problem.NO_GROUPS_CLAIM),
        ({"groups": {"operators": 1}}, Problem.NO_GROUPS_CLAIM),
        ({"groups": None, "_claim_names": {"groups": "src1"}}, Problem.TOO_MANY_GROUPS),
        ({"groups": None, "hasgroups": True}, Problem.TOO_MANY_GROUPS),
        ({"iss": "https://login.example"}, Problem.INVALID_TOKEN),
        ({"aud": "another-client"}, Problem.INVALID_TOKEN),
        ({"aud": [CLIENT_ID, "another-client"]}, Problem.INVALID_TOKEN),
        ({"azp": "another-client"}, Problem.INVALID_TOKEN),
        ({"nonce": "another"}, Problem.INVALID_TOKEN),
        ({"nonce": None}, Problem.INVALID_TOKEN),
        ({"exp": None}, Problem.INVALID_TOKEN),
        ({"sub": None}, Problem.INVALID_TOKEN),
        ({"sub": ""}, Problem.INVALID_TOKEN),
        ({"sub": "a" * 256}, Problem.INVALID_TOKEN),
        ({"sub": "a\0"}, Problem.INVALID_TOKEN),
    ],
)
def test_these_claims_are_refused_with_their_reason(signer, client, claims, problem):
    signer.claims |= claims
    assert_refused(signer.visit(client), problem)
    assert not User.objects.exists()
    assert problem in AuditEntry.objects.get(event="sign-in-refused").details["reason"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("key", ["none", "HS256", "stranger"])
def test_a_token_without_the_signature_of_the_provider_is_refused(signer, client, key):
    signer.signs_with = key
    assert_refused(signer.visit(client), Problem.INVALID_TOKEN)


@pytest.mark.slow
def test_a_new_key_of_the_provider_is_fetched(signer):
    signer.signed_in()
    signer.key_name = signer.signs_with = "stranger"
    assert SESSION_KEY in signer.signed_in().session


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("claim", "seconds", "status"), [("iat", 45, 302), ("exp", -45, 302), ("iat", 90, 403), ("exp", -90, 403)]
)
def test_clocks_may_differ_by_a_minute(signer, client, claim, seconds, status):
    signer.claims[claim] = int(time.time()) + seconds
    response = signer.visit(client)
    assert response.status_code == status
    assert ("clocks" in response.text) == (status == 403)


def test_groups_may_come_from_the_user_information_of_the_same_person(signer, client):
    signer.claims["groups"], signer.userinfo = None, {"groups": ["operators"]}
    signer.signed_in()
    signer.userinfo["sub"] = "another"
    assert_refused(signer.visit(client), Problem.INVALID_TOKEN)


def test_the_groups_claim_may_be_nested_or_a_single_value():
    assert groups_of({"realm_access": {"roles": ["a", 7, None]}}, "realm_access.roles") == ("a", "7")
    assert groups_of({"https://example.org/groups": ["a"]}, "https://example.org/groups") == ("a",)
    assert groups_of({"hd": "example.org"}, "hd") == ("example.org",)


def test_an_address_counts_as_a_group_only_if_it_is_verified(signer, client):
    OpenIdProvider.objects.update(groups_claim="email")
    DirectoryGroup.objects.update(identifier="anna@example.org")
    assert_refused(signer.visit(client), Problem.NO_GROUPS_CLAIM)
    signer.claims["email_verified"] = True
    signer.signed_in()


def test_an_answer_counts_once_in_its_own_browser_for_ten_minutes(signer, client, monkeypatch):
    back = signer.leave(client)
    assert_refused(Client().get(back), Problem.EXPIRED)
    assert_refused(client.get(back.replace("code=right", "error=access_denied")), Problem.DENIED)
    assert_refused(client.get(back), Problem.EXPIRED)
    back = signer.leave(client)
    monkeypatch.setattr(attempts, "_now", lambda: int(time.time()) + 601)
    assert_refused(client.get(back), Problem.EXPIRED)


def test_an_answer_is_not_accepted_for_another_provider(signer, client):
    other = OpenIdProvider.objects.create(name="Other", issuer=ISSUER, client_id=CLIENT_ID, is_enabled=True)
    back = signer.leave(client).replace(f"/{signer.provider.pk}/", f"/{other.pk}/")
    assert_refused(client.get(back), Problem.EXPIRED)
    assert_refused(client.get(signer.leave(client) + "&iss=https://other.example"), Problem.OTHER_ISSUER)


def test_a_disabled_account_stays_disabled(signer, client):
    signer.signed_in()
    User.objects.update(is_active=False)
    assert_refused(signer.visit(client), Problem.DISABLED)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("failure", "document", "problem"),
    [
        (requests.ConnectTimeout(), {}, Problem.UNREACHABLE),
        (requests.exceptions.SSLError(), {}, Problem.CERTIFICATE),
        (None, {"issuer": "https://other.example"}, Problem.OTHER_ISSUER),
        (None, {"token_endpoint": "http://login.example.org/token"}, Problem.INSECURE),
        (None, {"authorization_endpoint": "javascript:alert(1)"}, Problem.INSECURE),
        (None, {"jwks_uri": None}, Problem.BAD_RESPONSE),
    ],
)
def test_a_provider_that_does_not_work_is_named_and_local_accounts_work(signer, client, failure, document, problem):
    signer.failure, signer.document = failure, document
    assert_refused(client.post(reverse("openid-sign-in", args=[signer.provider.pk])), problem)
    User.objects.create_superuser("root", password="password of root")
    client.post(reverse("login"), {"username": "root", "password": "password of root"})
    assert SESSION_KEY in client.session


@pytest.mark.parametrize(
    ("amr", "expected"),
    [(["mfa"], True), (["pwd", "otp"], True), (["otp"], False), (["pwd"], False), ("mfa", False), ([[]], False)],
)
def test_two_factors_are_recognized(amr, expected):
    assert has_second_factor({"amr": amr}) is expected


def test_our_second_factor_is_skipped_only_if_the_provider_checked_one(signer, client):
    signer.signed_in()
    TOTP.activate(User.objects.get(), generate_totp_secret())
    assert signer.visit(client).url.startswith("/accounts/factor/")
    assert SESSION_KEY not in client.session
    signer.claims["amr"] = ["pwd", "mfa"]
    assert SESSION_KEY in signer.signed_in().session

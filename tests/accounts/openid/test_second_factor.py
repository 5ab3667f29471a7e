"""People of a provider confirm with a second factor. Somebody who has only their session gains nothing by that."""

from datetime import timedelta

import pytest
from allauth.mfa.models import Authenticator
from django.contrib.auth.models import Group, User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.domain.factor_rule import RequiredFor
from clustermgr.accounts.models import FactorNotice, FactorRule, OpenIdProvider
from clusters.access import signin
from clusters.models import ApiToken, Grant, GroupGrant
from tests.accounts.factors.steps import WITH_PASSKEYS, Device, code, create_token, give_app, make_old, set_up_app
from tests.accounts.openid.signer import CLIENT_ID, ISSUER

pytestmark = WITH_PASSKEYS
FACTORS, CONFIRM, RULE = "/accounts/factors/", "/accounts/openid/confirm/", "/access/sign-in/second-factor/"
WARNING = "has not reported when people sign in"


@pytest.fixture
def google(signer):
    """A provider that never says when a person has signed in. Its people are operators, who need a factor."""
    signer.claims["auth_time"] = None
    GroupGrant.objects.create(group=Group.objects.get(), tier=Grant.Tier.OPERATOR)
    FactorRule.objects.create(pk=1, required_for=RequiredFor.OPERATORS)
    return signer


@pytest.fixture
def minutes_pass(monkeypatch):
    def move(minutes):
        later = timezone.now() + timedelta(minutes=minutes)
        monkeypatch.setattr(timezone, "now", lambda: later)

    return move


def anna():
    return User.objects.get(username="anna")


def can_add_factor(browser):
    """Whether the console begins to set up an app or a passkey."""
    app, passkey = (browser.post(f"{FACTORS}{kind}/").status_code == 200 for kind in ("app", "passkey"))
    assert app == passkey == ("Set up an app" in (page := browser.get(FACTORS).text) or "Replace the app" in page)
    return app


def is_confirmed(browser):
    return not signin.is_password_entry_old(browser.get(FACTORS).wsgi_request)


@pytest.mark.slow_variants
@pytest.mark.parametrize("set_up", [set_up_app, lambda browser: Device().add(browser)], ids=["app", "passkey"])
def test_an_overdue_person_sets_up_the_first_factor_directly_after_a_sign_in(google, set_up):
    google.signed_in()
    assert FactorNotice.objects.update(since=timezone.now() - timedelta(days=8))
    browser = google.signed_in()
    assert browser.get("/").status_code == 302
    assert set_up(browser).context["new_codes"]
    assert browser.get("/").status_code == 200


@pytest.mark.slow
def test_a_code_confirms_once(google):
    browser = google.signed_in()
    give_app(anna())
    page = browser.get(reverse("token-new")).text
    assert ('name="confirmation_code"' in page, CONFIRM in page, 'type="password"' in page) == (True, False, False)
    for wrong in ({}, {"confirmation_code": "000000x"}, {"password": "anything"}, {"own_name": "anna"}):
        assert create_token(browser, **wrong).status_code == 422
    used = code()
    create_token(browser, confirmation_code=used)
    make_old(browser)
    assert "used before" in create_token(browser, name="second", confirmation_code=used).text
    assert ApiToken.objects.count() == 1


@pytest.mark.slow
def test_the_code_of_a_sign_in_confirms_and_the_provider_is_not_offered_later(google):
    google.signed_in()
    give_app(anna())
    browser = google.signed_in()
    browser.post(reverse("factor"), {"code": code()})
    assert is_confirmed(browser)
    make_old(browser)
    page = browser.get(reverse("token-new")).text
    assert ('name="confirmation_code"' in page, CONFIRM in page) == (True, False)


@pytest.mark.slow
def test_a_passkey_confirms(google):
    browser, device = google.signed_in(), Device()
    device.add(browser)
    assert reverse("confirm-passkey") in browser.get(reverse("token-new")).text
    assert not is_confirmed(browser)
    device.use(browser, reverse("confirm-passkey"))
    assert is_confirmed(browser)


@pytest.mark.slow
def test_people_of_other_providers_can_choose_between_a_code_and_the_provider(signer):
    browser = signer.signed_in()
    give_app(anna())
    make_old(browser)
    page = browser.get(reverse("token-new")).text
    assert ('name="confirmation_code"' in page, CONFIRM in page) == (True, True)
    create_token(browser, confirmation_code=code())
    assert ApiToken.objects.exists()


@pytest.mark.slow
def test_the_page_of_the_rule_warns_until_the_provider_reports_a_time(google, root):
    google.signed_in()
    assert WARNING in root.get(RULE).text
    del google.claims["auth_time"]
    google.signed_in()
    assert WARNING not in root.get(RULE).text


def test_another_client_at_the_provider_is_judged_again(signer, root):
    signer.signed_in()
    fields = {"name": "Company", "issuer": ISSUER, "groups_claim": "groups", "scopes": "openid", "is_enabled": "on"}
    for client_id, is_known in ((CLIENT_ID, True), ("other", False)):
        assert root.post(reverse("openid-provider", args=[signer.provider.pk]), fields | {"client_id": client_id}).url
        assert OpenIdProvider.objects.get().reports_sign_in_time is is_known


# Somebody who has only the session


@pytest.mark.slow
def test_an_old_session_adds_no_first_factor_and_is_offered_a_new_sign_in(google, minutes_pass):
    browser = google.signed_in()
    assert can_add_factor(browser)
    minutes_pass(15)
    assert not can_add_factor(browser)
    assert f'action="{reverse("openid-sign-in", args=[google.provider.pk])}"' in browser.get(FACTORS).text


@pytest.mark.slow
def test_a_sign_in_without_a_time_confirms_nothing_also_if_the_clock_is_set_back(google, minutes_pass):
    FactorRule.objects.all().delete()
    browser = google.signed_in()
    assert FACTORS in create_token(browser).text
    assert "did not report a new sign-in" in google.visit(browser, CONFIRM).text
    minutes_pass(-1)
    assert not is_confirmed(browser)
    assert not ApiToken.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("age", [3600, None], ids=["old time", "max_age removed from the address"])
def test_a_sign_in_without_a_question_adds_no_factor_if_the_provider_can_confirm(signer, age):
    browser = signer.signed_in()
    signer.claims["auth_time"] = age and int(timezone.now().timestamp()) - age
    assert signer.visit(browser).status_code == 302
    assert not can_add_factor(browser)


@pytest.mark.slow
@pytest.mark.parametrize("amr", [None, ["mfa"]], ids=["console asks", "provider reports a factor"])
def test_a_new_sign_in_does_not_get_past_an_existing_factor(google, amr):
    browser = google.signed_in()
    set_up_app(browser)
    before = list(Authenticator.objects.values())
    google.claims["amr"] = amr
    for thief in (browser, Client()):
        google.visit(thief)
        for change in ("app", "passkey", "recovery", f"{Authenticator.objects.get(type='totp').pk}/remove"):
            assert thief.post(f"{FACTORS}{change}/").status_code == 302
        create_token(thief)
    assert (list(Authenticator.objects.values()), ApiToken.objects.count()) == (before, 0)


@pytest.mark.slow
def test_the_first_factor_allows_no_second_one_and_ends_other_sessions(google):
    thief, browser = google.signed_in(), google.signed_in()
    set_up_app(browser)
    assert not can_add_factor(browser)
    assert thief.post(f"{FACTORS}app/").url.startswith(reverse("login"))


@pytest.mark.slow
def test_a_replaced_session_key_adds_no_factor(google):
    browser, thief = google.signed_in(), Client()
    thief.cookies["sessionid"] = browser.cookies["sessionid"].value
    anna().groups.add(Group.objects.create(name="More"))
    browser.get("/")
    assert (can_add_factor(thief), can_add_factor(browser)) == (False, True)


@pytest.mark.slow
def test_codes_cannot_be_guessed(google):
    browser = google.signed_in()
    give_app(anna())
    for _attempt in range(5):
        create_token(browser, confirmation_code="x")
    assert "Too many wrong codes" in create_token(browser, confirmation_code=code()).text
    assert not ApiToken.objects.exists()

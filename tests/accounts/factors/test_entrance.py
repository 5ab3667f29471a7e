"""What all ways to sign in share: the page, the directory's errors, the emergency account, and sessions."""

import re
from datetime import timedelta
from typing import Any

import pytest
from allauth.core.context import request_context
from django.contrib.auth.models import AnonymousUser, Group, User
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sessions.models import Session
from django.test import Client, RequestFactory
from django.urls import get_resolver
from django.utils import timezone

from clustermgr.accounts.domain.factor_rule import RequiredFor
from clustermgr.accounts.services import entrance, sso_methods
from clustermgr.accounts.services.factors import requirement
from clustermgr.alerts.models import AlertAddress, AlertMessage
from clusters.access import sessions
from clusters.access.signin import SignInMethod
from clusters.models import AuditEntry, CompanyAccount, Grant, RefusedSignIn
from tests.accounts.factors.conftest import Directory
from tests.accounts.factors.steps import (
    PASSWORD,
    WITH_PASSKEYS,
    Device,
    create_token,
    enter_password,
    give_app,
    grant,
    is_signed_in,
    make_old,
)

pytestmark = WITH_PASSKEYS

LOGIN = "/accounts/login/"


@pytest.fixture
def provider(monkeypatch: pytest.MonkeyPatch) -> None:
    way = sso_methods.SsoMethod(
        lambda: True, lambda: [sso_methods.Button("<Example>", "/start/", ("https://id.example",))]
    )
    monkeypatch.setattr(sso_methods, "configured", lambda: {SignInMethod.OPENID: way})


def finish(user: User, way: SignInMethod, **options: Any) -> tuple[str, SessionStore]:
    request = RequestFactory().get("/")
    request.user, request.session = AnonymousUser(), SessionStore()
    with request_context(request):
        return entrance.sign_in(request, user, way, **options)["Location"], request.session


def test_the_page_offers_the_company_account_then_a_passkey_then_the_password(erin: User, provider: None) -> None:
    Device().add(enter_password())
    page = Client().get(LOGIN)
    assert re.search("Continue with &lt;Example&gt;.*Use a passkey.*Use a local account", page.text, re.DOTALL)
    assert "form-action 'self' https://id.example;" in page["Content-Security-Policy"]
    assert 'name="password"' in Client().get(f"{LOGIN}?local=1").text


@pytest.mark.parametrize("wanted", ["https://elsewhere.example/", "//elsewhere.example", "/\\elsewhere.example", "x"])
def test_next_leads_only_to_own_paths(erin: User, wanted: str) -> None:
    assert finish(erin, SignInMethod.PASSWORD, next_url=wanted)[0] == "/"


def test_an_account_is_open_to_its_own_way_only(erin: User, anna: User) -> None:
    def open_ways(user: User) -> set[str]:
        return {way for way in SignInMethod if "_auth_user_id" in finish(user, way)[1]}

    assert (open_ways(erin), open_ways(anna)) == ({"password", "passkey"}, {"directory"})
    CompanyAccount.objects.update(removed_at=timezone.now())
    assert not open_ways(anna)


def test_the_factor_is_not_asked_when_the_provider_already_did(anna: User, root: User) -> None:
    CompanyAccount.objects.update(source="openid-1")
    grant(anna, Grant.Tier.OPERATOR)
    requirement.set_rule(RequiredFor.OPERATORS, root)
    assert finish(anna, SignInMethod.OPENID, has_second_factor=True)[0] == "/"
    assert finish(anna, SignInMethod.OPENID)[0].startswith("/accounts/factors/")
    give_app(anna)
    assert finish(anna, SignInMethod.OPENID, has_second_factor=True)[0] == "/"
    assert finish(anna, SignInMethod.OPENID)[0] == "/accounts/factor/"


def test_no_page_of_allauth_has_an_address(db: None) -> None:
    names = [name for name in get_resolver().reverse_dict if isinstance(name, str)]
    assert not [name for name in names if name.startswith(("account_", "mfa_", "socialaccount_"))]
    assert Client().get("/accounts/signup/").status_code == 404


@pytest.mark.slow
def test_a_directory_that_is_down_is_no_wrong_password(anna: User, monkeypatch: pytest.MonkeyPatch) -> None:
    client = enter_password("anna")
    make_old(client)
    monkeypatch.setattr(Directory, "is_down", True)
    for _ in range(7):
        assert "does not respond" in Client().post(LOGIN, {"username": "anna", "password": PASSWORD}).text
        assert "does not respond" in create_token(client, password=PASSWORD).text
    assert not RefusedSignIn.objects.exists()
    monkeypatch.setattr(Directory, "is_down", False)
    assert is_signed_in(enter_password("anna"))
    assert create_token(client, password=PASSWORD).status_code == 200


def test_local_passwords_work_and_are_counted_while_the_directory_is_down(
    anna: User, root: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Directory, "is_down", True)
    assert is_signed_in(enter_password("root"))
    for _ in range(5):
        enter_password("root", "wrong")
    assert Client().post(LOGIN, {"username": "root", "password": PASSWORD}).status_code == 429


def test_company_accounts_have_no_password_in_the_console(anna: User) -> None:
    anna.set_password("set by an administrator")
    anna.save()
    assert not is_signed_in(enter_password("anna", "set by an administrator"))
    client = enter_password("anna")
    assert "password_change" not in client.get("/sessions/").text
    for address in ("/accounts/password_change/", "/admin/password_change/"):
        assert [send(address).status_code for send in (client.get, client.post)] == [404, 404]


def test_a_local_superuser_beside_a_company_sign_in_is_reported(root: User, erin: User, provider: None) -> None:
    AlertAddress.objects.create(name="mail", service="email", created_at=timezone.now())
    enter_password()
    assert is_signed_in(enter_password("root"))
    assert AuditEntry.objects.get(event="emergency-sign-in").subject == "root"
    assert AlertMessage.objects.get().subject == "The local superuser root has signed in"


def test_a_broken_receiver_of_alerts_does_not_lock_out_the_superuser(root: User, provider: None) -> None:
    AlertAddress.objects.create(name="unknown", service="unknown", created_at=timezone.now())
    assert is_signed_in(enter_password("root"))
    assert AuditEntry.objects.filter(event="emergency-sign-in").exists()


def test_without_a_company_sign_in_there_is_no_emergency(root: User) -> None:
    assert is_signed_in(enter_password("root"))
    assert not AuditEntry.objects.filter(event="emergency-sign-in").exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("change", ["grant", "group", "superuser"])
def test_changed_rights_give_a_new_session_key(erin: User, change: str) -> None:
    client, copy = enter_password(), Client()
    old = copy.cookies["sessionid"] = client.session.session_key
    client.get("/")
    assert client.session.session_key == old
    {
        "grant": lambda: grant(erin, Grant.Tier.READER),
        "group": lambda: erin.groups.add(Group.objects.create(name="g")),
        "superuser": lambda: User.objects.update(is_superuser=True),
    }[change]()
    assert client.get("/").status_code == 200
    assert client.session.session_key != old
    assert len(sessions.list_sessions(erin, None)) == 1
    # A request that was under way gets its answer, but no cookie and nothing that lasts.
    assert "sessionid" not in copy.get("/").cookies
    assert create_token(copy).status_code == 422
    assert Session.objects.get(pk=old).expire_date <= timezone.now() + timedelta(seconds=10)


def test_sessions_of_released_versions_stay_valid(erin: User) -> None:
    session, client = SessionStore(), Client()
    session["_auth_user_id"], session["_auth_user_hash"] = str(erin.pk), erin.get_session_auth_hash()
    session["_auth_user_backend"] = "django.contrib.auth.backends.ModelBackend"
    session.create()
    client.cookies["sessionid"] = session.session_key
    assert "Enter your password again" in client.get("/tokens/new/").text
    assert create_token(client, password=PASSWORD).status_code == 200


def test_superusers_see_and_end_the_sessions_of_others(root: User, erin: User) -> None:
    client, hers, end = (
        enter_password("root"),
        [enter_password() for _ in range(3)],
        f"/access/sign-in/sessions/{erin.pk}/end/",
    )
    assert hers[0].post(end, {"others": "1"}).status_code == 403
    page = client.get("/access/sign-in/sessions/").text
    assert hers[0].session.session_key not in page
    client.post(end, {"session": re.search(r'name="session" value="(\w+)"', page)[1]})
    assert sum(is_signed_in(one) for one in hers) == 2
    client.post(end, {"others": "1"})
    assert [is_signed_in(one) for one in (client, *hers)] == [True, False, False, False]
    assert AuditEntry.objects.filter(event="session-ended", person="root", subject="erin").count() == 2


@pytest.mark.slow_variants
@pytest.mark.parametrize("fate", ["disabled", "deleted"])
def test_the_session_of_a_closed_account_does_not_affect_the_next_sign_in(
    erin: User, root: User, anna: User, provider: None, fate: str
) -> None:
    browsers = {"root": enter_password(), "anna": enter_password()}
    User.objects.filter(pk=erin.pk).update(is_active=False) if fate == "disabled" else erin.delete()
    for name, browser in browsers.items():
        browser.post(LOGIN, {"username": name, "password": PASSWORD})
    assert [browser.session.get("way") for browser in browsers.values()] == ["password", "directory"]

"""Superusers set up and test providers, and link accounts."""

from datetime import timedelta

import pytest
import requests
from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.models import OpenIdLinkRequest, OpenIdProvider
from clustermgr.accounts.services.openid import provider_secrets
from clustermgr.accounts.urls import urlpatterns
from clusters.access.signin import PROVED_AT
from clusters.models import AuditEntry, CompanyAccount, DirectoryGroup, Secret
from tests.accounts.openid.signer import CLIENT_ID, ISSUER, SECRET

SETTINGS = {
    "name": "Company",
    "issuer": ISSUER,
    "client_id": CLIENT_ID,
    "groups_claim": "groups",
    "scopes": "openid",
    "is_enabled": "on",
}


def address(name, signer, *more):
    return reverse(f"openid-{name}", args=[signer.provider.pk, *more])


def tones(response):
    return {step.title: step.tone for step in response.context["steps"]}


def test_only_superusers_open_the_settings(signer):
    anna = signer.signed_in()
    own = [pattern for pattern in urlpatterns if "/openid/" in str(pattern.pattern)]
    pages = [pattern for pattern in own if str(pattern.pattern).startswith("access/")]
    assert {pattern.name for pattern in own if pattern not in pages} == {
        f"openid-{name}" for name in ("confirm", "sign-in", "callback", "sign-out")
    }
    for pattern in pages:
        url = reverse(pattern.name, args=[signer.provider.pk] * len(pattern.pattern.converters))
        assert (anna.post(url, SETTINGS).status_code, Client().post(url, SETTINGS).status_code) == (403, 302), url
        assert anna.get(url).status_code in (403, 405), url


def test_a_new_provider_shows_its_addresses_and_keeps_its_secret_hidden(signer, root):
    url = root.post(reverse("openid-add"), {"name": " Second "}).url
    provider = OpenIdProvider.objects.get(name="Second", is_enabled=False)
    assert f"http://testserver/accounts/openid/{provider.pk}/callback/" in root.get(url).text
    messy = {"issuer": f" {ISSUER}/.well-known/openid-configuration ", "scopes": "email,profile", "name": "Second"}
    assert "Enter the client secret" in root.post(url, SETTINGS | messy).text
    page = root.post(url, SETTINGS | messy | {"secret": SECRET, "and_test": ""})
    assert tones(page)["Client secret"] == "good"
    assert root.post(url, SETTINGS | messy).status_code == 302
    provider.refresh_from_db()
    assert (provider.issuer, provider.scopes, provider.is_enabled) == (ISSUER, "openid email profile", True)
    assert provider_secrets.read(provider_secrets.client_name(provider)) == SECRET
    assert SECRET not in page.text + str(list(AuditEntry.objects.values()))
    assert AuditEntry.objects.filter(event="setting-changed", person="root", subject="Second").count() == 2


@pytest.mark.parametrize(
    "wrong",
    [
        {"issuer": "http://login.example.org"},
        {"issuer": "https://user:password@login.example.org"},
        {"issuer": "https://[broken"},
        {"parameters": "redirect_uri=https://elsewhere.example"},
        {"parameters": "no value"},
    ],
)
def test_wrong_settings_are_refused(signer, root, wrong):
    page = root.post(address("provider", signer), SETTINGS | wrong | {"secret": "new"})
    assert set(page.context["form"].errors) == set(wrong)


def test_another_issuer_gets_neither_the_secret_nor_the_accounts_by_mistake(signer, root):
    signer.signed_in()
    url, moved = address("provider", signer), SETTINGS | {"issuer": "https://new.example.org"}
    assert set(root.post(url, moved).context["form"].errors) == {"secret", "is_same_provider"}
    assert root.post(url, moved | {"secret": "new", "is_same_provider": "on"}).status_code == 302


def test_changes_need_a_recent_confirmation(signer, root):
    session = root.session
    session[PROVED_AT] -= 3600
    session.save()
    assert root.post(address("provider", signer), SETTINGS | {"name": "Changed"}).status_code == 422
    assert root.post(address("delete", signer)).status_code == 422
    assert OpenIdProvider.objects.get().name == "Company"
    assert root.post(address("delete", signer), {"password": "password of root"}).status_code == 302


@pytest.mark.slow_variants
@pytest.mark.parametrize(("page", "left"), [("provider", 1), ("delete", 0)])
def test_turning_off_or_deleting_a_provider_ends_the_access_of_its_people(signer, root, page, left):
    anna, returning = signer.signed_in(), Client()
    back = signer.leave(returning)
    assert root.post(address(page, signer), SETTINGS | {"is_enabled": ""}).status_code == 302
    assert anna.get(reverse("sessions")).status_code == 302
    assert returning.get(back).status_code in (403, 404)
    assert not User.objects.get(username="anna").is_active
    assert (Secret.objects.count(), DirectoryGroup.objects.count()) == (left, left)


@pytest.mark.parametrize(
    ("failure", "step"),
    [(requests.ConnectionError(), "Issuer URL"), ((401, {"error": "invalid_client"}), "Client secret")],
)
def test_the_test_stops_at_the_step_that_fails(signer, root, failure, step):
    signer.failure = failure
    assert list(tones(root.post(address("test", signer))).items())[-1] == (step, "crit")


def test_a_test_sign_in_shows_the_rights_and_changes_nothing(signer, root):
    signer.claims["groups"], signer.gives_refresh_token = ["operators", "<i>"], False
    page = signer.visit(root, address("test", signer), sign_in="")
    assert {"Resulting rights": "good", "Renewal": "warn", "Two-factor authentication": "warn"}.items() <= tones(
        page
    ).items()
    assert all(f'<code translate="no">{group}</code>' in page.text for group in ("operators", "&lt;i&gt;"))
    assert [str(user.pk) for user in User.objects.all()] == [root.session[SESSION_KEY]]


@pytest.fixture
def local(signer):
    """A local account with the address of a person who has just tried to sign in."""
    user = User.objects.create_user("a.local", "ANNA@example.org", "her local password")
    page = signer.visit(Client())
    assert "A superuser of this console can link" in page.text
    assert SESSION_KEY not in page.client.session
    assert not CompanyAccount.objects.exists()
    return user


def decide(root, signer, account):
    return root.post(address("link", signer, OpenIdLinkRequest.objects.get().pk), {"account": account})


@pytest.mark.slow
def test_a_linked_account_signs_in_only_at_the_provider(signer, root, local, client):
    client.force_login(local)
    assert "Decide whether anna" in root.get(reverse("access-sign-in")).text
    assert "has not verified" in decide(root, signer, root.session[SESSION_KEY]).text
    assert decide(root, signer, local.pk).status_code == 302
    assert client.get(reverse("sessions")).status_code == 302
    assert not Client().login(username="a.local", password="her local password")
    assert signer.signed_in().session[SESSION_KEY] == str(local.pk)


def test_a_superuser_can_keep_the_accounts_separate(signer, root, local):
    decide(root, signer, "separate")
    assert signer.signed_in().session[SESSION_KEY] != str(local.pk)
    assert not OpenIdLinkRequest.objects.exists()


def test_an_old_request_cannot_be_decided(signer, root, local):
    OpenIdLinkRequest.objects.update(requested_at=timezone.now() - timedelta(days=7))
    assert decide(root, signer, local.pk).status_code == 404


def test_the_last_local_superuser_cannot_be_linked(signer, root, client):
    signer.claims["email"] = "root@example.org"
    signer.visit(client)
    assert "last local superuser" in decide(root, signer, root.session[SESSION_KEY]).text
    assert not CompanyAccount.objects.exists()


def test_people_without_a_mapped_group_learn_nothing_about_addresses(signer, root, client):
    signer.claims |= {"email": "root@example.org", "groups": ["others"]}
    assert "None of your groups" in signer.visit(client).text
    assert not OpenIdLinkRequest.objects.exists()


def test_the_groups_of_a_test_sign_in_can_be_mapped(signer, root):
    signer.claims["groups"] = ["R&D team"]
    mapping = reverse("mapped-groups", args=[signer.provider.source])
    page = signer.visit(root, reverse("openid-test", args=[signer.provider.pk]), sign_in="1").text
    assert f'href="{mapping}?identifier=R%26D%20team"' in page
    page = root.get(mapping, {"identifier": "R&D team"}).text
    assert ('name="identifier" value="R&amp;D team"' in page, '<option value="R&amp;D team">' in page) == (True, True)

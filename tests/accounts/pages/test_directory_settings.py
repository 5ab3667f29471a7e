"""The settings of the directory, as far as they need neither a server nor the extra `ldap`."""

import sys
from datetime import UTC, datetime, timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from clustermgr.accounts.domain import directories
from clustermgr.accounts.domain.directory_refusals import AFTER_RIGHT_PASSWORD, Refusal, refusal_of
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory import configuration, connection_test, status
from clusters.access import signin
from clusters.models import CompanyAccount
from tests.accounts.directories.people import (
    LOCAL_PASSWORD,
    administrator,
    attempt,
    check_everybody,
    last_refusal,
    map_group,
    save_mapping,
    sign_in,
)
from tests.winlab.server import certificates

pytestmark = pytest.mark.django_db
NOW = datetime(2026, 1, 1, tzinfo=UTC)
FIELDS = {"name": "Example", "kind": "active-directory", "servers": "127.0.0.1", "base": "example.org"}
FIELDS |= {"search_account": "console@example.org", "search_password": " secret ", "outage_minutes": "480"}


@pytest.fixture(autouse=True)
def without_library(monkeypatch):
    """The page is offered, but no connection can be opened."""
    monkeypatch.setattr(connection_test, "run", lambda *arguments: {})
    monkeypatch.setitem(sys.modules, "ldap", None)
    monkeypatch.setattr(configuration, "is_installed", lambda: True)


def save(client=None, **changes):
    """Return the fields that are refused."""
    response = (client or administrator()).post(reverse("directory"), FIELDS | changes)
    return [] if response.status_code == 302 else list(response.context["form"].errors) or ["confirmation"]


def test_without_the_package_the_page_says_how_to_install_it(monkeypatch):
    monkeypatch.setattr(configuration, "is_installed", lambda: False)
    assert "pip install 'django-auth-ldap" in administrator().post(reverse("directory"), FIELDS).text
    assert not Directory.objects.exists()


def test_a_package_that_was_lost_counts_as_a_directory_that_is_down():
    save()
    assert "does not respond" in attempt("anna")[1]
    assert sign_in("admin", LOCAL_PASSWORD)
    check_everybody()
    assert "is not installed" in administrator().get(reverse("access-sign-in")).text


def test_while_the_directory_is_down_only_groups_that_can_match_are_mapped():
    save()
    stored, page = save_mapping("Cluster Ops")
    assert (stored, "cannot look up this name" in page) == ("", True)
    for typed in ("CN=Cluster Ops,DC=example,DC=org", "{0f8fad5b-d9cb-469f-a165-70867728950e}"):
        stored, page = save_mapping(typed)
        assert (stored, "could not look up the group" in page, "plain name" in page) == (typed, True, False)


def test_a_stored_plain_name_is_marked():
    save()
    map_group("Cluster Ops")
    assert "plain name gives no access" in administrator().get(reverse("mapped-groups", args=["directory-1"])).text


def test_while_the_directory_is_down_no_account_is_blamed_for_a_typed_name():
    save()
    account = {"source": "openid-1", "identifier": "1", "checked_at": NOW}
    CompanyAccount.objects.create(user=User.objects.create_user("ivo"), **account)
    attempt("ivo")
    assert last_refusal() == ("", "the directory does not respond, entered name: ivo")
    attempt("my password")
    assert last_refusal() == ("", "the directory does not respond")


@pytest.mark.parametrize(
    ("code", "refusal", "is_told"),
    [
        ("525", Refusal.UNKNOWN_PERSON, False),
        ("52e", Refusal.WRONG_PASSWORD, False),
        ("52F", Refusal.RESTRICTED, False),
        ("530", Refusal.HOURS, True),
        ("531", Refusal.WORKSTATION, True),
        ("532", Refusal.PASSWORD_EXPIRED, True),
        ("533", Refusal.DISABLED, False),
        ("568", Refusal.TOO_MANY_GROUPS, False),
        ("569", Refusal.NO_LOGON_RIGHT, False),
        ("701", Refusal.DISABLED, False),
        ("773", Refusal.PASSWORD_EXPIRED, True),
        ("775", Refusal.LOCKED, False),
        ("5320", Refusal.OTHER, False),
    ],
)
def test_the_codes_of_active_directory(code, refusal, is_told):
    answer = f"80090308: LdapErr: DSID-0C0903A9, comment: AcceptSecurityContext error, data {code}, v1db1"
    assert (refusal_of(answer), refusal in AFTER_RIGHT_PASSWORD) == ((refusal, code.lower()), is_told)


def test_ordinary_spellings_are_accepted():
    authority = certificates.authority().pem
    pasted = "subject=Root\r\n" + authority.replace("\n", "\r\n") + "a private key"
    assert not save(servers=" DC1.example.org, ldap://dc2/ dc3:389\r\n[::1]:3269", ca_certificate=pasted)
    stored = Directory.objects.get()
    assert stored.servers == ["ldaps://dc1.example.org", "ldap://dc2", "ldap://dc3", "ldaps://[::1]:3269"]
    assert (stored.base, stored.ca_certificate) == ("DC=example,DC=org", authority)
    assert configuration.search_password() == " secret "


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("field", "text"),
    [
        *(("servers", text) for text in ("https://dc1", "ldapi:///", "dc1:0", "dc1:70000", ",", "a b c d e")),
        ("ca_certificate", "text"),
        ("ca_certificate", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"),
        ("base", "people"),
        ("search_password", ""),
        ("outage_minutes", "99999"),
    ],
)
def test_a_wrong_value_is_named(field, text):
    assert save(**{field: text}) == [field]


@pytest.mark.parametrize("button", [{}, {"test": "1"}])
def test_the_stored_password_is_not_sent_to_another_server(button):
    save()
    assert save(search_password="", servers="127.0.0.2", **button) == ["search_password"]
    assert not save(search_password="", name="Other")
    assert configuration.search_password() == " secret "


def test_changes_need_a_recent_password():
    save()
    client = administrator()
    session = client.session
    session[signin.PROVED_AT] -= 3600
    session.save()
    assert save(client, name="Other") == ["confirmation"]
    assert client.post(reverse("directory-remove")).status_code == 422
    assert not save(client, name="Other", password=LOCAL_PASSWORD)


def test_a_local_administrator_must_exist():
    user, client = User.objects.create_superuser("anna"), Client()
    CompanyAccount.objects.create(user=user, source="openid-1", identifier="1", checked_at=NOW)
    client.force_login(user)
    assert save(client) == ["__all__"]


@pytest.mark.parametrize(("minutes", "word"), [(None, "Not checked yet"), (2, "Connected"), (6, "Unknown")])
def test_an_old_check_is_not_shown_as_healthy(minutes, word):
    directory = Directory(checked_at=minutes and NOW - timedelta(minutes=minutes))
    assert status.of(directory, NOW).mark.word == word


@pytest.mark.parametrize(
    ("attribute", "value", "is_disabled"),
    [
        ("useraccountcontrol", "66048", False),
        ("useraccountcontrol", "66050", True),
        ("accountexpires", "0", False),
        ("accountexpires", "9223372036854775807", False),
        ("accountexpires", "134116992000000000", True),
        ("accountexpires", "134116992010000000", False),
        ("pwdaccountlockedtime", "20251231235900Z", False),
        ("nsaccountlock", "TRUE", True),
        ("shadowexpire", "-1", False),
    ],
)
def test_disabled_accounts(attribute, value, is_disabled):
    assert directories.is_disabled({attribute: [value]}, NOW) is is_disabled

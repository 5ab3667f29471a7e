"""Users who come from a directory, an OpenID provider or a proxy."""

from datetime import UTC, datetime

import pytest
from django.contrib.auth.models import Group, User
from django.contrib.sessions.models import Session
from django.test import Client

from clusters.access import company_accounts, tokens
from clusters.access.company_accounts import NoMappedGroup
from clusters.domain.text.company_names import comparable_group
from clusters.models import AuditEntry, CompanyAccount, DirectoryGroup

pytestmark = pytest.mark.django_db
NOW = datetime(2026, 1, 1, tzinfo=UTC)
SOURCE = "openid-1"


@pytest.fixture(autouse=True)
def mappings(db):
    for name in ("readers", "operators", "admins"):
        group = Group.objects.create(name=name)
        DirectoryGroup.objects.create(source=SOURCE, identifier=name, group=group, makes_superuser=name == "admins")


def admit(*groups, identifier="1", name="anna"):
    return company_accounts.admit(SOURCE, identifier, name, "anna@example.org", groups, NOW)


def groups_of(user):
    return sorted(user.groups.values_list("name", flat=True))


def test_a_new_person_gets_mapped_groups_and_no_password():
    user = admit("readers", "unknown")
    assert (user.username, groups_of(user), user.has_usable_password()) == ("anna", ["readers"], False)
    assert not company_accounts.is_local(user)
    assert not Group.objects.filter(name="unknown").exists()


def test_a_taken_name_or_address_never_gives_the_other_account():
    local = User.objects.create_superuser("Anna", "anna@example.org")
    first, second = admit("readers"), admit("readers", identifier="2")
    assert (first.username, second.username, first.is_superuser) == ("anna-2", "anna-3", False)
    assert company_accounts.is_local(local)


def test_a_renamed_person_keeps_the_account():
    assert admit("readers") == admit("readers", name="anna.smith")


def test_without_a_mapped_group_no_user_is_created():
    with pytest.raises(NoMappedGroup):
        admit("Readers")
    assert not User.objects.filter(username="anna").exists()


def test_rights_that_an_administrator_gave_stay():
    user = admit("readers")
    user.groups.add(Group.objects.create(name="own"))
    User.objects.filter(pk=user.pk).update(is_superuser=True)
    admit("admins")
    user = admit("operators")
    assert (groups_of(user), user.is_superuser, user.is_staff) == (["operators", "own"], True, False)


def test_the_superuser_status_ends_with_its_group():
    assert admit("admins").is_superuser
    assert not admit("readers").is_superuser


def test_rights_end_with_their_mapping():
    user = admit("admins", "readers")
    DirectoryGroup.objects.filter(identifier="admins").delete()
    company_accounts.apply_mappings(SOURCE, NOW)
    user.refresh_from_db()
    assert (groups_of(user), user.is_superuser, user.is_active) == (["readers"], False, True)


def test_losing_the_last_group_ends_sessions_and_tokens_until_the_person_is_back():
    user = admit("admins")
    Client().force_login(user)
    _token, text = tokens.create(user, "script", ["read"], NOW)
    with pytest.raises(NoMappedGroup):
        admit()
    assert not Session.objects.exists()
    with pytest.raises(tokens.InvalidToken):
        tokens.check(text, "127.0.0.1", NOW)
    assert admit("readers").is_active
    assert tokens.check(text, "127.0.0.1", NOW).owner == user


def test_a_user_whom_an_administrator_disabled_stays_disabled():
    User.objects.filter(pk=admit("readers").pk).update(is_active=False)
    company_accounts.remove(CompanyAccount.objects.get(), NOW)
    assert not admit("readers").is_active


def test_an_unchanged_person_adds_nothing_to_the_audit_log():
    admit("admins")
    before = AuditEntry.objects.count()
    admit("admins")
    assert AuditEntry.objects.count() == before > 0


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        ("CN=Admins, DC=Example", "cn=admins,dc=example", True),
        (r"cn=a\, b,dc=x", r"cn=a\2C b,dc=x", True),
        (r"cn=a\,dc=x", "cn=a,dc=x", False),
        ("{0A0A0A0A-0000-0000-0000-00000000000B}", "0a0a0a0a-0000-0000-0000-00000000000b", True),
    ],
)
def test_spellings_of_a_group_of_a_directory(one, other, same):
    assert (comparable_group("directory-1", one) == comparable_group("directory-1", other)) is same

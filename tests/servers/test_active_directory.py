"""Signing in at a real Samba domain controller."""

import re
from itertools import count
from types import SimpleNamespace
from uuid import UUID

import pytest

from clusters.models import ApiToken, CompanyAccount
from tests.accounts.directories import in_browser, people
from tests.accounts.directories.people import WRONG, attempt, check_everybody, map_group, sign_in, steps, user_of
from tests.accounts.directories.samba import DISABLED, DISTRIBUTION_GROUP, Samba
from tests.accounts.directories.server import BASE, PASSWORD
from tests.accounts.factors.steps import create_token, make_old

pytestmark = pytest.mark.lab
NUMBERS = count()


@pytest.fixture(scope="module")
def samba(tmp_path_factory):
    with Samba(tmp_path_factory.mktemp("samba")) as running:
        yield running


@pytest.fixture
def anna(samba, db):
    """A new person in a group that is in a mapped group."""
    name = f"anna{next(NUMBERS)}"
    entry = samba.add_person(name, f"Smít\\, {name} (100%)")
    team = samba.add_group(f"Team of {name}", entry)
    staff = samba.add_group(f"Staff of {name}", team)
    people.connect(samba)
    map_group(staff)
    return SimpleNamespace(name=name, entry=entry, team=team, staff=staff)


def guid_of(samba, entry):
    with samba.connection() as connection:
        return str(UUID(bytes_le=connection.search_s(entry, 0, attrlist=["objectGUID"])[0][1]["objectGUID"][0]))


@pytest.mark.parametrize("scheme", ["ldaps", "starttls"])
def test_all_forms_of_a_name_give_one_account_with_nested_groups(samba, anna, scheme):
    people.connect(samba, servers=getattr(samba, scheme))
    forms = ("{}", "{}@example.org", "{}@mail.example", "COMPANY\\{}", "company\\{}", "example.org\\{}")
    assert {str(sign_in(form.format(name))) for form in forms for name in (anna.name, anna.name.upper())} == {anna.name}
    assert CompanyAccount.objects.get().identifier == guid_of(samba, anna.entry)


def test_wrong_names_and_passwords_are_refused(anna):
    for name in ("*", "anna*", f"{anna.name})(cn=*", f"EXAMPLE\\{anna.name}", f"{anna.name}@other.org", "dc1$"):
        assert WRONG in attempt(name)[1], name
    assert WRONG in attempt(anna.name, "wrong")[1]


def test_the_server_refuses_plain_connections_and_adds_referrals(samba):
    """The reasons for encrypting every connection, and for leaving out results without a name."""
    import ldap

    with pytest.raises(ldap.STRONG_AUTH_REQUIRED):
        ldap.initialize(samba.starttls).simple_bind_s(samba.search_account, PASSWORD)
    with samba.connection() as connection:
        assert None in [name for name, _entry in connection.search_s(BASE, ldap.SCOPE_SUBTREE, "(cn=console)")]


def test_a_group_mapped_by_guid_can_be_renamed_and_distribution_groups_give_nothing(samba, anna):
    map_group(guid_of(samba, anna.team).upper(), "team")
    map_group(samba.add_group("Newsletter", anna.entry, kind=DISTRIBUTION_GROUP), "newsletter")
    samba.rename(anna.team, "cn=Renamed team")
    assert {group.name for group in sign_in(anna.name).groups.all()} == {"readers", "team"}


REMOVALS = {
    "deleted": lambda samba, anna: samba.delete(anna.entry),
    "disabled": lambda samba, anna: samba.change(anna.entry, userAccountControl=DISABLED),
    "expired": lambda samba, anna: samba.change(anna.entry, accountExpires="130000000000000000"),
    "left the inner group": lambda samba, anna: samba.change(anna.team, member=[]),
}


@pytest.mark.parametrize("removal", REMOVALS)
def test_a_removed_person_loses_access(samba, anna, removal):
    browser = attempt(anna.name)[0]
    check_everybody()
    assert user_of(browser)
    REMOVALS[removal](samba, anna)
    check_everybody()
    assert (user_of(browser), sign_in(anna.name)) == (None, None)


def test_an_expired_password_is_named_only_to_its_owner(samba, anna):
    samba.change(anna.entry, pwdLastSet="0")
    assert "password has expired" in attempt(anna.name)[1]
    assert WRONG in attempt(anna.name, "wrong")[1]


def protect(samba, anna):
    samba.change(f"cn=Protected Users,cn=Users,{BASE}", member=[anna.team])


def lock(samba, anna):
    samba.change(BASE, lockoutThreshold="1")
    attempt(anna.name, "wrong")


def having(**attributes):
    return lambda samba, anna: samba.change(anna.entry, **attributes)


REFUSALS = {
    # how it comes about; what its owner reads; the audit log; the test of the connection, and its last step
    "52f": (protect, WRONG, "Protected Users (data 52f)", "member of Protected Users", False),
    "530": (having(logonHours=bytes(21)), "at this time", "hours of the account (data 530)", "logon hours", True),
    "531": (having(userWorkstations="PC1"), "certain computers", "computers (data 531)", "certain computers", True),
    "533": (having(userAccountControl=DISABLED), WRONG, "is disabled", "is disabled", None),
    "701": (having(accountExpires="130000000000000000"), WRONG, "has expired", "has expired", None),
    "773": (having(pwdLastSet="0"), "password has expired", "(data 773)", "must change it", False),
    "775": (lock, WRONG, "locked in the directory (data 775)", "is locked", False),
    "smart card": (having(userAccountControl="262656"), WRONG, "(data 52e)", "needs a smart card", False),
}


def visible(page):
    return re.sub(r"<[^>]+>", "", page)


@pytest.mark.parametrize("case", REFUSALS)
def test_administrators_learn_the_cause_of_a_refusal_and_strangers_nothing(samba, anna, case, request):
    request.addfinalizer(lambda: samba.change(BASE, lockoutThreshold="0"))
    restrict, sentence, reason, warning, last_step = REFUSALS[case]
    assert sign_in(anna.name)
    restrict(samba, anna)
    browser, page = attempt(f"COMPANY\\{anna.name}")
    assert (user_of(browser), sentence in page) == (None, True)
    person, recorded = people.last_refusal()
    assert (person, reason in recorded) == (anna.name, True), recorded
    assert visible(attempt(anna.name, "wrong")[1]) == visible(attempt("nobody", "wrong")[1])
    results, page = steps(samba, person=anna.name, group_base="" if case != "52f" else anna.team)
    assert (results[-1], warning in page) == (last_step, True)


def test_every_refused_name_gets_the_hint_about_protected_users(anna):
    assert "Protected Users" in attempt("nobody")[1]


def test_a_person_who_confirms_learns_that_the_domain_refuses_the_account(samba, anna):
    browser = attempt(anna.name)[0]
    protect(samba, anna)
    make_old(browser)
    assert "as for members of Protected Users" in create_token(browser, password=PASSWORD).text
    assert not ApiToken.objects.exists()


def test_a_group_is_looked_up_when_it_is_mapped(samba, anna):
    name = f"Ops, (100%) {anna.name}"
    entry = samba.add_group(name.replace(",", "\\,"), anna.entry)
    samba.change(entry, sAMAccountName=f"ops-{anna.name}")
    for typed in (name, name.upper(), entry, f"COMPANY\\ops-{anna.name}", guid_of(samba, entry).upper()):
        stored, page = people.save_mapping(typed)
        assert stored, typed
        assert "primary group" not in page
    assert sign_in(anna.name).groups.count() == 6
    mail = samba.add_group(f"Mail of {anna.name}", anna.entry, kind=DISTRIBUTION_GROUP)
    for typed in (mail, f"Mail of {anna.name}", anna.name, f"OTHER\\ops-{anna.name}", "*"):
        stored, page = people.save_mapping(typed)
        assert (stored, "no such group" in page) == ("", True), typed
    assert "primary group of some people" in people.save_mapping("Domain Users")[1]


def test_the_test_shows_each_step(samba, anna):
    assert steps(samba, person=f"COMPANY\\{anna.name}", base="example.org")[0] == [True] * 6
    results, page = steps(samba, search_password="wrong")
    assert (results[2], "data 52e" in page) == (False, True)
    assert steps(samba, person=anna.name, kind="ldap")[0][3] is False


def test_in_chromium(samba, chromium, tmp_path):
    """The last test, because Playwright keeps an event loop that prevents the use of the database."""
    entry = samba.add_person("bert")
    group = samba.add_group("Operators", samba.add_group("Night shift", entry))
    in_browser.connect_sign_in_and_remove(
        chromium, tmp_path, samba, group, "COMPANY\\bert", lambda: samba.change(entry, userAccountControl=DISABLED)
    )

"""Which person and which group a typed name means, at a real OpenLDAP server."""

import pytest
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.models import Directory
from clusters.models import CompanyAccount, DirectoryGroup
from tests.accounts.directories import people
from tests.accounts.directories.openldap import OpenLdap
from tests.accounts.directories.people import attempt, last_refusal, map_group, save_mapping, sign_in
from tests.accounts.directories.server import BASE

pytestmark = [pytest.mark.servers, pytest.mark.django_db]
IVO, OPS = f"cn=ivo,{BASE}", f"cn=Cluster Ops,{BASE}"
MAPPINGS = "/access/sign-in/groups/directory-1/"


@pytest.fixture
def server(tmp_path):
    with OpenLdap(tmp_path) as running:
        running.add_group("Cluster Ops", running.add_person("ivo"))
        yield running


@pytest.fixture
def connected(server):
    people.connect(server)
    return server


@pytest.fixture
def namesake(connected):
    """Another person, of an OpenID provider, has the name ivo here."""
    map_group(OPS)
    user = User.objects.create_user("ivo")
    CompanyAccount.objects.create(user=user, source="openid-1", identifier="1", checked_at=timezone.now())


def test_a_wrong_password_is_recorded_for_the_person_whom_the_directory_found(namesake):
    attempt("ivo", "wrong")
    assert last_refusal() == ("", f"the directory does not accept the password: {IVO}")
    assert str(sign_in("ivo")) == "ivo-2"
    for name in ("ivo", "IVO", "EXAMPLE\\ivo", "ivo@example.org", "ivo@mail.example"):
        attempt(name, "wrong")
        assert last_refusal() == ("ivo-2", f"the directory does not accept the password: {IVO}"), name


def test_no_other_refusal_is_recorded_for_the_namesake(connected, namesake):
    User.objects.filter(pk=sign_in("ivo").pk).update(is_active=False)
    attempt("ivo")
    assert last_refusal() == ("ivo-2", f"the account is disabled in the console: {IVO}")
    connected.change(IVO, shadowExpire="1")
    attempt("ivo")
    assert last_refusal() == ("ivo-2", f"the account is disabled or has expired in the directory: {IVO}")
    twin = connected.add_person("ivo", "twin")
    attempt("ivo")
    assert last_refusal() == ("", "the name fits 2 people of the directory")
    connected.delete(IVO)
    connected.delete(twin)
    attempt("ivo")
    assert last_refusal() == ("", "the directory does not know the name, entered name: ivo")
    attempt("ivo")
    attempt("ivo")
    assert last_refusal() == ("", "too many wrong passwords, entered name: ivo")


def test_a_local_account_is_named_only_for_its_exact_name(connected):
    User.objects.create_user("ivo", password="local")
    attempt("ivo", "wrong")
    assert last_refusal()[0] == "ivo"
    attempt("Ivo", "wrong")
    assert last_refusal()[0] == ""


def test_a_group_of_the_test_is_mapped_without_typing_it(server):
    administrator, fields = people.administrator(), server.fields | {"person": "ivo"}
    group = OPS.lower()
    assert f'name="map" value="{group}"' in administrator.post(reverse("directory"), fields | {"test": "1"}).text
    assert not Directory.objects.exists()
    page = administrator.post(reverse("directory"), fields | {"map": group}, follow=True).text
    assert (f'name="identifier" value="{group}"' in page, f'<option value="{group}">' in page) == (True, True)
    page = administrator.post(reverse("directory"), fields | {"test": "1", "search_password": ""}).text
    assert (f"{MAPPINGS}?identifier=cn%3Dcluster%20ops" in page, 'name="map"' in page) == (True, False)


@pytest.mark.parametrize("typed", ["Cluster Ops", " cluster ops ", "EXAMPLE\\Cluster Ops", OPS.upper()])
def test_a_name_is_stored_as_the_distinguished_name(connected, typed):
    assert save_mapping(typed)[0] == OPS
    assert sign_in("ivo")


def test_a_name_that_fits_no_group_or_several_is_refused(connected):
    for typed in ("Cluster", "Cluster*", "ivo", IVO, f"cn=Cluster Ops,ou=other,{BASE}", "cn=Cluster Ops", "a=,,b="):
        stored, page = save_mapping(typed)
        assert (stored, "no such group" in page) == ("", True), typed
    unit = connected.add(f"ou=other,{BASE}", objectClass="organizationalUnit")
    second = connected.add(f"cn=Cluster Ops,{unit}", objectClass="groupOfNames", member=IVO)
    stored, page = save_mapping("Cluster Ops")
    assert (stored, f"{OPS}; {second}" in page) == ("", True)
    assert save_mapping(second)[0] == second


def test_a_primary_group_is_saved_with_a_warning(connected):
    connected.add(f"cn=users,{BASE}", objectClass="posixGroup", gidNumber="100")
    assert "primary group of some people" not in save_mapping("users")[1]
    for name in ("a", "b"):
        numbers = {"uidNumber": "1", "gidNumber": "100", "homeDirectory": "/"}
        connected.add(f"cn={name},{BASE}", objectClass=["account", "posixAccount"], uid=name, **numbers)
    assert "primary group of some people" in save_mapping("users")[1]


def test_the_mapping_of_a_deleted_group_can_be_changed_and_a_plain_name_is_corrected(connected):
    for before, after in ((f"cn=gone,{BASE}", f"cn=gone,{BASE}"), ("Cluster Ops", OPS)):
        group = map_group(before, before)
        mapping = DirectoryGroup.objects.get(group=group)
        assert people.administrator().post(f"{MAPPINGS}{mapping.pk}/", {"identifier": before, "group": group.pk}).url
        assert DirectoryGroup.objects.get(group=group).identifier == after

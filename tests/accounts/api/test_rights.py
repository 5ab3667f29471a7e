"""A program gives and removes rights, and gains nothing by that."""

import pytest
from django.contrib.auth.models import Group, User

from clusters.access import permissions, programs
from clusters.domain.requests.scopes import Scope
from clusters.models import ApprovalRule, GeneralApprovalRule
from tests.auditlog.stored import new_entries
from tests.support.api_client import ApiClient

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def anna(cluster):
    user = User.objects.create_user("anna")
    user.groups.add(Group.objects.create(name="Desk"))
    return user


def give(client, **values):
    holder = {} if "group" in values else {"account": "Anna"}
    return client.post("rights", {**holder, "role": "operate", "cluster": "ams", **values})


@pytest.mark.thorough
def test_a_right_is_given_once_recorded_with_the_token_and_removed(superuser, cluster, anna):
    with new_entries("rights-changed") as found:
        first, second = give(superuser), give(superuser)
    assert (first.status_code, second.status_code, second.json()) == (201, 200, first.json())
    assert [(entry.person, entry.token) for entry in found] == [("root", "script")]
    assert permissions.audience(anna).may_operate(cluster.pk)
    assert give(superuser, role="reader").json()["code"] == "right-is-lower"
    path = f"rights/{first.json()['id']}"
    assert superuser.get(path).json() == first.json()
    assert [superuser.send("DELETE", path).status_code for _ in range(2)] == [204, 404]
    assert permissions.audience(anna) == permissions.NOBODY


def test_limits_actions_and_ends_are_stored_and_listed(superuser, cluster, anna):
    values = {"role": "chosen", "actions": ["pause"], "node": "AMS-HV01", "expires_at": "2090-01-01T12:00:00.5+02:00"}
    own = give(superuser, **values).json()
    assert (own["node"], own["actions"], own["expires_at"]) == ("ams-hv01", ["pause"], "2090-01-01T10:00:00Z")
    assert give(superuser, **values).json() == own
    of_group = give(superuser, group="desk", role="use", tag="web", cluster="*").json()
    assert {permit.limit.value for permit in permissions.audience(anna).rights(cluster.pk)} == {"ams-hv01", "web"}
    for query, expected in (({"account": "anna"}, own), ({"cluster": "ams"}, own), ({"group": "Desk"}, of_group)):
        assert superuser.get("rights", **query).json()["items"] == [expected]
    first = superuser.get("rights", limit=2).json()
    rest = superuser.get("rights", after=first["next"]).json()
    assert sorted(right["role"] for right in first["items"] + rest["items"]) == ["administrator", "chosen", "use"]


def test_doubtful_input_never_gives_more_than_was_meant(superuser, anna):
    for wrong in (
        *({name: empty} for name in ("tag", "machine", "node", "cluster", "account") for empty in ("", " ", None)),
        *({"expires_at": at} for at in ("", "0001-01-01T00:00+12:00", "9999-12-31T23:59-12:00")),
        {"role": "reader", "tag": "web"},
        {"tag": "web", "node": "ams-hv01"},
        {"actions": ["start-role"]},
        {"role": "chosen"},
        {"role": "chosen", "tag": "web", "actions": ["start-role", "pause"]},
        {"machine": "DC-02", "cluster": "*"},
        {"machine": "absent"},
        {"account": "anna", "group": "Desk"},
    ):
        assert give(superuser, **wrong).status_code == 422, wrong
    assert permissions.audience(anna) == permissions.NOBODY


def test_a_token_neither_makes_nor_removes_administrators(superuser):
    other = User.objects.create_superuser("other")
    assert give(superuser, role="administrator").status_code == 422
    assert superuser.send("DELETE", f"rights/administrator-{other.pk}").json()["code"] == "right-of-administrator"
    assert set(User.objects.filter(is_superuser=True)) == {superuser.user, other}


def test_a_token_gives_nothing_to_its_owner_or_to_its_demoted_creator(anna):
    program = programs.save(None, "setup", "", {}).user
    User.objects.filter(pk=program.pk).update(is_superuser=True)
    program.groups.add(Group.objects.create(name="Programs"))
    client = ApiClient(program, Scope.ADMIN, by=anna)
    for holder in ({"account": "setup"}, {"group": "Programs"}, {"account": "anna"}, {"group": "Desk"}):
        with new_entries() as found:
            assert give(client, **holder).json()["code"] == "right-for-own-account"
        assert [entry.event for entry in found] == ["access-refused"]
    User.objects.filter(pk=anna.pk).update(is_superuser=True)
    assert give(client, group="Desk").status_code == 201


@pytest.mark.parametrize("is_general", [False, True])
def test_a_token_cannot_choose_its_own_second_person(superuser, cluster, anna, is_general):
    earlier = give(superuser, machine="DC-01").json()
    (GeneralApprovalRule(level="destroys") if is_general else ApprovalRule(cluster=cluster, level="destroys")).save()
    for values in ({}, {"cluster": "*"}, {"group": "Desk"}, {"machine": "DC-02"}, {"role": "use"}):
        assert give(superuser, **values).json()["code"] == "right-could-approve"
    assert give(superuser, machine="DC-01").json() == earlier
    assert superuser.send("DELETE", f"rights/{earlier['id']}").status_code == 204
    assert give(superuser, role="reader").status_code == 201
    assert not permissions.audience(anna).has_actions(cluster.pk)

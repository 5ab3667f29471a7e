"""The page Access: the list, giving, changing and removing rights, and the last local administrator."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Group, User
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.presenters.right_effect import abilities_on
from clustermgr.accounts.services.given_rights import rights_of
from clusters.access import company_accounts, permissions, signin
from clusters.domain.items import Role
from clusters.models import Cluster, CompanyAccount, DirectoryGroup, Grant, GroupGrant, LimitedPermission
from clusters.presenters.current_state import state_of
from tests.support.responses import text

PASSWORD = "a long test password"
GIVE, MAPPED = "/access/give/", "/access/sign-in/groups/proxy/"


@pytest.fixture
def admin(cluster) -> User:
    return User.objects.create_superuser("root", password=PASSWORD)


@pytest.fixture
def root(admin) -> Client:
    client = Client()
    client.force_login(admin)
    return client


@pytest.fixture
def erin(db) -> User:
    return User.objects.create_user("erin")


def sentence(holder, role="reader", **parts):
    who = f"{'group' if isinstance(holder, Group) else 'user'}-{holder.pk}"
    return {"who": who, "role": role, "limit": "cluster", "cluster": "ams", "end": "never", **parts}


def forget_confirmation(client):
    session = client.session
    session[signin.PROVED_AT] -= 3600
    session.save()


def mapped_person(name="frank", makes_superuser=False):
    group = Group.objects.create(name="Infrastructure")
    GroupGrant.objects.create(group=group, tier=Grant.Tier.OPERATOR)
    DirectoryGroup.objects.create(source="proxy", identifier="infra", group=group, makes_superuser=makes_superuser)
    return company_accounts.admit("proxy", name, name, "", ["infra"], timezone.now())


def test_the_list_says_how_each_right_came(root, alice):
    mapped_person()
    assert "Given directly" in text(root.get("/access/", {"q": " ALICE "}))
    page = text(root.get("/access/", {"q": "frank"}))
    assert "Member of Infrastructure" in page
    assert "Mapped from infra in" in page
    assert "alice" not in page
    assert "3 people can sign in. 3 can change a cluster." in page


def test_the_filter_by_cluster_leaves_out_people_without_access(root, alice, charlie):
    assert "charlie" in text(root.get("/access/"))
    page = text(root.get("/access/", {"cluster": "ams"}))
    assert "alice" in page
    assert "charlie" not in page


@pytest.mark.thorough
def test_a_thousand_people_need_no_more_queries_than_one(root, alice):
    def queries():
        with CaptureQueriesContext(connection) as captured:
            response = root.get("/access/")
        return len(captured), text(response)

    group = mapped_person().groups.get()
    queries()
    few, _page = queries()
    group.user_set.add(*User.objects.bulk_create(User(username=f"person-{number:04}") for number in range(1000)))
    many, page = queries()
    assert many == few
    assert "1 to 50 of 1004" in page.replace(",", "")
    assert "person-0999" in text(root.get("/access/", {"page": "9999"}))


def test_people_see_only_their_own_rights(alice, bob, admin):
    page = text(bob.get("/access/"))
    assert "Reader" in page
    assert "alice" not in page
    assert "/remove/" not in page
    assert bob.get(reverse("access-person", args=[admin.pk])).status_code == 403


def test_an_ended_right_does_not_name_its_cluster_to_its_holder(charlie, cluster):
    user = User.objects.get(username="charlie")
    LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind="cluster", action_set="operate", expires_at=timezone.now()
    )
    assert cluster.name not in text(charlie.get("/access/", {"object": "dc-02"}))


def test_plain_rights_are_stored_in_the_released_tables(root, erin, cluster):
    group = Group.objects.create(name="Desk")
    root.post(GIVE, sentence(erin))
    root.post(GIVE, sentence(erin, "operate"))
    root.post(GIVE, sentence(group, cluster="*"))
    assert list(Grant.objects.values_list("user", "cluster", "tier")) == [(erin.pk, cluster.pk, 2)]
    assert list(GroupGrant.objects.values_list("group", "cluster", "tier")) == [(group.pk, None, 1)]
    assert not LimitedPermission.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("role", "operates"), [("reader", False), ("operate", True)])
def test_a_right_ends_at_its_time(root, erin, cluster, role, operates):
    root.post(GIVE, sentence(erin, role, end="8"))
    audience, row = permissions.audience(erin), LimitedPermission.objects.get()
    assert audience.may_read(cluster.pk)
    assert audience.has_actions(cluster.pk) == operates
    assert timedelta(hours=7.9) < row.expires_at - timezone.now() <= timedelta(hours=8)
    row.full_clean()
    assert "Ends soon" in text(root.get("/access/", {"ending": "on"}))
    LimitedPermission.objects.update(expires_at=timezone.now())
    assert not permissions.audience(erin).may_read(cluster.pk)
    assert "Ended" in text(root.get("/access/"))


def test_the_effect_is_shown_without_giving_anything(root, erin):
    effect = text(root.get(f"{GIVE}effect/", sentence(erin, "use", limit="machine", value=" dc-02 ")))
    assert "Covers 1 virtual machine: DC-02." in effect
    assert "No virtual machine matches" in text(
        root.get(f"{GIVE}effect/", sentence(erin, "use", limit="tag", value="x"))
    )
    assert not LimitedPermission.objects.exists()


@pytest.mark.parametrize(("others", "is_said"), [(["shut-down"], True), (["shut-down", "start-role"], False)])
def test_a_right_to_restart_says_what_it_lacks(root, erin, others, is_said):
    lack = "A restart also needs the rights to shut down and to start."
    right = sentence(erin, "chosen", actions=["restart-machine", *others])
    assert (lack in text(root.get(f"{GIVE}effect/", right))) == is_said
    root.post(GIVE, right)
    state = state_of(Cluster.objects.get())
    rights = frozenset({rights_of(erin)[0].permit})
    assert (dict(abilities_on(rights, state, state.find(Role, "dc-02")))["Restart"] == lack) == is_said


def test_the_page_of_a_person_shows_the_permitted_actions_of_a_machine(root, erin):
    page = root.post(GIVE, sentence(erin, "use", limit="machine", value="DC-02")).url

    def permitted(name):
        ((_cluster, _item, abilities),) = root.get(page, {"object": name}).context["objects"]
        return {label for label, refusal in abilities if not refusal}

    assert permitted("DC-02") == {"Open the VM console", "Start", "Shut down", "Restart"}
    assert permitted("DC-01") == set()


def test_only_actions_that_the_limit_allows_are_stored(root, erin):
    root.post(GIVE, sentence(erin, "chosen", limit="tag", value="web", actions=["start-role", "pause-drain"]))
    assert LimitedPermission.objects.get().actions == ["start-role"]


@pytest.mark.slow
def test_wrong_sentences_name_their_cause(root, erin):
    cases = {
        "Select a person or group": {"who": "user-999"},
        "Select a cluster": {"cluster": "gone"},
        "has no virtual machine": {"limit": "machine", "value": "nothing"},
        "has no node": {"limit": "node", "value": "DC-02"},
        "Select the cluster": {"limit": "node", "value": "ams-hv01", "cluster": "*"},
        "Enter one tag": {"limit": "tag", "value": "a,b"},
        "Enter the tag": {"limit": "tag", "value": "  "},
        "today or later": {"end": "date", "date": "2020-01-01"},
        "valid date": {"end": "date", "date": "soon"},
        "at least one action": {"role": "chosen"},
        "Select a person.": sentence(Group.objects.create(name="Desk"), "administrator"),
    }
    for cause, parts in cases.items():
        response = root.post(GIVE, {**sentence(erin, "use"), **parts})
        assert response.status_code == 422, cause
        assert cause in text(response)
    assert not LimitedPermission.objects.exists()


def test_giving_never_lowers_a_right_but_changing_does(root, alice):
    grant = Grant.objects.get()
    assert "already has this right or a higher one" in text(root.post(GIVE, sentence(grant.user)))
    address = reverse("access-change", args=["person", grant.pk])
    assert "Allows every action" in text(root.get(address))
    root.post(address, sentence(grant.user))
    assert Grant.objects.get().tier == Grant.Tier.READER


def test_a_change_can_keep_the_end(root, erin):
    root.post(GIVE, sentence(erin, "use", end="168"))
    old = LimitedPermission.objects.get()
    root.post(reverse("access-change", args=["limited", old.pk]), sentence(erin, "operate-machines", end="keep"))
    assert list(LimitedPermission.objects.values_list("action_set", "expires_at")) == [
        ("operate-machines", old.expires_at)
    ]


def test_removing_names_the_rights_that_remain(root, cluster):
    grant = Grant.objects.create(user=mapped_person(), cluster=cluster, tier=Grant.Tier.READER)
    address = reverse("access-remove", args=["person", grant.pk])
    assert "Other rights continue to apply: Operator: All clusters." in text(root.get(address))
    root.post(address)
    assert not Grant.objects.exists()


@pytest.mark.slow
def test_every_change_needs_a_recent_confirmation(root, alice, erin):
    grant, mapping = Grant.objects.get(), mapped_person().groups.get().directory_groups.get()
    forget_confirmation(root)
    for address, fields in {
        GIVE: sentence(erin, "administrator"),
        reverse("access-change", args=["person", grant.pk]): sentence(grant.user),
        reverse("access-remove", args=["person", grant.pk]): {},
        MAPPED: {"identifier": "desk", "new_group": "Desk"},
        reverse("access-new-group"): {"name": "Desk", "reader": "1"},
        f"{MAPPED}{mapping.pk}/remove/": {},
    }.items():
        assert 'name="password"' in text(root.get(address))
        assert root.post(address, fields).status_code == 422, address
    assert root.post(GIVE, {**sentence(erin, "administrator"), "password": "wrong"}).status_code == 422
    assert (Grant.objects.get().tier, DirectoryGroup.objects.count()) == (Grant.Tier.OPERATOR, 1)
    assert not User.objects.get(pk=erin.pk).is_superuser
    root.post(GIVE, {**sentence(erin, "administrator"), "password": PASSWORD})
    assert User.objects.get(pk=erin.pk).is_superuser


@pytest.mark.slow
def test_names_stay_text(root):
    name = "<img src=x>"
    user, group = User.objects.create_user(name), Group.objects.create(name=name)
    user.groups.add(group)
    root.post(GIVE, sentence(group, "use", limit="tag", value=name))
    root.post(MAPPED, {"identifier": name, "group": group.pk})
    right, mapping = LimitedPermission.objects.get().pk, DirectoryGroup.objects.get().pk
    pages = ["", f"people/{user.pk}/?object={name}", f"groups/{group.pk}/", "give/", "view-as/"]
    pages += [f"rights/limited/{right}/", f"rights/limited/{right}/remove/"]
    for address in (*(f"/access/{page}" for page in pages), MAPPED, f"{MAPPED}{mapping}/remove/"):
        content = root.get(address).content.decode()
        assert "&lt;img" in content, address
        assert name not in content, address


# The last local administrator


def attempts_to_remove(client, user):
    page = f"/admin/auth/user/{user.pk}"
    fields = {"username": user.username, "date_joined_0": "2026-01-01", "date_joined_1": "12:00", "is_staff": "on"}
    selection = {"action": "delete_selected", "_selected_action": [user.pk], "post": "yes"}
    return [
        lambda: client.post(reverse("access-remove", args=["administrator", user.pk])),
        lambda: client.post(f"{page}/change/", {**fields, "is_active": "on"}),
        lambda: client.post(f"{page}/change/", {**fields, "is_superuser": "on"}),
        lambda: client.post(f"{page}/password/", {"usable_password": "false", "unset-password": "1"}),
        lambda: client.post(f"{page}/delete/", {"post": "yes"}),
        lambda: client.post("/admin/auth/user/", selection),
    ]


def is_working_administrator(user):
    return User.objects.filter(pk=user.pk, is_active=True, is_superuser=True, password=user.password).exists()


@pytest.mark.slow
def test_the_last_local_administrator_stays(root, admin):
    mapped_person(makes_superuser=True)
    User.objects.create_superuser("disabled", password=PASSWORD, is_active=False)
    User.objects.create_superuser("without-password")
    for attempt in attempts_to_remove(root, admin):
        assert "One active local administrator" in text(attempt())
        assert is_working_administrator(admin)


@pytest.mark.slow_variants
@pytest.mark.parametrize("way", range(6))
def test_another_local_administrator_can_be_removed(root, way):
    other = User.objects.create_superuser("other", password=PASSWORD)
    assert attempts_to_remove(root, other)[way]().status_code == 302
    assert not is_working_administrator(other)


def test_an_administrator_of_a_mapped_group_is_changed_there(root):
    person = mapped_person(makes_superuser=True)
    assert "A mapped group makes" in text(root.post(reverse("access-remove", args=["administrator", person.pk])))
    assert User.objects.get(pk=person.pk).is_superuser


def test_limited_permissions_can_be_added_in_the_administration(root, erin):
    address = "/admin/clusters/limitedpermission/"
    fields = {"limit_kind": "tag", "limit_value": "web", "action_set": "chosen", "actions": ["start-role"]}
    assert "Select a person or a group" in text(root.post(f"{address}add/", fields))
    root.post(f"{address}add/", {**fields, "user": erin.pk})
    assert LimitedPermission.objects.get().permit.actions == {"start-role"}
    assert "erin" in text(root.get(address))


# Mapped groups


def test_a_mapping_applies_to_known_people_immediately(root):
    person = mapped_person()
    mapping = DirectoryGroup.objects.get()
    root.post(MAPPED, {"identifier": " infra ", "new_group": "Admins", "makes_superuser": "on"})
    assert User.objects.get(pk=person.pk).is_superuser
    second = DirectoryGroup.objects.get(group__name="Admins")
    root.post(f"{MAPPED}{second.pk}/", {"identifier": "others", "group": second.group_id, "makes_superuser": "on"})
    assert not User.objects.get(pk=person.pk).is_superuser
    assert "can no longer sign in: frank" in text(root.get(f"{MAPPED}{mapping.pk}/remove/"))
    root.post(f"{MAPPED}{mapping.pk}/remove/")
    assert CompanyAccount.objects.get().removed_at
    assert Group.objects.count() == 2


def test_wrong_mappings_name_their_cause(root):
    group = mapped_person().groups.get()
    for cause, fields in {
        "mapped already": {"identifier": "infra", "group": group.pk},
        "A group with this name exists": {"identifier": "new", "new_group": "INFRASTRUCTURE"},
        "Enter a name for the new group": {"identifier": "new"},
        "Enter the group of the source": {"identifier": " ", "group": group.pk},
    }.items():
        assert cause in text(root.post(MAPPED, fields))
    assert (DirectoryGroup.objects.count(), Group.objects.count()) == (1, 1)
    assert root.get("/access/sign-in/groups/openid-7/").status_code == 404


def test_a_new_group_reads_all_clusters_only_if_asked(root):
    address = reverse("access-new-group")
    root.post(address, {"name": "Plain"})
    root.post(address, {"name": "Desk", "reader": "1"})
    assert "already exists" in text(root.post(address, {"name": "Plain", "reader": "1"}))
    assert list(GroupGrant.objects.values_list("group__name", "cluster", "tier")) == [("Desk", None, Grant.Tier.READER)]


NEW_ACCOUNT = {"username": "finn", "usable_password": "false"}


def test_the_empty_list_offers_a_new_account(root):
    empty = root.get("/access/").text.partition("Only you have access")[2]
    assert f'href="{reverse("admin:auth_user_add")}"' in empty


def test_a_new_account_leads_to_give_access_with_the_person_selected(root):
    page = root.post(reverse("admin:auth_user_add"), NEW_ACCOUNT | {"_save": "Save"}, follow=True)
    finn = User.objects.get(username="finn")
    assert page.redirect_chain == [(f"{GIVE}?who=user-{finn.pk}", 302)]
    assert f'value="user-{finn.pk}" selected' in page.text
    assert "The account finn exists, but has no access to a cluster yet." in page.text
    Grant.objects.create(user=finn, cluster=Cluster.objects.get(slug="ams"), tier=1)
    assert "has no access" not in root.get(GIVE, {"who": f"user-{finn.pk}"}).text


@pytest.mark.parametrize(("button", "end"), [("_continue", "/change/"), ("_addanother", "/add/")])
def test_the_other_buttons_of_a_new_account_stay_in_the_administration(root, button, end):
    assert root.post(reverse("admin:auth_user_add"), NEW_ACCOUNT | {button: "1"}).headers["Location"].endswith(end)

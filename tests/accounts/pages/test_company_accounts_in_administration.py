"""The administration pages change users and groups that a company sign-in manages."""

import pytest
from django.contrib.auth.models import Group, User
from django.utils import timezone

from clusters.access import company_accounts
from clusters.models import CompanyAccount, DirectoryGroup, Inquiry
from vms.models import ScreenTicket


@pytest.fixture
def anna(db):
    for name in ("readers", "admins"):
        group = Group.objects.create(name=name)
        DirectoryGroup.objects.create(source="proxy", identifier=name, group=group, makes_superuser=name == "admins")
    return admit()


def admit():
    return company_accounts.admit("proxy", "anna", "anna", "", ("readers", "admins"), timezone.now())


def save(browser, user, **fields):
    joined = {"date_joined_0": "2026-01-01", "date_joined_1": "00:00"}
    return browser.post(f"/admin/auth/user/{user.pk}/change/", {"username": user.username, **joined, **fields})


def test_a_user_who_has_just_opened_a_dialog_and_a_screen_can_be_deleted(admin_client, cluster):
    user, now = User.objects.create_user("colleague"), timezone.now()
    Inquiry.objects.create(key="asked", cluster=cluster, commands=[], asked_by=user, asked_at=now)
    ScreenTicket.objects.create(digest="shown", cluster=cluster, role="web", user=user, valid_until=now)
    assert admin_client.post(f"/admin/auth/user/{user.pk}/delete/", {"post": "yes"}).status_code == 302
    assert not User.objects.filter(username="colleague").exists()


def test_deleting_a_group_ends_what_its_mapping_gave(anna, admin_client):
    def delete(name):
        admin_client.post(f"/admin/auth/group/{Group.objects.get(name=name).pk}/delete/", {"post": "yes"})
        anna.refresh_from_db()
        return anna.is_superuser, anna.is_active

    assert delete("admins") == (False, True)
    assert delete("readers") == (False, False)


@pytest.mark.slow_variants
@pytest.mark.parametrize("fields", [{"is_active": "on"}, {}], ids=["active", "not active"])
def test_a_removed_person_stays_disabled_and_returns_only_if_active(anna, admin_client, fields):
    company_accounts.remove(CompanyAccount.objects.get(), timezone.now())
    page = admin_client.get(f"/admin/auth/user/{anna.pk}/change/")
    assert "Single sign-on has ended the access" in page.text
    assert page.context["adminform"].form["is_active"].value()
    assert save(admin_client, anna, **fields).status_code == 302
    assert not User.objects.get(pk=anna.pk).is_active
    assert admit().is_active is bool(fields)


def test_a_user_of_a_company_sign_in_can_be_deleted(anna, admin_client):
    admin_client.post(f"/admin/auth/user/{anna.pk}/delete/", {"post": "yes"})
    assert not CompanyAccount.objects.exists()


def test_a_company_account_cannot_be_deleted_without_its_user(anna, admin_client):
    account = CompanyAccount.objects.get()
    address = "/admin/clusters/companyaccount/"
    assert admin_client.post(f"{address}{account.pk}/delete/", {"post": "yes"}).status_code == 403
    admin_client.post(address, {"action": "delete_selected", "_selected_action": account.pk, "post": "yes"})
    assert CompanyAccount.objects.exists()

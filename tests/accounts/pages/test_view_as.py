"""A superuser sees the console as another person, and can change nothing meanwhile."""

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from clusters.access import permissions
from clusters.live import page_views, visitors
from clusters.models import AuditEntry, Grant, Operation
from tests.clusters.pages.access.test_permissions import (
    CLUSTER_ADDRESSES,
    FIELDS,
    SUPERUSER_ADDRESSES,
    USER_ADDRESSES,
    address,
)
from tests.support.responses import text

START, STOP = "/access/view-as/", "/access/view-as/stop/"
BAND = "You cannot change anything in this view."


@pytest.fixture
def root(cluster) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


@pytest.fixture
def as_alice(root, alice) -> Client:
    assert root.post(START, {"person": " Alice "}).url == "/"
    return root


def test_pages_are_those_of_the_person(root, charlie, cluster):
    root.post(START, {"person": "charlie"})
    page = text(root.get("/"))
    assert BAND in page
    assert cluster.name not in page
    assert root.get("/clusters/ams/").status_code == 404
    root.post(STOP)
    assert BAND not in text(root.get("/clusters/ams/"))


def test_menus_are_those_of_the_person(root, bob):
    own = text(root.get(address("menu")))
    root.post(START, {"person": "bob"})
    assert text(root.get(address("menu"))) == text(bob.get(address("menu"))) != own


@pytest.mark.slow
def test_every_post_is_refused(as_alice):
    general = {**USER_ADDRESSES, **SUPERUSER_ADDRESSES}
    addresses = [reverse(name, args=args) for name, args in general.items() if name != "view-as-stop"]
    addresses += [*map(address, CLUSTER_ADDRESSES), "/admin/auth/group/add/", "/accounts/password_change/"]
    for path in addresses:
        response = as_alice.post(path, FIELDS, headers={"HX-Request": "true", "HX-Target": "dialog"})
        assert (response.status_code, "Nothing was changed" in text(response)) == (403, True), path
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_screens_and_personal_pages_stay_closed(as_alice):
    paths = [address(name) for name in ("machine-screen", "machine-screen-rdp", "machine-screen-picture", "logs")]
    paths += ["/tokens/", "/tokens/new/", "/sessions/", "/admin/", "/accounts/password_change/", START]
    for path in paths:
        response = as_alice.get(path)
        assert response.status_code == 403, path
        assert "not part of the view" in text(response)
        assert BAND in text(response)


def test_open_screens_of_the_superuser_close(root, alice):
    def acting():
        return visitors.acting_user({"user": User.objects.get(username="root"), "session": root.session})

    assert acting()
    root.post(START, {"person": "alice"})
    assert acting() is None


def test_start_and_end_are_recorded_for_the_superuser(as_alice):
    as_alice.post(STOP)
    entries = AuditEntry.objects.filter(event="viewed-as").order_by("pk")
    assert [(entry.person, entry.subject, entry.details["view"]) for entry in entries] == [
        ("root", "alice", "started"),
        ("root", "alice", "ended"),
    ]


def test_live_updates_have_the_permissions_of_the_person(root, bob, charlie):
    def view():
        scope = {"user": User.objects.get(username="root"), "session": root.session}
        return visitors._find_view_now(scope, "/clusters/ams/roles/", "en")

    own = view()
    root.post(START, {"person": "bob"})
    audience = permissions.audience(User.objects.get(username="bob"))
    assert view() == page_views.view_of("/clusters/ams/roles/", audience, "en") != own
    Grant.objects.all().delete()
    assert view() is None
    root.post(STOP)
    assert view() == own


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "change"),
    [("alice", {"is_active": False}), ("alice", {"is_superuser": True}), ("root", {"is_superuser": False})],
)
def test_a_changed_account_ends_the_view_without_serving_the_request(as_alice, name, change):
    User.objects.filter(username=name).update(**change)
    assert "The view has ended" in text(as_alice.post(address("do"), FIELDS))
    assert not Operation.objects.exists()
    assert BAND not in text(as_alice.get("/"))


def test_forms_of_other_tabs_do_not_work_after_the_view(as_alice):
    as_alice.get("/")
    headers = {"X-CSRFToken": as_alice.cookies["csrftoken"].value}
    as_alice.handler.enforce_csrf_checks = True
    assert as_alice.post(STOP, headers=headers).status_code == 302
    assert as_alice.post(address("do"), FIELDS, headers=headers).status_code == 403


@pytest.mark.slow
def test_only_enabled_people_who_are_not_superusers_can_be_viewed(root):
    User.objects.create_user("gone", is_active=False)
    for name, cause in {"gone": "is disabled", "root": "is an administrator", "x": "There is no account"}.items():
        assert cause in text(root.post(START, {"person": name}))
    assert BAND not in text(root.get("/"))


def test_signing_out_ends_the_session_of_the_superuser_only(as_alice, alice):
    as_alice.post(reverse("logout"))
    assert as_alice.get("/").status_code == 302
    assert alice.get("/").status_code == 200

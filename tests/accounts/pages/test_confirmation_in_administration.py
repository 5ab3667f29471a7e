"""The Django admin asks people to confirm that it is them before they give access. No entered value is lost."""

from base64 import urlsafe_b64decode

import pytest
from django.contrib import admin
from django.contrib.auth.models import Group, Permission, User
from django.test import Client, RequestFactory

from clustermgr.server.admin_confirmation import GUARDED
from clusters.views.confirmation_page import ENTERED
from tests.accounts.factors.steps import PASSWORD, code, give_app, make_old
from tests.bulk.office import hidden_fields

pytestmark = pytest.mark.django_db

USERS = "/admin/auth/user/"
NEW_PASSWORD = 'another <long> "password" & ü'
ACCOUNT = {"username": "bert", "usable_password": "true", "password1": NEW_PASSWORD, "password2": NEW_PASSWORD}
GIVE_NO_ACCESS = {
    *("alertmessage", "alertrule", "quiethours", "silence"),
    *("firststeps", "hiddencolumns", "listorder", "savedquery", "storedanswer"),
    *("pairingcode", "screen"),  # they can only be deleted
}


@pytest.fixture
def old_session():
    client = Client(enforce_csrf_checks=True)
    client.force_login(User.objects.create_superuser("anna", password=PASSWORD))
    client.get(f"{USERS}add/")
    client.defaults["HTTP_X_CSRFTOKEN"] = client.cookies["csrftoken"].value
    make_old(client)
    return client


def asks(response):
    return f'name="{ENTERED}"' in response.text


def confirm(client, page, **proof):
    return client.post(page.wsgi_request.get_full_path(), hidden_fields(page) | proof)


def test_each_table_that_can_be_changed_is_guarded_or_gives_no_access():
    request = RequestFactory().get("/")
    request.user = User.objects.create_superuser("anna")
    changeable = {
        page.opts.label_lower.replace(".", "_")
        for page in admin.site._registry.values()
        if any(getattr(page, f"has_{verb}_permission")(request) for verb in ("add", "change", "delete"))
    }
    assert changeable == {*GUARDED, *(f"clusters_{name}" for name in GIVE_NO_ACCESS)}


@pytest.mark.slow_variants
@pytest.mark.parametrize("table", GUARDED)
def test_lists_open_but_forms_and_actions_ask(old_session, table):
    listed = f"/admin/{table.replace('_', '/')}/"
    response = old_session.get(listed)
    assert (response.status_code, asks(response)) == (200, False)
    assert asks(old_session.post(listed, {"action": "delete_selected", "_selected_action": "1", "post": "yes"}))
    for form in ("add/", "1/change/", "1/delete/"):
        assert asks(old_session.get(listed + form))
        assert asks(old_session.post(listed + form, {"post": "yes"}))


def test_the_password_of_another_person_stays(old_session):
    bert = User.objects.create_user("bert", password=PASSWORD)
    assert asks(old_session.get(f"{USERS}{bert.pk}/password/"))
    assert asks(old_session.post(f"{USERS}{bert.pk}/password/", ACCOUNT))
    assert User.objects.get(pk=bert.pk).password == bert.password


def test_the_form_opens_after_the_confirmation(old_session):
    response = confirm(old_session, old_session.get(f"{USERS}add/?_popup=1"), password=PASSWORD)
    assert response.url == f"{USERS}add/?_popup=1"
    assert 'name="username"' in old_session.get(response.url).text


def test_an_open_form_is_saved_after_the_confirmation_also_with_a_wrong_attempt(old_session):
    page = old_session.post(f"{USERS}add/", ACCOUNT)
    assert (page.status_code, "no-store" in page["Cache-Control"]) == (422, True)
    for proof, error in {"": "Enter your password again to", "a slip": "The password is wrong."}.items():
        page = confirm(old_session, page, password=proof)
        assert error in page.text
    assert not User.objects.filter(username="bert").exists()
    assert confirm(old_session, page, password=PASSWORD).status_code == 302
    assert User.objects.get(username="bert").check_password(NEW_PASSWORD)


def test_an_action_keeps_all_selected_rows(old_session):
    groups = [Group.objects.create(name=name).pk for name in "abc"]
    fields = {"action": "delete_selected", "_selected_action": groups[:2], "post": "yes"}
    page = old_session.post("/admin/auth/group/", fields)
    assert Group.objects.count() == 3
    confirm(old_session, page, password=PASSWORD)
    assert Group.objects.get().name == "c"


def test_a_code_confirms_too(old_session):
    give_app(User.objects.get())
    confirm(old_session, old_session.post(f"{USERS}add/", ACCOUNT), confirmation_code=code())
    assert User.objects.filter(username="bert").exists()


def test_the_page_does_not_reveal_the_entered_values_and_they_serve_no_other_page(old_session):
    entered = hidden_fields(old_session.post(f"{USERS}add/", ACCOUNT))[ENTERED]
    assert b"password1" not in entered.encode() + urlsafe_b64decode(entered.partition(":")[0] + "==")
    response = old_session.post(f"{USERS}{User.objects.get().pk}/password/", {ENTERED: entered, "password": PASSWORD})
    assert (response.status_code, User.objects.get().check_password(PASSWORD)) == (400, True)


def test_damaged_values_are_refused(old_session):
    assert old_session.post(f"{USERS}add/", {ENTERED: "username=bert", "password": PASSWORD}).status_code == 400


@pytest.mark.slow
def test_readers_are_not_asked_and_cannot_save(old_session):
    anna = User.objects.get()
    User.objects.update(is_superuser=False)
    anna.user_permissions.set(Permission.objects.all())
    response = old_session.get(f"{USERS}{anna.pk}/change/")
    assert (response.status_code, asks(response)) == (200, False)
    assert old_session.post(f"{USERS}add/", ACCOUNT).status_code == 403

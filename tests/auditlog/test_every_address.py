"""Every address that changes something has an entry for its act and for its refusal."""

import json
import re
from functools import cache
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from django.apps import apps
from django.contrib import admin
from django.contrib.auth.models import Permission, User
from django.db import transaction
from django.test import Client, RequestFactory
from django.urls import get_resolver, reverse
from django.utils import timezone

from clustermgr.auditlog.services import connections
from clustermgr.bulk.admin import selecting
from clustermgr.maintenance.services.logs import downloads
from clustermgr.server.api.endpoints import ROUTES
from clusters.audit.changes import RECORDED
from clusters.domain.audit.events import REFUSALS
from clusters.domain.commands import StopRole
from clusters.domain.operations import Status
from clusters.domain.requests.scopes import Scope
from clusters.models import Claim, Cluster, Incident, Operation, Source
from clusters.operations import services
from tests.auditlog.acts import IN_OWN_TESTS, STORIES, WITHOUT_ACT
from tests.auditlog.stored import new_entries
from tests.rehearsals.copies.originals import browser_of
from tests.support import sample_incident
from tests.support.api_client import ApiClient
from tests.support.bulk_forms import MACHINES, confirm_preview, preview_of
from tests.support.form_fields import Fields
from vms.models import VirtualMachine

CHANGING_ROUTES = [route for route in ROUTES if route.method != "GET"]
REFUSED = {event.value for event in REFUSALS}


class Rows(dict):
    """Fills the gaps in the addresses and values of `acts.py`."""

    def __missing__(self, name):
        cluster = Cluster.objects.get(slug="ams")
        if name in ("open", "failed"):
            operation = services.request(cluster, StopRole("dc-01"), User.objects.get(username="root"))
            if name == "failed":
                end_operations(Status.FAILED)
            return operation.key
        if name == "incident":
            Incident.objects.all().delete()
            return sample_incident.store(cluster, sample_incident.incident()).pk
        if name == "download":
            return downloads.latest(cluster, timezone.now()).token
        row = apps.get_model("auth" if name == "User" else "clusters", name).objects.order_by("pk").last()
        return row.key if name in ("Operation", "Approval") else row.pk


def end_operations(status):
    Operation.objects.filter(ended_at=None).update(status=status, ended_at=timezone.now())
    Claim.objects.all().delete()


@pytest.fixture
def people(root, alice, bob, charlie, monkeypatch, settings):
    """A browser and a token for each user."""
    monkeypatch.setattr(connections, "send_stream", lambda target, content: None)
    monkeypatch.setattr("clustermgr.alerts.services.trial.send", lambda address, now: None)
    browsers = {"root": root, "alice": alice, "bob": bob}
    scopes = {"root": Scope.ADMIN, "alice": Scope.DESTROY, "bob": Scope.READ}
    return {name: (browsers[name], ApiClient(User.objects.get(username=name), scopes[name])) for name in browsers}


def send(person, method, path, values):
    browser, api = person
    Source.objects.update(seen_at=timezone.now())  # no controller keeps the state current
    if path.startswith("/api/"):
        headers = {"Authorization": f"Bearer {api.text}"}
        return Client().generic(method, urlsplit(path).path, json.dumps(values), "application/json", headers=headers)
    return browser.post(path, values)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("story", STORIES)
def test_each_act_and_its_refusal_have_an_entry(people, story):
    for act in STORIES[story]:
        path = act.path.format_map(Rows())
        values = {
            name: one.format_map(Rows()) if isinstance(one, str) else one for name, one in (act.values or {}).items()
        }
        with transaction.atomic(), new_entries() as of_reader:
            is_refused = "logout" not in path and send(people["bob"], act.method, path, values).status_code >= 400
        assert not is_refused or [entry.person for entry in of_reader if entry.event in REFUSED] == ["bob"], path
        with new_entries() as found:
            answer = send(people[act.by], act.method, path, values)
        events = {entry.event for entry in found}
        assert (answer.status_code < 400, act.event in events, events & REFUSED) == (True, True, set()), (
            path,
            [entry.details for entry in found],
        )
        assert act.by in {entry.person for entry in found}, path
        end_operations(Status.SUCCEEDED)


def patterns(found, prefix="/"):
    for pattern in found:
        if hasattr(pattern, "url_patterns"):
            yield from patterns(pattern.url_patterns, prefix + str(pattern.pattern))
        else:
            yield pattern.name, prefix + str(pattern.pattern)


@cache
def pages():
    """Return the name and an example of each address outside the administration and the API."""
    named = ((name, route) for name, route in patterns(get_resolver().url_patterns) if not route.startswith("/admin/"))
    return [
        (name, re.sub("<[^>]*>", "1", route.replace("clusters/<slug:slug>", "clusters/ams"))) for name, route in named
    ]


def name_of(act):
    path = re.sub(r"\{\w+\}", "1", urlsplit(act.path).path)
    if not path.startswith("/api/"):
        return get_resolver().resolve(path).url_name
    routes = (route for route in CHANGING_ROUTES if route.method == act.method)
    return next(one.view.__name__ for one in routes if re.fullmatch(re.sub(r"\{.*?\}", "[^/]+", one.path), path[8:]))


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:The default verify_top_origin")
def test_every_address_that_accepts_changes_is_listed_and_records_wrong_input(root, cluster):
    accepting = {route.view.__name__ for route in CHANGING_ROUTES if "/actions/" not in route.path}
    for name, path in pages():
        with transaction.atomic():
            with new_entries() as found:
                status = root.post(path, HTTP_HOST="localhost").status_code if name != "logout" else 302
            transaction.set_rollback(True)
        if status != 405:
            accepting.add(name)
            assert status < 400 or {entry.event for entry in found} & REFUSED, path
    listed = {name_of(act) for story in STORIES.values() for act in story} - {"action_set_priority"}
    assert accepting == {*listed, *" ".join(IN_OWN_TESTS.values()).split(), *WITHOUT_ACT}
    assert [name for name in IN_OWN_TESTS if not (Path(__file__).parents[1] / name).exists()] == []


@pytest.mark.slow
def test_every_changing_address_of_the_api_records_refusals(people):
    for route in (route for route in CHANGING_ROUTES if route.scope is not Scope.READ):
        path = "/api/v1/" + re.sub(r"\{.*?\}", "1", route.path.replace("{cluster}", "ams"))
        for name, event in (("bob", "access-refused"), ("root", "change-refused")):
            with new_entries() as found:
                answer = send(people[name], route.method, path, {"objects": ["absent"]})
            is_accepted = name == "root" and answer.status_code < 400  # some addresses read no body
            assert is_accepted or [(one.person, one.event) for one in found] == [(name, event)], path


def administration(user):
    request = RequestFactory().get("/")
    request.user = user
    return [(model, page, request) for model, page in admin.site._registry.items()]


def test_every_change_in_the_administration_is_of_a_kind_that_is_recorded(root):
    for model, page, request in administration(User.objects.get(username="root")):
        if page.has_add_permission(request) or page.has_change_permission(request):
            assert model._meta.label in RECORDED
        for name, action in page.get_actions(request).items():
            is_bulk = getattr(action.func, "func", None) is selecting.begin  # requests operations
            is_deletion = name == "delete_selected" and "audit" in action.func.__code__.co_filename
            assert is_bulk or is_deletion or (model.__name__, name) in {("Operation", "cancel"), ("ApiToken", "end")}


@pytest.mark.thorough
def test_actions_of_the_administration_have_entries(root, bob, cluster):
    machine, token = VirtualMachine.objects.get(name="DC-02"), ApiClient(User.objects.get(username="bob")).token
    User.objects.filter(username="bob").update(is_staff=True)
    User.objects.get(username="bob").user_permissions.set(Permission.objects.all())
    services.request(cluster, StopRole("dc-01"), User.objects.get(username="root"))
    for row, action, event in (
        (Operation.objects.get(), "cancel", "cancel-requested"),
        (token, "end", "token-changed"),
    ):
        path = reverse(f"admin:{row._meta.app_label}_{row._meta.model_name}_changelist")
        for browser, expected in ((bob, "access-refused"), (root, event)):
            with new_entries(expected) as found:
                browser.post(path, {"action": action, "_selected_action": row.pk})
            assert found, (action, expected)
    with new_entries("access-refused") as found:
        bob.post(MACHINES, Fields(preview_of(bob, "stop-machine", [machine.pk]).text).values | {"confirm": "1"})
    assert found
    with new_entries("operation-requested") as found:
        confirm_preview(root, preview_of(root, "stop-machine", [machine.pk]))
    assert found


@pytest.mark.thorough
def test_every_table_of_the_administration_records_refused_changes(bob):
    user = User.objects.get(username="bob")
    User.objects.filter(pk=user.pk).update(is_staff=True)
    browser = browser_of(user)
    for model, _page, _request in administration(user):
        name = f"admin:{model._meta.app_label}_{model._meta.model_name}"
        with new_entries("access-refused") as found:
            browser.post(reverse(f"{name}_add"))
        assert [entry.person for entry in found] == ["bob"], name

"""While the database can store nothing, everything that only reads still works, also for old sessions and tokens."""

import re
from contextlib import contextmanager
from datetime import timedelta

import pytest
from django.contrib import admin
from django.contrib.auth.models import User
from django.db import OperationalError, connection, transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.models import FactorRule
from clustermgr.server.api.endpoints import ROUTES
from clustermgr.walls.models import Screen, Wall
from clusters.access.signin import SEEN_AT
from clusters.domain.requests.scopes import Scope
from clusters.models import ApiToken, Grant, Source
from tests.clusters.pages.access import test_permissions as table
from tests.fixtures.api import user_with
from tests.support.api_client import ApiClient, all_parts
from tests.walls.live.test_screens import pair

pytestmark = pytest.mark.slow
WRITES = re.compile(r"\s*(INSERT|UPDATE|DELETE)", re.IGNORECASE)
IDS = {"cluster": "ams", "node": "ams-hv01", "role": "dc-02", "machine": "dc-02", "disk": "csv-02"}
PAGES_THAT_WRITE = {
    "/access/audit/entries.csv",
    "/access/audit/entries.jsonl",
    "/clusters/add/",
    "/clusters/ams/roles/dc-02/screen/picture/",
}
ROUTES_THAT_WRITE = {"audit", "clusters/ams/logs", "clusters/ams/setup", "clusters/ams/failure-forecast/ams-hv01"}
"""Exports and pictures need their audit entry. The wizard stores its draft, and a forecast its inquiry."""


@pytest.fixture(autouse=True)
def one_connection(monkeypatch):
    """Keep the connection to PostgreSQL after an error, because the data of the test is in its open transaction."""
    monkeypatch.setattr(connection, "close", lambda: None)


@pytest.fixture
def api(cluster):
    return ApiClient(user_with("alice", cluster, Grant.Tier.OPERATOR))


@contextmanager
def full_disk():
    def refuse_writes(execute, sql, *others):
        if WRITES.match(sql):
            raise OperationalError("database or disk is full")
        return execute(sql, *others)

    with connection.execute_wrapper(refuse_writes):
        yield


def old_browser(user):
    """Return a browser whose last activity was stored an hour ago."""
    browser = Client(raise_request_exception=False)
    browser.force_login(user)
    session = browser.session
    session[SEEN_AT] = int(timezone.now().timestamp()) - 3600
    session.save()
    return browser


def pages():
    yield from map(table.address, table.CLUSTER_ADDRESSES)
    yield from (reverse(name, args=args) for name, args in (table.USER_ADDRESSES | table.SUPERUSER_ADDRESSES).items())
    yield from ("/health/", "/health/details/", "/metrics", "/admin/", reverse("factors"))
    yield from (reverse(f"admin:{m._meta.app_label}_{m._meta.model_name}_changelist") for m in admin.site._registry)


def unavailable(get, addresses):
    """Return the addresses that fail on a full disk, and the number of those that succeed."""
    statuses = {}
    for address in addresses:
        with transaction.atomic(), full_disk():
            statuses[address] = get(address).status_code
    return {address for address, status in statuses.items() if status >= 500}, list(statuses.values()).count(200)


@pytest.mark.thorough
def test_every_page_can_be_read_with_an_old_session(cluster):
    failing, working = unavailable(old_browser(User.objects.create_superuser("root")).get, pages())
    assert failing == PAGES_THAT_WRITE
    assert working > 150


@pytest.mark.thorough
def test_every_address_of_the_api_can_be_read_with_an_old_token(cluster):
    superuser = ApiClient(User.objects.create_superuser("root"), Scope.ADMIN)
    ApiToken.objects.update(last_used_at=timezone.now() - timedelta(hours=1))
    paths = (route.path for route in ROUTES if route.method == "GET")
    addresses = (re.sub(r"\{(?:\w+:)?(\w+)\}", lambda name: IDS.get(name[1], "1"), path) for path in paths)
    failing, working = unavailable(superuser.get, addresses)
    assert failing == ROUTES_THAT_WRITE
    assert working > 40


def test_a_sorted_list_can_be_read_in_parts(api):
    query = {"sort": "-name", "limit": 7}
    with full_disk():
        items = all_parts(api, "clusters/ams/roles", **query)
    assert len(items) > 7
    assert [item["id"] for item in items] == [item["id"] for item in all_parts(api, "clusters/ams/roles", **query)]


def test_new_rights_apply_at_once_and_the_key_of_the_session_is_renewed_later(api):
    browser = old_browser(api.user)
    key = browser.session.session_key
    Grant.objects.all().delete()
    with full_disk():
        assert (browser.get("/clusters/ams/roles/").status_code, browser.session.session_key) == (404, key)
    browser.get("/")
    assert browser.session.session_key != key


def test_a_person_who_must_set_up_a_second_factor_can_read(api):
    browser = old_browser(api.user)
    FactorRule.objects.update_or_create(pk=1, defaults={"required_for": "operators"})
    with full_disk():
        assert browser.get("/clusters/ams/roles/").status_code == 200


def test_a_screen_shows_its_wall(cluster):
    screen = pair(Wall.objects.create(name="Room", slug="room"))
    Screen.objects.update(seen_at=timezone.now() - timedelta(hours=1))
    with full_disk():
        assert screen.get("/wall/room/").status_code == 200


def test_the_notes_are_stored_again_when_there_is_space(api):
    browser = old_browser(api.user)
    before = browser.session[SEEN_AT]
    with full_disk():
        browser.get("/"), api.get("clusters")
    browser.get("/"), api.get("clusters")
    assert browser.session[SEEN_AT] > before
    assert ApiToken.objects.get().addresses == ["127.0.0.1"]


def test_changes_are_refused_and_name_the_cause(api):
    browser = old_browser(api.user)
    Source.objects.update(seen_at=timezone.now())
    with full_disk():
        answers = (
            api.post("clusters/ams/actions/shut-down", {"objects": ["DC-02"]}),
            browser.post(reverse("logout")),
        )
    for answer in answers:
        assert (answer.status_code, answer["Retry-After"]) == (503, "5")
        assert "The disk of the database is full." in answer.text

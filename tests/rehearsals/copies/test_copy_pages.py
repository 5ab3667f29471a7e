"""Copying a cluster: the page, the copy's life, its marks, and who may see it."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import Group, Permission, User
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import announcements
from clustermgr.connections.services import registration
from clustermgr.rehearsals.models import DrillRun, NightlyDrill
from clustermgr.rehearsals.services.copies import create_copy, reset_copy
from clustermgr.server.metrics.rendering import render
from clusters.access import permissions
from clusters.domain.commands import StopRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.requests.scopes import Scope
from clusters.domain.times.moments import write_moment
from clusters.ledger import stored_states
from clusters.ledger.past import states as past
from clusters.models import AuditEntry, Change, Cluster, Copy, Grant, GroupGrant
from clusters.presenters.board.names import WallNames
from tests.rehearsals.copies.originals import SETUP, add_original, browser_of, observe, start, user_of
from tests.support import sample_incident
from tests.support.api_client import ApiClient

PAGE = "/clusters/ams/copy/"
HOUR = timedelta(hours=1)


@pytest.fixture
def root(db):
    return User.objects.create_superuser("root")


@pytest.fixture
def original(db):
    return add_original(timezone.now())


def may_read(user, cluster):
    return permissions.audience(user).may_read(cluster.pk)


@pytest.mark.django_db(transaction=True)
def test_a_copy_has_nothing_of_the_connection_and_outlives_its_original(original, root):
    answer = browser_of(root).post(PAGE, {"name": " Trial ", "state": "now", "names": "keep"})
    copy = Cluster.objects.get(name="Trial")
    assert answer.headers["Location"] == "/clusters/trial/"
    assert (copy.backend, copy.options, copy.time_zone) == ("simulator", {"sample": "copy"}, "Europe/Amsterdam")
    assert "n1.invalid" not in copy.copy.setup
    registration.remove(original)
    state = start(copy)
    assert (state.cluster.name, state.find(Role, "payroll").owner) == ("Trial", "N1")
    for page in ("", "roles/", "break/", "connection/", "copy/"):
        assert "Copy of Amsterdam, taken on" in browser_of(root).get(f"/clusters/trial/{page}").text, page


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_an_operator_resets_a_copy_to_its_beginning(original, root):
    operator, reader = user_of(original, "alice", Grant.Tier.OPERATOR), user_of(original, "bob")
    copy = create_copy(original, root, "Trial")
    first = start(copy).find(Role, "payroll")
    assert start(copy, StopRole("payroll")).find(Role, "payroll") != first
    assert browser_of(reader).post("/clusters/trial/copy/reset/").status_code == 403
    assert browser_of(operator).post("/clusters/ams/copy/reset/").status_code == 404
    assert browser_of(operator).post("/clusters/trial/copy/reset/").status_code == 302
    assert not Change.objects.filter(cluster=copy).exists()
    assert start(copy).find(Role, "payroll") == first


@pytest.mark.slow
def test_earlier_moments_have_no_objects_from_before_a_reset(original, root, monkeypatch):
    copy, now = create_copy(original, root, "Trial"), timezone.now()
    observe(copy, now, f"{SETUP}vm experiment on=N3\n")
    monkeypatch.setattr(stored_states, "CHANGES_PER_STATE", 1)
    assert stored_states.store_next(copy.pk)
    reset_copy(copy, root)
    observe(copy, now, SETUP)
    state = past.snapshot_at(copy.pk, now).state
    assert (state.find(Role, "payroll").owner, state.find(Role, "experiment")) == ("N1", None)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_copy_of_an_earlier_moment_has_the_state_of_then(root):
    now = timezone.now()
    original = add_original(now - 2 * HOUR)
    observe(original, now, SETUP.replace("on=N1", "on=N3"))
    browser = browser_of(root)
    values = browser.get(f"{PAGE}?at={write_moment(now - HOUR)}").context["values"]
    assert browser.post(PAGE, values).status_code == 302
    copy = Copy.objects.get()
    assert write_moment(copy.taken_at) == write_moment(now - HOUR)
    assert start(copy.cluster).find(Role, "payroll").owner == "N1"


def test_the_page_shows_new_names_and_starts_rehearsals(original, root):
    browser = browser_of(root)
    assert browser.get(PAGE).context["examples"][0] == ("N1", "NODE-01")
    answer = browser.post(PAGE, {"name": "Trial", "names": "replace", "rehearse": "on", "nightly": "on"})
    assert answer.headers["Location"] == "/clusters/trial/rehearsals/"
    assert (DrillRun.objects.get().cluster.slug, NightlyDrill.objects.get().cluster) == ("trial", original)
    assert "payroll" not in Copy.objects.get().setup


@pytest.mark.slow
def test_wrong_input_gets_its_reason(original, root):
    browser = browser_of(root)
    for values, reason in (
        ({"name": "amsterdam"}, "Use “amsterdam 2”"),
        ({"name": " "}, "required"),
        ({"state": "earlier", "moment": "yesterday"}, "Enter the date and time"),
        ({"state": "earlier", "moment": "2001-01-01T00:00"}, "The history has no state"),
        ({"state": "earlier", "moment": "2999-01-01T00:00"}, "in the future"),
    ):
        answer = browser.post(PAGE, {"name": "Trial", **values})
        assert (answer.status_code, reason in answer.text) == (422, True), values
    assert not Copy.objects.exists()


def test_a_reader_downloads_the_file_but_creates_no_copy(original):
    browser = browser_of(user_of(original, "bob"))
    assert "Create copy" not in browser.get(PAGE).text
    assert browser.post(PAGE, {"name": "Trial"}).status_code == 403
    answer = browser.post(PAGE, {"download": "1"})
    assert answer.headers["Content-Disposition"].startswith('attachment; filename="ams-')
    assert "payroll" in answer.text
    assert AuditEntry.objects.filter(event="cluster-copied").count() == 1


def test_the_tab_and_the_search_offer_the_copy(original, root):
    browser = browser_of(root)
    assert PAGE in browser.get("/clusters/ams/recordings/").text
    assert PAGE in browser.get("/find/", {"q": "copy as a simulated"}).text


def test_a_copy_with_real_names_is_only_for_readers_of_the_original(original, root):
    bob, eve = user_of(original, "bob"), User.objects.create_user("eve")
    copy = create_copy(original, root, "Trial")
    observe(copy, timezone.now(), SETUP)
    second = create_copy(copy, root, "Second")
    Grant.objects.create(user=eve, cluster=copy, tier=Grant.Tier.OPERATOR)
    assert (may_read(bob, copy), may_read(bob, second), may_read(eve, copy)) == (True, True, False)
    assert not permissions.audience(eve).may_operate(copy.pk)
    Grant.objects.filter(user=bob, cluster=original).delete()
    assert (may_read(bob, copy), may_read(bob, second)) == (False, False)


def test_removing_the_original_keeps_the_readers_of_its_copy_and_adds_none(original, root):
    bob, eve = user_of(original, "bob"), User.objects.create_user("eve")
    copy = create_copy(original, root, "Trial")
    Grant.objects.create(user=eve, cluster=copy, tier=Grant.Tier.READER)
    eve.groups.add(guests := Group.objects.create(name="guests"))
    GroupGrant.objects.create(group=guests, cluster=copy, tier=Grant.Tier.READER)
    registration.remove(original)
    assert (may_read(bob, copy), may_read(eve, copy)) == (True, False)


def test_others_do_not_learn_the_original_of_a_copy_with_replaced_names(original, root):
    eve = user_of(create_copy(original, root, "Trial", replace_names=True), "eve")
    page = browser_of(eve).get("/clusters/trial/").text
    assert "Copy of another cluster, taken on" in page
    assert "Amsterdam" not in page.replace("Europe/Amsterdam", "")
    origin = ApiClient(eve).get("clusters/trial").json()["copy_of"]
    assert (origin["original"], origin["original_name"], origin["names_replaced"]) == (None, None, True)


@pytest.mark.slow
def test_the_administration_does_not_name_the_original_to_staff(original, root):
    copy = create_copy(original, root, "Trial", replace_names=True)
    eve = user_of(copy, "eve")
    User.objects.filter(pk=eve.pk).update(is_staff=True)
    eve.user_permissions.set(Permission.objects.filter(codename="view_copy"))
    for page in ("/admin/clusters/copy/", f"/admin/clusters/copy/{copy.copy.pk}/change/"):
        assert browser_of(eve).get(page).status_code == 403
        assert "Amsterdam" in browser_of(root).get(page).text


def test_a_copy_of_a_removed_copy_is_still_only_for_readers_of_the_original(original, root):
    bob, first = user_of(original, "bob"), create_copy(original, root, "Trial")
    observe(first, timezone.now(), SETUP)
    second = create_copy(first, root, "Second")
    registration.remove(first)
    assert may_read(bob, second)
    Grant.objects.filter(user=bob, cluster=original).delete()
    assert not may_read(bob, second)


def test_a_copy_cannot_be_reset_from_an_earlier_moment(original, root):
    copy, now = create_copy(original, root, "Trial"), timezone.now()
    observe(copy, now, SETUP)
    address = f"/clusters/trial/copy/reset/?at={write_moment(now)}"
    assert "This page cannot show an earlier moment" in browser_of(root).get(address).text
    assert browser_of(root).post(address).status_code == 409
    assert Change.objects.filter(cluster=copy).exists()


def test_tree_and_walls_mark_a_copy(original, root):
    copy, browser = create_copy(original, root, "Trial"), browser_of(root)
    assert [item.icon for item in browser.get("/clusters/trial/").context["tree"].copies] == ["copy"]
    assert WallNames(copy, masked=False).of_cluster == "Trial (copy)"
    assert WallNames(copy, masked=True).of_cluster.endswith(" (copy)")


def test_a_copy_alerts_only_addresses_that_name_it_and_has_no_metrics(original, root):
    copy, now = create_copy(original, root, "Trial"), timezone.now()
    everything = AlertAddress.objects.create(name="pager", service="email", created_at=now)
    chosen = AlertAddress.objects.create(name="trainer", service="email", created_at=now, all_clusters=False)
    chosen.clusters.add(copy)
    assert (everything.receives(original), everything.receives(copy), chosen.receives(copy)) == (True, False, True)
    assert announcements.tell_receivers("test", lambda: ("Title", "Text"), "/", now, copy) == 1
    observe(copy, now, SETUP)
    metrics = render(now, with_roles=False)
    assert ('cluster="ams"' in metrics, 'cluster="trial"' in metrics) == (True, False)


def test_the_inventory_has_a_copy_only_on_request(original, root):
    observe(create_copy(original, root, "Trial"), timezone.now(), SETUP)
    api = ApiClient(root)
    assert sorted(api.get("inventory").json()["machines"]["hosts"]) == ["payroll", "webshop"]
    assert "cluster_trial" in api.get("inventory", cluster="trial").json()


def test_the_api_returns_the_setup_and_creates_a_copy(original, root):
    reader, admin = ApiClient(user_of(original, "bob")), ApiClient(root, Scope.ADMIN)
    assert "payroll" in reader.get("clusters/ams/setup").text
    assert reader.get("clusters/ams/setup", at="2001-01-01T00:00:00Z").json()["code"] == "copy-moment-before-history"
    created = admin.post("clusters/ams/copies", {})
    assert (created.status_code, created.json()["id"]) == (201, "amsterdam-copy")
    assert created.json()["copy_of"]["original"] == "ams"
    assert admin.post("clusters/ams/copies", {"name": "Amsterdam copy"}).json()["code"] == "cluster-name-in-use"
    assert admin.get("clusters/ams").json()["copy_of"] is None


@pytest.mark.slow_variants
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("failed", "names", "block", "title"),
    [
        (Key("node", "N3"), "keep", "about_node", "N3"),
        (Key("node", "N3"), "replace", "about_node", "NODE-03"),
        (Key("role", "webshop"), "replace", "about_guest", "VM-0002"),
    ],
)
def test_the_copy_for_an_incident_opens_with_the_failed_object(original, root, failed, names, block, title):
    row = sample_incident.store(original, replace(sample_incident.incident(), subject=failed))
    browser = browser_of(root)
    assert f'name="incident" value="{row.pk}"' in browser.get(PAGE, {"incident": row.pk}).text
    address = browser.post(PAGE, {"name": "Trial", "names": names, "incident": row.pk}).headers["Location"]
    assert "has not started yet" in browser.get(address).text
    start(Cluster.objects.get(name="Trial"))
    assert browser.get(address, headers={"HX-Trigger": "cluster-starts"}).headers["HX-Refresh"] == "true"
    page = browser.get(address)
    assert page.context[block].title == title
    assert "(Europe/Amsterdam)</b>" in page.text

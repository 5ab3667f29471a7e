"""The console's pages that give lasting access ask people to confirm that it is them. No entered value is lost."""

import pytest
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clustermgr.walls.models import PairingCode, Screen, Wall
from clusters.models import Cluster
from clusters.operations import services
from tests.accounts.factors.steps import PASSWORD
from tests.accounts.pages.test_confirmation_in_administration import asks, confirm, old_session
from tests.auditlog.acts import ADDRESS, WALL

__all__ = ("old_session",)
pytestmark = pytest.mark.django_db

CONNECTION = "/clusters/lab/connection/"
FORMS = (
    "/alerts/addresses/add/",
    "/alerts/addresses/1/",
    "/access/audit/receivers/add/",
    "/access/audit/receivers/1/",
    "/tokens/programs/new/",
    "/tokens/programs/1/",
    f"{CONNECTION}delegation/",
)
CHANGES = (
    ("/walls/save/", WALL),
    ("/walls/approve/", {"code": "123456"}),
    (f"{CONNECTION}patch-command/", {"patch_command": "patch-node"}),
    *((f"{CONNECTION}switch/", {name: "yes"}) for name in ("acts", "assume_full_access", "enabled")),
)


@pytest.fixture
def lab():
    options = {"user": "console", "acts": False, "nodes": {"n1": {"host": "127.0.0.1"}}}
    return services.add_cluster("lab", "Lab", "pacemaker", options)


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", FORMS)
def test_forms_ask_before_they_open_and_before_they_save(old_session, path):
    assert asks(old_session.get(path))
    assert asks(old_session.post(path, {"name": "new"}))


@pytest.mark.parametrize(("path", "fields"), CHANGES)
def test_changes_ask(old_session, path, fields):
    assert asks(old_session.post(path, fields))


def test_a_display_is_paired_after_the_confirmation(old_session):
    wall = Wall.objects.create(name="Room", slug="room")
    PairingCode.objects.create(code="123456", key_digest="new", created_at=timezone.now())
    assert not asks(old_session.get("/walls/"))
    page = old_session.post("/walls/approve/", {"code": "123456", "wall": wall.slug, "name": "Left"})
    assert not Screen.objects.exists()
    confirm(old_session, page, password=PASSWORD)
    assert Screen.objects.get().name == "Left"


def test_a_receiver_is_saved_after_the_confirmation_also_with_a_wrong_attempt(old_session):
    page = old_session.post("/alerts/addresses/add/", {**ADDRESS, "name": "Desk"})
    page = confirm(old_session, page, password="a slip")
    assert "no-store" in page["Cache-Control"]
    assert not AlertAddress.objects.exists()
    confirm(old_session, page, password=PASSWORD)
    assert AlertAddress.objects.values_list("name", "shown").get() == ("Desk", ADDRESS["url"])


def test_actions_are_allowed_only_after_the_confirmation_and_refused_without(old_session, lab):
    assert old_session.post(f"{CONNECTION}switch/", {"acts": "no"}).status_code == 302
    page = old_session.post(f"{CONNECTION}switch/", {"acts": "yes"})
    assert not Cluster.objects.get().options["acts"]
    confirm(old_session, page, password=PASSWORD)
    assert Cluster.objects.get().options["acts"]


def test_delegation_is_turned_off_without_a_confirmation(old_session):
    services.add_cluster("lab", "Lab", "windows", {"delegation": "credssp"})
    old_session.post(f"{CONNECTION}delegation/", {"off": "yes"})
    assert "delegation" not in Cluster.objects.get().options


def test_the_wizard_asks_only_for_a_stored_connection(old_session, lab):
    first = old_session.post("/clusters/add/", {"backend": "pacemaker"}, follow=True)
    assert (first.status_code, asks(first)) == (200, False)
    step = old_session.post(f"{CONNECTION}change/nodes/").url
    assert asks(old_session.get(step))
    assert asks(old_session.post("/clusters/add/finish/", {"acts": "yes"}))
    assert not asks(old_session.get("/clusters/add/host-keys/"))

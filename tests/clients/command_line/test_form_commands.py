"""The command that a form shows stores the same as the form itself."""

# ruff: noqa: F811 (fixtures)

import html
import json
import re
import shlex
from datetime import timedelta
from functools import cache

import pytest
from ccon.commands import VARIABLE, commands_of
from ccon.parsing import parse
from ccon.values import value_of
from django.db import transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.services.holders import key_of
from clustermgr.housekeeping.models import KeptFinding
from clustermgr.maintenance.domain.validation.registry import TESTS
from clustermgr.maintenance.views.patching import REPEATED
from clustermgr.rehearsals.models import DrillRun
from clustermgr.walls.services import pairing
from clusters import models
from clusters.domain import codec
from clusters.domain.commands import StopRole
from tests.clusters.api import committed_schema
from tests.clusters.api.acting.test_operations import end
from tests.clusters.pages.actions.test_as_command import texts_in
from tests.fixtures.api import api, cluster, pretend, reader, superuser  # noqa: F401 (fixtures)
from tests.housekeeping.conftest import untidy  # noqa: F401 (fixture)
from tests.housekeeping.test_keeping import addresses
from tests.support import sample_incident
from vms.domain.commands import TurnOffMachine

pytestmark = pytest.mark.slow

C = "/clusters/ams/"
DAY = timezone.localdate() + timedelta(days=30)
RUN = {"node": ["ams-hv02", "ams-hv01"], "how": "restart", "unattended": "on", "return_minutes": "30", "reason": "it's"}
ZONE = {"time_zone": "Europe/Amsterdam"}
ADDRESS = {"name": "Desk", "service": "email", "least_level": 2, "all_clusters": "on", "language": "nl"}
REQUESTED = models.Operation.objects.order_by("subject", "pk").values("command")
FORMS = (
    (f"{C}new-role/", "Operation command", {"new_role": "Spool", "service": "Spooler", "priority": "0"}),
    (f"{C}network-settings/?network=net-1", "Operation command", {"name": "-Back end", "metric": "900"}),
    (f"{C}protections/on/?kind=role&key=dc-02", "Protection key reason", {"reason": "ü"}),
    (f"{C}patching/", "PatchingRun run reason", {**RUN, "delay": "time", "begins_at": f"{DAY}T22:00"}),
    (f"{C}validation/", "ValidationRun run", {"test": list(TESTS)[:2]}),
    ("/alerts/silences/", "Silence node begins_at ends_at", {
        "place": "ams/ams-hv01", "begins_at": f"{DAY}T22:00", "ends_at": f"{DAY}T23:00", **ZONE,
    }),
    ("/alerts/quiet-hours/", "QuietHours enabled begins ends time_zone critical_passes", {
        "enabled": "on", "begins": "21:00", "ends": "06:30", "critical_passes": "no", **ZONE,
    }),
    ("/walls/save/", "Wall name masked shows_roles inches dim_from all_clusters", {
        "name": "Hall", "masked": "on", "all_clusters": "on", "language": "nl", "inches": 55, "metres": 4, **ZONE,
        "dim_from": "", "dim_until": "",
    }),
)  # fmt: skip


@pytest.fixture
def browser(superuser):
    client = Client()
    client.force_login(superuser.user)
    return client


def show(browser, address, entered):
    path, _, query = address.partition("?")
    answer = browser.post(f"{path}command/?{query}", entered)
    assert answer.status_code == 200
    return answer.text


@cache
def ccon_commands():
    return commands_of(json.loads(committed_schema.FILE.read_text()))


def send(api, page, **secrets):
    """Send the requests of curl. Those of ccon must be valid, and have the same addresses."""
    texts = texts_in(page)
    assert texts, page
    for curl, ccon in zip(texts["curl"].replace("\\\n", "").splitlines(), texts["ccon"].splitlines(), strict=True):
        words = shlex.split(curl)
        method = words[2] if words[1] == "-X" else "POST"
        path = next(word for word in words if "/api/v1/" in word).partition("/api/v1/")[2]
        command, line = parse(shlex.split(ccon)[1:], ccon_commands())
        assert command.method == method
        assert re.fullmatch(VARIABLE.sub("[^/]+", command.path), path)
        for name, entered in line.texts.items():
            value_of(command.option(name), entered)
        answer = api.send(method, path, json.loads(words[-1]) | secrets if "-d" in words else None)
        assert answer.status_code < 300, answer.text


def assert_same_change(api, browser, page, address, entered, rows, /, **secrets):
    before = list(rows.all())
    with transaction.atomic():
        send(api, page, **secrets)
        by_command = list(rows.all())
        transaction.set_rollback(True)
    browser.post(address, entered)
    assert without_impacts(list(rows.all())) == by_command != before


def without_impacts(stored):
    """Only a page has shown the plan of a patching run."""
    if isinstance(stored, dict):
        return {name: "" if name == "confirmed" else without_impacts(part) for name, part in stored.items()}
    return [without_impacts(part) for part in stored] if isinstance(stored, list) else stored


def show_in(browser, form, entered=None):
    """Open "Show as command" in this page or dialog."""
    address = re.search(r'class="command-panel"[^>]*hx-post="([^"]+)"', form.text)[1]
    return browser.post(html.unescape(address), entered).text


def compare(api, browser, address, entered, rows, /, **secrets):
    page = show_in(browser, browser.get(address), entered)
    assert_same_change(api, browser, page, address, entered, rows, **secrets)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("address", "table", "entered"), FORMS, ids=[form[0] for form in FORMS])
def test_the_command_stores_the_same_as_the_form(superuser, browser, address, table, entered):
    model, *columns = table.split()
    rows = getattr(models, model).objects.values(*columns)
    page = show(browser, address, entered)
    assert not rows.all()
    assert_same_change(superuser, browser, page, address, entered, rows)
    assert rows.count() == 1


def test_an_empty_form_has_no_command(browser):
    """Without nodes or tests, the API would take all."""
    for address in (
        f"{C}patching/",
        f"{C}validation/",
        f"{C}add-node/",
        f"{C}copy/",
        "/alerts/rules/",
        "/access/give/",
    ):
        assert not texts_in(show(browser, address, {})), address


def test_wrong_input_is_no_refused_change(browser):
    before = models.AuditEntry.objects.count()
    assert not texts_in(show(browser, f"{C}patching/", RUN | {"delay": "time", "begins_at": "soon"}))
    assert models.AuditEntry.objects.count() == before


def test_the_command_of_an_alert_address_has_no_secret(browser):
    page = show(browser, "/alerts/addresses/add/", ADDRESS | {"url": "hidden@example.org"})
    assert "hidden" not in page
    assert texts_in(page)["ccon"].endswith("--ask-address")


def test_the_command_of_a_right_keeps_its_limit(superuser, browser, reader):
    entered = {
        "who": key_of(reader.user),
        "role": "use",
        "cluster": "ams",
        "limit": "tag",
        "value": "web",
        "end": "never",
    }
    send(superuser, show(browser, "/access/give/", entered))
    assert ("use", "web") in [(right["role"], right["tag"]) for right in superuser.get("rights").json()["items"]]


def test_a_schedule(superuser, browser, monkeypatch):
    now = timezone.now()
    monkeypatch.setattr(timezone, "now", lambda: now)  # a schedule contains its time of creation
    window = {"week": "last", "weekday": "sunday", "opens": "21:30", "closes": "05:00", "node_minutes": "45"}
    entered = {**RUN, **window, "delay": REPEATED}
    compare(superuser, browser, f"{C}patching/", entered, models.PatchingSchedule.objects.values("run", "reason"))


@pytest.mark.parametrize("volume", ["", "csv-01"])
def test_an_evacuation(superuser, browser, volume):
    entered = {"key": "csv-02", "volume": volume}
    form = browser.get(reverse("evacuation", args=["ams", "csv-02"]))
    page = show_in(browser, form, entered)
    assert_same_change(superuser, browser, page, form.context["request_href"], entered, REQUESTED)


@pytest.mark.usefixtures("untidy")
def test_keeping_a_finding(superuser, browser):
    rows = KeptFinding.objects.values("reason", "until")
    compare(superuser, browser, addresses(browser)["IDLE"], {"reason": "-it's", "until": DAY}, rows)


@pytest.mark.parametrize(("decision", "entered"), [("approve", {}), ("reject", {"reason": "Not now"})])
def test_a_decision(cluster, api, superuser, browser, decision, entered):
    models.ApprovalRule.objects.create(cluster=cluster, level="interrupts")
    api.post("clusters/ams/actions/shut-down", {"objects": ["DC-02"], "reason": "It hangs"})
    address = reverse(f"approval-{decision}", args=[models.Approval.objects.get().key])
    compare(superuser, browser, address, entered, models.Approval.objects.values("outcome"))


def test_adding_and_changing_an_alert_address(cluster, superuser, browser):
    rows = models.AlertAddress.objects.values("name", "service", "least_level", "language", "all_clusters", "clusters")
    mailbox = "desk@example.org"
    compare(superuser, browser, "/alerts/addresses/add/", ADDRESS | {"url": mailbox}, rows, address=mailbox)
    address = reverse("alert-address", args=[models.AlertAddress.objects.get().pk])
    compare(superuser, browser, address, ADDRESS | {"all_clusters": "", "clusters": cluster.pk}, rows)
    compare(superuser, browser, address, ADDRESS | {"clusters": cluster.pk}, rows)  # its box stays ticked


def test_resetting_and_deleting_a_copy(superuser, browser):
    copy = models.Cluster.objects.get(slug=superuser.post("clusters/ams/copies", {"name": "Trial"}).json()["id"])
    sample_incident.store(copy, sample_incident.incident())
    compare(superuser, browser, reverse("reset-copy", args=["trial"]), {}, copy.incidents)
    compare(superuser, browser, reverse("connection-remove", args=["trial"]), {}, models.Cluster.objects)


def test_starting_rehearsals(superuser, browser):
    page = show_in(browser, browser.get(f"{C}rehearsals/"))
    assert_same_change(superuser, browser, page, f"{C}rehearsals/start/", {}, DrillRun.objects.values("cluster"))


def test_revoking_a_screen_and_deleting_its_wall(superuser, browser):
    superuser.post("walls", {"name": "Hall"})
    _key, code = pairing.show_code({}, pairing.Browser("192.0.2.1", "", ""), timezone.now())
    screen = pairing.approve(code, models.Wall.objects.get(), "Left", superuser.user, timezone.now())
    compare(superuser, browser, f"/walls/revoke/?screen={screen.pk}", {}, models.Screen.objects.filter(revoked_at=None))
    compare(superuser, browser, "/walls/delete/?wall=hall", {}, models.Wall.objects)


def test_removing_a_right_but_not_an_administrator(superuser, browser, reader):
    grants = models.Grant.objects.filter(user=reader.user)
    compare(superuser, browser, reverse("access-remove", args=["person", grants.get().pk]), {}, grants)
    assert not texts_in(show(browser, reverse("access-remove", args=["administrator", superuser.user.pk]), {}))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("opposite", "typed"), [(StopRole, ""), (TurnOffMachine, "2")])
def test_undoing_several_operations_needs_the_confirmation_of_the_dialog(superuser, browser, opposite, typed):
    browser.post(f"{C}do/set-priority?kind=role", {"key": ["dc-01", "dc-02"], "priority": "1000", "token": "click"})
    for role in ("dc-01", "dc-02"):
        key = models.Operation.objects.get(subject=role).key
        end(key, undo=codec.encode(opposite(role)))
    address = f"{C}undo/{key}?together"
    form = browser.post(address)
    assert bool(texts_in(show_in(browser, form))) == (not typed)
    entered = {"typed": typed, "impact": form.context["dialog"].impact.field}
    assert_same_change(superuser, browser, show_in(browser, form, entered), address, entered, REQUESTED)
    assert REQUESTED.count() == 4


def test_repeating_an_operation_once_it_has_failed(superuser, browser):
    superuser.post("clusters/ams/actions/save", {"objects": ["DC-02"]})
    address = f"{C}again/{models.Operation.objects.get().key}"
    assert not texts_in(show(browser, f"{address}/", {}))
    end(models.Operation.objects.get().key, "failed")
    assert_same_change(superuser, browser, show(browser, f"{address}/", {}), address, {}, REQUESTED)

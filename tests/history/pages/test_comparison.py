"""Two moments compared, as a page and as a file; the column "Until" and the tab "Before and after"."""

import csv
import re
from dataclasses import replace
from datetime import timedelta
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.utils.html import strip_tags

from clusters.contract.backend import Observation
from clusters.domain import codec
from clusters.domain.commands import SetResource
from clusters.domain.items import key_of
from clusters.domain.keys import Key
from clusters.domain.states import NodeState
from clusters.domain.times.comparison.fields import COMPARED
from clusters.ledger import lease, ledger, snapshots
from clusters.ledger.pace import Pace
from clusters.ledger.past import states as past
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import at_moment
from clusters.presenters.details.details import details
from clusters.presenters.lists.page import list_page
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.words.comparison import _label
from tests.support.responses import text
from tests.support.sample_cluster import NOON
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter

PAGE, SHEET = "/clusters/ams/compare/", "/clusters/ams/compare.csv"
PERIOD = {"from": "2026-11-22T12:00:00Z", "to": "2026-11-22T13:00:00Z"}


@pytest.fixture
def change(cluster, settings):
    """Return a function that stores other values of an object some minutes after noon; without values, its removal."""
    settings.HISTORY_DAYS = 36_500  # the sample cluster has a fixed date
    Cluster.objects.update(time_zone="Europe/Amsterdam")
    term = lease.acquire(cluster.pk, "a-test", NOON + timedelta(days=900))

    def store(minutes, kind, identity, **values):
        state, at, key = snapshots.current(cluster.pk).state, NOON + timedelta(minutes=minutes), Key(kind, identity)
        item = replace(state[key], **values) if values else None
        after = state.with_changes([(key_of(item) if item else key, item)])
        return ledger.commit(cluster.pk, term, Observation(at, after), (), at, Pace())

    return store


@pytest.fixture
def history(cluster, change, alice):
    seq = change(10, "resource", "dc-02-vm", possible_owners=("ams-hv03",))
    command = SetResource("dc-02-vm", (("possible_owners", "ams-hv03"),))
    Operation.objects.create(
        key="op-pin", cluster=cluster, subject_kind="resource", subject="dc-02-vm", action=command.name, seq=seq,
        command=codec.encode(command), reason="Licence is tied to this server", status="succeeded", token="pin",
        requested_by=User.objects.get(username="alice"), requested_by_name="alice",
        requested_at=NOON + timedelta(minutes=9), ended_at=NOON + timedelta(minutes=10),
    )  # fmt: skip
    change(15, "resource", "dc-02-vm", locked=True)
    change(20, "vm", "dc-01", cpus=8)
    change(30, "role", "dc-02", status="failed")
    change(40, "role", "dc-02", status="running")
    change(70, "vm", "ca-01", cpus=2)


def rows(response):
    return list(csv.reader(text(response).removeprefix("\ufeff").splitlines()))


def words(response):
    return " ".join(unescape(strip_tags(text(response).partition("<main")[2].replace("<", " <"))).split())


def test_the_page_says_who_changed_what_and_when(history, bob):
    page = words(bob.get(PAGE, PERIOD))
    assert "2 differences between 22 November, 13:00 and 22 November, 14:00." in page
    assert "DC-02 can run on only one node" in page
    assert "DC-02 Possible owners Weaker All nodes AMS-HV03 22 Nov, 13:10 alice Licence is tied to this server" in page
    assert "DC-01 Processors 4 8 22 Nov, 13:20 Outside this console" in page


@pytest.mark.slow
def test_the_file_has_the_same_rows_and_a_fixed_header(history, bob):
    header = "Group,Object,What,Before,After,Weaker,Changed (UTC),By,Reason".split(",")
    pinned = "Settings,DC-02,Possible owners,All nodes,AMS-HV03,yes,2026-11-22 12:10:00,alice".split(",")
    assert rows(bob.get(SHEET, PERIOD))[:2] == [header, [*pinned, "Licence is tied to this server"]]
    assert rows(bob.get(SHEET, PERIOD, headers={"accept-language": "nl"}))[0] == header


@pytest.mark.slow
def test_names_stay_text_on_the_page_and_in_spreadsheets(change, bob):
    change(5, "role", "dc-01", name="=1+<b>")
    assert rows(bob.get(SHEET))[1][1:5] == ["'=1+<b>", "Name", "DC-01", "'=1+<b>"]
    assert "=1+<b>" not in text(bob.get(PAGE))


@pytest.mark.slow
@pytest.mark.parametrize(
    "period", [{"from": PERIOD["to"], "to": PERIOD["from"]}, {"from": " 2026-11-22 13:00", "to": "2026-11-22T14:00"}]
)
def test_moments_may_be_exchanged_or_typed_in_the_time_of_the_cluster(history, bob, period):
    assert rows(bob.get(SHEET, period)) == rows(bob.get(SHEET, PERIOD))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("chosen", [{"q": " ALICE licence"}, {"show": "weaker"}, {"show": "settings"}])
def test_filters_apply_to_page_and_file(history, bob, chosen):
    assert [row[1] for row in rows(bob.get(SHEET, PERIOD | chosen))[1:]] == ["DC-02"]
    assert "DC-01" not in words(bob.get(PAGE, PERIOD | chosen))


@pytest.mark.slow
def test_what_changed_back_is_counted_below(cluster, change, bob):
    owner = snapshots.current(cluster.pk).state[Key("role", "dc-01")].owner
    for minute, (node, state, failback) in enumerate(
        [("ams-hv06", NodeState.DOWN, True), (owner, NodeState.UP, False)]
    ):
        change(1 + 5 * minute, "role", "dc-01", owner=node, failback=failback)
        change(2 + 5 * minute, "node", "ams-hv01", state=state)
    change(10, "network", "net-1", id="net-9")
    change(11, "network", "net-9")
    page = words(bob.get(PAGE))
    assert "No differences since" in page
    assert (
        "Not listed: 1 role that moved and is back on the same node; 1 object whose state changed and is the same "
        "again; 1 setting that was changed back; 1 object that was added and removed."
    ) in page


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("period", "reason"),
    [
        ({"from": "tuesdayish"}, "“tuesdayish” is not a date and time."),
        ({"from": "0001-01-01"}, "is not a date and time."),
        ({"from": "2020-01-01", "to": "2020-01-02"}, "The history begins on 22 November, 13:00."),
        ({"from": "patching"}, "The history contains no patching run."),
    ],
)
def test_a_wrong_moment_gets_the_reason(change, bob, period, reason):
    assert reason in words(bob.get(PAGE, period))
    assert bob.get(SHEET, period).status_code == 400


@pytest.mark.slow
def test_a_beginning_before_the_history_is_its_first_moment(history, bob):
    page = words(bob.get(PAGE, {"from": "friday"}))
    assert "so the comparison begins there. 3 differences since 22 November, 13:00." in page


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", [PAGE, "/find/?q=what+has+changed+since+friday"])
def test_since_friday_is_one_click(bob, address):
    assert f"{PAGE}?from=friday" in text(bob.get(address))


def test_every_compared_field_has_a_name():
    assert not [field for fields in COMPARED.values() for field in fields if re.search("_", _label(field))]


def earlier(cluster, minutes):
    cluster.refresh_from_db()
    return at_moment(cluster, past.moment_at(cluster.pk, NOON + timedelta(minutes=minutes)))


@pytest.mark.slow
def test_until_says_when_a_state_ended_or_its_object_was_removed(cluster, history, change):
    change(80, "role", "dc-01")
    spec = parse_spec("role", {})
    listed = list_page(earlier(cluster, 35), spec)
    assert listed.heads[-1].label == "Until"
    ends = {row.name: row.cells[-1].text for row in listed.rows if row.cells[-1].text}
    assert ends == {"DC-02": "13:40:00", "DC-01": "14:20:00"}
    assert "Until" not in [head.label for head in list_page(Cluster.objects.get(), spec).heads]


@pytest.mark.slow
def test_before_and_after_shows_the_changes_around_the_moment(cluster, history):
    shown = details(earlier(cluster, 35), "role", "dc-02").body.happenings
    assert [(step.time, step.mark and step.mark.word, step.texts, step.remark) for step in shown] == [
        ("13:10:00", None, ("Possible owners: All nodes → AMS-HV03",), "25 min earlier · alice"),
        ("13:30:00", "Failed", (), "5 min earlier"),
        ("13:35:00", None, (), ""),
        ("13:40:00", "Running", (), "5 min later"),
    ]
    assert "around" not in [tab.name for tab in details(Cluster.objects.get(), "role", "dc-02").tabs]


@pytest.mark.slow
def test_a_moment_without_a_response_is_named(alice, change):
    change(5, "vm", "dc-01", cpus=8)
    assert "did not respond" not in words(alice.get(PAGE, PERIOD))
    change(10, "cluster", "self", has_quorum=None)
    change(70, "cluster", "self", has_quorum=True)
    assert "The cluster did not respond on 22 November, 14:00." in words(alice.get(PAGE, PERIOD))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("command", "author"),
    [
        (SetMachine("dc-02", switches=(("net0", "br1"),)), "alice"),
        (SetMachine("dc-02", (("notes", "Moved"),), vlans=(("net0", "7"),)), "alice"),
        (SetMachine("dc-02", (("notes", "Moved"),)), "Outside this console"),
    ],
)
def test_an_adapter_that_is_observed_after_its_operation_has_its_author(cluster, change, alice, command, author):
    Operation.objects.create(
        key="op-adapter", cluster=cluster, subject_kind="role", subject="dc-02", action=command.name, seq=1,
        command=codec.encode(command), status="succeeded", token="adapter", requested_by_name="alice",
        requested_at=NOON + timedelta(minutes=9), ended_at=NOON + timedelta(minutes=9, seconds=50),
    )  # fmt: skip
    change(10, "vm", "dc-02", adapters=(NetworkAdapter("net0", "br1"),))
    assert [row[7] for row in rows(alice.get(SHEET, PERIOD))[1:]] == [author]


def test_what_pacemaker_notes_among_its_properties_is_no_setting(cluster, change, alice):
    properties = snapshots.current(cluster.pk).state.cluster.properties
    change(10, "cluster", "self", properties=(*properties, ("last-lrm-refresh", "1798365150"), ("batch-limit", "4")))
    assert [row[2] for row in rows(alice.get(SHEET, PERIOD))[1:]] == ["batch-limit"]

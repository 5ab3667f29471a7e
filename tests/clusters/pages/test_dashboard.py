"""The meters, lists, load and activity of the overview and the start page."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clustermgr.alerts.models import Silence
from clustermgr.backends.simulator.machines import samples
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.services import patching
from clusters.domain.commands import ClearFault, InjectFault, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Disk, Node, key_of
from clusters.domain.keys import Key
from clusters.domain.states import DiskState, DiskUse, NodeState
from clusters.domain.verdicts.totals import cluster_memory, volumes_by_fullness
from clusters.models import Grant
from clusters.operations import services
from clusters.presenters.dashboard.activity import Activity
from clusters.presenters.dashboard.flags import place_flags
from clusters.presenters.dashboard.load import present_load
from clusters.presenters.dashboard.meters import fullest_volume, memory_fullness, storage_fullness
from clusters.presenters.dashboard.processors import present_use
from clusters.presenters.dashboard.rankings import ranked_nodes
from tests.bulk.office import Office
from tests.clusters.live.simulated_browser import read
from tests.clusters.pages.test_start_page import observed
from tests.support.sample_readings import Reading, SampleReadings

GB = 1024


def node(name, all_gb, used_gb, **values):
    return Node(name, name, memory_mb=all_gb * GB, memory_used_mb=used_gb * GB, **values)


def changed(slug="a", nodes=3, **changes):
    """Return a stored cluster, in which the nodes and disks with these ids have other values."""
    state = samples.sized(timezone.now(), "N", "2022", nodes, 6).state()
    items = [
        replace(item, **changes.get(item.id.removeprefix("N-"), {})) for item in (*state.nodes(), *state.all(Disk))
    ]
    return observed(slug, state.with_changes([(key_of(item), item) for item in items]))


@pytest.mark.parametrize(
    ("second", "figures_gb"),
    [
        (node("b", 200, 50), (400, 200, 90)),
        (node("b", 200, 190), (400, 200, -50)),
        (node("b", 200, 50, host_memory_mb=8 * GB), (400, 192, 90)),
        (node("b", 200, 0, paused=True), (200, 100, 40)),
        (node("b", 200, 10, paused=True), (210, 100, 40)),
        (node("b", 200, 0, state=NodeState.DOWN), (200, 100, 40)),
    ],
)
def test_the_reserve_is_the_largest_node_that_takes_roles(second, figures_gb):
    memory = cluster_memory([node("a", 100, 30), second, node("c", 100, 30)])
    assert (memory.total.all_mb / GB, memory.reserve_mb / GB, memory.spare_mb / GB) == figures_gb


def test_a_single_node_has_no_reserve():
    assert cluster_memory([node("a", 100, 30)]).reserve_mb == 0


def test_the_witness_and_unformatted_disks_are_no_volumes():
    disks = [Disk("w", "w", use=DiskUse.WITNESS, capacity_mb=9, used_mb=8), Disk("r", "r", capacity_mb=9, used_mb=None)]
    assert volumes_by_fullness(disks) == []


def test_a_sum_with_an_unknown_part_is_unknown(db):
    cluster = changed(HV01={"memory_used_mb": None}, CSV01={"used_mb": None}, CSV02={"capacity_mb": 100, "used_mb": 70})
    assert memory_fullness(cluster).share[:2] == storage_fullness(cluster).share[:2] == ("unknown", None)
    assert fullest_volume(cluster).share.text == "≥ 70 %"


def test_volumes_that_no_node_can_read_have_no_figure(db):
    failed = changed(CSV01={"state": DiskState.FAILED})
    assert storage_fullness(failed).note == fullest_volume(failed).brief == "CSV01: Failed"
    both = changed("c", CSV01={"state": DiskState.FAILED}, CSV02={"state": DiskState.FAILED})
    assert storage_fullness(both).note == "2 volumes failed"
    dead = changed("b", nodes=1, HV01={"state": NodeState.DOWN})
    assert storage_fullness(failed).share.used is storage_fullness(dead).share.used is None


@pytest.mark.slow
def test_a_lost_quorum_is_listed_at_its_own_time_and_names_its_flag(db, monkeypatch):
    office = Office(monkeypatch)
    cluster = office.add("N", nodes=2, profile="2012R2").cluster
    for name in ("N-HV01", "N-HV02"):
        began = office.now
        services.request(cluster, InjectFault(Fault(FaultType.POWER, name)), office.user)
        for seconds in (1, 30, 300):
            office.observe(seconds)
    load = present_load([cluster], office.now)
    lost = load.chart.flags[-1].first
    assert ("has lost its quorum" in lost.title, lost in load.recent, lost.at >= began) == (True, True, True)


def test_a_past_event_has_no_label_while_an_open_one_has_no_room_for_its_own():
    start = datetime(2026, 1, 1, tzinfo=UTC)
    past = Activity(at=start + timedelta(hours=90), title="N-HV01 failed", href="", symbol="")
    present = replace(past, at=start + timedelta(hours=100), tone="crit")
    assert [flag.side for flag in place_flags([past, present], start, present.at)] == ["", ""]


def test_the_reserve_is_amber_if_memory_allows_no_failure(db):
    full = {"memory_mb": 20 * GB}
    assert memory_fullness(changed(HV01=full, HV02=full, HV03=full)).share.lacks_reserve
    assert not memory_fullness(changed("b")).share.lacks_reserve


def test_panels_that_a_cluster_never_fills_are_left_out(admin_client):
    plain = {"cpus": 0, "memory_mb": 0, "memory_used_mb": 0}
    changed(HV01=plain, HV02=plain, HV03=plain)
    page = read(admin_client.get("/clusters/a/").text)
    assert page.find("meters").text().startswith("Storage")
    assert "Processor" not in page.find("rankings").text()
    assert read(admin_client.get("/").text).find("line-a").text().count("not reported") == 2


def test_of_many_nodes_those_that_are_down_or_fullest_are_listed_by_name(db):
    cluster = changed(nodes=12, HV12={"state": NodeState.DOWN}, HV10={"memory_used_mb": 200 * GB})
    names = [line.name for line in ranked_nodes(cluster, has_processors=True).lines]
    assert names[4:] == ["N-HV10", "N-HV12"]


def test_missing_and_old_readings_are_not_zero(db):
    cluster, now = changed(), timezone.now()
    use = {Key("node", "N-HV01"): 30, Key("node", "N-HV02"): 50, Key("role", "VM-0001"): 5, Key("role", "VM-0002"): 90}
    SampleReadings(cluster).record(now, {key: Reading(cpu, GB) for key, cpu in use.items()})
    shown = present_use(cluster, now)
    assert (shown.meter.share.text, shown.meter.amount) == ("40 %", "mean of 2 nodes")
    assert [share.used for _node, share in shown.cells] == [30, 50, None]
    assert [line.name for line in shown.machines.lines] == ["VM-0002", "VM-0001"]
    assert present_use(cluster, now + timedelta(minutes=5)).meter.share.used is None


def test_the_load_opens_on_the_hour_at_first_and_keeps_its_gaps(db):
    cluster, now = changed(), timezone.now()
    readings = SampleReadings(cluster)
    for minutes in (20, 19, 18, 2, 1, 0):
        readings.record(
            now - timedelta(minutes=minutes), {Key("node", "N-HV01"): Reading(10), Key("node", "N-HV02"): Reading(30)}
        )
    chart = present_load([cluster], now).chart
    assert [period.name for period in chart.periods if period.selected] == ["hour"]
    assert (chart.top, chart.mean.count("M")) == (50, 2)
    assert chart.description == "All nodes: between 20 % and 20 %. Busiest node: between 30 % and 30 %."


@pytest.mark.slow
def test_failures_and_drains_are_listed_and_marked_and_only_an_open_one_has_a_colour(db, monkeypatch):
    office = Office(monkeypatch)
    cluster = office.add("N", nodes=5, profile="2012R2").cluster

    def after(command):
        services.request(cluster, command, office.user)
        for seconds in (1, 30, 300, 300):
            office.observe(seconds)
        return present_load([cluster], office.now)

    assert [(one.title, one.tone) for one in after(InjectFault(Fault(FaultType.POWER, "N-HV01"))).recent] == [
        ("N-HV01 is down", "crit")
    ]
    after(ClearFault())
    load = after(PauseNode("N-HV02"))
    assert [(one.title, one.tone) for one in load.recent] == [("N-HV02 drained", ""), ("N-HV01 was down", "")]
    assert [(flag.label, flag.width > 0) for flag in load.chart.flags] == [
        ("N-HV01 was down", True),
        ("N-HV02 drained", False),
    ]
    assert all(office.client.get(one.href).status_code == 200 for one in load.recent)
    assert present_load([cluster], office.now + timedelta(days=8)).recent == ()


def test_flags_that_are_close_become_one_and_labels_do_not_overlap():
    start = datetime(2026, 1, 1, tzinfo=UTC)
    entries = [
        Activity(at=start + timedelta(hours=at), title="N-HV01 failed", href="", symbol="")
        for at in (-1, 2, 50, 51, 58, 65)
    ]
    flags = place_flags(entries, start, start + timedelta(hours=100))
    assert [(flag.place, len(flag.entries), flag.side) for flag in flags] == [
        (2, 1, "after"),
        (51, 2, "before"),
        (58, 1, ""),
        (65, 1, "after"),
    ]


def test_shared_answers_contain_only_the_clusters_of_the_user(admin_client, client):
    own, other, now = changed("own"), changed("secret"), timezone.now()
    Silence.objects.create(cluster=other, reason="<b>Cables", begins_at=now, ends_at=now + timedelta(hours=1))
    reader = User.objects.create_user("reader")
    Grant.objects.create(user=reader, cluster=own, tier=Grant.Tier.READER)
    client.force_login(reader)
    assert "&lt;b&gt;Cables: secret" in admin_client.get("/dashboard/load/").text
    for part in ("load", "processors"):
        assert "secret" in admin_client.get(f"/dashboard/{part}/").text
        assert "secret" not in client.get(f"/dashboard/{part}/").text
        assert client.get(f"/clusters/secret/dashboard/{part}/").status_code == 404


@pytest.mark.thorough
def test_queries_do_not_grow_with_the_number_of_clusters(admin_client):
    def queries(slugs):
        for slug in slugs:
            SampleReadings(changed(slug)).record(timezone.now(), {Key("node", "N-HV01"): Reading(10)})
        admin_client.get("/")
        with CaptureQueriesContext(connection) as captured:
            admin_client.get("/")
            admin_client.get("/dashboard/processors/")
        return len(captured)

    assert queries("abcdefg") == queries("hijklmn")


def test_a_patching_run_that_begins_later_is_planned(db, monkeypatch):
    office = Office(monkeypatch)
    cluster, tonight = office.add("N").cluster, office.now + timedelta(hours=5)
    patching.start(cluster, Run((NodeWork("N-HV01"),), tonight, restarts=True), office.user, "", office.now)
    assert present_load([cluster], office.now).planned.at == tonight
    assert present_load([cluster], tonight).planned is None

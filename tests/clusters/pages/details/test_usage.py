"""The use of an object on its page: the measures that the cluster reports, gaps, and events on the same time axis."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone, translation

from clusters.contract.backend import Reading
from clusters.domain.keys import Key
from clusters.models import Cluster, Operation, Sample, Transition
from clusters.presenters.details.lanes import scale
from clusters.presenters.details.usage import Usage, usage
from tests.support.sample_cluster import NOON
from tests.support.sample_readings import NODE, SQL, SampleReadings, points

BUSY = Reading(38, 41_984, 118.0, 38.2, 12_340.0, 52.5, 76.25)
ADDRESS = "/clusters/ams/usage/role/sql-prod-02"
WEB = Key("role", "dc-02")
"""A machine without moves in the sample."""


def shown(cluster: Cluster, key: Key = SQL, minutes: float = 0, period: str = "") -> Usage:
    """Present the use some minutes after noon."""
    found = usage(cluster, key, NOON + timedelta(minutes=minutes), period)
    assert found
    return found


def move(cluster: Cluster, minutes: float, role: str, before: str, after: str, cause: str = "balancer") -> None:
    """Store a move of a role, some minutes after noon."""
    at = NOON + timedelta(minutes=minutes)
    Transition.objects.create(
        cluster=cluster, seq=1, at=at, recorded_at=at, kind="role", key=role, what="owner", before=before, after=after,
        cause=cause,
    )  # fmt: skip


def texts(found: Usage) -> list[str]:
    return [marker.event.text for marker in found.markers]


def test_all_measures_are_shown_with_their_present_value(recorder: SampleReadings) -> None:
    recorder.record(NOON, {SQL: BUSY})
    assert [(lane.label, lane.value, lane.hint, lane.top, lane.detail) for lane in shown(recorder.cluster).lanes] == [
        ("Processor", "38 %", "of 4 processors", "100 %", ""),
        ("Memory", "41 GB", "needed, 48 GB assigned", "48 GB", ""),
        ("Storage", "118 MB/s", "read, 38 MB/s written", "200 MB/s", "12,300 requests/s"),
        ("Network", "420 Mbit/s", "received, 610 Mbit/s sent", "1 Gbit/s", ""),
    ]


def test_a_measure_that_the_cluster_does_not_report_is_not_shown(recorder: SampleReadings) -> None:
    recorder.record_one(NOON)
    assert [lane.label for lane in shown(recorder.cluster).lanes] == ["Processor", "Memory"]


def test_without_measurements_the_page_says_so(cluster: Cluster) -> None:
    found = shown(cluster)
    assert (found.lanes, found.empty) == ((), "No measurements of this time yet.")
    assert shown(cluster, Key("role", "dev-03")).empty == "Not running in this time."


def test_missing_times_are_gaps_in_all_curves(recorder: SampleReadings) -> None:
    for minute in (0, 1, 4, 5, 6):
        recorder.record(NOON + timedelta(minutes=minute), {SQL: BUSY})
    for lane in shown(recorder.cluster, minutes=6).lanes:
        assert points(lane.line) == [["106", "108"], ["114", "116", "118"]]


@pytest.mark.parametrize(("period", "width", "labels"), [("hour", 118, 4), ("day", 190, 6), ("week", 166, 7)])
def test_each_period_has_its_time_axis(
    recorder: SampleReadings, period: str, width: int, labels: int
) -> None:  # fmt: skip
    recorder.record(NOON, {SQL: BUSY})
    found = shown(recorder.cluster, minutes=0.5, period=period)
    assert (found.width, len(found.ticks), len(found.lanes)) == (width, labels, 4)
    assert [choice.name for choice in found.periods if choice.selected] == [period]


def test_an_operation_is_an_event_at_its_time(recorder: SampleReadings) -> None:
    for minute in range(31):
        recorder.record(NOON + timedelta(minutes=minute), {WEB: BUSY})
    at = NOON + timedelta(minutes=10)
    Operation.objects.create(
        key="1", cluster=recorder.cluster, subject_kind="role", subject=WEB.id, subject_name="WEB", token="1", seq=1,
        action="move-storage", command={}, requested_by_name="anna", requested_at=at,
    )  # fmt: skip
    found = shown(recorder.cluster, WEB, 30)
    assert texts(found) == ["Move the storage, requested by anna"]
    # Twenty minutes before the end of the curve, which has two units for each minute.
    assert found.markers[0].x == 118 - 2 * 20


def test_a_move_by_the_cluster_is_an_event(recorder: SampleReadings) -> None:
    recorder.record(NOON, {WEB: BUSY})
    move(recorder.cluster, -5, WEB.id, "ams-hv01", "ams-hv02")
    move(recorder.cluster, -70, WEB.id, "ams-hv02", "ams-hv01")
    assert texts(shown(recorder.cluster, WEB)) == ["AMS-HV01 → AMS-HV02: Load balancing"]


def test_a_node_shows_which_roles_arrived_and_left(recorder: SampleReadings) -> None:
    recorder.record(NOON, {NODE: BUSY})
    move(recorder.cluster, -30, SQL.id, "ams-hv02", NODE.id)
    for number, role in enumerate(("web-01", "web-02", "web-03")):
        move(recorder.cluster, -10 + number / 10, role, NODE.id, "ams-hv02")
    assert texts(shown(recorder.cluster, NODE)) == ["3 roles left", "SQL-PROD-02 arrived from AMS-HV02"]


def test_the_use_is_loaded_as_a_fragment(recorder: SampleReadings, bob: Client) -> None:
    recorder.record(timezone.now(), {SQL: BUSY})
    page = bob.get(ADDRESS, {"span": "day"}).content.decode()
    assert page.count('role="img"') == 4
    assert 'data-span="day" aria-pressed="true"' in page
    seen = {"at": Sample.objects.get().at.isoformat()}
    assert bob.get(ADDRESS, seen, headers={"x-requested-with": "live"}).status_code == 204


def test_the_page_of_a_node_shows_what_its_roles_use(recorder: SampleReadings, bob: Client) -> None:
    recorder.record(timezone.now(), {SQL: BUSY})
    page = bob.get("/clusters/ams/nodes/ams-hv05").content.decode()
    address = re.search('data-readings="(/clusters/ams/roles-on/ams-hv05[^"]*)"', page)
    assert address
    roles = re.sub("<[^>]*>|\\s+", " ", bob.get(address[1]).content.decode())
    assert "38 %" in roles
    assert "156 MB/s" in roles


@pytest.mark.parametrize(
    ("highest", "end"), [(0.5, 1), (1, 1), (11, 20), (20, 20), (21, 50), (501, 1000), (1000, 1000)]
)
def test_the_end_of_a_scale_is_a_round_number(highest: float, end: float) -> None:
    assert scale(highest) == end


def test_the_use_is_described_in_dutch(recorder: SampleReadings) -> None:
    recorder.record(NOON, {SQL: BUSY})
    with translation.override("nl"):
        storage = shown(recorder.cluster).lanes[2]
    assert (storage.label, storage.hint) == ("Opslag", "gelezen, 38 MB/s geschreven")
    assert storage.detail == "12.300 aanvragen/s"

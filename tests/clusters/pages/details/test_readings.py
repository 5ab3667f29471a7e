"""Processor and memory use on pages: the current value, the last hour with its gaps, and unknown values."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone, translation

from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.states import RoleState
from clusters.models import Sample
from clusters.presenters.current_state import state_of
from tests.support.sample_cluster import NOON, store
from tests.support.sample_readings import NODE, SQL, SampleReadings, points

ADDRESS = "/clusters/ams/readings/role/sql-prod-02"


def labels(shown):
    return [(curve.size, curve.verb, curve.value) for curve in shown.curves]


def test_the_current_use_is_shown_beside_the_size(recorder: SampleReadings) -> None:
    recorder.record_one(NOON)
    assert labels(recorder.present()) == [("4 processors", "", "38 %"), ("48 GB memory", "needs", "41 GB")]


@pytest.mark.parametrize(("demand_mb", "is_short"), [(49_152, False), (50_000, True)])
def test_a_guest_that_needs_more_than_it_has_is_marked(recorder, demand_mb, is_short):
    recorder.record_one(NOON, 38, demand_mb)
    assert recorder.present().curves[1].is_short is is_short


def test_a_node_shows_memory_in_use(recorder: SampleReadings) -> None:
    recorder.record_one(NOON, 20, 102_400, NODE)
    assert labels(recorder.present(key=NODE))[1] == ("384 GB memory", "uses", "100 GB")


@pytest.mark.parametrize(
    ("count", "period", "width"), [(3, "last 10 min", 18), (11, "last 20 min", 38), (51, "last hour", 118)]
)
def test_few_readings_have_a_shorter_axis(recorder: SampleReadings, count: int, period: str, width: int) -> None:
    recorder.record_minutes(*[10] * count)
    shown = recorder.present(count - 1)
    assert (shown.period, shown.width) == (period, width)


def test_the_curve_ends_at_the_current_time(recorder: SampleReadings) -> None:
    recorder.record_minutes(0, 50, 100)
    assert recorder.present(2).curves[0].line == "M14 34.0 16 19.0 18 4.0"


def test_missing_readings_are_a_gap_in_the_curve(recorder: SampleReadings) -> None:
    recorder.record_minutes(10, 10, None, None, 10, 10, 10)
    curve = recorder.present(6).curves[0]
    assert points(curve.line) == [["6", "8"], ["14", "16", "18"]]
    assert curve.area.count("z") == 2


def test_a_single_reading_is_visible(recorder: SampleReadings) -> None:
    recorder.record_minutes(10, None, 10, 10)
    assert recorder.present(3).curves[0].line.startswith("M11.4 31.0h1.2 M")


def test_the_curve_has_a_text_alternative(recorder: SampleReadings) -> None:
    recorder.record_minutes(12, 61, 38)
    assert recorder.present(2).curves[0].description == (
        "CPU Usage, last 10 min: 38 %; between 12 % and 61 %; no data for 7 minutes"
    )  # fmt: skip


def test_the_text_alternative_is_translated_into_dutch(recorder: SampleReadings) -> None:
    recorder.record_minutes(12, 61, 38)
    with translation.override("nl"):
        curve = recorder.present(2).curves[0]
    assert curve.description == "CPU-gebruik, afgelopen 10 min: 38 %; tussen 12 % en 61 %; geen gegevens voor 7 minuten"


def test_values_without_readings_are_unknown(recorder: SampleReadings) -> None:
    shown = recorder.present()
    assert [curve.value for curve in shown.curves] == ["unknown", "unknown"]
    assert (shown.curves[0].line, shown.old_since) == ("", None)


def test_a_machine_that_is_off_is_shown_as_not_running(recorder: SampleReadings) -> None:
    assert recorder.present(key=Key("role", "dev-03")).curves[0].value == "not running"


def test_a_reading_without_processor_use_shows_the_memory(recorder: SampleReadings) -> None:
    recorder.record_one(NOON, None, 41_984)
    assert [curve.value for curve in recorder.present().curves] == ["unknown", "41 GB"]


def test_an_old_reading_shows_its_time(recorder: SampleReadings) -> None:
    recorder.record_one(NOON)
    assert [recorder.present(minutes).old_since for minutes in (0.5, 3)] == [None, NOON]


def test_the_curve_is_limited_to_one_hundred_percent(recorder: SampleReadings) -> None:
    recorder.record_one(NOON, 38, 98_304)
    assert recorder.present().curves[1].line == "M17.4 4.0h1.2"


@pytest.mark.parametrize("page", ["roles/?sel=sql-prod-02", "selection/?kind=role&sel=sql-prod-02"])
def test_the_details_of_a_machine_load_its_readings(bob: Client, page: str) -> None:
    assert f'data-readings="{ADDRESS}"></div>' in bob.get(f"/clusters/ams/{page}").content.decode()


@pytest.mark.parametrize(("page", "key"), [("roles", "role/sql-prod-02"), ("nodes", "node/ams-hv01")])
def test_the_page_of_an_object_loads_all_its_measures(bob: Client, page: str, key: str) -> None:
    shown = bob.get(f"/clusters/ams/{page}/{key.partition('/')[2]}").content.decode()
    assert f'data-readings="/clusters/ams/usage/{key}"></div>' in shown
    assert f'data-readings="/clusters/ams/readings/{key}"' not in shown


def test_other_roles_have_no_readings(bob: Client) -> None:
    assert "data-readings" not in bob.get("/clusters/ams/roles/sofs-01").content.decode()


def test_readings_are_loaded_as_a_fragment(recorder: SampleReadings, bob: Client) -> None:
    recorder.record_one(timezone.now())
    page = bob.get(ADDRESS).content.decode()
    assert "<b>38 %</b>" in page
    assert page.count('<span class="sr-only">') == 2


def test_without_a_new_reading_the_answer_is_empty(recorder: SampleReadings, bob: Client) -> None:
    recorder.record_one(timezone.now())
    seen = {"at": Sample.objects.get().at.isoformat()}
    with CaptureQueriesContext(connection) as queries:
        assert bob.get(ADDRESS, seen, headers={"x-requested-with": "live"}).status_code == 204
    assert len(queries) <= 6


def test_a_reading_that_has_become_old_is_sent_again(recorder: SampleReadings, bob: Client) -> None:
    recorder.record_one(timezone.now() - timedelta(minutes=5))
    page = bob.get(ADDRESS, {"at": Sample.objects.get().at.isoformat()}).content.decode()
    assert 'class="curves old"' in page
    assert 'data-show="wall-age"' in page


@pytest.mark.parametrize("what", ["role/nobody", "disk/csv-01", "cluster/self"])
def test_other_objects_have_no_readings(bob: Client, what: str) -> None:
    assert bob.get(f"/clusters/ams/readings/{what}").status_code == 404


def test_a_machine_that_was_turned_off_shows_no_use(recorder: SampleReadings, bob: Client) -> None:
    recorder.record_one(NOON)
    role = state_of(recorder.cluster).find(Role, SQL.id)
    assert role
    store(recorder.cluster, instead=(replace(role, state=RoleState.OFFLINE, status="off"),))
    processor, memory = recorder.present().curves
    assert (processor.value, memory.value) == ("not running", "not running")
    # Another address: an open page then loads the readings again.
    page = bob.get("/clusters/ams/roles/", {"sel": SQL.id}).content.decode()
    assert f'data-readings="{ADDRESS}?stopped"' in page


def test_a_machine_whose_move_is_blocked_still_shows_its_use(recorder):
    recorder.record_one(NOON)
    role = state_of(recorder.cluster).find(Role, SQL.id)
    store(recorder.cluster, instead=(replace(role, state=RoleState.FAILED, status="move-blocked"),))
    assert recorder.present().curves[0].value.endswith("%")

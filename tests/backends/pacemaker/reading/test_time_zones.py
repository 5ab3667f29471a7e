"""Hosts outside UTC: all times are read as the same moments, or are unknown. Pacemaker's own program is the
reference."""

import os
import re
import subprocess
from collections.abc import Callable
from datetime import UTC, datetime, timedelta, timezone
from functools import partial
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.move_results import move_task
from clustermgr.backends.pacemaker.observing.event_history import recorded_events
from clustermgr.backends.pacemaker.observing.event_reader import EventReader
from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.document import format_time, parse_time
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind, read_moves
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.items import Role
from clusters.domain.log import LogEntry
from clusters.domain.operations import Phase, Task
from clusters.domain.state import State
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker, run_program
from tests.backends.pacemaker.recordings import NAMES, chosen_view, state, text

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
LATER = datetime(2026, 11, 24, tzinfo=UTC)  # later than all recorded events
TIME_ZONES = [timezone(timedelta(minutes=minutes)) for minutes in (60, -300, 330, -210, 840)]
TZ_VALUES = ("UTC0", "CET-1", "EST5", "IST-5:30")  # format of TZ: the hours to add to get UTC


def in_time_zone(zone: timezone, recording: str) -> str:
    """Return the recording as written by a host in this time zone."""

    def with_offset(found: re.Match[str]) -> str:
        local = datetime.fromisoformat(found[0]).astimezone(zone)
        return f"{local:%Y-%m-%d %H:%M:%S} {local.isoformat()[-6:]}"

    def without_offset(found: re.Match[str]) -> str:
        local = datetime.strptime(found[0], "%a %b %d %H:%M:%S %Y").replace(tzinfo=UTC).astimezone(zone)
        return f"{local:%a %b %e %H:%M:%S %Y}"

    recording = re.sub(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ", with_offset, recording)
    return re.sub(r"\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}", without_offset, recording)


def without_time(recording: str) -> str:
    """Return the recording without the time of the host, which pacemakerd does not always report."""
    return re.sub(r' last_updated="[^"]*"', "", recording)


def without_dates(recording: str) -> str:
    """Return the recording without the time of the host and of failed actions."""
    return re.sub(r'(<failure [^>]*) last-rc-change="[^"]*"', r"\1", without_time(recording))


def migration_results(view: View, at: datetime) -> list[Task]:
    """Return the result of a live migration of each role to each node, requested at different times."""
    return [
        move_task(MoveConstraint("k", unit.id, node.name, MoveKind.LIVE, until=at - ago + EXPIRES_AFTER), view, at)
        for unit in view.monitor.units
        for node in view.monitor.nodes
        for ago in (timedelta(seconds=10), timedelta(minutes=5), timedelta(hours=2))
    ]


def read_log(
    chosen: ChosenView, reader: EventReader, at: datetime, cursor: str = ""
) -> tuple[tuple[LogEntry, ...], str]:
    state = build_state(chosen, {chosen.view.node: chosen.view}, "", State())
    entries, _, next_cursor = reader.read(chosen, state, cursor, at)
    return entries, next_cursor


@pytest.mark.thorough_variants
@pytest.mark.parametrize("zone", TIME_ZONES, ids=str)
@pytest.mark.parametrize("name", NAMES)
def test_a_host_in_another_time_zone_gives_the_same_state(name: str, zone: timezone) -> None:
    local, original = chosen_view(name, partial(in_time_zone, zone)), chosen_view(name)
    at = original.view.monitor.at or NOON
    assert repr(local.view.monitor) == repr(original.view.monitor)
    assert dict(state(name, partial(in_time_zone, zone))) == dict(state(name))
    assert read_log(local, EventReader(), at) == read_log(original, EventReader(), at)
    assert migration_results(local.view, at) == migration_results(original.view, at)


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", NAMES)
def test_times_without_a_time_zone_are_unknown(name: str) -> None:
    assert chosen_view(name, without_time).view.monitor.at is None


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", NAMES)
def test_unknown_times_never_improve_a_state(name: str) -> None:
    def running_roles(recorded: State) -> set[tuple[str, str]]:
        return {
            (role.id, role.owner) for role in recorded.all(Role) if role.status == "running" and not role.information
        }

    assert running_roles(state(name, without_time)) <= running_roles(state(name))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("change", [without_time, without_dates])
@pytest.mark.parametrize("name", NAMES)
def test_a_failure_without_a_known_time_is_reported_once(name: str, change: Callable[[str], str]) -> None:
    chosen, reader = chosen_view(name, change), EventReader()
    first, cursor = read_log(chosen, reader, LATER)
    second, _ = read_log(chosen, reader, LATER + timedelta(seconds=3), cursor)
    assert list(first) == (list(recorded_events(chosen.view, LATER)) if chosen.trusted else [])
    assert not second


def test_an_event_without_a_date_keeps_its_id() -> None:
    view = chosen_view("vm-failed-1", without_dates).view
    early, late = ({entry.native_id for entry in recorded_events(view, at)} for at in (NOON, LATER))
    assert early == late


@pytest.mark.parametrize(("text", "read"), [
    ("2026-11-22 13:00:00 +01:00", NOON),
    ("2026-11-22 06:30:00 -05:30", NOON),
    ("2026-11-22 13:00:00 +0100", NOON),
    ("2026-11-22T13:00:00+01:00", NOON),
    ("2026-11-22 12:00:00Z", NOON),
    ("2026-11-22 12:00:00 Z", NOON),
    ("2026-11-22 13:00:00.250000 +01:00", NOON.replace(microsecond=250_000)),
    ("2026-11-22 12:00:00", None),
    ("2026-11-22", None),
    ("Sun Nov 22 12:00:00 2026", None),
    ("0001-01-01 00:00:00 +14:00", None),
    ("2026-11-22 12:00:00 +99:00", None),
    ("", None),
    (None, None),
])  # fmt: skip
def test_every_time_format_with_a_time_zone_is_read(text: str | None, read: datetime | None) -> None:
    found = parse_time(text)
    assert found == read
    assert found is None or found.tzinfo is UTC


def pacemaker_time(date: str, tz: str) -> datetime:
    """Return the time that Pacemaker reads from a date on a host in this time zone."""
    argv, host = ("iso8601", f"--date={date}", "--epoch"), {**os.environ, "TZ": tz}
    process = subprocess.run(argv, env=host, capture_output=True, text=True, check=True, timeout=10)
    return datetime.fromtimestamp(int(process.stdout.split()[-1]), UTC)


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("tz", TZ_VALUES)
@pytest.mark.parametrize("name", ["rules-and-tickets", "migration-failed-default"])
def test_times_of_crm_mon_agree_with_the_configuration_in_every_time_zone(name: str, tz: str, tmp_path: Path) -> None:
    cib = text(f"{name}.cib.xml").replace('name="failure-timeout"', 'name="for-ever"')
    monitor = read_monitor(run_program(cib, tmp_path, *MONITOR, zone=tz))
    on_record = {(operation.node, operation.at) for group in read_cib(cib).operations.values() for operation in group}
    assert monitor.failures
    assert {(failure.node, failure.at) for failure in monitor.failures} <= on_record
    assert monitor.at is None


@needs_pacemaker
@pytest.mark.parametrize("tz", TZ_VALUES)
def test_written_times_mean_the_same_on_every_host(tz: str) -> None:
    assert pacemaker_time(format_time(NOON), tz) == NOON
    assert pacemaker_time(format_time(NOON.astimezone(TIME_ZONES[2])), tz) == NOON
    move = MoveConstraint("k", "vm1", "node2", MoveKind.LIVE, until=NOON)
    assert f'end="{format_time(NOON)}"' in move.xml()


def ban(end: str) -> str:
    rule = (
        '<rsc_location id="cli-ban" rsc="vm1"><rule id="r" score="-INFINITY" boolean-op="and">'
        '<expression id="e" attribute="#uname" operation="eq" value="node2"/>'
        f'<date_expression id="d" operation="lt" end="{end}"/></rule></rsc_location>'
    )
    return text("healthy.cib.xml").replace("</constraints>", f"{rule}</constraints>")


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("end", [
    "2026-11-22 13:00:00 +01:00", "2026-11-22 12:00:00Z", "2026-11-22T12:00:00Z", "2026-11-22T13:00:00 +01:00",
    "2026-11-22T13:00:00+01:00", "2026-11-22 13:00:00+0100", "2026-11-22 12:00:00", "2026-11-22",
])  # fmt: skip
def test_a_constraint_has_expired_only_if_it_has_on_every_host(end: str) -> None:
    (location,) = (location for location in read_cib(ban(end)).locations if location.id == "cli-ban")
    possible_times = {pacemaker_time(end, tz) for tz in TZ_VALUES}
    assert location.until
    if location.unsupported_rule:  # expired only when it is expired in every time zone
        assert end[-1] != "Z"
        assert location.until > max(possible_times)
    else:
        assert possible_times == {location.until}


def test_a_move_is_read_back_with_its_expiry() -> None:
    move = MoveConstraint("k", "vm1", "node2", MoveKind.LIVE, until=NOON)
    (found,) = read_moves(read_cib(text("healthy.cib.xml").replace("</constraints>", f"{move.xml()}</constraints>")))
    assert found == move


def test_a_failed_migration_is_recognized_in_another_time_zone() -> None:
    chosen = chosen_view("migration-failed-default", partial(in_time_zone, TIME_ZONES[0]))
    assert chosen.view.monitor.at
    assert any(result.phase is Phase.FAILED for result in migration_results(chosen.view, chosen.view.monitor.at))

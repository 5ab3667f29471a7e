"""The records of Windows logs become cluster events, each of them once."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.windows.history.history import History
from clustermgr.backends.windows.history.layouts import LAYOUTS
from clustermgr.backends.windows.history.records import HIGH_AVAILABILITY, LOGS, MACHINE_MANAGEMENT, OPERATIONAL, SYSTEM
from clustermgr.backends.windows.tables import Malformed, Table
from clusters.domain.items import Node, key_of
from clusters.domain.keys import Key
from clusters.domain.log import Level
from clusters.domain.state import State
from clusters.presenters.words.catalogue.eventlog import EVENTS
from clusters.presenters.words.events import event_text
from tests.backends.windows.history.logging_cluster import (
    COLUMNS,
    DISK,
    INFO,
    N1,
    N2,
    NOON,
    RESOURCE,
    STATE,
    VM_ID,
    WEB,
    LoggingCluster,
)

FAILED = "Resource Virtual Machine Web of role Web failed."


@pytest.mark.parametrize(
    ("log", "code", "values", "subject", "text"),
    [
        (SYSTEM, 1069, ("Virtual Machine Web", "Web", "Virtual Machine"), RESOURCE, FAILED),
        (SYSTEM, 1672, ("n1.contoso.com", "3"), N1, "Node n1.contoso.com left the cluster too often"),
        (OPERATIONAL, 1062, ("HV",), N2, "Node N2 joined the cluster."),
        (OPERATIONAL, 1153, ("WEB", "N2", "N3"), WEB, "Role WEB fails over to N3."),
        (OPERATIONAL, 1641, ("Web", "N3"), WEB, "Ein Text."),
        (SYSTEM, 1251, ("Database", "Web"), WEB, "Role Web was taken offline to free memory for Database"),
        (SYSTEM, 5120, ("Volume1", "Cluster Disk 1", "c000020c"), DISK, "Volume Cluster Disk 1 is paused."),
        (
            MACHINE_MANAGEMENT,
            20415,
            ("old name", f"{{{VM_ID.upper()}}}", "0,6"),
            WEB,
            "old name was paused for 600 ms.",
        ),
        (HIGH_AVAILABILITY, 21111, ("Virtual Machine Web",), WEB, "Ein Text."),
        (SYSTEM, 1069, (), None, "Ein Text."),
        (MACHINE_MANAGEMENT, 1135, ("N1",), None, "Ein Text."),
        (SYSTEM, 1568, ("Cluster Disk 1",), None, "Ein Text."),
    ],
)
def test_an_event_has_its_subject_and_its_description(cluster, log, code, values, subject, text):
    cluster.write("N2", code, *values, log=log)
    cluster.read_all()
    (event,) = cluster.events
    assert (event.code, event.node, event.subject) == (code, "2", subject and key_of(subject))
    assert event_text(event, {}).startswith(text)
    assert "Ein Text." in (event.text, dict(event.params).get("text"))


@pytest.mark.parametrize("code", [code for code, layout in LAYOUTS.items() if layout.is_ours])
def test_a_description_gets_all_its_parameters(cluster, code):
    cluster.write("N2", code, "7", "8", "9", log=SYSTEM if code < 12000 else MACHINE_MANAGEMENT)
    cluster.read_all()
    assert code in EVENTS
    assert not cluster.events[0].text
    assert "…" not in event_text(cluster.events[0], {})


def test_an_unknown_event_finds_its_subject_by_the_names_of_its_data(cluster):
    cluster.write("N1", 4711, "x", "N3", names=("Other", "NodeName"), message=None, level=1)
    cluster.read_all()
    assert [(event.subject, event.text, event.level) for event in cluster.events] == [
        (Key("node", "3"), "x, N3", Level.CRITICAL)
    ]


def test_a_text_contains_nothing_that_a_database_refuses(cluster):
    cluster.write("N1", 4711, message="a\0b\ud800")
    cluster.read_all()
    assert cluster.events[0].text == "ab?"


def test_a_report_is_repeated_until_its_cursor_is_stored(cluster):
    cluster.write("N1", 1135, "N2")
    cluster.history.take(cluster.answer(cluster.history.reads("N1")[0]))
    first = cluster.history.report(cluster.cursor, NOON)
    assert len(first.log) == 1
    assert cluster.history.report(cluster.cursor, NOON) == first
    assert not cluster.history.report(first.cursor, NOON).log


def test_after_a_restart_only_events_that_are_not_stored_come_again_with_the_same_id(cluster):
    cluster.write("N1", 1135, "N2")
    cluster.read_all()
    cluster.write("N1", 1135, "N3")
    cluster.history.take(cluster.answer(cluster.history.reads("N1")[0]))
    (lost,) = cluster.history.report(cluster.cursor, NOON).log
    cluster.restart()
    cluster.read_all()
    assert cluster.events[1:] == [lost]


def test_duplicate_and_late_replies_add_nothing(cluster):
    read = cluster.history.reads("N1")[0]
    cluster.write("N1", 1135, "N2")
    late = cluster.answer(read)
    cluster.write("N1", 1135, "N3")
    newer = cluster.answer(read)
    for reply in (newer, newer, late, cluster.answer(read)):
        cluster.history.take(reply)
    cluster.read_all()
    assert [event.subject.id for event in cluster.events] == ["2", "3"]


@pytest.mark.parametrize("seconds", [60, -3600])
def test_a_cleared_log_is_read_from_its_beginning(cluster, seconds):
    for _ in range(3):
        cluster.write("N1", 1135, "N2")
    late = cluster.answer(cluster.history.reads("N1")[0])
    cluster.read_all()
    cluster.logs.clear()
    cluster.wait(seconds)
    cluster.write("N1", 1135, "N3")
    read = cluster.history.reads("N1")[0]
    for reply in (cluster.answer(read), late, cluster.answer(read)):
        cluster.history.take(reply)
    cluster.read_all()
    assert len({event.native_id for event in cluster.events}) == len(cluster.events) == 4


@pytest.mark.slow
def test_a_long_log_comes_in_several_replies_and_reports(cluster):
    for _ in range(3500):
        cluster.write("N1", 4711)
    planned = cluster.history.reads("N1")[:1]
    while planned:
        planned = [more.read for more in cluster.history.take(cluster.answer(planned[0]))]
    first = cluster.history.report(cluster.cursor, NOON)
    assert (len(first.log), first.has_more) == (2000, True)
    cluster.cursor = first.cursor
    cluster.restart()
    cluster.read_all()
    assert len({event.native_id for event in (*first.log, *cluster.events)}) == 2000 + len(cluster.events) == 3500


def test_a_reply_before_the_first_state_waits_for_it(cluster):
    history = History("", State())
    cluster.write("N1", 1135, "N2")
    history.take(cluster.answer(history.reads("N1")[0]))
    history.see(STATE, NOON)
    assert [event.subject for event in history.report("", NOON).log] == [key_of(N2)]


@pytest.mark.parametrize("cursor", ["x", "17", "1 2 3", "1 2 []", '1 2 {"n1":[[9,1,1]]}', '1 2 {"n1":[[0,1e999,1]]}'])
def test_a_cursor_that_is_none_reads_all_events(cluster, cursor):
    cluster.write("N1", 1135, "N2")
    cluster.cursor = cursor
    cluster.restart()
    cluster.read_all()
    cluster.read_all()
    assert len(cluster.events) == 1


@pytest.mark.parametrize("row", [[None, "2026-03-01", 1], [1, "today", 1], [1, None, 1], [1, "2026-03-01", 2**40]])
def test_rows_that_are_no_events_are_malformed(cluster, row):
    reply = cluster.answer(cluster.history.reads("N1")[0])
    with pytest.raises(Malformed):
        cluster.history.take(replace(reply, tables={"log": Table("log", COLUMNS[:3], [row])}))


@pytest.mark.parametrize(("lead_s", "shift_s"), [(240, 0), (-240, 0), (-3, -3)])
def test_times_are_those_of_the_console_unless_the_clocks_nearly_agree(cluster, lead_s, shift_s):
    cluster.leads["N1"] = timedelta(seconds=lead_s)
    cluster.show_clock("N1")
    written_at = cluster.now
    cluster.write("N1", 1135, "N2")
    cluster.wait(30)
    cluster.read_all()
    assert cluster.events[0].at == written_at + timedelta(seconds=shift_s)


def test_the_cursor_of_64_nodes_is_small():
    cluster = LoggingCluster(STATE.with_changes((Key("node", str(n)), Node(str(n), f"HV-{n:012}")) for n in range(64)))
    for node in cluster.state.nodes():
        for log in LOGS:
            cluster.write(node.name, 4711, log=log)
    cluster.read_all()
    assert len(cluster.events) == 256
    assert len(cluster.cursor) < 8000


def test_a_cluster_without_machines_is_not_asked_for_logs_of_hyper_v():
    history = History("", State.of((INFO, N1)))
    assert [read.log for read in history.reads("N1")] == [SYSTEM, OPERATIONAL]

"""The level, the incident and the alert of each condition, on the simulator and through the Windows backend."""

import pytest

from clusters.models import Incident
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.handover import present_handover
from tests.clusters.incidents.levels.watch import DAY, HOUR, MINUTE, LabWatch
from tests.winlab.disagreeing.distortions import rows_changed

pytestmark = pytest.mark.slow

SETUP = """\
cluster name=LAB profile=2022 nodes=3 witness=share
network lan
network sync use=cluster
network iscsi use=none
csv vol1 on=N1 size=100g
csv empty on=N1
vm web on=N2 memory=4g csv=vol1 heartbeat=off
vm db on=N1 memory=4g csv=vol1
role files on=N1
"""
POOL = "cluster name=LAB profile=2025 nodes=3 witness=share\npool S2D\ncsv vol1\nvm web on=N2\n"
SMALL = "cluster name=LAB profile=2022 nodes=2 witness=share memory=16g\ncsv vol1\nvm web on=N1 memory=10g\n"


@pytest.fixture(params=["simulator", "windows"])
def watch_of(request, db, monkeypatch):
    return lambda setup=SETUP: LabWatch(monkeypatch, request.param, setup)


@pytest.fixture
def watch(watch_of):
    return watch_of()


@pytest.mark.thorough_variants
def test_a_healthy_cluster_stays_calm(watch):
    watch.wait(2 * HOUR)
    watch.assert_calm()
    assert watch.levels == {"ok"}


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("lines", "level", "incidents", "healing"),
    [
        ("fail power N2", "critical", ["node-down N2"], "heal"),
        ("fail power N3", "critical", ["node-down N3"], "heal"),
        ("fail resource-fails files.service", "critical", ["role-failed files"], "heal\nstart files"),
        ("fail guest-hang web", "warning", ["role-degraded web"], "heal"),
        ("fail volume vol1", "critical", ["volume-failed vol1"], None),
        ("fail storage-path vol1@N2", "warning", ["volume-redirected vol1"], "heal"),
        ("fail link N2@sync", "warning", ["network-failed sync"], "heal"),
        ("fail link N2@iscsi", "warning", ["storage-network iscsi"], "heal"),
    ],
)
def test_a_failure_has_its_level_its_incident_and_its_alert(watch, lines, level, incidents, healing):
    watch.run(lines, 2 * MINUTE)
    watch.wait(30 * MINUTE)
    assert (watch.level, watch.incidents) == (level, incidents)
    assert watch.alerts == [incident.split()[0] for incident in incidents]
    assert len(watch.lines) == 1
    if healing:
        watch.run(healing, 20 * MINUTE)
        assert (watch.level, watch.incidents) == ("ok", [])


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("lines", "name", "title", "limit", "ending"),
    [
        ("pause N2 drain", "N2", "N2 is paused", 7 * DAY, "resume N2"),
        ("pause N2 drain\nsettle\nfail power N2", "N2", "N2 is out of service", None, "heal\nrun 5m\nresume N2"),
        (
            "pause N2 drain\nsettle\nstop-node N2",
            "N2",
            "N2 is out of service",
            None,
            "start-node N2\nrun 1m\nresume N2",
        ),
        ("stop-node N3", "N3", "N3 is out of service", None, "start-node N3"),
        ("take-offline vol1", "vol1", "The volume vol1 is offline", None, "bring-online vol1"),
        ("set disk vol1 maintenance=on", "vol1", "vol1 is in maintenance mode", None, "set disk vol1 maintenance=off"),
        (
            "set disk vol1 redirected=on",
            "vol1",
            "The volume vol1 is in redirected access",
            None,
            "set disk vol1 redirected=off",
        ),
        ("take-offline files.service", "files", "files is partially running", None, "bring-online files.service"),
    ],
)
def test_work_from_outside_is_planned_until_its_limit(watch, lines, name, title, limit, ending):
    limit = limit or 30 * MINUTE
    watch.run(lines, 2 * MINUTE)
    watch.wait(limit - 8 * MINUTE)
    watch.assert_calm("planned")
    assert watch.lines == [title]
    assert watch.levels <= {"ok", "planned"}
    assert summarize(watch.loaded()).work[0].is_from_outside == (limit < DAY)
    watch.restart()
    watch.wait(12 * MINUTE)
    assert (watch.level, watch.incidents, watch.alerts) == ("warning", [f"out-of-service {name}"], ["out-of-service"])
    assert watch.lines == [f"{name} is still out of service"]
    watch.run(ending, 5 * MINUTE)
    assert (watch.level, watch.incidents) == ("ok", [])


@pytest.mark.thorough_variants
def test_a_node_that_is_stopped_with_its_roles_has_not_failed(watch):
    watch.run("stop-node N2", 2 * MINUTE)
    assert (watch.level, watch.lines) == ("planned", ["N2 is out of service"])
    assert not Incident.objects.filter(kind="node").exists()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("lines", ["stop web", "turn-off web", "take-offline empty", "set disk empty maintenance=on"])
def test_what_is_off_on_purpose_and_unused_is_no_problem(watch, lines):
    watch.run(lines, 2 * DAY)
    watch.assert_calm()


@pytest.mark.thorough_variants
def test_a_guest_hangs_on_through_a_restart_of_the_console_and_a_live_migration(watch):
    watch.run("fail guest-hang web", 4 * MINUTE)
    watch.run("fail witness\nset node N3 vote=0", MINUTE)  # the cluster changes, but not the machine
    watch.restart()
    watch.wait(MINUTE)
    watch.run("live-migrate web to=N1", 5 * MINUTE)
    assert "role-degraded web" in watch.incidents


@pytest.mark.thorough_variants
def test_a_failed_witness_is_one_warning(watch):
    watch.run("fail witness", 30 * MINUTE)
    assert (watch.level, len(watch.lines), watch.alerts) == ("warning", 1, ["witness"])


@pytest.mark.thorough_variants
@pytest.mark.parametrize("witness", ["share", "disk"])
def test_a_plan_does_not_hide_a_witness_that_fails_while_it_is_needed(watch_of, witness):
    watch = watch_of(SETUP.replace("witness=share", f"witness={witness}"))
    watch.run("pause N2 drain\nsettle\nstop-node N2", 3 * MINUTE)
    watch.assert_calm("planned")
    watch.run("fail witness", 3 * MINUTE)
    assert (watch.level, [incident.split()[0] for incident in watch.incidents]) == ("warning", ["witness"])


@pytest.mark.thorough_variants
def test_the_handover_names_a_volume_that_is_offline(watch):
    watch.run("take-offline vol1")
    (section,) = (one for one in present_handover([watch.loaded()]).sections if one.name == "work")
    assert [(line.mark.word, line.text) for line in section.lines] == [
        ("The volume vol1 is offline", "Not requested in the console")
    ]


@pytest.mark.thorough_variants
def test_the_repair_after_the_restart_of_a_node_is_no_warning(watch_of):
    watch = watch_of(POOL)
    watch.run("pause N2 drain\nsettle\nshut-down-node N2 restart", 3 * MINUTE)
    watch.run("resume N2", HOUR)
    assert (watch.levels, watch.incidents) == ({"ok", "planned"}, [])


@pytest.mark.thorough_variants
def test_a_plan_does_not_excuse_the_failure_of_another_node(watch):
    watch.run("pause N2 drain")
    watch.run("fail power N3", 10 * MINUTE)
    assert (watch.level, watch.incidents, watch.alerts) == ("critical", ["node-down N3"], ["node-down"])
    assert watch.lines == ["N3 is down", "N2 is paused"]


@pytest.mark.thorough_variants
def test_a_cluster_that_is_stopped_outside_is_critical(watch):
    watch.run("stop-cluster", 10 * MINUTE)
    assert (watch.level, watch.incidents, watch.alerts) == ("critical", ["quorum LAB"], ["quorum"])


@pytest.mark.thorough_variants
def test_the_restart_of_a_drained_node_of_two_is_planned_throughout(watch_of):
    watch = watch_of(SMALL)
    watch.run("pause N2 drain")
    watch.run("shut-down-node N2 restart", 5 * MINUTE)
    watch.run("resume N2", HOUR)
    watch.assert_calm()
    assert watch.levels == {"ok", "planned"}


@pytest.mark.thorough_variants
def test_a_cluster_that_cannot_lose_a_node_is_an_incident_after_an_hour(watch_of):
    watch = watch_of(SMALL + "vm db on=N2 memory=10g\n")
    watch.wait(50 * MINUTE)
    assert (watch.level, watch.lines, watch.incidents) == ("warning", ["LAB cannot lose a node"], [])
    watch.restart()
    watch.wait(20 * MINUTE)
    assert (watch.incidents, watch.alerts) == (["no-failover LAB"], ["no-failover"])
    watch.run("stop db", 5 * MINUTE)
    assert (watch.level, watch.incidents) == ("ok", [])


@pytest.mark.thorough_variants
def test_a_machine_that_crashes_every_seven_hours_is_reported_the_third_time(watch):
    for _ in range(2):
        watch.run("fail guest-crash db", 7 * HOUR)
    assert (watch.level, watch.incidents, watch.alerts) == ("ok", [], [])
    watch.run("fail guest-crash db", 10 * MINUTE)
    assert (watch.lines, watch.alerts) == (["db keeps failing"], ["role-degraded"])
    watch.wait(12 * HOUR)
    assert (watch.level, watch.incidents) == ("ok", [])


@pytest.mark.thorough_variants
def test_a_shutdown_of_minutes_is_nothing_and_one_that_does_not_end_is_a_warning(watch_of):
    watch = watch_of(SETUP + "vm deaf on=N3 offline=shut-down pending_timeout_s=86400\n")
    watch.run("fail guest-deaf deaf\nstop deaf", 13 * MINUTE)
    watch.assert_calm()
    watch.restart()
    watch.wait(7 * MINUTE)
    assert (watch.lines, watch.alerts) == (["deaf is stuck"], ["role-degraded"])


def changed(table, column, name, **values):
    return rows_changed(table, lambda _node, row: values if row[column] == name else {})


@pytest.fixture
def windows(db, monkeypatch):
    return LabWatch(monkeypatch, "windows", SETUP)


def test_a_failed_cluster_name_is_one_warning_without_roles(windows):
    windows.distort(
        changed("groups", "Name", "Cluster Group", State=2), changed("resources", "Name", "Cluster Name", State=4)
    )
    windows.wait(10 * MINUTE)
    assert (windows.level, windows.incidents) == ("warning", ["core-resource Cluster Name"])
    assert (windows.lines, windows.alerts) == (["The core resource Cluster Name has failed"], ["core-resource"])
    windows.distort()
    windows.wait(MINUTE)
    assert (windows.level, windows.incidents) == ("ok", [])


def test_a_cluster_name_that_is_taken_offline_is_planned_for_half_an_hour(windows):
    windows.distort(
        changed("groups", "Name", "Cluster Group", State=3), changed("resources", "Name", "Cluster Name", State=3)
    )
    windows.wait(25 * MINUTE)
    windows.assert_calm("planned")
    windows.wait(10 * MINUTE)
    assert windows.incidents == ["out-of-service Cluster Name"]


def test_a_machine_that_windows_reports_as_stopping_for_an_hour(windows):
    windows.distort(
        changed("groups", "Name", "web", State=4),
        changed("resources", "Name", "Virtual Machine web", State=130),
        changed("machines", "ElementName", "web", EnabledState=4, Heartbeat=None),
    )
    windows.wait(2 * MINUTE)
    windows.assert_calm()
    windows.wait(HOUR)
    assert (windows.level, windows.lines, windows.alerts) == ("warning", ["web is stuck"], ["role-degraded"])
    assert windows.steps[0].title == "Turn off web"


def test_a_cluster_that_ups_software_has_stopped_offers_its_start(windows):
    windows.run("stop-cluster", 5 * MINUTE)
    assert [step.label for step in windows.steps] == ["Start cluster…"]

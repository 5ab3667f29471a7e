"""The level, the incident and the alert of each condition, with recordings of a real Pacemaker cluster."""

import asyncio
import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.db.models import F

from clustermgr.alerts.models import AlertMessage
from clustermgr.backends.windows.outage import during_outage
from clustermgr.backends.windows.remoting.errors import ServiceStopped
from clustermgr.walls.presenters.answer import present_answer
from clusters.contract.backend import MAIN_SOURCE, Source
from clusters.domain import codec
from clusters.domain.commands import CLUSTER, MaintainCluster, MaintainNode, ManageRole, StopNode
from clusters.domain.log import Cause, Transition
from clusters.domain.messages import say
from clusters.models import Ledger, Operation
from clusters.operations import services
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.attention import attention_lines
from clusters.presenters.pages.overview import present_overview
from clusters.presenters.pages.status_strip import present_strip
from tests.backends.pacemaker.reading.test_quorum_policy import example
from tests.backends.pacemaker.recordings import NAMES, state
from tests.clusters.incidents.levels.watch import DAY, HOUR, MINUTE, WALL, Watch
from tests.simulation.simulated_site import EVENING

pytestmark = pytest.mark.slow


@pytest.fixture
def watch(db, monkeypatch):
    found = Watch(monkeypatch, "pacemaker", EVENING)
    found.see(state("healthy"))
    found.wait(MINUTE)
    return found


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", ["healthy", "migrating", "vm-stopped", "vm-failed-1"])
def test_these_are_no_problem(watch, name):
    watch.see(state(name))
    watch.wait(2 * HOUR)
    watch.assert_calm()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("name", "level", "line", "alert"),
    [
        ("host-crashed-fenced", "critical", "node2 is down", "node-down"),
        ("partitioned-unclean-majority", "critical", "The cluster cannot fence node3", "node-to-be-fenced"),
        ("partitioned-minority", "critical", "lab has lost its quorum", "quorum"),
        ("vm-start-failed-everywhere", "critical", "vm3 is not running", "role-failed"),
        ("vm-failed-2", "warning", "vm1 is banned from a node by its failures", "role-degraded"),
        ("one-link-down", "warning", "The network Ring 0 is interrupted", "network-failed"),
        ("no-coordinator", "unknown", "The state of lab is not fully known", "state-unknown"),
    ],
)
def test_a_failure_is_one_line_at_once_and_one_alert(watch, name, level, line, alert):
    watch.see(state(name))
    assert (watch.level, watch.lines) == (level, [line])
    watch.wait(HOUR)
    assert (watch.level, watch.lines, watch.alerts) == (level, [line], [alert])
    watch.see(state("healthy"))
    assert (watch.level, watch.incidents) == ("ok", [])


def with_option(name, old, new):
    return state("healthy", monitor=lambda text: text.replace(f'{name}="{old}"', f'{name}="{new}"'))


def in_maintenance():
    def change(text):
        return text.replace('maintenance-mode="false"', 'maintenance-mode="true"').replace(
            'managed="true"', 'managed="false"'
        )

    return state("healthy", monitor=change)


def with_unmanaged_machine():
    return state("healthy", monitor=lambda text: re.sub(r'(id="vm1"[^>]*) managed="true"', r'\1 managed="false"', text))


def with_node_in_maintenance():
    def change(text):
        return re.sub(r'(<node name="node3"[^>]*) maintenance="false"', r'\1 maintenance="true"', text)

    return state("healthy", monitor=change)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("read", "name", "title", "limit"),
    [
        (lambda: state("standby"), "node1", "node1 is paused", 7 * DAY),
        (lambda: state("node-shutdown-clean"), "node2", "node2 is out of service", 30 * MINUTE),
        (in_maintenance, "lab", "lab is in maintenance mode", 30 * MINUTE),
        (with_node_in_maintenance, "node3", "node3 is in maintenance mode", 30 * MINUTE),
        (with_unmanaged_machine, "vm1", "vm1 is unmanaged", 30 * MINUTE),
    ],
)
def test_work_from_outside_is_planned_until_its_limit(watch, read, name, title, limit):
    watch.see(read())
    watch.wait(limit - 5 * MINUTE)
    watch.assert_calm("planned")
    assert watch.lines == [title]
    watch.restart()
    watch.wait(8 * MINUTE)
    assert (watch.level, watch.incidents, watch.alerts) == ("warning", [f"out-of-service {name}"], ["out-of-service"])
    watch.see(state("healthy"))
    assert (watch.level, watch.incidents) == ("ok", [])


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("command", "read"),
    [
        (MaintainCluster(on=True), in_maintenance),
        (MaintainNode("3", on=True), with_node_in_maintenance),
        (ManageRole("vm1", on=False), with_unmanaged_machine),
    ],
)
def test_a_mode_that_was_requested_in_the_console_is_planned_for_a_day_and_says_by_whom(watch, command, read):
    operation = services.request(watch.cluster, command, User.objects.create_superuser("eva"), "new firmware")
    Operation.objects.filter(pk=operation.pk).update(status="succeeded", submitted_at=watch.now, ended_at=watch.now)
    watch.see(read())
    watch.wait(DAY - HOUR)
    watch.assert_calm("planned")
    (line,) = attention_lines(watch.loaded())
    assert (line.text, line.until - line.since) == ("By eva: new firmware", DAY)
    watch.wait(2 * HOUR)
    assert (watch.level, watch.alerts) == ("warning", ["out-of-service"])


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("command", "objects", "level"),
    [
        (StopNode("2"), {}, "critical"),
        (StopNode("2", stops_cluster=True), {}, "planned"),
        (StopNode("2"), {"any-role": {"down": 5}}, "planned"),
    ],
)
def test_a_quorum_that_is_lost_during_a_stop_is_planned_only_if_that_was_announced(watch, command, objects, level):
    operation = Operation.objects.create(
        cluster=watch.cluster, key="stop", subject_kind="node", subject="2", action=command.name, seq=0,
        command=codec.encode(command), impact={"version": 1, "objects": objects}, status="succeeded",
        requested_at=watch.now, ended_at=watch.now,
    )  # fmt: skip
    lost = Transition(watch.now, CLUSTER, "has_quorum", "true", "false", Cause.USER, operation=operation.key)
    watch.see(watch.state.with_changes([(CLUSTER, replace(watch.state.cluster, has_quorum=False))]), transitions=[lost])
    watch.wait(5 * MINUTE)
    assert (watch.level, watch.alerts) == (level, ["quorum"] if level == "critical" else [])


def test_fencing_that_is_off_shows_at_once_and_is_an_incident_after_an_hour(watch):
    watch.see(with_option("stonith-enabled", "true", "false"))
    watch.wait(55 * MINUTE)
    assert (watch.level, watch.lines, watch.incidents) == ("warning", ["Fencing does not protect lab"], [])
    watch.wait(10 * MINUTE)
    assert (watch.incidents, watch.alerts) == (["no-failover lab"], ["no-failover"])
    watch.see(state("healthy"))
    assert watch.incidents == []


def failing(watch, *names):
    errors = (Source(name, None, say("timeout")) for name in names)
    return (Source(MAIN_SOURCE, watch.now), *errors)


def test_the_programs_of_a_node_in_planned_work_may_be_silent(watch):
    watch.see(state("node-shutdown-clean"), sources=failing(watch, "node2", "libvirt node2"))
    watch.wait(20 * MINUTE)
    watch.assert_calm("planned")


def test_those_of_another_node_may_not(watch):
    watch.see(state("standby"), sources=failing(watch, "libvirt node2"))
    assert (watch.level, watch.lines) == ("warning", ["Data of LAB is missing", "node1 is paused"])
    watch.wait(HOUR + 10 * MINUTE)
    assert watch.alerts == ["data-missing"]


def test_the_overview_names_missing_data_in_its_answer_only(watch):
    watch.see(watch.state, sources=failing(watch, "libvirt node2"))
    overview = present_overview(watch.cluster)
    (failure,) = overview.contact.partial_failures
    assert failure in overview.dashboard.answer.lines[0].text
    assert overview.dashboard.failures == ()


def test_a_cluster_that_does_not_respond_is_unknown(watch):
    watch.see(watch.state, sources=[Source(MAIN_SOURCE, None, say("timeout"))])
    assert (watch.level, watch.lines) == ("unknown", ["LAB does not respond"])
    watch.wait(10 * MINUTE)
    assert (watch.level, watch.alerts) == ("unknown", ["no-response"])


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", NAMES)
def test_no_recorded_cluster_stays_above_planned_without_an_incident(watch, name):
    watch.see(state(name))
    watch.wait(HOUR + MINUTE)
    assert bool(watch.incidents) == (watch.level not in ("ok", "planned"))


def test_old_conditions_are_one_message_after_an_upgrade(watch):
    """The former version has evaluated this state, and found nothing."""
    unmanaged = state("healthy", monitor=lambda text: text.replace('managed="true"', 'managed="false"'))
    watch.see(unmanaged)
    watch.now += 30 * DAY
    Ledger.objects.update(incidents_seq=F("seq"))
    watch.restart()
    watch.wait(HOUR)
    assert len(watch.incidents) == 3
    assert AlertMessage.objects.filter(summary=None).count() == 1


def test_at_a_lost_quorum_of_windows_no_page_blames_the_node_that_responds(watch):
    stopped = ServiceStopped(say("windows-cluster-service-stopped", node="node1"))
    outage = during_outage(watch.state, {"node1": stopped}, stopped.message)
    watch.see(outage, sources=[Source(MAIN_SOURCE, None, stopped.message)])
    for time in (timedelta(), 10 * MINUTE):
        watch.wait(time)
        cluster = watch.loaded()
        assert (watch.level, watch.lines) == ("critical", ["The quorum of LAB may be lost"])
        assert present_strip(cluster).headline.startswith("The quorum of LAB may be lost")
        assert present_answer([cluster], WALL).why == "The quorum of LAB may be lost."
        assert summarize(cluster).excused_nodes["1"].word == "Service stopped"
    assert watch.alerts == ["no-response"]


def test_a_node_that_boots_alone_says_how_to_go_on_without_the_other(watch):
    observed = asyncio.run(example("waits-for-all").observe(""))
    watch.see(observed.state, sources=observed.sources)
    assert watch.level == "critical"
    assert "waits for all nodes. Run pcs quorum unblock" in watch.steps[-1].text

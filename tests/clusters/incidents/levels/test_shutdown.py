"""A whole cluster shuts down and starts, on the simulator and through the Windows backend."""

from contextlib import nullcontext

import pytest

from clustermgr.backends.windows.observing import reader
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.operations import Status
from clusters.domain.values.role_statuses import CHANGING, CRITICAL
from clusters.incidents.absences import absence_of
from clusters.incidents.records import incident_of
from clusters.ledger.past.states import moment_at
from clusters.models import Incident, Ledger, NodeAbsence, Transition
from clusters.presenters.current_state import at_moment
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.lists.power import finished_start, power_of
from clusters.presenters.lists.servers import Service
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.attention import attention_lines
from tests.clusters.incidents.operated_clusters import OperatedSimulator, operated_windows

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

SETUP = """cluster name=LAB profile=2022 nodes=3 witness=share
csv vol1
vm web on=N1 memory=8g
vm db on=N2 memory=16g
vm lab on=N3
vm spare on=N3
role files on=N2 type=file-server"""
POWER_OFF = "fail power N1 N2 N3"
OUTSIDE = "quorum LAB: incident-shut-down-outside"


@pytest.fixture(params=["simulator", "windows"])
def lab(request, monkeypatch):
    if request.param == "windows":
        monkeypatch.setattr(reader, "MAX_RECONNECT_SECONDS", 0.05)  # the event loop is much slower than the lab
        operated = operated_windows(SETUP, monkeypatch)
    else:
        operated = nullcontext(OperatedSimulator(SETUP, monkeypatch))
    with operated as found:
        found.outside("set role lab priority=none")
        found.outside("shut-down spare")
        found.wait_a_minute()
        found.wait_a_minute()
        found.severities.clear()
        yield found


def names(roles):
    return sorted(role.name for role in roles)


def headlines(lab, seconds, step=2):
    """Observe, with a new evaluator each time as after a restart, and return the headlines without repetitions."""
    found = []
    for _ in range(seconds // step):
        lab.restart()
        lab.observe(step)
        found.append(summarize(lab.loaded()).headline)
    return [headline for place, headline in enumerate(found) if found[place - 1 : place] != [headline]]


def headlines_of_start(lab):
    """Return those until nothing is down."""
    lab.request("start-cluster")
    lab.observe(0)
    found = set()
    for _ in range(40):
        (headline,) = headlines(lab, 4, 4)
        if headline == "Nothing is down":
            return found
        found.add(headline)
    raise AssertionError(found)


def shut_down(lab):
    assert lab.carry_out("stop-cluster") == {Status.SUCCEEDED}
    lab.wait_a_minute()


def shut_down_from_outside(lab):
    lab.outside("stop-cluster")
    headlines(lab, 40, 4)
    lab.read_logs()


def open_incidents():
    return [incident_of(row) for row in Incident.objects.filter(ended_at=None)]


@pytest.mark.thorough_variants
def test_the_whole_job_shows_nothing_red_and_sends_no_alert(lab):
    lab.request("stop-cluster")
    lab.observe(0)
    assert headlines(lab, 32, 4) == ["Shutting down", "Shut down"]
    lab.read_logs()
    power = power_of(lab.loaded())
    assert (power.who, names(power.expected), names(power.left_off)) == ("root", ["db", "files", "web"], ["lab"])
    assert (power.may_switch_off, power.have_servers_returned) == (True, False)
    assert [(one.responds, one.service) for one in power.servers] == [(True, Service.STOPPED)] * 3
    lab.outside("fail power N3")
    lab.wait_a_minute()
    power = power_of(lab.loaded())
    assert ([one.node.name for one in power.silent], power.have_servers_returned) == (["N3"], False)
    lab.outside(POWER_OFF)
    lab.wait_an_hour()
    assert len(power_of(lab.loaded()).silent) == 3
    lab.outside("heal")
    assert headlines(lab, 120, 60) == ["Shut down"]
    assert power_of(lab.loaded()).have_servers_returned
    assert headlines_of_start(lab) == {"Starting"}
    result = finished_start(lab.loaded())
    assert (result.back, names(result.left_off), result.who) == (3, ["lab"], "root")
    lab.wait_an_hour()
    assert (lab.alarms(), max(lab.severities)) == ([], CHANGING)


@pytest.mark.thorough_variants
def test_a_stop_from_outside_is_one_incident_that_offers_the_start(lab):
    shut_down_from_outside(lab)
    assert summarize(lab.loaded()).headline == "Shut down from outside"
    assert power_of(lab.loaded()).may_switch_off
    lab.wait_an_hour()
    assert {"db", "files", "web"} <= set(names(open_incidents()[0].roles))
    incident, alert = lab.alarms()
    assert incident == OUTSIDE
    assert alert == "[Simulated] LAB was shut down from outside the console: 3 roles down"
    assert lab.severities[-1] == CRITICAL
    assert next_steps(lab.cluster, open_incidents()[0], {})[0].label == "Start cluster…"
    assert names(power_of(lab.loaded()).expected) == ["db", "files", "web"]
    lab.outside(POWER_OFF)
    lab.wait_an_hour()
    lab.outside("heal")
    assert headlines(lab, 120, 60) == ["Shut down from outside"]
    assert headlines_of_start(lab) == {"Starting"}
    assert (open_incidents(), Incident.objects.count()) == ([], 1)
    assert all(absence_of(row).is_inquiry for row in NodeAbsence.objects.all())


@pytest.mark.thorough_variants
def test_a_power_cut_of_all_nodes_is_no_shutdown(lab):
    lab.outside(POWER_OFF)
    lab.wait_a_minute()
    lab.wait_an_hour()
    assert power_of(lab.loaded()) is None
    assert lab.severities[-1] > CHANGING
    assert len(open_incidents()) == 1


@pytest.mark.thorough_variants
def test_a_power_cut_during_the_shutdown_is_a_failure(lab):
    lab.request("stop-cluster")
    lab.observe(0)
    lab.observe(1)
    lab.outside(POWER_OFF)
    lab.wait_a_minute()
    lab.wait_a_minute()
    power = power_of(lab.loaded())
    assert power is None or not power.may_switch_off
    assert open_incidents()


@pytest.mark.thorough
@pytest.mark.parametrize("is_from_outside", [False, True])
def test_two_machines_that_cannot_start_are_named_in_one_incident(lab, is_from_outside):
    if is_from_outside:
        shut_down_from_outside(lab)
    else:
        shut_down(lab)
    lab.outside("fail start-fails web.vm\nfail start-fails db.vm")
    lab.carry_out("start-cluster")
    assert headlines(lab, 120, 10)[-1] == "2 roles did not come back"
    lab.wait_an_hour()
    (incident,) = open_incidents()
    assert (incident.rule, names(incident.roles)) == ("roles-not-back", ["db", "web"])
    assert names(power_of(lab.loaded()).lost) == ["db", "web"]
    assert any("did not come back" in subject for subject in lab.alarms())
    lab.outside("heal\nsettle\nstart web\nsettle\nstart db")
    lab.wait_a_minute()
    lab.wait_a_minute()
    assert summarize(lab.loaded()).headline == "Nothing is down"
    assert not open_incidents()


@pytest.mark.thorough_variants
def test_a_node_that_stays_off_is_named_and_then_reported(lab):
    shut_down(lab)
    lab.outside("fail power N2")
    lab.wait_a_minute()
    lab.carry_out("start-cluster")
    lab.wait_a_minute()
    lab.wait_a_minute()
    assert "N2 has not joined the cluster yet" in [line.mark.word for line in attention_lines(lab.loaded())]
    assert max(lab.severities) == CHANGING
    planned_at, planned = lab.engine.moment(), summarize(lab.loaded()).headline
    lab.wait_an_hour()
    assert "node-down N2: incident-node-not-joined" in lab.alarms()
    then = summarize(at_moment(lab.cluster, moment_at(lab.cluster.pk, planned_at)))
    assert (then.severity, then.headline, list(then.issues)) == (CHANGING, planned, [])


@pytest.mark.thorough_variants
def test_a_cluster_with_a_node_that_was_off_before_is_shut_down_too(lab):
    lab.outside("fail power N3")
    lab.observe(300)
    lab.wait_a_minute()
    shut_down(lab)
    lab.wait_an_hour()
    assert power_of(lab.loaded()).stage is PowerStage.OFF
    assert [incident.rule for incident in open_incidents()] == ["node-down"]


@pytest.mark.thorough_variants
def test_a_long_shutdown_from_outside_takes_over_the_incidents_of_its_roles(lab):
    lab.outside("set vm db offline=shut-down\nfail guest-slow db seconds=160\nstop-cluster")
    shown = headlines(lab, 300, 20)
    assert isinstance(lab, OperatedSimulator) or "Nothing is down" not in shown  # it wants no role online meanwhile
    lab.read_logs()
    (incident,) = open_incidents()
    assert {"db", "files", "web"} <= set(names(incident.roles))


@pytest.mark.thorough_variants
def test_a_server_keeps_the_time_of_its_silence_when_another_one_returns(lab):
    shut_down(lab)
    lab.outside("fail power N3")
    lab.wait_an_hour()
    lab.outside(POWER_OFF)
    lab.wait_an_hour()
    before = {one.node.name: one.silent_since for one in power_of(lab.loaded()).silent}
    assert before["N3"] < before["N2"]
    lab.outside("heal\nfail power N2 N3")
    lab.wait_a_minute()
    assert power_of(lab.loaded()).have_servers_returned
    del before["N1"]
    assert {one.node.name: one.silent_since for one in power_of(lab.loaded()).silent} == before


@pytest.mark.thorough_variants
def test_the_result_of_a_start_is_no_news_after_a_failure(lab):
    shut_down(lab)
    headlines_of_start(lab)
    assert finished_start(lab.loaded())
    lab.outside("fail power N3")
    lab.wait_a_minute()
    lab.outside("heal")
    lab.wait_a_minute()
    lab.wait_a_minute()
    assert (summarize(lab.loaded()).headline, finished_start(lab.loaded())) == ("Nothing is down", None)


@pytest.mark.thorough_variants
def test_neither_a_later_failover_nor_a_start_by_hand_prolongs_the_start(lab):
    shut_down(lab)
    headlines_of_start(lab)
    ended_at = finished_start(lab.loaded()).ended_at
    lab.wait_a_minute()
    lab.carry_out("start-role lab")
    assert finished_start(lab.loaded()).ended_at == ended_at
    lab.outside("fail power N2")
    for _ in range(6):
        lab.wait_a_minute()
    assert (summarize(lab.loaded()).headline, finished_start(lab.loaded())) == ("1 node down", None)


@pytest.mark.thorough_variants
def test_the_change_of_the_quorum_is_not_evaluated_again_after_a_restart(lab):
    lab.carry_out("stop-cluster")
    loss = Transition.objects.filter(what="has_quorum").last()
    assert Ledger.objects.get().incidents_seq >= loss.seq

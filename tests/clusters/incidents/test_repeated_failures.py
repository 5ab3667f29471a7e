"""Failures that follow each other: none hides another, and roles return to where they were before the first."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.backends.windows.outage import during_outage
from clustermgr.backends.windows.remoting.errors import ServiceStopped
from clusters.api.tasks.incident_values import describe_incident
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.incidents import failures
from clusters.domain.incidents.downtimes import down_periods, ended_downtime
from clusters.domain.incidents.failovers import Failover, unreversed
from clusters.domain.incidents.lost_quorum import SERVICE_STOPPED
from clusters.domain.items import Node, key_of
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.incidents.records import incident_of
from clusters.models import Grant
from clusters.presenters.words.durations import duration
from tests.alerts.delivery.conftest import add_address
from tests.clusters.incidents.test_node_logs import text_for, watched
from tests.support.sample_cluster import NOON
from tests.support.watched_cluster import WatchedCluster

__all__ = ("watched",)
pytestmark = pytest.mark.django_db

OPERATOR = Grant.Tier.OPERATOR


def minute(number):
    return NOON + timedelta(minutes=number)


@pytest.mark.parametrize(
    ("second", "arrivals", "expected"),
    [
        (("B", "C"), [], [("A", "C", 1)]),
        (("B", "A"), [("A", 9)], []),
        (("B", "C"), [("A", 20)], []),
        (("B", "C"), [("A", 5), ("B", 6)], [("B", "C", 2)]),
        (("D", "C"), [], [("D", "C", 2)]),
    ],
)
def test_a_role_belongs_on_its_first_node_unless_a_person_has_moved_it(second, arrivals, expected):
    failovers = [Failover("web", *second, minute(10), 2), Failover("web", "A", "B", minute(1), 1)]
    found = unreversed(failovers, [("web", node, minute(at)) for node, at in arrivals])
    assert [(one.origin, one.node, one.incident) for one in found] == expected


@pytest.mark.slow
def test_a_role_that_failed_over_twice_is_offered_once(watched):
    watched.run("fail power N2", 120)
    second = watched.engine.facts.role("vm2").owner
    watched.run(f"fail power {second}", 120)
    watched.run("heal", 200)
    for node in ("N2", second):
        assert "1 of its roles still runs" in text_for(OPERATOR, watched, watched.url(name=node))


@pytest.mark.slow
def test_a_second_failure_hides_neither_the_first_nor_itself(watched):
    watched.run("fail power N2 stop_code=0x133", 120)
    watched.run("heal", 120)
    watched.incidents().update(acknowledged_at=watched.now)
    watched.run("fail isolate N2", 60)
    watched.run("fail power N2", 30)
    watched.run("heal", 120)
    page = text_for(OPERATOR, watched, watched.url(name="N2"))
    assert "1 role was down earlier" in page
    assert "Later it also stopped without a shutdown." in page
    handover = text_for(OPERATOR, watched, "/handover/")
    assert "N2 crashed, with the stop code 0x00000133. 1 of 1 affected role was restarted." in handover
    assert watched.incidents().get(name="N2").acknowledged_at is None


@pytest.mark.slow
def test_a_second_failure_leaves_the_names_and_downtimes_of_the_first(watched):
    def described():
        return describe_incident(watched.cluster, watched.incidents().get(name="N2"), {})

    watched.run("fail power N2", 120)
    watched.run("heal", 120)
    first = described()
    watched.run("fail power N2", 60)
    (earlier,) = described()["earlier_failures"]
    assert earlier == {name: first[name] for name in earlier}
    downtime = duration(timedelta(seconds=earlier["roles"][0]["downtime_s"]))
    assert f"vm2 down for {downtime}" in text_for(OPERATOR, watched, watched.url(name="N2"))


@pytest.mark.slow
def test_a_node_that_keeps_failing_does_not_hide_the_failure_that_emptied_it(watched, monkeypatch):
    monkeypatch.setattr(failures, "MAX_EARLIER", 2)
    for _ in range(5):
        watched.run("fail power N2", 60)
        watched.run("heal", 1200)
    incident = incident_of(watched.incidents().get(name="N2"))
    assert (incident.times, [failure.affected for failure in incident.earlier]) == (5, [1, 0])
    page = text_for(OPERATOR, watched, watched.url(name="N2"))
    assert "1 role was down earlier" in page
    assert "1 of its roles still runs" in page


def test_a_note_keeps_the_one_that_its_author_has_not_seen(watched):
    watched.run("fail power N2", 20)
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    for note, shown, stored in (("fan", "", "fan"), ("disk", "", "disk · root: fan"), ("ok", "disk · root: fan", "ok")):
        client.post(f"{watched.url(name='N2')}acknowledge/", {"note": note, "shown-note": shown})
        assert watched.incidents().get(name="N2").note == stored


@pytest.mark.slow
def test_a_short_loss_of_the_quorum_on_windows_is_reported_and_counts_as_downtime(watched):
    state = watched.engine.state()
    state = state.with_changes([(key_of(state.cluster), replace(state.cluster, traits=()))])
    add_address("All", "email", "all@corp.example")
    AlertAddress.objects.update(created_at=watched.now)
    start, real, reason = watched.now, WatchedCluster(watched.now), say("windows-no-node-responds")
    real.store(Observation(start, state, sources=(Source(MAIN_SOURCE, start),)))
    silent = during_outage(state, {"n1": ServiceStopped(say(SERVICE_STOPPED, node="N1"))}, reason)
    for seconds in (5, 30, 60):
        real.store(
            Observation(start + timedelta(seconds=seconds), silent, sources=(Source(MAIN_SOURCE, None, reason),))
        )
    assert "N1 is down" not in text_for(OPERATOR, real, real.url(), "strip")
    composing.compose("a-test", real.now)
    assert AlertMessage.objects.filter(incident__rule="no-response").exists()
    changes = (
        replace(state.find(Node, "N3"), state=NodeState.DOWN),
        replace(watched.engine.facts.role("vm3"), owner="N1"),
    )
    back = start + timedelta(seconds=100)
    after = state.with_changes((key_of(item), item) for item in changes)
    real.store(Observation(back, after, sources=(Source(MAIN_SOURCE, back),)))
    assert "The quorum may have been lost" in text_for(OPERATOR, real, real.url(rule="no-response"))
    incident = incident_of(real.incidents().get(name="N3"))
    assert ended_downtime(down_periods(incident, incident.roles[0])) >= timedelta(seconds=70)

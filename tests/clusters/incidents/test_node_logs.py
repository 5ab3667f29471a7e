"""The log of a failed node is read when it returns. Pages and the API then say why it failed."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.backends.simulator.nodes import system_log
from clusters.api.tasks.incident_values import describe_incident
from clusters.contract.backend import Observation
from clusters.domain.items import Node, key_of
from clusters.domain.states import NodeState
from clusters.domain.times.moments import with_moment
from clusters.models import Grant, Ledger, NodeAbsence
from tests.clusters.live.simulated_browser import read
from tests.support.watched_cluster import WatchedCluster, WatchedSimulation

pytestmark = pytest.mark.django_db

MACHINES = "".join(f"\nvm vm{number} on=N{number} memory=2g csv=vol1" for number in range(1, 6))


@pytest.fixture
def watched(monkeypatch):
    watched = WatchedSimulation(f"cluster profile=2012R2 nodes=5 witness=none\ncsv vol1{MACHINES}")
    monkeypatch.setattr(timezone, "now", lambda: watched.now)
    return watched


def text_for(tier, watched, url, element="main"):
    user, _ = User.objects.get_or_create(username=tier.name)
    Grant.objects.get_or_create(user=user, cluster=watched.cluster, tier=tier)
    client = Client()
    client.force_login(user)
    return read(client.get(url).text).find(element).text()


def test_a_crash_is_named_on_the_page_the_card_the_handover_and_in_the_api(watched):
    watched.run("fail power N2 stop_code=0x133", 120)
    url, while_down = watched.url(name="N2"), watched.now
    assert "not known yet" in text_for(Grant.Tier.OPERATOR, watched, url)
    watched.run("heal", 120)
    page = text_for(Grant.Tier.OPERATOR, watched, url)
    for expected in ("the node crashed", "0x00000133", "Find the reason for the crash", "N2 is up, but empty"):
        assert expected in page
    for other in ("/handover/", f"/clusters/{watched.cluster.slug}/nodes/?view=board"):
        assert "N2 crashed, with the stop code 0x00000133." in text_for(Grant.Tier.OPERATOR, watched, other)
    assert "not known yet" in text_for(Grant.Tier.OPERATOR, watched, with_moment(url, while_down))
    [cause] = describe_incident(watched.cluster, watched.incidents().get(name="N2"), {})["node_causes"]
    assert (cause["node"], cause["cause"], cause["event_id"], cause["stop_code"]) == ("N2", "crashed", 41, "0x00000133")


@pytest.mark.slow
def test_only_operators_see_the_account_that_shut_a_node_down(watched):
    system_log.shutting_down(watched.engine, "N2", account=r"CONTOSO\<eva>")
    watched.run("fail power N2", 60)
    watched.run("heal", 120)
    assert r"CONTOSO\<eva> shut it down" in text_for(Grant.Tier.OPERATOR, watched, watched.url(name="N2"))
    page = text_for(Grant.Tier.READER, watched, watched.url(name="N2"))
    assert "it was shut down" in page
    assert "eva" not in page + text_for(Grant.Tier.READER, watched, "/handover/")
    assert "eva" not in str(describe_incident(watched.cluster, watched.incidents().get(name="N2"), {}))


def test_a_failed_read_is_tried_twice_more_and_then_named(watched):
    watched.run("fail power N2", 30)
    watched.is_readable = False
    watched.run("heal", 100)
    assert watched.failures(name="N2")[0].diagnosis.is_pending
    watched.run("", 60)
    watched.run("", 300)
    [failure] = watched.failures(name="N2")
    assert (failure.diagnosis.missing.code, failure.diagnosis.is_pending) == ("node-cause-unreadable", False)
    assert NodeAbsence.objects.get().attempts == 3


@pytest.mark.slow
def test_a_lost_quorum_names_its_nodes_and_offers_their_roles_also_after_a_late_return(watched):
    watched.run("fail power N3 N4")
    watched.run("fail power N5 stop_code=0x9e", 60)
    watched.run("heal power N3 N4", 300)
    watched.run("heal", 300)
    page = text_for(Grant.Tier.OPERATOR, watched, watched.url(rule="quorum", highest_level=3))
    assert "3 nodes were missing" in page
    assert "N3, N4 stopped without a shutdown. N5 crashed, with the stop code 0x0000009E." in page
    for url in (watched.url(name="N5"), "/handover/"):
        assert "N5 is up, but empty" in text_for(Grant.Tier.OPERATOR, watched, url)
    assert NodeAbsence.objects.filter(observed__is_inquiry=False).count() == 3
    assert "N3, N4, N5 booted between" in page


def test_changes_that_are_followed_again_after_a_crash_add_no_absence(watched):
    before = Ledger.objects.get().seq
    watched.run("fail power N2", 30)
    watched.run("heal", 100)
    watched.run("fail isolate N2", 30)
    stored = list(NodeAbsence.objects.order_by("pk").values())
    Ledger.objects.update(incidents_seq=before)
    watched.restart()
    watched.run("", 31)
    assert len(stored) == 2
    assert list(NodeAbsence.objects.order_by("pk").values()) == stored


@pytest.mark.slow_variants
@pytest.mark.parametrize(("gap", "is_observed"), [(timedelta(seconds=10), True), (timedelta(hours=2), False)])
def test_a_failure_during_a_gap_in_the_observations_has_no_exact_time(watched, gap, is_observed):
    state = watched.engine.state()
    state = state.with_changes([(key_of(state.cluster), replace(state.cluster, traits=()))])
    real = WatchedCluster(watched.now)
    real.store(Observation(real.now, state))
    down = replace(state.find(Node, "N2"), state=NodeState.DOWN)
    real.store(Observation(real.now + gap, state.with_changes([(key_of(down), down)])))
    [failure] = real.failures(name="N2")
    assert failure.absence.unobserved_since == (None if is_observed else watched.now)

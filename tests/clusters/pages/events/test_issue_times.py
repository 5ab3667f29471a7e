"""An object that needs attention shows since when it does, and not when something else changed."""

from dataclasses import replace
from datetime import timedelta

from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import say
from clusters.domain.states import DrainState
from clusters.models import Cluster, Transition
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.issue_times import issue_times
from tests.support import sample_cluster, sample_incident
from tests.support.sample_cluster import NOON

LATER = NOON - timedelta(seconds=5)


def changed(cluster: Cluster, kind: str, key: str, what: str, minutes: float) -> None:
    at = NOON - timedelta(minutes=minutes)
    Transition.objects.create(
        cluster=cluster, seq=1, at=at, recorded_at=at, kind=kind, key=key, what=what, cause="user"
    )


def test_a_machine_that_was_changed_outside_shows_that_time_and_not_its_last_move(cluster: Cluster) -> None:
    role = state_of(cluster).find(Role, "dc-01")
    assert role
    drifted = replace(role, drift=(say("changed-memory", setting="memory_mb", before=1, after=2),))
    changed(cluster, "role", "dc-01", "status", 33)
    found = replace(sample_incident.incident(), rule=RuleCode.DRIFT, subject=key_of(role), began_at=LATER, roles=())
    sample_incident.store(cluster, found)
    sample_cluster.store(cluster, instead=(drifted,))
    assert issue_times(cluster)["role", "dc-01"] == LATER


def test_a_drain_that_stopped_shows_when_it_stopped(cluster: Cluster) -> None:
    changed(cluster, "node", "ams-hv01", "state", 600)
    sample_cluster.store(cluster, instead=(Node("ams-hv01", "AMS-HV01", paused=True, drain=DrainState.FAILED),))
    assert issue_times(cluster)["node", "ams-hv01"] == NOON

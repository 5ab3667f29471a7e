"""Critical replication health is an incident until the replication is known to be healthy."""

from datetime import UTC, datetime

import pytest

from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.requests import FailedOperation, without_incident
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.domain.state import State
from clusters.domain.values.replication import ReplicationHealth

AT, WEB = datetime(2026, 1, 1, tzinfo=UTC), Key("role", "web")
STOPPED = Transition(AT, WEB, "state", "online", "offline", Cause.USER)


def with_health(health):
    """A replica, which a user has stopped."""
    role = Role("web", "web", persistent_online=False, replication_health=ReplicationHealth(health))
    return State.of([ClusterInfo("self", "c"), role])


def incidents_after(*healths):
    known, before = (), None
    for state in map(with_health, healths):
        known = continue_incidents(known, ObservedStep(before, state, AT), {}, lambda keys: {WEB: STOPPED}) or known
        before = state
    return [(incident.rule, incident.is_open, incident.roles) for incident in known]


def test_only_critical_health_opens_an_incident():
    assert incidents_after("normal", "warning", "unknown", "") == []
    assert incidents_after("normal", "critical") == [("replication", True, ())]


@pytest.mark.parametrize(("health", "is_open"), [("normal", False), ("", False), ("unknown", True), ("warning", True)])
def test_the_incident_ends_with_normal_health_or_without_replication(health, is_open):
    assert incidents_after("critical", health) == [("replication", is_open, ())]


def test_it_does_not_explain_a_failed_operation():
    failed = (FailedOperation("1", "start-role", WEB, "web", AT),)
    assert without_incident(failed, with_health("critical"), {}) == failed

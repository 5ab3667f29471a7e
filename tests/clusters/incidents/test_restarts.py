"""Failures of resources that only an event shows, some seconds after the state."""

from dataclasses import replace

import pytest

from clusters.domain.items import Resource, key_of
from clusters.domain.log import Level, LogEntry
from clusters.domain.states import RoleState
from clusters.incidents import records
from clusters.models import Incident as Row
from clusters.presenters.incidents.timeline import timeline
from tests.clusters.incidents.test_unobserved import see
from tests.clusters.incidents.test_worker import DOWN, MOVED, WAITING, WEB, console, roles_of
from tests.fixtures.ledger import after

__all__ = ("console",)

SERVICE = Resource("b1", "Service", WEB.id)
STARTING = replace(WEB, state=RoleState.PENDING, status="starting")


@pytest.fixture(autouse=True)
def with_service(console):
    console.see(SERVICE, at=1)
    console.evaluate(1)


def failed(at):
    params = (("resource", "Service"), ("role", "web"))
    return LogEntry(after(at), Level.ERROR, 1069, key_of(SERVICE), params, "n3", f"failed:{at}")


def test_a_late_event_opens_the_incident_of_a_role_that_is_starting(console):
    console.see(STARTING, at=61)
    assert console.evaluate(61) == []
    see(console, [failed(60)], at=63)
    assert console.evaluate(63) == ["role-failed web"]
    console.see(WEB, at=70)
    assert console.evaluate(70) == []
    row = Row.objects.get()
    assert (row.began_at, row.ended_at, roles_of(row)) == (after(60), after(70), [("web", "restarted", "n3")])
    lines = [line.text for line in timeline(console.books.cluster, records.incident_of(row), (), {"n3": "N3"})]
    assert lines[-1] == "Resource Service of role web failed."


def test_a_restart_that_the_state_never_showed_is_an_incident_that_is_over(console):
    see(console, [failed(60)], at=300)
    assert console.evaluate(300) == []
    assert [(row.rule, row.began_at) for row in Row.objects.all()] == [("role-failed", after(60))]


@pytest.mark.slow_variants
@pytest.mark.parametrize("items", [(replace(WEB, state=RoleState.FAILED, status="failed"),), (DOWN, WAITING)])
def test_a_late_event_adds_nothing_to_a_failure_that_was_seen(console, items):
    console.see(*items, at=61)
    console.see(WEB, at=62)
    console.evaluate(62)
    see(console, [failed(60)], at=64)
    console.evaluate(64)
    assert [row.times for row in Row.objects.all()] == [1]


def test_a_role_fails_again_while_the_node_that_it_left_is_down(console):
    console.see(DOWN, MOVED, at=10)
    console.evaluate(10)
    see(console, [failed(60)], at=63)
    console.evaluate(63)
    assert [row.rule for row in Row.objects.order_by("pk")] == ["node-down", "role-failed"]


def test_an_old_event_is_no_incident(console):
    see(console, [failed(60)], at=3600)
    console.evaluate(3600)
    assert not Row.objects.exists()

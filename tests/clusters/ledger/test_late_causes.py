"""A backend may learn the cause of a change after it has reported the change."""

from dataclasses import replace

import pytest

from clusters.contract.backend import Observation
from clusters.domain import log
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.ledger import ledger
from clusters.models import LogEntry, Total, Transition
from tests.fixtures.ledger import N1, NOON, WEB, after

MOVE = log.Transition(NOON, key_of(WEB), "owner", "n1", "n2")


def test_a_stored_transition_gets_its_cause_once(books):
    state = State.of([WEB])
    books.commit(Observation(NOON, state, transitions=(MOVE,)))
    for cause in (log.Cause.FAILBACK, log.Cause.BALANCER):
        late = Observation(after(1), state, explained=(replace(MOVE, cause=cause, evidence=say("role-moved")),))
        assert not ledger.is_stored(books.cluster.pk, late, after(1))
        books.commit(late, now=after(1))
    assert [(row.cause, row.evidence["code"]) for row in Transition.objects.all()] == [("failback", "role-moved")]


def test_no_event_is_derived_for_a_cluster_with_its_own_log(books):
    books.see(N1)
    books.commit(Observation(NOON, State.of([replace(N1, state=NodeState.DOWN)]), has_own_log=True))
    assert not LogEntry.objects.exists()


@pytest.mark.parametrize(("logs_transitions", "codes"), [(False, [1201]), (True, [])])
def test_a_reported_restart_gets_its_event_unless_the_backend_logs_it(books, logs_transitions, codes):
    books.see(replace(WEB, state=RoleState.FAILED))
    restart = log.Transition(NOON, key_of(WEB), "state", "failed", "online")
    books.commit(Observation(NOON, State.of([WEB]), transitions=(restart,), logs_transitions=logs_transitions))
    assert [entry.code for entry in LogEntry.objects.all()] == codes


def test_a_migration_without_a_duration_is_stored_but_not_counted(books):
    books.commit(Observation(NOON, State(), log=(log.LogEntry(NOON, log.Level.INFORMATION, 20415, None),)))
    assert LogEntry.objects.exists()
    assert not Total.objects.exists()

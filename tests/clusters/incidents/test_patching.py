"""A patching run that waits for a person is an incident until somebody decides."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from clustermgr.maintenance.domain.patching.run import DECISIONS, NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching as runs
from clusters.domain.incidents.maintenance import NOT_RETURNED
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.incidents.acknowledging import is_to_acknowledge
from clusters.incidents.records import incident_of
from clusters.models import Incident
from clusters.presenters.incidents.shift import Shift, present_shift
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words.incident_texts import incident_title
from tests.clusters.incidents.test_worker import Console
from tests.fixtures.ledger import LedgerWriter, after

INFO = ClusterInfo("self", "Lab", has_quorum=True, survives=1)
BEGUN = NodeWork("n1").at(PatchingStage.DRAINING, after(10))
WAITING = {
    "drained": (Run((BEGUN.at(PatchingStage.DRAINED, after(20)),), after(0)), "incident-patching-drained"),
    "a node needs a decision": (
        Run((replace(BEGUN, needs_person=True, message=say("drain-failed")),), after(0)),
        "drain-failed",
    ),
    "paused by itself": (
        Run((BEGUN,), after(0), paused=True, message=say("patching-too-many-failed", count=2)),
        "patching-too-many-failed",
    ),
}


@pytest.fixture
def console(books: LedgerWriter) -> Console:
    found = Console(books)
    found.see(INFO, Node("n1", "N1"), Node("n2", "N2"), at=0)
    return found


def store(console: Console, alice: User, run: Run) -> PatchingRun:
    row = runs.start(console.books.cluster, Run((NodeWork("n1"),), after(0)), alice, "", after(1))
    runs.RUNS.change(row, lambda _: run)
    return row


@pytest.mark.parametrize("name", WAITING)
def test_a_run_that_waits_for_a_person_is_an_incident(name: str, console: Console, alice: User) -> None:
    run, summary = WAITING[name]
    row = store(console, alice, run)
    assert console.evaluate(30) == ["patching-waits Lab"]
    incident = incident_of(Incident.objects.get())
    assert incident.summary.code == summary
    assert "waiting for an answer" in incident_title(incident)
    (step,) = next_steps(console.books.cluster, incident, {})
    assert step.href == reverse("patching-run", args=[console.books.cluster.slug, row.pk])
    runs.RUNS.change(row, lambda run: replace(DECISIONS["stop"](run, "", after(40)), nodes=(NodeWork("n1"),)))
    assert console.evaluate(41) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "at_first"), [("drained", "Planned work"), ("paused by itself", "Warning")])
def test_a_question_is_planned_work_for_15_minutes_unless_something_has_failed(name, at_first, console, alice):
    store(console, alice, WAITING[name][0])
    words = []
    for at in (30, 30 + 14 * 60, 30 + 16 * 60):
        console.evaluate(at)
        words.append(summarize(console.books.cluster).mark.word)
    assert words == [at_first, at_first, "Warning"]


def test_an_answered_question_leaves_nothing_to_acknowledge(console, alice):
    cluster = console.books.cluster
    row = store(console, alice, WAITING["drained"][0])
    assert console.evaluate(30) == ["patching-waits Lab"]
    assert len(present_shift({cluster.pk: cluster}, after(31)).steps) == 1
    runs.RUNS.change(row, lambda run: run.with_node(BEGUN.at(PatchingStage.RESTARTING, after(40))))
    assert console.evaluate(41) == []
    assert present_shift({cluster.pk: cluster}, after(42)) == Shift((), recent=0, more=0)
    assert not is_to_acknowledge(Incident.objects.get())
    Incident.objects.update(note="N1 needs a new BIOS")
    shift = present_shift({cluster.pk: cluster}, after(42))
    assert ([one.line.note for one in shift.incidents], shift.steps) == (["N1 needs a new BIOS"], ())


def test_a_node_that_has_not_returned_is_handed_over_after_the_run_has_continued(console, alice):
    cluster = console.books.cluster
    failed = replace(BEGUN.at(PatchingStage.FAILED, after(20)), message=say(NOT_RETURNED, node="n1", minutes=15))
    console.see(Node("n1", "N1", state=NodeState.DOWN, paused=True), at=15)
    row = store(console, alice, Run((replace(failed, needs_person=True),), after(0)))
    assert sorted(console.evaluate(30)) == ["node-down N1", "patching-waits Lab"]
    runs.decide(row, "go-on", "n1", alice, after(40))
    console.see(Node("n1", "N1"), at=50)
    assert console.evaluate(51) == []
    assert [step.text for step in present_shift({cluster.pk: cluster}, after(52)).steps] == ["N1 was down."]


@pytest.mark.parametrize("run", [Run((BEGUN,), after(0)), Run((BEGUN,), after(0), paused=True)], ids=["busy", "paused"])
def test_a_run_that_needs_nobody_is_no_incident(run: Run, console: Console, alice: User) -> None:
    store(console, alice, run)
    assert console.evaluate(30) == []


def test_the_restart_of_a_pacemaker_node_is_no_incident_but_the_loss_of_another_is(console, alice):
    """While only Corosync runs on it, the node is reported as neither paused nor stopped in order."""
    console.see(Node("n3", "N3"), at=1)
    store(console, alice, Run((BEGUN.at(PatchingStage.RESTARTING, after(20)),), after(0)))
    for at, state in enumerate((NodeState.DOWN, NodeState.ISOLATED, NodeState.JOINING), start=30):
        node = Node("n1", "N1", state=state, current_vote=0, information=say("cluster-service-stopped", node="N1"))
        console.see(replace(INFO, survives=0, dynamic_quorum=False), node, at=at)
        assert console.evaluate(at) == []
    console.see(Node("n2", "N2", state=NodeState.DOWN), at=40)
    assert "node-down N2" in console.evaluate(40)

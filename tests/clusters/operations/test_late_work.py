"""After a long outage of the console or of the connection, nothing is sent that was requested before it."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest
from channels.db import database_sync_to_async as in_thread
from django.utils import timezone

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.failover import DiskFailover, FailoverMove
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching, validation
from clusters.domain import codec
from clusters.domain.commands import MoveRole, PauseNode
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.operations import Status
from clusters.domain.values.delays import MAX_DELAY
from clusters.domain.values.traits import Trait
from clusters.ledger import interruptions, processes
from clusters.ledger.journal_store import JournalStore
from clusters.models import Claim, Ledger, Operation
from clusters.operations import services
from tests.clusters.operations.test_controller import ControlledCluster
from tests.fixtures.ledger import NOON

pytestmark = pytest.mark.django_db(transaction=True)

SHORT, LONG = MAX_DELAY - timedelta(minutes=5), timedelta(hours=5)  # both within the time limit of a move
MOVE = MoveRole("web01", "n3")


@pytest.fixture
def controlled(cluster, alice, monkeypatch):
    controlled = ControlledCluster(cluster, alice)
    monkeypatch.setattr(timezone, "now", controlled.clock)
    asyncio.run(controlled.steps(1))
    return controlled


def switch_off(controlled, time):
    """Let the time pass without a console, and start a new one."""
    controlled.engine.at += time
    controlled.now += time
    controlled.controller = controlled.new_controller()


async def interrupt(controlled, what, time):
    if what == "console":
        await in_thread(switch_off)(controlled, time)
    else:
        controlled.backend.is_unreachable = True
        await controlled.steps(5, time.total_seconds() / 5)
        controlled.backend.is_unreachable = False
    await controlled.steps(8)


async def result(controlled, operation):
    row = await controlled.reload(operation)
    return row.status, codec.decode(row.message).code


@pytest.mark.slow_variants
@pytest.mark.parametrize(("time", "ending"), [(SHORT, (Status.SUCCEEDED, "")), (LONG, ("failed", "overdue-not-sent"))])
async def test_a_queued_operation_is_sent_only_after_a_short_outage(controlled, time, ending):
    operation = await controlled.request(MOVE)
    await interrupt(controlled, "console", time)
    assert await result(controlled, operation) == ending
    assert len(controlled.engine.received) == (time == SHORT)
    assert not await Claim.objects.aexists()


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("what", ["console", "connection"])
@pytest.mark.parametrize(
    ("time", "ending"), [(SHORT, (Status.SUCCEEDED, "")), (LONG, (Status.UNKNOWN, "overdue-not-sent-again"))]
)
async def test_a_lost_command_is_sent_again_only_after_a_short_outage(controlled, what, time, ending):
    operation = await controlled.request(MOVE)
    await controlled.steps(1)
    controlled.engine.works.clear()
    await interrupt(controlled, what, time)
    assert await result(controlled, operation) == ending
    assert len(controlled.engine.received) == (2 if time == SHORT else 1)


@pytest.mark.slow
@pytest.mark.parametrize("what", ["console", "connection"])
async def test_a_drain_is_followed_to_its_end_but_the_next_one_does_not_begin(controlled, what):
    first, second = [
        await in_thread(services.request)(controlled.cluster, PauseNode(node), controlled.user, batch="b")
        for node in ("n1", "n2")
    ]
    await controlled.steps(1)
    await interrupt(controlled, what, LONG)
    assert await result(controlled, first) == (Status.SUCCEEDED, "")
    assert await result(controlled, second) == (Status.FAILED, "overdue-not-sent")


@pytest.mark.slow
async def test_a_drain_may_wait_for_hours_behind_another_one_after_an_earlier_outage(controlled):
    await interrupt(controlled, "console", LONG)
    for node in ("n1", "n2"):
        last = await in_thread(services.request)(controlled.cluster, PauseNode(node), controlled.user, batch="b")
    await controlled.steps(10, SHORT.total_seconds())
    assert await result(controlled, last) == (Status.SUCCEEDED, "")


@pytest.mark.slow_variants
@pytest.mark.parametrize("was_observed_since", [False, True])
def test_a_backend_with_journals_learns_that_an_operation_is_overdue(controlled, was_observed_since):
    services.request(controlled.cluster, MOVE, controlled.user)
    asyncio.run(controlled.steps(1))
    switch_off(controlled, LONG)
    if was_observed_since:
        asyncio.run(controlled.steps(1))
    Ledger.objects.update(lease_holder=processes.own_name())
    assert [operation.is_overdue for operation, _journal in JournalStore(controlled.cluster.pk)._load()] == [True]


@pytest.mark.parametrize("traits", [(), (Trait.SIMULATED,)])
def test_no_time_passes_for_a_simulated_cluster_while_the_console_is_off(books, traits):
    books.see(ClusterInfo("self", "Lab", traits=traits), Node("n1", "N1"))
    assert interruptions.was_interrupted(books.cluster.pk, NOON, NOON + LONG) == (not traits)


def test_a_validation_moves_no_disk_after_a_long_outage(controlled):
    run = Validation(failover=DiskFailover("disk", "Disk", (FailoverMove("n2", "N2"), FailoverMove("n1", "N1"))))
    row = validation.RUNS.start(controlled.cluster, run, controlled.user, "", controlled.now)
    switch_off(controlled, LONG)
    asyncio.run(controlled.steps(1))
    validation.step(row)
    row.refresh_from_db()
    (finding,) = validation.run_of(row).tested[0].findings
    assert (finding.result, finding.message.code) == (ValidationVerdict.NOT_RUN, "validation-interrupted")
    assert row.ended_at
    assert not Operation.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_reachable", [True, False])
def test_a_planned_run_waits_for_a_person_after_the_console_was_off(controlled, is_reachable):
    look = controlled.engine.look
    controlled.engine.look = lambda cursor: replace(look(cursor), at=controlled.now)
    run = Run((NodeWork("n1"),), controlled.now + timedelta(hours=1), restarts=True)
    row = patching.start(controlled.cluster, run, controlled.user, "", controlled.now)
    switch_off(controlled, timedelta(hours=12))
    controlled.backend.is_unreachable = not is_reachable
    asyncio.run(controlled.steps(1))
    patching.step(row)
    assert patching.run_of(PatchingRun.objects.get()).message.code == "patching-late"
    assert not Operation.objects.exists()
